import type { Port } from "../package/index.js";
import { type Source, bytesOf, isModule } from "./load.js";
import { node } from "./node.js";
import { elsewhere, explained } from "./place.js";

interface Thread {
  readonly port: Port;
  readonly close: () => void;
  readonly failed: (tell: (cause: unknown) => void) => void;
}

/** Starts the engine in a worker, and returns it when it can be asked. */
export async function startWorker(source: Source | undefined): Promise<Thread> {
  const bytes = bytesOf(source);
  if (bytes) {
    source = bytes;
  } else if (typeof source === "object" && "arrayBuffer" in source) {
    source = new Uint8Array(await source.arrayBuffer());
  } else if (source !== undefined && !isModule(source)) {
    source = new URL(typeof source === "string" ? source : (source as URL).href, globalThis.location?.href).href; // a worker may be somewhere else
  }
  const thread = await newWorker();
  const started = new Promise<void>((resolve, reject) => {
    thread.port.addEventListener("message", ({ data }) => {
      const { started, error } = data as { started?: true; error?: string };
      if (started) resolve();
      if (error !== undefined) reject(new Error(error));
    });
    thread.failed(reject);
  });
  thread.port.postMessage({ source });
  try {
    await started;
  } catch (error) {
    thread.close();
    throw error;
  }
  return thread;
}

async function newWorker(): Promise<Thread> {
  // Bun and Deno have both kinds of worker, and only that of Node.js lets the process exit.
  if (typeof Worker === "function" && !("Bun" in globalThis || "Deno" in globalThis)) {
    const moved = elsewhere("worker.js");
    const worker = moved
      ? new Worker(moved, { type: "module" })
      : new Worker(new URL("./worker.js", import.meta.url), { type: "module" }); // bundlers look for this very expression
    return {
      port: worker,
      close: () => worker.terminate(),
      failed: (tell) => worker.addEventListener("error", ({ message }) => tell(message ? new Error(message) : explained(new Error("cannot load worker.js: serve it and engine.js next to the bundle")))),
    };
  }
  const threads = await node<typeof import("node:worker_threads")>("worker_threads");
  const worker = new threads.Worker(new URL("./worker.js", import.meta.url));
  let due = 0; // each message has an answer: the program ends when it waits for none, as without a worker
  worker.on("message", () => --due === 0 && worker.unref());
  const port: Port = {
    postMessage: (message) => {
      worker.postMessage(message);
      if (due++ === 0) worker.ref();
    },
    addEventListener: (_, listener) => worker.on("message", (data) => listener({ data })),
  };
  return {
    port,
    close: () => void worker.terminate(),
    failed: (tell) => worker.on("error", tell).on("exit", () => tell(new Error("the worker exited"))),
  };
}
