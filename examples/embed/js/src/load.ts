import { define } from "wasm_exec";

import type { Engine, StartOptions, border } from "../package/index.js";
import { calls } from "./calls.js";
import { type Encoding, loadEncoding } from "./encoding.js";
import type { Exports } from "./fast.js";
import { node } from "./node.js";
import { elsewhere, explained } from "./place.js";

export type Source = NonNullable<StartOptions["wasm"]>;

/** Identifies the sources of the package. The build puts the same text into a section of engine.wasm. */
declare const BUILD: string;

/**
 * Returns a function that guards calls into one instance. An exception that passes through Go's runtime, such as a stack
 * overflow, leaves it corrupt. The flag needs no handler, for which there may be no room on the stack. After a fatal
 * error, the runtime exits, and the call returns a meaningless result.
 */
function crashGuard(go: { readonly exited?: boolean }): <A extends unknown[], R>(call: (...args: A) => R) => (...args: A) => R {
  let unfinished = false;
  return (call) => (...args) => {
    if (unfinished || go.exited) throw new Error("the engine crashed in an earlier call; load another with reducer() or start()");
    unfinished = true;
    const result = call(...args);
    if (go.exited) throw new Error("the engine crashed; load another with reducer() or start()");
    unfinished = false;
    return result;
  };
}

/** Starts the engine in this thread. */
export async function load(source?: Source): Promise<Pick<Engine, "call" | "close"> & { ask: (request: string, answer: (text: string) => void) => void; exports: Exports; encoding: Encoding }> {
  const encoding = await loadEncoding();
  let ask: (request: string, answer: (text: string) => void) => void;
  let end: () => void;
  // All that the program sees of JavaScript. It may write there.
  const realm = {
    Object, Array, Uint8Array, Date, ...encoding, crypto, performance,
    setTimeout: (then: () => void) => void setTimeout(then),
    cardverse: (a: typeof ask, e: typeof end) => void ([ask, end] = [a, e]), // called before run returns
  };
  const go = new (define(realm))();
  const module = await compile(source);
  if (new encoding.TextDecoder().decode(WebAssembly.Module.customSections(module, "cardverse")[0]) !== BUILD) {
    throw new Error("engine.wasm and the JavaScript of cardverse-rules are from different builds; copy engine.wasm from the package again");
  }
  const instance = await WebAssembly.instantiate(module, go.importObject);
  const [guard, exports] = [crashGuard(go), instance.exports as unknown as Exports];
  const guardedAsk = guard((request: string, answer: (text: string) => void) => ask(request, answer));
  const engine = calls((request, answer) => guardedAsk(JSON.stringify(request), (text) => answer(JSON.parse(text) as border.Answer)));
  const exited = (cause?: unknown) => {
    end = () => {}; // nobody is there to be told
    engine.end(cause);
  };
  go.run(instance).then(() => exited(), exited);
  return {
    ask: guardedAsk,
    exports: { ...exports, shared: guard(exports.shared), reduce: guard(exports.reduce), useView: guard(exports.useView) },
    encoding,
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

/** Reports whether a source is a compiled module, of any realm. */
export function isModule(source: Source | undefined): boolean {
  return Object.prototype.toString.call(source) === "[object WebAssembly.Module]";
}

async function compile(source: Source | undefined): Promise<WebAssembly.Module> {
  if (source === undefined) {
    return fromURL(elsewhere("engine.wasm") ?? new URL("./engine.wasm", import.meta.url).href).catch((error: unknown) => {
      throw explained(error);
    });
  }
  const bytes = bytesOf(source);
  if (bytes) return WebAssembly.compile(bytes);
  if (isModule(source)) return source;
  if (typeof source === "object" && "arrayBuffer" in source) return fromResponse(source);
  const url: unknown = typeof source === "string" ? source : (source as URL | null)?.href;
  if (typeof url !== "string") throw new TypeError("wasm: expected a URL, bytes, a Response or a WebAssembly.Module");
  return fromURL(url);
}

async function fromURL(url: string) {
  if (url.startsWith("file:")) {
    const { readFile } = await node<typeof import("node:fs/promises")>("fs/promises");
    return WebAssembly.compile((await readFile(new URL(url))) as BufferSource);
  }
  const response = await fetch(url);
  if (!response.ok) {
    throw new Error(`${url}: ${response.status} ${response.statusText}`);
  }
  return fromResponse(response);
}

async function fromResponse(response: Pick<Response, "arrayBuffer">) {
  if (response instanceof Response && response.headers.get("Content-Type") === "application/wasm") {
    return WebAssembly.compileStreaming(response);
  }
  return WebAssembly.compile(await response.arrayBuffer());
}
