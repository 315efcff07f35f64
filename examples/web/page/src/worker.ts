// The engine of the page, in a thread of its own. The match that is being played lives here, with all hands. The page cannot
// ask for its record before it is over. It gets what its player may know.

import { type Game, type Games, type Player, type border, serve, start } from "cardverse-rules";
import { fileOf } from "./files.js";
import { type Entry, type Kept, type Waiting, about, add, addResults, begun, clearResults, find, hold, list, remove, results, take, update } from "./matches.js";
import { type Result, outcome } from "./results.js";
import { writes } from "./store.js";
import { beforeLast } from "./undo.js";

/** What the page can ask beside the requests of the engine. */
export type OwnRequest =
  /** Put the match down that is being played, and list those that wait. */
  | { readonly type: "rest" }
  /** Begin a match that is kept, under an ID of its own. */
  | { readonly type: "begin"; readonly id: string; readonly game: Game; readonly rules: Games[Game]["rules"]; readonly seats: readonly Player[]; readonly names: readonly string[] }
  /** Go on with one. */
  | { readonly type: "take"; readonly id: string }
  /** Give a match up. If the person has acted in it, that counts. After going out in the last round, the person gets the result instead. */
  | { readonly type: "forget"; readonly id: string }
  /** Restore a match that this page removed. */
  | { readonly type: "restore"; readonly id: string }
  /** Undo the last decision of the person, or only tell whether that is possible. */
  | { readonly type: "undo"; readonly match: number; readonly really: boolean }
  | { readonly type: "results" }
  | { readonly type: "add results"; readonly results: readonly Result[] }
  | { readonly type: "clear results" };
export type OwnAnswer =
  | { readonly type: "waiting"; readonly list: readonly Waiting[] }
  | { readonly type: "taken"; readonly match: number; readonly kept: Kept }
  | { readonly type: "undoable" }
  | { readonly type: "removed"; readonly removal: Removal }
  | { readonly type: "results"; readonly results: readonly Result[] }
  | { readonly type: "none" };

/** How a match was removed: before the player's first action, as a loss, or by letting the bots finish it. */
export type Removal = "deleted" | "resigned" | "finished";

/** What the worker says unasked. */
export interface News {
  /** How much of the engine is there, from 0 to 1. */
  readonly progress?: number;
  readonly failed?: string;
  /** Another tab plays this match now. */
  readonly lost?: string;
  /** A write to the database has failed. */
  readonly unsaved?: true;
}

interface Playing {
  readonly match: number;
  readonly entry: Entry;
  /** Lets others take it up. */
  readonly release: () => Promise<void>;
  /** Leaves it to another tab, which has taken it. */
  readonly lost: () => void;
}

const tell = (news: News) => postMessage(news);
writes.onFailure = () => tell({ unsaved: true });

const engine = download().then((wasm) => start({ wasm }));
engine.then(() => tell({ progress: 1 }), (error: unknown) => tell({ failed: String(error) }));
let playing: Playing | undefined;
/** Counts the page's changes of screen. Their requests overlap while the engine loads, and can finish in any order. */
let navigations = 0;
/** The removed matches that can be restored, by ID. */
const forgotten = new Map<string, Entry>();
/** What is being written. */
let saving: Promise<unknown> = Promise.resolve();

/** Fetches the engine, which is packed so that any host serves it small, and tells how far it is. */
async function download(): Promise<Response> {
  const response = await fetch(fileOf("engine.bin"));
  if (!response.ok || !response.body) return response;
  const size = Number(response.headers.get("Content-Length"));
  let got = 0;
  const count = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, out) {
      got += chunk.length;
      if (size > 0) tell({ progress: Math.min(got / size, 0.99) });
      out.enqueue(chunk);
    },
  });
  const unpacked = response.body.pipeThrough(count).pipeThrough(new DecompressionStream("gzip") as TransformStream<Uint8Array, Uint8Array>);
  return new Response(unpacked, { headers: { "Content-Type": "application/wasm" } });
}

async function answer(request: Exclude<border.Request, border.UndoRequest | border.UndoToRequest> | OwnRequest): Promise<border.Answer | OwnAnswer> {
  switch (request.type) {
    case "rest":
      await navigate();
      return { type: "waiting", list: await list() };
    case "forget": {
      // Bots can take a while. Meanwhile, a request to continue or remove the match waits for its result.
      const removed = saving.then(() => forget(request.id));
      saving = removed.catch(() => {}); // reported by the next line
      return removed;
    }
    case "restore": {
      const entry = forgotten.get(request.id);
      forgotten.delete(request.id);
      if (entry) await add(entry);
      return { type: "none" };
    }
    case "results":
      await saving;
      return { type: "results", results: await results() };
    case "add results":
      await addResults(request.results);
      return { type: "none" };
    case "clear results":
      await saving; // so that the last Undo on offer is that of the last tap
      return { type: "results", results: await clearResults() };
    case "begin": {
      const navigation = await navigate();
      const { id, game, seats, names, rules } = request;
      const seed = newSeed();
      const opened = await call({ v: 1, type: "open", game, seats, names, rules, seed });
      if (opened.type !== "opened") return opened;
      const entry = { id, game, seats, names, seed, record: await recordOf(opened.match), changed: Date.now() };
      await add(entry);
      return arrive(navigation, opened.match, entry);
    }
    case "take": {
      const navigation = await navigate();
      const entry = await take(request.id);
      if (!entry) return review(request.id);
      const { record, seats, seed } = entry;
      const opened = await call({ v: 1, type: "resume", record, seats, seed });
      return opened.type === "opened" ? arrive(navigation, opened.match, entry) : opened;
    }
    case "undo": {
      const { match } = request;
      if (playing?.match !== match) return { type: "none" };
      const { entry } = playing;
      const record = await beforeLast(call, match, entry.seats.indexOf("person"));
      if (!record) return { type: "none" };
      if (!request.really) return { type: "undoable" };
      const seed = newSeed(); // so that the bots choose anew
      const opened = await call({ v: 1, type: "resume", record, seats: entry.seats, seed });
      if (opened.type !== "opened") return opened;
      const left = playing?.match !== match; // the person has gone on
      void call({ v: 1, type: "close", match: left ? opened.match : match });
      if (left) return { type: "none" };
      const taken = sitDown(opened.match, { ...entry, seed, undone: true });
      saving = Promise.all([saving, keep(playing!)]);
      return taken;
    }
    case "hint":
      return hint(request);
    case "record":
      if (request.match === playing?.match && !(await isOver(request.match))) {
        return { v: 1, type: "failed", code: "hidden", message: "the match is still being played" };
      }
  }
  const reply = await call(request);
  if (playing && "match" in request && request.match === playing.match) {
    if (reply.type === "ran" && reply.waits === "nobody") {
      const over = playing;
      playing = undefined;
      saving = saving.then(() => finish(over.match, over.entry.id)).then(over.release);
    } else if (reply.type === "ran" || reply.type === "acted") {
      saving = Promise.all([saving, keep(playing)]);
    }
  }
  return reply;
}

/**
 * Computes a hint. President's values are sampled from the match's seed, which an undo changes and a result omits. All
 * replays have the same seed, so asking a replay gives Hint and every later analysis the same values.
 */
async function hint(request: border.HintRequest): Promise<border.Answer> {
  const written = await call({ v: 1, type: "record", match: request.match });
  if (written.type !== "record" || written.record.game !== "president") return call(request);
  // A replay shows every seat, so the match itself must first allow this one.
  const seen = await call({ v: 1, type: "view", match: request.match, seat: request.seat });
  if (seen.type !== "view") return seen;
  const replay = await call({ v: 1, type: "replay", record: written.text });
  if (replay.type !== "opened") return replay;
  try {
    return await call({ ...request, match: replay.match });
  } finally {
    void call({ v: 1, type: "close", match: replay.match });
  }
}

const newSeed = () => crypto.getRandomValues(new Uint32Array(4)).join();

async function call(request: border.Request): Promise<border.Answer> {
  return (await engine).call(request);
}

async function isOver(match: number): Promise<boolean> {
  const seen = await call({ v: 1, type: "view", match, seat: -1 });
  return seen.type === "view" && seen.view.phase === "over";
}

async function recordOf(match: number): Promise<string> {
  const written = await call({ v: 1, type: "record", match });
  if (written.type !== "record") throw new Error(written.type);
  return written.text;
}

/** Leaves the current match for another screen, and returns the number of this navigation. */
async function navigate(): Promise<number> {
  const navigation = ++navigations;
  await putDown();
  return navigation;
}

/**
 * Makes a match the one that is saved. If the player has left its screen in the meantime, it closes the match instead,
 * and the page ignores the response.
 */
function arrive(navigation: number, match: number, entry: Entry): OwnAnswer {
  if (navigation === navigations) return sitDown(match, entry);
  void call({ v: 1, type: "close", match });
  return { type: "taken", match, kept: about(entry) };
}

function sitDown(match: number, entry: Entry): OwnAnswer {
  const lost = () => {
    if (playing?.match !== match) return;
    playing = undefined;
    tell({ lost: entry.id });
    void call({ v: 1, type: "close", match });
  };
  playing = { match, entry, lost, release: hold(entry.id, lost) };
  return { type: "taken", match, kept: about(entry) };
}

/** Keeps how a match ended. */
async function finish(match: number, id: string): Promise<void> {
  const seen = await call({ v: 1, type: "view", match, seat: 0 });
  const record = await recordOf(match);
  await remove(id, (entry) => (seen.type === "view" ? { ...about(entry), changed: Date.now(), record, ...outcome(seen.view) } : undefined));
}

/** Reports whether the player has no moves left: the match is over, or the player has gone out in President's last round. */
async function isOut(match: number): Promise<boolean> {
  const seen = await call({ v: 1, type: "view", match, seat: 0 });
  if (seen.type !== "view") return false;
  const { view } = seen;
  if (view.phase === "over") return true;
  return view.game === "president" && view.phase === "playing" && view.round === view.rules.rounds && view.hand.length === 0;
}

/** Removes a match. It is idempotent: a repeated request changes nothing. */
async function forget(id: string): Promise<OwnAnswer> {
  if (await finishIfOut(id)) return { type: "removed", removal: "finished" };
  const entry = await remove(id, (entry) => (begun(entry) ? { ...about(entry), won: false } : undefined));
  if (!entry) return { type: "none" };
  forgotten.set(id, entry);
  return { type: "removed", removal: begun(entry) ? "resigned" : "deleted" };
}

/** Lets the bots finish a stored match if the player is out, and reports whether the match now has its final result. */
async function finishIfOut(id: string): Promise<boolean> {
  const entry = await find(id);
  if (!entry) return (await results()).some((result) => result.id === id && result.record); // after a second tap
  if (!begun(entry)) return false;
  const { record, seats, seed } = entry;
  const opened = await call({ v: 1, type: "resume", record, seats, seed });
  if (opened.type !== "opened") return false;
  const { match } = opened;
  try {
    if (!(await isOut(match))) return false;
    while (!(await isOver(match))) {
      const ran = await call({ v: 1, type: "run", match, most: 1 });
      if (ran.type !== "ran") throw new Error(`finishing the match: ${ran.type}`);
    }
    await finish(match, id);
    return true;
  } finally {
    void call({ v: 1, type: "close", match });
  }
}

/** Opens a match that is over. */
async function review(id: string): Promise<OwnAnswer> {
  const result = (await results()).find((result) => result.id === id);
  if (!result?.record) return { type: "none" };
  const opened = await call({ v: 1, type: "replay", record: result.record });
  return opened.type === "opened" ? { type: "taken", match: opened.match, kept: about(result) } : { type: "none" };
}

/** Leaves the match as it stands. */
async function putDown(): Promise<void> {
  const left = playing;
  playing = undefined;
  await saving;
  if (!left) return;
  await left.release();
  void call({ v: 1, type: "close", match: left.match }); // or the page could have its record
}

async function keep({ match, entry, lost }: Playing): Promise<void> {
  const [record, out] = await Promise.all([recordOf(match), isOut(match)]);
  if (!(await update({ ...entry, record, out, changed: Date.now() }))) lost();
}

serve(answer as typeof call, self as never);
