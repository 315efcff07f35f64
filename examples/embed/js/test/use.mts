// A program against the installed package, as somebody would write it who has read its declarations. It plays whole
// matches of both games under every kind of rules, in this thread and in a worker. It is type-checked and run.

import { readFile } from "node:fs/promises";
import { EngineError, type Engine, type Game, type Match, type Player, type Seat, connect, serve, start } from "cardverse-rules";

function must(condition: unknown, what: string): asserts condition {
  if (!condition) throw new Error(what);
}

/** Plays for all people of a match, any legal action, and returns what a spectator was told. */
async function play<G extends Game>(match: Match<G>, people: readonly number[]): Promise<string[]> {
  const told: string[] = [];
  const listening = (async () => {
    for await (const { sentence } of match.seat(-1).observations()) told.push(sentence);
  })();
  for (let turn = 0; (await match.run()).waits === "person"; turn++) {
    for (const number of people) {
      const seat: Seat<G> = match.seat(number);
      const { view, made } = await seat.view();
      const action = view.legal[(turn * 7) % view.legal.length];
      if (!action) continue;
      const acted = await seat.act(action, made);
      must(acted.type === "acted" && !acted.repeated, `not acted: ${JSON.stringify(acted)}`);
      const again = await seat.act(action, made);
      must(again.type === "acted" && again.repeated, "applied twice");
      const late = await seat.act(action, made + 2);
      must(late.type === "refused" && late.refusal.reason === "ahead", "too early and not refused");
    }
  }
  await listening;
  return told;
}

async function both(engine: Engine): Promise<number> {
  let matches = 0;
  for (const cycle of ["red-green-blue", "red-blue-green"] as const) {
    for (const seats of [["person", "hard"], ["person", "person"], ["easy", "expert"]] as const) {
      const match = await engine.open({ game: "core7", rules: { cycle }, seats, seed: "1" });
      const told = await play(match, seats.flatMap((kind, seat) => (kind === "person" ? [seat] : [])));
      must(told.length > 0, "nobody was told anything");
      const { view } = await match.seat(-1).view();
      must(view.phase === "over", view.phase); // the types know CORE7
      matches++;
    }
  }
  for (const players of [3, 4, 5, 6] as const) {
    for (const revolution of [true, false]) {
      for (const leader of ["last", "president", "seat0"] as const) {
        const seats: Player[] = ["person", "normal", "person", "hard", "easy", "random"];
        const match = await engine.open({
          game: "president", rules: { players, rounds: 2, revolution, leader }, seats: seats.slice(0, players), seed: "1",
        });
        await play(match, [0, 2]);
        const written = await match.record();
        const replay = await engine.replay<"president">(written.text);
        const { view, at, actions } = await replay.seat(1).view(players);
        must(at === players && actions > at && view.hand.length > 0, "no hand in the replay");
        await match.close();
        await replay.close();
        matches++;
      }
    }
  }
  return matches;
}

async function hints(engine: Engine): Promise<void> {
  const match = await engine.open({ game: "president", seats: ["person", "expert", "expert"], seed: "2" });
  await match.run();
  const me = match.seat(0);
  const { choices } = await me.hint();
  must(choices[0]!.worth! >= choices.at(-1)!.worth!, "the best is not the first");
  must(choices[0]!.action.type !== "deal", "the types know President");
  const stop = new AbortController();
  const duel = await engine.open({ game: "core7", seats: ["person", "expert"] });
  const stopped = duel.seat(0).hint({ signal: stop.signal }).catch((error: unknown) => error); // it takes a second
  stop.abort();
  const error = await stopped;
  must(error instanceof EngineError && error.answer.type === "failed" && error.answer.code === "stopped", String(error));

  const hidden = await match.seat(1).view().catch((error: unknown) => error);
  must(hidden instanceof EngineError && hidden.answer.type === "failed" && hidden.answer.code === "hidden", String(hidden));

  engine.language = "th";
  const { view } = await me.view();
  const foreign = await engine.check<"president">(view, { type: "pass", seat: 1 });
  must(foreign.type === "refused" && /[ก-๙]/.test(foreign.sentence), "no sentence in Thai");
}

/** Bots of long matches are stopped while they think; what they did stays. */
async function stops(engine: Engine): Promise<void> {
  const stop = new AbortController();
  setTimeout(() => stop.abort(), 100);
  await Promise.all([0, 1].map(async () => {
    const match = await engine.open({
      game: "president", rules: { players: 3, rounds: 1000, revolution: true, leader: "last" }, seats: ["expert", "expert", "expert"],
    });
    const ran = await match.run({ signal: stop.signal });
    must(ran.waits === "bots", JSON.stringify(ran));
    must((await match.seat(-1).view()).actions === ran.actions, "not what was done");
  }));
}

/** Whoever listens hears what bots do while they go on, even if they were at it before. */
async function news(engine: Engine): Promise<void> {
  const match = await engine.open({ game: "president", rules: { rounds: 1000 }, seats: ["expert", "expert", "expert"] });
  const stop = new AbortController();
  const running = match.run({ signal: stop.signal });
  let plays = 0;
  for await (const { observation } of match.seat(-1).observations()) {
    if (observation.type === "played" && ++plays === 3) break;
  }
  stop.abort();
  must((await running).waits === "bots", "the bots were done");
}

/** What cannot be sent is an error for its caller, and for nobody else. */
async function mistakes(engine: Engine): Promise<void> {
  const match = await engine.open({ game: "core7", seats: ["person", "person"] });
  const { view } = await match.seat(0).view();
  const circle: unknown[] = [];
  circle.push(circle);
  for (const [action, made] of [[view.legal[0], 0n], [circle, 0], [() => 0, 0]]) {
    await match.seat(0).act(action as never, made as never).then(() => must(false, "it was sent"), () => {});
  }
  const none = await match.run({ most: 0 }).catch((error: unknown) => error);
  must(none instanceof EngineError && none.answer.type === "unreadable", String(none));
  must((await match.seat(0).view()).made === 0, "something has happened");
}

/** A deal is completed even if it exceeds the limit, with or without a listener. */
async function dealExceedsLimit(engine: Engine): Promise<void> {
  for (const most of [1, 3, 4, 5]) {
    for (const listening of [false, true]) {
      const match = await engine.open({ game: "president", seats: ["easy", "easy", "easy", "easy"], seed: "deal" });
      const first = listening ? match.seat(-1).observations().next() : undefined;
      must((await match.run({ most })).actions === Math.max(most, 4), `wrong number of actions with most ${most}`);
      must((await match.run({ most: 1 })).actions === 1, "the next run did not apply one action");
      await first;
      await match.close();
    }
  }
}

/** Whoever listens to a match hears its end, however it ends. */
async function ends(engine: Engine): Promise<void> {
  const listen = async (match: Match) => {
    for await (const _ of match.seat(-1).observations());
    return "over";
  };
  const [played, closed, left] = await Promise.all([0, 1, 2].map(() => engine.open({ game: "core7", seats: ["person", "person"] })));
  const listening = [played!, closed!, left!].map(listen);
  for (let pending = [0]; pending.length > 0; ) { // two people need no run
    for (const seat of [0, 1].map((number) => played!.seat(number))) {
      const { view, made } = await seat.view();
      if (view.legal[0]) await seat.act(view.legal[0], made);
    }
    pending = [...(await played!.seat(-1).view()).view.pending];
  }
  await listening[0];
  await engine.match(closed!.number).close();
  await listening[1];
  const long = await engine.open({ game: "president", seats: ["expert", "expert", "expert"] });
  const stop = new AbortController();
  const running = long.run({ signal: stop.signal }).catch((error: unknown) => error);
  for (const now = Date.now(); Date.now() < now + 5; ); // bots that paused would go on, and answer, when the engine is told
  engine.close();
  stop.abort(); // too late, and no error
  await listening[2];
  for (const ended of [await running, await engine.call({ v: 1, type: "about" }).catch((error: unknown) => error)]) {
    must(String(ended).includes("the engine is closed"), String(ended));
  }
}

/** Programs can share an engine through ports, which may carry other messages, too. */
async function shares(engine: Engine): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  serve(engine.call, port1);
  const remote = connect(port2, { language: "th" });
  for (const port of [port1, port2]) port.postMessage(null);
  await hints(remote);
  remote.close();
  port1.close();
  // In a page, a port has to be started.
  let started = false;
  connect({ postMessage() {}, addEventListener() {}, start: () => (started = true) });
  must(started, "a port was not started");
}

/** A host takes typed moves, undoes them and records a resignation. Iterators rewind, also after an undo by request. */
async function hosts(engine: Engine): Promise<void> {
  engine.language = "en";
  const match = await engine.open({ game: "core7", seats: ["person", "person"], names: ["Ann", "Ben"] });
  const ann = match.seat(0);
  const numbers: number[] = [];
  const listening = (async () => {
    for await (const { number } of ann.observations()) numbers.push(number);
  })();
  must((await ann.actText("pink", 0)).type === "unreadable", "pink is a color");
  must((await ann.actText("7 red", 0)).type === "acted", "a typed move was not applied");
  const { update } = await ann.update();
  must(update.view?.hand.length === 7 && (await ann.update(update.cursor)).up_to_date, "a new client lacks something");
  await match.undo(1);
  const late = await ann.actText("7 red", 0);
  must(late.type === "refused" && late.refusal.reason === "stale", "a move survived its undo");
  await ann.actText("7 blue", (await ann.view()).made);
  await engine.call({ v: 1, type: "undo", match: match.number, actions: 1 });
  await ann.actText("7 gray", (await ann.view()).made);
  await match.terminate({ cause: "resigned", seat: 1 });
  await listening;
  must(numbers.join() === "0,0,0", `observations ${numbers}`);
  must((await ann.view()).sentence === "Ben resigns.", "no sentence for a resignation");
}

for (const worker of [false, true]) {
  const engine = await start({ worker });
  console.log(`${await both(engine)} matches, ${worker ? "in a worker" : "in this thread"}`);
  await hints(engine);
  await stops(engine);
  await news(engine);
  await hosts(engine);
  await mistakes(engine);
  await shares(engine);
  await dealExceedsLimit(engine);
  await ends(engine);
}
const bytes = await readFile(new URL(import.meta.resolve("cardverse-rules/engine.wasm")));
for (const wasm of [new Response(bytes), bytes]) (await start({ worker: true, wasm })).close();
(globalThis as { location?: unknown }).location = { href: "file:///nowhere/page.html" }; // as in a page
for (const wasm of ["file:///nowhere/engine.wasm", "engine.wasm"]) {
  await start({ worker: true, wasm }).then(
    () => must(false, "started from nothing"),
    (error: unknown) => must(String(error).includes("/nowhere/engine.wasm"), String(error)),
  );
}
await start({ worker: true }); // nobody closes it, and the program ends all the same
console.log("all is well");
