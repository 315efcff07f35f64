// What runs in the worker of start({ worker: true }).

import type { Port } from "../package/index.js";
import { type Source, load } from "./load.js";
import { node } from "./node.js";
import { serve } from "./port.js";

function run(port: Port): void {
  let starting = false;
  port.addEventListener("message", ({ data }) => {
    if (starting) return;
    starting = true; // the first message says where the engine is
    load((data as { source?: Source }).source).then(
      ({ call }) => {
        serve(call, port);
        port.postMessage({ started: true });
      },
      ({ message }: Error) => port.postMessage({ error: message }),
    );
  });
}

// Some bundlers make a script of this module, where nothing can wait at the top.
if (typeof WorkerGlobalScope === "undefined" || "Bun" in globalThis || "Deno" in globalThis) {
  void node<typeof import("node:worker_threads")>("worker_threads").then(({ parentPort }) => run(parentPort!));
} else {
  run(self);
}
