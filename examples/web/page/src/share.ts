// Links that others can open, on any host of the page: a puzzle by its number, and a match with its whole record. It stands
// in the part of the address that no server gets to see.

import type { Words } from "./words.js";

/** The form of the links to matches. Pages that know only older ones say so. */
const form = "2";

/** How long a record can be at most. The longest match has some 20,000 characters. */
const most = 1_000_000;

/** Why a link cannot be opened: it is of a newer page, or not whole. */
export class LinkError extends Error {
  constructor(readonly newer: boolean) {
    super(newer ? "a link of a newer page" : "a broken link");
  }
}

/** Returns the address of a match that is over, given its binary record in base64url. */
export function addressOfRecord(binary: string): string {
  // Chat programs drop a final - or _, so a letter protects it. These end only complete groups of four characters, and
  // base64 never has a single character left over, so recordIn can tell the letter from data.
  return `#record=${form}.${binary}${/[-_]$/.test(binary) ? "A" : ""}`;
}

/**
 * Undoes what chat programs do to a link's fragment: percent-encoding, line breaks, and trailing punctuation or parameters.
 * A space may be a line break or the end of the link, so it stays within a record's data: see readingsOf.
 */
export function cleanFragment(fragment: string): string {
  const text = fragment.replace(/%0[AD]|%C2%AD|%E2%80%8B/gi, "").replace(/(%20|%09|%C2%A0)+/gi, " ").replace(/%[2-7][\dA-F]/gi, decodeURIComponent);
  const record = /^#record=\d+\./.exec(text.replaceAll(" ", ""))?.[0];
  if (record) return record + /\.([\w -]*)/.exec(text)![1]!.trim().replaceAll(" ", "%20");
  // A puzzle; a table, whose ID has 32 or 33 digits; any other word.
  const other = /^#([a-z ]+= ?\d+|( ?[\da-f]){32,33}(?![\da-z])|[\da-z]+(?![\da-z=]))/.exec(text)?.[0].replaceAll(" ", "");
  return other && /^#(puzzle=|[^=]*$)/.test(other) ? other : fragment;
}

/** How many words may follow a link to a record. */
const maxTrailingWords = 100;

/** Returns the addresses that a link to a record may stand for: without its spaces, then also without its last words. */
export function readingsOf(address: string): string[] {
  const words = address.split("%20");
  return words.slice(0, maxTrailingWords + 1).map((_, dropped) => words.slice(0, words.length - dropped).join(""));
}

/** Returns the record that an address holds, and nothing if it is of another kind. */
export async function recordIn(address: string): Promise<string | undefined> {
  const [, version, text] = /^#record=([^.]*)\.?(.*)$/.exec(address) ?? [];
  if (version === undefined) return undefined;
  if (version === form && text) return text.length % 4 === 1 ? text.slice(0, -1) : text;
  // Version 1 contains deflated notation.
  if (version !== "1") throw new LinkError(version !== form && /^\d+$/.test(version));
  // Chat programs treat a final - or _ as punctuation and leave it out of the link.
  return unpack(text!).catch(() => unpack(`${text}-`)).catch(() => unpack(`${text}_`));
}

/** Returns the record in a file: its text, or base64url if it has the binary form. */
export async function recordInFile(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (bytes[0] !== 0xf8) return new TextDecoder().decode(bytes);
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")).replaceAll("+", "-").replaceAll("/", "_");
}

async function unpack(text: string): Promise<string> {
  try {
    const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (sign) => sign.charCodeAt(0));
    const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(new TextDecoderStream("utf-8", { fatal: true }));
    const reader = unpacked.getReader(); // not all browsers iterate over streams
    let record = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      record += part.value;
      if (record.length > most) throw new LinkError(false);
    }
    return record;
  } catch {
    throw new LinkError(false);
  }
}

/** Offers an address to the programs of the device, or copies it. Returns what to say about that. */
export async function share(words: Words, title: string, address: string): Promise<string> {
  const url = new URL(address, location.href).href;
  if (navigator.share) {
    const error = await navigator.share({ title, url }).then(() => undefined, (error: Error) => error);
    if (!error || error.name === "AbortError") return ""; // the person has seen what happened
  }
  try {
    await navigator.clipboard.writeText(url);
    return words.copied;
  } catch {
    prompt(words.copyLink, url); // a page without TLS has no clipboard
    return "";
  }
}
