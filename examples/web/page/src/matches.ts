// The matches that this browser keeps, each in a place of its own: those that wait, and how the others ended. Only the worker
// reads them: a record and a seed tell all hands. Where several tabs are open, each match is played in one of them.

import type { Game, Player } from "cardverse-rules";
import type { Result } from "./results.js";
import { newId, writes } from "./store.js";

/** A match that is being played, as the page may know it. */
export interface Kept {
  readonly id: string;
  readonly game: Game;
  readonly seats: readonly Player[];
  readonly names: readonly string[];
  /** When it was played last, in milliseconds; 0 if nobody knows. */
  readonly changed: number;
  /** Something was undone in it. */
  readonly undone?: true;
}

/** A match that waits for somebody to go on with it. */
export interface Waiting extends Kept {
  /** The person has acted in it. */
  readonly begun: boolean;
  /** The person has no moves left, so the match cannot be resigned. */
  readonly out: boolean;
  /** Another tab plays it. */
  readonly elsewhere: boolean;
}

/** All that it takes to go on with a match. */
export interface Entry extends Kept {
  readonly seed: string;
  readonly record: string;
  /** Lets the home page label the match before the engine has loaded. Releases up to v1.9 did not store it. */
  readonly out?: boolean;
}

/** The tab that plays a match is its owner: what others write does not count any more. */
type Stored = Entry & { readonly owner: string };

const me = newId();

/** What the page may know of a match: not its record and its seed, from which all cards follow. */
export function about({ id, game, seats, names, changed, undone }: Kept): Kept {
  return { id, game, seats, names, changed, ...(undone && { undone }) };
}

/** Reports whether the person, on seat 0, has acted. */
export const begun = ({ record }: Entry) => /^0:(?!deal)/m.test(record);

function database(name: string, ...stores: [name: string, options?: IDBObjectStoreParameters][]): Promise<IDBDatabase> {
  const opened = new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => stores.forEach(([store, options]) => request.result.createObjectStore(store, options));
    request.onsuccess = () => {
      request.result.onversionchange = () => request.result.close(); // so that no tab holds up a later version
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
  opened.catch(() => {}); // without one, a match does not survive a reload
  return opened;
}

const matches = database("cardverse matches", ["playing", { keyPath: "id" }], ["results", { keyPath: "id" }]);

/** What the first release has. It keeps one match, can still be open in another tab, and holds up any later version. */
const released = database("cardverse", ["playing"]);
const only = "match";

/** What the database does not take, as long as the page is open. */
const held = { playing: new Map<string, Stored>(), results: new Map<string, Result>() };

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Does something in one step, which no other tab sees in part. Returns nothing if that is not possible. */
async function within<T>(from: Promise<IDBDatabase>, what: (playing: IDBObjectStore, results: IDBObjectStore) => Promise<T>): Promise<T | undefined> {
  try {
    const opened = await from;
    const change = opened.transaction(opened.objectStoreNames, "readwrite");
    const finished = new Promise<void>((resolve, reject) => {
      change.oncomplete = () => resolve();
      change.onabort = () => reject(change.error);
    });
    const [value] = await Promise.all([what(change.objectStore("playing"), from === matches ? change.objectStore("results") : undefined!), finished]);
    return value;
  } catch {
    return undefined;
  }
}

/** Changes the matches and results in one transaction, and reports whether it was committed. A failure is shown to the player. */
async function write(change: (playing: IDBObjectStore, results: IDBObjectStore) => Promise<unknown>): Promise<boolean> {
  const committed = await within(matches, (playing, results) => change(playing, results).then(() => true));
  if (!committed) writes.onFailure();
  return committed ?? false;
}

/** Lists the matches that wait, the newest first. */
export async function list(): Promise<Waiting[]> {
  const stored = (await within(matches, (playing) => done<Stored[]>(playing.getAll()))) ?? [];
  const old = await within(released, (playing) => done<Entry | undefined>(playing.get(only)));
  const all = new Map([...stored, ...held.playing.values()].map((entry) => [entry.id, entry as Entry]));
  for (const id of held.results.keys()) all.delete(id); // ended, although the database could not record that
  if (old) all.set(only, { ...old, id: only, changed: 0 });
  const locks = (await navigator.locks?.query())?.held ?? []; // there are none without TLS
  return [...all.values()].sort((a, b) => b.changed - a.changed).map((entry) =>
    ({ ...about(entry), begun: begun(entry), out: entry.out ?? false, elsewhere: locks.some(({ name }) => name === lockOf(entry.id)) }));
}

/** Returns an unfinished match without taking it over. */
export async function find(id: string): Promise<Entry | undefined> {
  return held.playing.get(id) ?? within(matches, (playing) => done<Entry | undefined>(playing.get(id)));
}

/** Takes a match up, also from another tab. */
export async function take(id: string): Promise<Entry | undefined> {
  if (id === only) return takeReleased();
  if (held.results.has(id)) return undefined;
  let entry: Stored | undefined;
  const saved = await write(async (playing) => {
    entry = await done<Stored | undefined>(playing.get(id));
    if (entry) await done(playing.put({ ...entry, owner: me }));
  });
  if (entry && !saved && !held.playing.has(id)) held.playing.set(id, entry);
  return held.playing.get(id) ?? entry;
}

/** Gives the match of the first release a place of its own. A tab that still has that page can fill the old one again. */
async function takeReleased(): Promise<Entry | undefined> {
  const old = await within(released, (playing) => done<Entry | undefined>(playing.get(only)));
  if (!old) return undefined;
  const entry = { ...old, id: newId(), changed: Date.now() };
  await add(entry);
  if (!held.playing.has(entry.id)) await within(released, (playing) => done(playing.delete(only))); // unless it is the only saved copy
  return entry;
}

/** Keeps a match that is new here, or was forgotten. */
export async function add(entry: Entry): Promise<void> {
  const stored = { ...entry, owner: me };
  const saved = await write(async (playing, results) => {
    await done(results.delete(entry.id));
    return done(playing.put(stored));
  });
  if (!saved) held.playing.set(entry.id, stored);
  held.results.delete(entry.id);
}

/** Keeps how a match stands now. It returns false if the match is not this tab's any more. */
export async function update(entry: Entry): Promise<boolean> {
  const stored = { ...entry, owner: me };
  if (held.playing.has(entry.id)) {
    held.playing.set(entry.id, stored);
    return true;
  }
  let mine = true;
  const saved = await write(async (playing) => {
    const found = await done<Stored | undefined>(playing.get(entry.id));
    mine = found?.owner === me;
    if (mine) await done(playing.put(stored));
  });
  if (!saved) held.playing.set(entry.id, stored);
  return mine;
}

/** Takes a match away, and returns what it was. If it counts, its result stays. */
export async function remove(id: string, resultOf: (entry: Entry) => Result | undefined): Promise<Entry | undefined> {
  if (id === only) id = (await takeReleased())?.id ?? id;
  let entry: Entry | undefined = held.playing.get(id);
  const saved = await write(async (playing, results) => {
    const found = await done<Entry | undefined>(playing.get(id));
    const finishedElsewhere = !found && (await done<Result | undefined>(results.get(id)))?.record;
    entry = finishedElsewhere ? undefined : (entry ?? found);
    const result = entry && resultOf(entry);
    if (result) await done(results.put(result));
    await done(playing.delete(id));
  });
  held.playing.delete(id);
  const result = entry && resultOf(entry);
  if (result && !saved) held.results.set(id, result);
  return entry;
}

/** Returns the stored results, followed by those that are only in memory. */
function withHeld(stored: readonly Result[]): Result[] {
  const known = new Set(stored.map(({ id }) => id));
  return [...stored, ...[...held.results.values()].filter(({ id }) => !known.has(id))];
}

/** Returns how matches ended. */
export async function results(): Promise<Result[]> {
  const stored = (await within(matches, (_, results) => done<Result[]>(results.getAll()))) ?? [];
  return withHeld(stored);
}

/** Adds results, all or none. Those that are there stay. */
export async function addResults(more: readonly Result[]): Promise<void> {
  const saved = await write(async (_, results) => {
    const known = new Set(await done(results.getAllKeys()));
    for (const result of more) if (!known.has(result.id)) results.put(result);
  });
  if (!saved) for (const result of more) held.results.set(result.id, result);
}

/** Deletes all results, and returns them. */
export async function clearResults(): Promise<Result[]> {
  let stored: Result[] = [];
  const saved = await write(async (_, results) => {
    stored = await done<Result[]>(results.getAll());
    await done(results.clear());
  });
  const deleted = withHeld(saved ? stored : []);
  held.results.clear();
  return deleted;
}

const lockOf = (id: string) => `cardverse match ${id}`;

/**
 * Shows the other tabs that this one plays a match, until the function that it returns is called. If another takes the match
 * over, lost is called.
 */
export function hold(id: string, lost: () => void): () => Promise<void> {
  let release = () => {};
  const until = new Promise<void>((resolve) => (release = resolve));
  const lock = navigator.locks?.request(lockOf(id), { steal: true }, () => until).catch(lost);
  return async () => {
    release();
    await lock;
  };
}
