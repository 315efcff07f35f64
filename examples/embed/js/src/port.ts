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
 * Returns the number of a new request. The random start separates it from those of another copy of this package. It does
 * not come from Math.random, which a program may have seeded for its deals; without crypto, it comes from the clock.
 */
function nextNumber(): number {
  lastNumber ??= (globalThis.crypto?.getRandomValues?.(new Uint32Array(1))[0] ?? Date.now() * 1000) % 2 ** 30;
  return ++lastNumber;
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
    const number = nextNumber();
    post(port, number, request);
    waiting.set(number, (message) => (message.answer ? answer(message.answer) : fail(new Error(message.error))));
  });
  failed?.(end);
  return new RemoteEngine(call, () => (end(), close?.()), language);
}
