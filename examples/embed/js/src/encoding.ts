import { node } from "./node.js";

/** The classes that convert between strings and UTF-8. */
export type Encoding = Pick<typeof globalThis, "TextEncoder" | "TextDecoder">;

/** Returns the global classes, or those of Node.js where a test environment hides them, as Jest with jsdom does. */
export async function loadEncoding(): Promise<Encoding> {
  const isGlobal = typeof globalThis.TextEncoder === "function" && typeof globalThis.TextDecoder === "function";
  const { TextEncoder, TextDecoder } = isGlobal ? globalThis : await node<Encoding>("util");
  return { TextEncoder, TextDecoder };
}
