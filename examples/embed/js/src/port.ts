import type { Engine, Port, border } from "../package/index.js";
import { calls } from "./calls.js";
import { RemoteEngine } from "./engine.js";

// A message has a number, and a request or its answer. Others that come through the port are not for the engine.
interface Message {
  readonly number: number;
  readonly request: border.Request;
  readonly answer?: border.Answer;
  readonly error?: string;
}

function listen(port: Port, receive: (message: Message) => void): void {
  port.addEventListener("message", ({ data }) => {
    if (typeof data?.number === "number") receive(data);
  });
  port.start?.();
}

export function serve(call: Engine["call"], port: Port): void {
  listen(port, ({ number, request }) => {
    call(request).then(
      (answer) => port.postMessage({ number, answer }),
      ({ message }: Error) => port.postMessage({ number, error: message }),
    );
  });
}

interface Ending {
  readonly close?: () => void;
  /** Tells when the other end has failed. */
  readonly failed?: (tell: (cause: unknown) => void) => void;
}

/** The number of the last request. All connections share it, because each one on a port receives every response. */
let lastNumber: number | undefined;

/**
 * Returns a start for the numbers that separates them from those of another copy of this package. It avoids Math.random,
 * which a program may have seeded for its deals. Without random bytes, the copies count themselves, and each takes its own range.
 */
function firstNumber(): number {
  if (typeof globalThis.crypto?.getRandomValues === "function") {
    const bytes = new Uint8Array(4);
    globalThis.crypto.getRandomValues(bytes); // a polyfill may accept only bytes, and return nothing
    const random = new DataView(bytes.buffer).getUint32(0);
    if (random !== 0) return random % 2 ** 30; // a mock may leave the bytes unchanged
  }
  const key = Symbol.for("cardverse-rules copies");
  const copies: number = (Reflect.get(globalThis, key) ?? 0) + 1;
  Reflect.set(globalThis, key, copies); // unlike an assignment, this does not throw if globalThis is frozen
  return copies * 2 ** 30;
}

/** Posts a request. One that cannot be cloned, such as a Proxy from Vue, goes as a JSON copy, which is all that the engine reads. */
function post(port: Port, number: number, request: border.Request): void {
  try {
    port.postMessage({ number, request });
  } catch (error) {
    const name = (error as Error | undefined)?.name;
    if (name !== "DataCloneError" && name !== "TypeError") throw error; // Deno throws the latter
    port.postMessage({ number, request: JSON.parse(JSON.stringify(request)) });
  }
}

export function connect(port: Port, { language, close, failed }: { language?: border.Language } & Ending = {}): Engine {
  const waiting = new Map<number, (message: Message) => void>();
  listen(port, (message) => {
    waiting.get(message.number)?.(message);
    waiting.delete(message.number);
  });
  const { call, end } = calls((request, answer, fail) => {
    lastNumber ??= firstNumber();
    const number = ++lastNumber;
    post(port, number, request);
    waiting.set(number, (message) => (message.answer ? answer(message.answer) : fail(new Error(message.error))));
  });
  failed?.(end);
  return new RemoteEngine(call, () => (end(), close?.()), language);
}
