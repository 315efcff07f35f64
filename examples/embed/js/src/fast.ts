// The short path to the rules; package internal/fast describes the protocol. Each method returns undefined for a request
// that it cannot serve, which the caller then repeats through the JSON API.

import type { Game } from "../package/index.js";
import type { Encoding } from "./encoding.js";

/** The functions of wasm/exports.go and wasm/views.go. */
export interface Exports {
  readonly mem: WebAssembly.Memory;
  shared(): number;
  reduce(game: number, op: number, arg: number, state: number): number;
  useView(game: number, op: number, arg: number, from: number, to: number): number;
}

// The operations, and the layout of the shared memory in 32-bit words.
const [LOAD, LEGAL, DISTINCT, APPLY, APPLY_TEXT, DEAL, RESULT, VERBOSE] = [0, 1, 2, 3, 4, 5, 7, 16];
const [PARSE_VIEW, STATE_VIEW, ADVANCE, SAMPLE, CHOOSE] = [0, 1, 2, 3, 4];
const LEVELS = ["random", "easy", "normal", "hard", "expert"];
const [STATE_WORDS, PENDING, POSITION, ACTION, JSON_LENGTH, COUNT, CODES, TEXT] = [24, 24, 25, 26, 27, 28, 30, 230];
const [TEXT_BYTES, STATES, CHANCE] = [1 << 15, 16, 1 << 8];
const SLOTS = TEXT + TEXT_BYTES / 4;

/** There are about 10,000 actions, but any number of ways to write them. */
const MAX_SPELLINGS = 20_000;

type Copier = () => unknown;

/** Returns a function that makes deep copies of a JSON value, which the caller must not keep. */
function copierOf(value: object): Copier {
  const nested = Object.entries(value).filter(([, child]) => typeof child === "object");
  if (Array.isArray(value) && nested.length === 0) return () => value.slice();
  if (Array.isArray(value)) {
    const copiers = value.map(copierOf);
    return () => copiers.map((copy) => copy());
  }
  const copiers = nested.map(([key, child]) => ({ key, copy: copierOf(child) }));
  return () => {
    const result: Record<string, unknown> = { ...value };
    for (const { key, copy } of copiers) result[key] = copy();
    return result;
  };
}

export class FastPath {
  private readonly encoder: TextEncoder;
  private readonly decoder: TextDecoder;
  private words = new Int32Array(0);
  private text = new Uint8Array(0);

  // The recent states: the engine has each one parsed in the slot of that number.
  private readonly positions: (string | undefined)[] = new Array(STATES).fill(undefined);
  private readonly pendings = new Int32Array(STATES);
  private newest = 0;

  // Likewise the recent views, as JSON.
  private readonly views: (string | undefined)[] = new Array(STATES).fill(undefined);
  private newestView = 0;

  private readonly actions = new Map<number, Copier>();
  private readonly events = new Map<number, Copier>();
  private readonly actionCodes = new Map<string, number>();
  private readonly game: number;

  constructor(
    private readonly wasm: Exports,
    game: Game,
    encoding: Encoding,
  ) {
    this.encoder = new encoding.TextEncoder();
    this.decoder = new encoding.TextDecoder();
    this.game = game === "core7" ? 0 : 1;
    this.attach();
  }

  pending(state: string): number[] | undefined {
    const slot = this.slotOf(state);
    if (slot < 0) return undefined;
    const bits = this.pendings[slot] ?? 0;
    if (bits === CHANCE) return [-2];
    const seats: number[] = [];
    for (let seat = 0; bits >> seat !== 0; seat++) if ((bits >> seat) & 1) seats.push(seat);
    return seats;
  }

  legal(state: string, seat: number, distinct: boolean): unknown[] | undefined {
    const [slot, op] = [this.slotOf(state), distinct ? DISTINCT : LEGAL];
    if (slot < 0 || seat !== (seat | 0) || !this.call(op, seat, slot)) return undefined;
    return this.copies(this.actions) ?? (this.call(op | VERBOSE, seat, slot) ? this.learn(this.actions) : undefined);
  }

  /** Applies an action, given as JSON. Only the engine parses that, so a code stands for exactly one valid text. */
  apply(state: string, action: string): { state: string; events: unknown[] } | undefined {
    const slot = this.slotOf(state);
    if (slot < 0) return undefined;
    const code = this.actionCodes.get(action);
    let events: unknown[] | undefined;
    if (code === undefined) {
      if (!this.call(APPLY_TEXT, this.write(action), slot)) return undefined;
      if (this.actionCodes.size === MAX_SPELLINGS) this.actionCodes.clear();
      if (this.word(ACTION) !== 0) this.actionCodes.set(action, this.word(ACTION));
    } else {
      if (!this.call(APPLY, code, slot)) return undefined;
      events = this.copies(this.events);
      if (!events && this.word(JSON_LENGTH) === 0 && !this.call(APPLY | VERBOSE, code, slot)) return undefined;
    }
    events ??= this.learn(this.events);
    return { state: this.keep(), events };
  }

  deal(state: string, seed: string): object | undefined {
    const slot = this.slotOf(state);
    if (slot < 0 || typeof seed !== "string" || !this.call(DEAL, this.write(seed), slot)) return undefined;
    return { state: this.keep(), ...(this.document() as object) };
  }

  view(state: string, seat: number): unknown {
    const slot = this.slotOf(state);
    return slot >= 0 && seat === (seat | 0) ? this.nextView(STATE_VIEW, seat, slot) : undefined;
  }

  /** This and the next two methods take JSON. */
  advance(view: string | undefined, observations: string | undefined): unknown {
    const slot = this.slotOfView(view);
    return slot < 0 || observations === undefined ? undefined : this.nextView(ADVANCE, this.write(`{"observations":${observations}}`), slot);
  }

  sample(view: string | undefined, seed: string): string | undefined {
    const slot = this.slotOfView(view);
    return slot < 0 || typeof seed !== "string" ? undefined : this.useView(SAMPLE, this.write(seed), slot, 0);
  }

  choose(view: string | undefined, level: string, seed: string): unknown {
    const [slot, number] = [this.slotOfView(view), LEVELS.indexOf(level)];
    const action = slot < 0 || number < 0 || typeof seed !== "string" ? undefined : this.useView(CHOOSE, this.write(seed), slot, number);
    return action === undefined ? undefined : JSON.parse(action);
  }

  result(state: string): { result: unknown } | undefined {
    const slot = this.slotOf(state);
    if (slot < 0 || !this.call(RESULT, 0, slot)) return undefined;
    return { result: this.word(JSON_LENGTH) === 0 ? undefined : this.document() };
  }

  /** Creates the views of the shared memory, which lose their buffer whenever the memory grows. */
  private attach(): void {
    if (this.words.length > 0) return;
    const address = this.wasm.shared();
    this.words = new Int32Array(this.wasm.mem.buffer, address, SLOTS + STATES * STATE_WORDS);
    this.text = new Uint8Array(this.wasm.mem.buffer, address + 4 * TEXT, TEXT_BYTES);
  }

  private call(op: number, arg: number, slot: number): boolean {
    const ok = this.wasm.reduce(this.game, op, arg, slot) !== 0;
    this.attach();
    return ok;
  }

  private word(index: number): number {
    return this.words[index] ?? 0;
  }

  /** Writes a text and returns its length, or -1 unless it is ASCII and fits. UTF-8 would hide an unpaired surrogate. */
  private write(text: string): number {
    this.attach(); // the JSON API may have grown the memory
    const { read, written } = this.encoder.encodeInto(text, this.text);
    return read === text.length && written === read ? written : -1;
  }

  private read(from: number, length: number): string {
    return this.decoder.decode(this.text.subarray(from, from + length));
  }

  private document(): unknown {
    return JSON.parse(this.read(this.word(POSITION), this.word(JSON_LENGTH)));
  }

  /** Returns the slot of a state, which it loads if necessary, or -1. */
  private slotOf(state: string): number {
    if (typeof state !== "string") return -1;
    for (let age = 0; age < STATES; age++) {
      const slot = (this.newest - age) & (STATES - 1);
      if (this.positions[slot] === state) return slot;
    }
    if (!this.call(LOAD, this.write(state), 0)) return -1;
    this.keep(state);
    return this.newest;
  }

  /** Moves the state in the buffer to the oldest slot, and returns its notation. */
  private keep(state: string = this.read(0, this.word(POSITION))): string {
    this.newest = (this.newest + 1) & (STATES - 1);
    this.words.copyWithin(SLOTS + this.newest * STATE_WORDS, 0, STATE_WORDS);
    this.positions[this.newest] = state;
    this.pendings[this.newest] = this.word(PENDING);
    return state;
  }

  private useView(op: number, arg: number, from: number, to: number): string | undefined {
    if (arg < 0 && op !== STATE_VIEW) return undefined;
    const length = this.wasm.useView(this.game, op, arg, from, to);
    this.attach();
    return length === 0 ? undefined : this.read(0, length);
  }

  /** Performs an operation that puts a view in the oldest slot, and returns that view. */
  private nextView(op: number, arg: number, from: number): unknown {
    const to = (this.newestView + 1) & (STATES - 1);
    const view = this.useView(op, arg, from, to);
    if (view === undefined) return undefined;
    [this.newestView, this.views[to]] = [to, view];
    return JSON.parse(view);
  }

  /** Returns the slot of a view, which it parses if necessary, or -1. */
  private slotOfView(view: string | undefined): number {
    if (view === undefined) return -1;
    const [known, to] = [this.views.indexOf(view), (this.newestView + 1) & (STATES - 1)];
    if (known >= 0) return known;
    if (this.useView(PARSE_VIEW, this.write(view), 0, to) === undefined) return -1;
    [this.newestView, this.views[to]] = [to, view];
    return to;
  }

  /** Returns the documents of the codes in the buffer, if all are known. */
  private copies(known: Map<number, Copier>): unknown[] | undefined {
    const list: unknown[] = [];
    for (let i = 0, count = this.word(COUNT); i < count; i++) {
      const copy = known.get(this.word(CODES + i));
      if (!copy) return undefined;
      list.push(copy());
    }
    return list;
  }

  /** Returns the documents in the buffer, and remembers them by their codes. */
  private learn(known: Map<number, Copier>): unknown[] {
    return (this.document() as object[]).map((document, i) => {
      const code = this.word(CODES + i);
      if (code === 0 || known.has(code)) return document;
      const copy = copierOf(document);
      known.set(code, copy);
      return copy();
    });
  }
}
