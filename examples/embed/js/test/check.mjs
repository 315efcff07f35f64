// Compares check of both reducers with Go's View.Check: node check.mjs FILE, where package internal/checktest wrote FILE.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { EngineError, reducer } from "cardverse-rules";
import { EngineError as PlainError, core7, president } from "cardverse-rules/plain";

const plain = { core7, president };
const wasm = { core7: await reducer("core7"), president: await reducer("president") };

/** Returns an action with its cards in the opposite order, in which a player may select them. */
const reversed = (action) => JSON.parse(JSON.stringify(action), (_, value) => (Array.isArray(value) ? value.reverse() : value));

const counts = { legal: 0, refused: 0 };
for (const { view, attempts } of JSON.parse(readFileSync(process.argv[2]))) {
  const before = JSON.stringify(view);
  for (const { action, refusal, sentence } of attempts) {
    const context = `${JSON.stringify(action)} in ${before}`;
    assert.deepEqual(wasm[view.game].check(view, reversed(action)), refusal && { ...refusal, sentence }, context);
    const got = plain[view.game].check(view, reversed(action));
    assert.deepEqual(got, refusal && { ...refusal, message: sentence, sentence }, context);
    got?.pending.push("not shared with the view");
    counts[refusal ? "refused" : "legal"]++;
  }
  assert.equal(JSON.stringify(view), before);
}
console.log("check:", counts);

const { state } = president.deal(president.create(), "seed");
const view = president.view(state, 0);
const pass = { type: "pass", seat: 0 };
assert.equal((await reducer("president", { language: "th" })).check(view, pass).sentence, "ผู้เปิดตาผ่านไม่ได้");
assert.throws(() => president.apply(state, pass), { message: "You cannot pass when you lead." });

// Both reducers name the same field for invalid input.
for (const [member, call] of [
  ["seat", (rules) => rules.view(state, "0")],
  ["seat", (rules) => rules.legal(state, 99)],
  ["action.seat", (rules) => rules.apply(state, { ...pass, seat: "0" })],
  ["action.seat", (rules) => rules.check(view, { ...pass, seat: "0" })],
  ["action.seat", (rules) => rules.check(view, { type: "pass" })],
  ["rules.players", (rules) => rules.create({ rounds: 2, players: 7 })],
  ["rules.players", (rules) => rules.create({ players: "4" })],
  ["rules.rounds", (rules) => rules.create({ rounds: 0, players: 3 })],
  ["rules.opener", (rules) => rules.create({ opener: "4c" })],
  ["rules.revolution", (rules) => rules.create({ revolution: "no" })],
  ["rules.player", (rules) => rules.create({ player: 4 })],
]) {
  for (const [rules, type] of [[president, PlainError], [wasm.president, EngineError]]) {
    assert.throws(() => call(rules), (error) => error instanceof type && error.answer.member === member && error.message.startsWith(member));
  }
}
// The plain reducer keeps the codes of its first release.
for (const [code, call] of [
  ["out_of_range", () => president.view(state, "0")],
  ["unknown_value", () => president.apply(state, { ...pass, seat: "0" })],
  ["unknown_value", () => president.apply(state, { ...pass, seat: 0.5 })],
  ["unknown_value", () => president.create([])],
  ["unknown_value", () => president.create({ player: 4 })],
]) {
  assert.throws(call, (error) => error.answer.code === code);
}
assert.throws(() => core7.create({ cycle: "red" }), /rules\.cycle/);
for (const rules of [president, wasm.president]) {
  for (const wrong of [undefined, state, { view }, { game: "president" }]) assert.throws(() => rules.check(wrong, pass), /view/);
  assert.throws(() => rules.check(view, { type: "play", seat: 0, cards: ["1x"] }), /action/);
}
