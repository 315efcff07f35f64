import { define } from "wasm_exec";

import type { Engine, StartOptions, border } from "../package/index.js";
import { calls } from "./calls.js";
import { node } from "./node.js";
import { elsewhere, explained } from "./place.js";

export type Source = NonNullable<StartOptions["wasm"]>;

/** Starts the engine in this thread. */
export async function load(source?: Source): Promise<Pick<Engine, "call" | "close"> & { ask: (request: string, answer: (text: string) => void) => void; exports: WebAssembly.Exports }> {
  let ask: (request: string, answer: (text: string) => void) => void;
  let end: () => void;
  // All that the program sees of JavaScript. It may write there.
  const realm = {
    Object, Array, Uint8Array, Date, TextEncoder, TextDecoder, crypto, performance,
    setTimeout: (then: () => void) => void setTimeout(then),
    cardverse: (a: typeof ask, e: typeof end) => void ([ask, end] = [a, e]), // called before run returns
  };
  const go = new (define(realm))();
  const { instance } = await instantiate(source, go.importObject);
  const engine = calls((request, answer) => ask(JSON.stringify(request), (text) => answer(JSON.parse(text) as border.Answer)));
  const exited = (cause?: unknown) => {
    end = () => {}; // nobody is there to be told
    engine.end(cause);
  };
  go.run(instance).then(() => exited(), exited);
  return {
    ask: (request, answer) => ask(request, answer),
    exports: instance.exports,
    call: engine.call,
    close: () => {
      engine.end(); // first: bots that are told to stop still answer
      end(); // when nobody refers to the program any more, its memory is free
    },
  };
}

/** Returns bytes as an array of this realm; undefined for what is no bytes. */
export function bytesOf(source: Source | undefined): Uint8Array<ArrayBuffer> | undefined {
  if (ArrayBuffer.isView(source)) {
    return new Uint8Array(source.buffer as ArrayBuffer, source.byteOffset, source.byteLength);
  }
  const isBuffer = Object.prototype.toString.call(source) === "[object ArrayBuffer]";
  return isBuffer ? new Uint8Array(source as ArrayBuffer) : undefined;
}

async function instantiate(source: Source | undefined, imports: WebAssembly.Imports): Promise<WebAssembly.WebAssemblyInstantiatedSource> {
  if (source === undefined) {
    return fromURL(elsewhere("engine.wasm") ?? new URL("./engine.wasm", import.meta.url).href, imports).catch((error: unknown) => {
      throw explained(error);
    });
  }
  const bytes = bytesOf(source);
  if (bytes) {
    return WebAssembly.instantiate(bytes, imports);
  }
  if (typeof source === "object" && "arrayBuffer" in source) {
    return fromResponse(source, imports);
  }
  return fromURL(typeof source === "string" ? source : (source as URL).href, imports);
}

async function fromURL(url: string, imports: WebAssembly.Imports) {
  if (url.startsWith("file:")) {
    const { readFile } = await node<typeof import("node:fs/promises")>("fs/promises");
    return WebAssembly.instantiate((await readFile(new URL(url))) as BufferSource, imports);
  }
  const response = await fetch(url);
  if (!response.ok) {
    throw new Error(`${url}: ${response.status} ${response.statusText}`);
  }
  return fromResponse(response, imports);
}

async function fromResponse(response: Pick<Response, "arrayBuffer">, imports: WebAssembly.Imports) {
  if (response instanceof Response && response.headers.get("Content-Type") === "application/wasm") {
    return WebAssembly.instantiateStreaming(response, imports);
  }
  return WebAssembly.instantiate(await response.arrayBuffer(), imports);
}
