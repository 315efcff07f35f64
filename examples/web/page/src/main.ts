// The page: which of its parts is shown, its settings, and the engine behind it.

import { EngineError, type Game, type Games, type Match, type Player, type border, type president } from "cardverse-rules";
import { blank } from "./blank.js";
import { keepSolved, solved } from "./daily.js";
import { dialog, openRules, openSettings } from "./dialogs.js";
import { download, h, show } from "./dom.js";
import { type Mistake, type Turn, findTurn } from "./end.js";
import { type PageEngine, startEngine } from "./engine.js";
import { type Opening, drawHome, opening } from "./home.js";
import { houseRules } from "./house.js";
import type { Kept, Waiting } from "./matches.js";
import { type Choice, Notice } from "./notice.js";
import { Online, openTable, server } from "./online.js";
import { Play } from "./play.js";
import { shortcut } from "./press.js";
import { PuzzlePage, eachDay } from "./puzzle.js";
import { Replay } from "./replay.js";
import { type Done, type Result, gradeOf, nextLevel, readDone, writeDone } from "./results.js";
import { ownTables } from "./seats.js";
import { type Look, NetworkError } from "./server.js";
import { type Settings, apply, keep, pause, read } from "./settings.js";
import { LinkError, addressOfRecord, cleanFragment, readingsOf, recordIn, share } from "./share.js";
import { LocalMatch, type View } from "./source.js";
import { newId, writes } from "./store.js";
import { type Words, wordsOf } from "./words.js";

let settings: Settings = read();
let words: Words = wordsOf(settings.language);
let loaded = 0;
let waiting: readonly Waiting[] = [];
let results: readonly Result[] = [];
let tables: readonly { id: string; label: string }[] = [];
let own: readonly Look[] = [];

interface Part {
  draw(): void;
  key(event: KeyboardEvent): void;
  leave(): void;
  /** Asks before somebody leaves, where that matters, and returns the address to stay at. */
  stay?(leave: () => void): string | undefined;
  /** Handles a move through the browser's history, and reports whether it stayed within the part. */
  navigated?(): boolean;
  /** The label of ←, if it does not lead to the home page. */
  readonly backLabel?: string | undefined;
  readonly title: string;
  /** What is played there, and how. */
  readonly game?: Game | undefined;
  readonly rules?: Games[Game]["rules"] | undefined;
}

/** What is shown instead of the first page. */
let part: Part | undefined;
let page = document.querySelector<HTMLElement>("#page")!;

const bar = document.querySelector("#bar")!;
const loading = document.querySelector("#loading")!;
const notice = new Notice(document.querySelector("#notice")!, () => words);
writes.onFailure = () => notice.warnUnsaved();

const engine: PageEngine = startEngine(({ progress, failed, lost, unsaved }) => {
  if (unsaved) notice.warnUnsaved();
  if (progress !== undefined) {
    loaded = progress;
    drawProgress();
    if (loaded === 1) keepFiles();
  }
  if (failed) show(loading, h("p", { role: "alert" }, words.failed, " ", h("button", { type: "button", onclick: () => location.reload() }, words.again)));
  if (lost && location.hash === addressOf(lost)) {
    history.replaceState(null, "", location.pathname);
    go();
    say(words.lost);
  }
});
engine.language = settings.language;

/** Keeps the files of the page for the next visit. It begins when they are all here, so that nothing is loaded twice. */
function keepFiles(): void {
  navigator.serviceWorker?.register("service-worker.js", { scope: "./" }).catch(() => {}); // it needs a network then
}

function drawProgress(): void {
  const percent = Math.round(loaded * 100);
  show(loading, loaded < 1 && h("div", { class: "progress" }, h("progress", { max: 100, value: percent, "aria-label": words.loading(percent) }), words.loading(percent)));
}

function draw(): void {
  document.title = part?.title ? `${part.title} – ${words.title}` : words.title;
  show(bar,
    part ? h("button", { key: "home", type: "button", class: "tool", "aria-label": part.backLabel ?? words.leave, onclick: leave }, "←") : null,
    h("h1", { class: "where" }, part?.title ?? words.title),
    h("span", { key: "tools", class: "tools" },
      h("button", { type: "button", class: "tool", "aria-keyshortcuts": "?", onclick: showRules }, words.rules), " ",
      h("button", { type: "button", class: "tool", "aria-label": words.settings, onclick: showSettings }, "⚙")));
  page.className = part ? "at-table" : "at-home";
  if (part) part.draw();
  else show(page, drawHome({ words, settings, waiting, scores: { results, save: saveResults, add: addResults, clear: clearResults }, set, start, forget, open, tables, own, visit: goTo, ...(server && { invite }) }));
}

/** Shows the rules of the current table, or those selected on the home page. */
function showRules(): void {
  const form = page.querySelector<HTMLFormElement>(".setup");
  void openRules(words, engine, part?.game ?? settings.game, form ? opening(form, settings).rules : part?.rules);
}

const showSettings = () => openSettings(words, settings, set);

/** The address of a match; that of a table on a server has only its name. */
const addressOf = (match: string) => `#match=${match}`;

/** Goes back to the first page. */
function leave(): void {
  if (part?.stay?.(leave)) return;
  if (history.state) return history.back(); // it came from there
  history.pushState(null, "", location.pathname);
  go();
}

function set(change: Partial<Settings>): void {
  settings = { ...settings, ...change };
  words = wordsOf(settings.language);
  engine.language = settings.language;
  keep(settings);
  notice.draw();
  draw();
  if (dialog.open) showSettings();
}

/** Leaves what is shown. The next part has an element of its own: what this one still draws, nobody sees. */
function clear(): void {
  part?.leave();
  part = undefined;
  notice.clear();
  const next = h("main", { id: "page" });
  page.replaceWith(next);
  page = next;
}

/** Goes to an address of the page. Back leads to the first page from there. */
function visit(address: string): void {
  if (part) return history.replaceState(history.state, "", address);
  dropLink(); // a link that needs a newer version is kept until now, for a reload
  history.pushState("inside", "", address);
}

/** Removes a link that did not open from the home page's URL, so that returning there does not repeat the error. */
function dropLink(): void {
  if (location.hash) history.replaceState(null, "", location.pathname);
}

function goTo(address: string): void {
  visit(address);
  go();
}

/** Shows a part of the page until the person goes somewhere else. */
function enter(make: () => Part): void {
  clear();
  part = make();
  draw();
  scrollTo(0, 0);
}

/** Shows what the address names: a match, a puzzle, a record, a table on a server, or the first page. */
function go(): void {
  dialog.close();
  const fragment = cleanFragment(location.hash);
  if (fragment !== location.hash) history.replaceState(history.state, "", fragment);
  const [, match] = /^#match=(.+)$/.exec(location.hash) ?? [];
  if (match) {
    enter(() => ({ draw() {}, key() {}, leave() {}, title: "" }));
    return void resume(match);
  }
  const [, puzzle] = /^#puzzle=(.+)$/.exec(location.hash) ?? [];
  if (puzzle) {
    void engine.rest(); // so that nothing is undone in the match before
    return enter(() => new PuzzlePage(page, Number(puzzle), () => words, { visit: goTo, playOut, say }));
  }
  if (location.hash.startsWith("#record=")) return void openLink();
  if (server && location.hash) return join(location.hash.slice(1));
  clear();
  draw();
  void rest();
  void look();
}

/** Learns which matches wait. */
async function rest(): Promise<void> {
  if (part) return; // which may be the match that would be put down
  [waiting, results] = await Promise.all([engine.rest(), engine.results()]);
  if (part) return;
  draw();
}

addEventListener("popstate", () => {
  if (part?.navigated?.()) return;
  const address = !location.hash && part?.stay?.(leave);
  if (address) history.pushState("inside", "", address);
  else go();
});

// The back/forward cache suspends a worker with its locks and downloads, which blocks the next visit. So a hidden page
// releases everything, and starts again from its URL if it is restored.
addEventListener("pagehide", () => {
  part?.leave();
  engine.close();
  addEventListener("pageshow", () => location.reload());
});

/** Shows a message over the page, with a button for each choice and one that only closes it. */
function say(text: string, ...choices: Choice[]): void {
  notice.alert(text, ...choices, { label: words.close });
}

/** Shows an error, or a text that describes one. */
function fail(error: unknown): void {
  if (typeof error === "string") say(error);
  else if (error instanceof EngineError) say(error.message);
  else if (error instanceof NetworkError) say(words.unreachable);
  else say(`${words.broken} ${error}`);
}

// What nobody else handles.
addEventListener("unhandledrejection", ({ reason }) => fail(reason));

function start(opening: Opening): void {
  const own = settings.name || words.names[0]!;
  const names = [own, ...words.names.slice(1, opening.seats.length).map((name) => (name.toLowerCase() === own.toLowerCase() ? `${name} 2` : name))];
  const id = newId();
  visit(addressOf(id));
  sit({ ...opening, id, names }, engine.begin(id, opening, names), blank(opening));
}

async function resume(id: string): Promise<void> {
  const from = page;
  const taken = await engine.take(id);
  if (page !== from) return; // the player has moved on
  history.replaceState(history.state, "", taken ? addressOf(taken.kept.id) : location.pathname);
  // A removal that was waiting for the engine has only now offered its Undo.
  notice.keepDuring(() => (taken ? sit(taken.kept, Promise.resolve(taken.match)) : go()));
}

async function forget(id: string): Promise<void> {
  const removal = await engine.forget(id);
  await rest();
  if (removal === "finished") say(words.resultSaved, { label: words.showResult, press: () => goTo(addressOf(id)) });
  else if (removal) say(removal === "resigned" ? words.gaveUp : words.forgotten, { label: words.restore, press: () => void engine.restore(id).then(rest) });
}

/** Exports the stored results, to which another tab may have added since the page was drawn. */
async function saveResults(): Promise<void> {
  download("cardverse.json", writeDone({ results: await engine.results(), puzzles: solved() }));
}

/** Adds what somebody has done to what is here. */
async function addDone(done: Done): Promise<void> {
  await engine.addResults(done.results);
  keepSolved(done.puzzles, true);
  await rest();
}

/** Adds the results of a file, all or none. */
async function addResults(file: File): Promise<void> {
  try {
    await addDone(readDone(await file.text()));
    notice.clear();
  } catch {
    say(words.results.broken);
  }
}

async function clearResults(): Promise<void> {
  const deleted = { results: await engine.clearResults(), puzzles: solved() };
  keepSolved({});
  await rest();
  if (deleted.results.length === 0 && Object.keys(deleted.puzzles).length === 0) return; // a second tap keeps the Undo of the first
  say(words.results.cleared, { label: words.restore, press: () => void addDone(deleted) });
}

function sit(kept: Pick<Kept, "id" | "game" | "seats" | "names">, match: Promise<Match>, first?: View): void {
  const { game, seats, names } = kept;
  const spoken = words;
  enter(() => {
    const gone = new AbortController();
    let turn: Turn = "sought";
    const source = new LocalMatch(engine, match, game, names, seats, () => pause(settings), first);
    const play = new Play(page, source, () => words, {
      again: (rules) => start({ game, seats, rules }),
      more: (rules) => {
        const next = nextLevel(results, game);
        return next && h("button", { type: "button", onclick: () => {
          set({ level: next });
          start({ game, seats: seats.map((player) => (player === "person" ? player : next)), rules });
        } }, words.results.next(words.levels[next]));
      },
      replay: async (mistake) => watch((await (await source.match).record()).text, seats, mistake, true),
      share: async () => shareMatch(await source.match),
      turn: () => turn,
    });
    play.follow(gone.signal).then(async () => {
      results = await engine.results();
      if (!gone.signal.aborted) play.draw();
      turn = await findTurn(await source.match, seats, source.seat, gone.signal);
      if (!gone.signal.aborted) play.draw();
    }).catch((error: unknown) => {
      if (!gone.signal.aborted) fail(error);
    });
    // In another language everything is told anew.
    return {
      draw: () => (words === spoken ? play.draw() : sit(kept, source.match)), key: (event) => play.key(event), leave: () => gone.abort(),
      title: words.games[game], game, get rules() { return play.rules; },
    };
  });
}

/** Opens the text of a record, in either form. */
async function open(source: string | Promise<string>): Promise<void> {
  try {
    const text = await source;
    let record: president.Record | string = `${text.trim().replace(/\r\n/g, "\n")}\n`; // what is copied often lacks the last line feed
    if (text.trimStart().startsWith("{")) record = JSON.parse(text) as president.Record;
    await watch(record);
  } catch (error) {
    fail(`${words.unreadable}: ${error instanceof Error ? error.message : error}`);
  }
}

/** Offers a match that is over to others, by its record. */
async function shareMatch(match: Match): Promise<void> {
  const { binary } = await match.record({ binary: true });
  const said = await share(words, words.title, addressOfRecord(binary!));
  if (said) say(said);
}

/** Opens the record that the address holds. */
async function openLink(): Promise<void> {
  clear();
  draw();
  void rest();
  const { hash } = location;
  for (const address of readingsOf(hash)) {
    try {
      const record = await recordIn(address);
      if (record === undefined || location.hash !== hash) return;
      await watch(record);
      if (location.hash === hash && address !== hash) history.replaceState(history.state, "", address);
      return;
    } catch (error) {
      if (error instanceof EngineError && error.answer.type !== "failed") {
        if (error.answer.type === "unreadable" && error.answer.code === "wrong_version") return fail(words.linkNewer);
      } else if (!(error instanceof LinkError)) return fail(error);
      else if (error.newer) return fail(words.linkNewer);
    }
  }
  if (location.hash !== hash) return; // the player has moved on
  dropLink();
  fail(words.linkBroken);
}

/** Plays a puzzle on, against a computer that makes no mistake in an ending. Back leads to the puzzle. */
function playOut(record: string, names: readonly string[], rival: number): void {
  history.pushState("inside", "", location.hash);
  const seats = names.map((_, seat) => (seat === 0 ? "person" : "expert"));
  const begin = () => enter(() => {
    const gone = new AbortController();
    const play = new Play(page, new LocalMatch(engine, engine.resume({ record, seats }), "president", names, seats, () => pause(settings)), () => words, { again: begin, rival });
    void play.follow(gone.signal);
    return { draw: () => play.draw(), key: (event) => play.key(event), leave: () => gone.abort(), title: words.puzzle, game: "president", get rules() { return play.rules; } };
  });
  begin();
}

/** Opens a replay, with the players of its seats if they are known. If own is set, the user played seat 0. */
async function watch(record: border.Written["record"] | string, seats: readonly Player[] = [], mistake?: Mistake, own = false): Promise<void> {
  const from = page;
  const match = await engine.replay(record);
  const written = await match.record();
  if (page !== from) return match.close(); // the player has moved on
  if (!part && !location.hash) visit(""); // a link to the record stays
  enter(() => {
    const replay = new Replay(page, engine, match, written, () => words, shareMatch, seats, own, mistake?.at);
    void replay.see(0, mistake?.decisions);
    return replay;
  });
}

/** Opens a table on the server, and waits there for people. */
async function invite(opening: Opening, listed: boolean): Promise<void> {
  const grade = gradeOf(opening.seats);
  const level = grade === "mixed" ? settings.level : grade; // a table has one level
  const table = await openTable(opening, level, settings.name || words.guest(0), listed, () => part ?? notice.status(words.reconnecting)).catch(fail);
  if (!table || part) return; // if the player moved on during the retries, the home page links to the table
  visit(`#${table}`);
  go();
}

/** Sits down at a table on the server. */
function join(table: string): void {
  enter(() => {
    const online = new Online(page, table, engine, () => words, {
      name: () => settings.name, rememberName: (name) => set({ name }), share: shareMatch, draw,
      notice: (text, onClose) => (onClose ? notice.alert(text, { label: words.close, press: onClose }) : notice.status(text)),
    });
    void online.follow();
    return online;
  });
}

/** Looks for tables that wait for people, and for those of this person. */
async function look(): Promise<void> {
  if (!server || part || document.hidden) return;
  const [list, mine] = await Promise.all([server.lobby().catch(() => []), ownTables(server)]);
  own = mine;
  tables = list.filter(({ table }) => !own.some((o) => o.table === table)).map(({ table, options: { game, rules }, seats }) => {
    const people = seats.filter(({ person }) => person).map(({ name }) => name).join(", ");
    return { id: table, label: [`${words.games[game]}: ${people}`, ...houseRules(words, rules).map(([short]) => short)].join(" · ") };
  });
  if (!part) draw();
}

document.addEventListener("keydown", (event) => {
  const typing = event.target instanceof Element && event.target.closest("input:not([type=range]), select, textarea");
  if (event.ctrlKey || event.metaKey || event.altKey || dialog.open || typing) return;
  if (shortcut(event) === "?") showRules();
  else part?.key(event);
});

eachDay(() => part ?? draw()); // the first page offers the new puzzle

// Without the style sheet, the request to reload must stay in view, because a reload restores the scroll position.
// The page of v1.8, which can load this script, has no such request.
const incomplete = document.querySelector<HTMLElement>("#incomplete");
if (incomplete) Object.assign(incomplete.style, { position: "sticky", top: "0", background: "Canvas" });

apply(settings);
go();
incomplete?.classList.add("started"); // older browsers do not restyle when an :empty inside :has() changes
setInterval(() => void look(), 5000);
drawProgress();
