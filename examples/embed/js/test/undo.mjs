// undoTo leaves exactly the first actions or fails, while bots think and other calls overlap, in this thread and in a worker.

import assert from "node:assert/strict";
import { start } from "cardverse-rules";

const actionsOf = async (match) => (await match.record()).record.actions;

/** Plays a card, and takes it back while the bots think about their moves. */
async function undoDuringRun(match) {
  const me = match.seat(0);
  const before = await actionsOf(match);
  const { view, made } = await me.view();
  const move = await me.act(view.legal[0], made);
  const running = match.run();
  const [first, second, beyond] = await Promise.allSettled([match.undoTo(move.at), match.undoTo(move.at), match.undoTo(1000)]);
  assert.deepEqual([first.value.actions, second.value.actions], [move.at, move.at]);
  assert.deepEqual([beyond.reason.answer.member, beyond.reason.answer.code], ["to", "out_of_range"]);
  assert((await running).actions > 0, "no bot acted");
  assert.deepEqual(await actionsOf(match), before);
  assert.deepEqual((await me.view()).view, view);
  assert.equal((await me.act(view.legal[0], made)).refusal.reason, "stale");
}

/** Undoes a move while a reader is still in its first batch. With finish, the match has ended by then. */
async function undoBehindSlowReader(engine, finish) {
  const match = await engine.open({ game: "president", seats: ["person", "easy", "easy"], seed: "slow" });
  const me = match.seat(0);
  const history = async () => (await engine.call({ v: 1, type: "observations", match: match.number, seat: 0 })).sentences;
  const play = async (choice) => {
    const { view, made } = await me.view();
    return me.act(view.legal[choice], made);
  };
  await match.run();
  const move = await play(0);
  const reader = me.observations();
  const moves = [(await reader.next()).value.sentence];
  while ((await match.run()).waits === "person" && finish) await play(0);
  await match.undoTo(move.at);
  const kept = await history();
  await play(1);
  if (!finish) await match.terminate({ cause: "canceled" });
  for await (const { sentence } of reader) moves.push(sentence);
  assert.deepEqual(moves, finish ? kept : await history());
}

for (const worker of [false, true]) {
  const engine = await start({ worker });
  await undoBehindSlowReader(engine, false);
  await undoBehindSlowReader(engine, true);
  const match = await engine.open({ game: "president", seats: ["person", "expert", "expert"], seed: "undo" });
  await match.run();
  await undoDuringRun(match);

  // With an iterator, a run is one request per action.
  const moves = [];
  const listening = (async () => {
    for await (const { number, sentence } of match.seat(0).observations()) moves.splice(number, Infinity, sentence);
  })();
  await undoDuringRun(match);
  const { view, made } = await match.seat(0).view();
  await match.seat(0).act(view.legal[1], made);
  assert.deepEqual(moves, (await engine.call({ v: 1, type: "observations", match: match.number, seat: 0 })).sentences);
  engine.close();
  await listening;
}
