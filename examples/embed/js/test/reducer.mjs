// Runs a game's conformance vectors through the reducer: node reducer.mjs GAME DIR

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { EngineError, reducer } from "cardverse-rules";

const [game, folder] = process.argv.slice(2);
const rules = await reducer(game);

function rejects(f, code, name) {
  assert.throws(f, (e) => e instanceof EngineError && (e.answer.code ?? e.answer.refusal.reason) === code, name);
}

function checkState(state, want) {
  assert.deepEqual([state, rules.pending(state), rules.result(state)], [want.notation, want.pending, want.result]);
  for (const [seat, legal] of Object.entries(want.legal)) assert.deepEqual(rules.legal(state, Number(seat)), legal);
  for (const [seat, view] of Object.entries(want.views ?? {})) assert.deepEqual(rules.view(state, Number(seat)), view);
}

function checkCase(c) {
  const code = (c.unreadable ?? c.refused)?.code;
  if (!c.action) return code ? rejects(() => rules.create(c.rules), code, c.name) : rules.create(c.rules);
  const before = c.setup.reduce((state, action) => rules.apply(state, action).state, rules.create(c.rules));
  checkState(before, c.before);
  if (c.asked !== undefined) return; // about View.Check, which vectors.mjs covers
  if (code) return rejects(() => rules.apply(before, c.action), code, c.name);
  const { state, events } = rules.apply(before, c.action);
  checkState(state, c.after);
  for (const [key, seen] of Object.entries(c.seen)) {
    const seat = Number(key);
    const view = rules.view(state, seat);
    assert.deepEqual(rules.observe(events, seat), seen);
    assert.deepEqual(rules.advance(rules.view(before, seat), seen), view);
    assert.deepEqual(rules.view(rules.sample(view, c.name), seat), view);
  }
}

function checkMatch(m) {
  if (m.broken) return rejects(() => rules.resume(m.record), m.broken.code, m.name);
  let state = rules.create(m.record.rules);
  for (const [i, action] of m.record.actions.entries()) {
    assert.equal(state, m.steps[i].notation);
    state = rules.apply(state, action).state;
  }
  assert.deepEqual([rules.resume(m.record), rules.resume(m.text), rules.result(state)], [state, state, m.result]);
  assert.deepEqual(rules.record(m.record.rules, m.record.actions, m.record.tags), { record: m.record, text: m.text }, m.name);
}

function checkLoad(l) {
  for (const record of [l.text, l.record, Buffer.from(l.binary, "hex").toString("base64url")]) {
    if ([undefined, "early"].includes(l.record.tags.termination?.cause)) assert.equal(rules.resume(record), l.match.notation, l.name);
    else rejects(() => rules.resume(record), "ended", l.name); // a state cannot express it
    const { state, termination } = rules.load(record);
    assert.deepEqual([state, termination], [l.match.notation, l.record.tags.termination], l.name);
  }
}

const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".json") && !basename(name).startsWith(".")).map((name) => JSON.parse(readFileSync(join(folder, name))));
const [cases, matches] = [files.flatMap((f) => f.cases ?? []), files.flatMap((f) => f.matches ?? [])];
const loads = files.flatMap((f) => f.loads ?? []).filter((l) => l.match);
assert(cases.length > 50 && matches.length > 0 && loads.length > 0);
cases.forEach(checkCase);
matches.forEach(checkMatch);
loads.forEach(checkLoad);
assert.throws(() => rules.load(Buffer.from(loads[0].text)), /got bytes/);
assert.throws(() => rules.create({ players: Number.NaN }), RangeError);
assert.throws(() => rules.observe([]), RangeError);
await assert.rejects(reducer("chess"), EngineError);

const step = rules.deal(rules.create(), "seed");
assert.deepEqual(rules.legal(rules.create(), -2), []);
assert.equal(rules.resume(rules.record(undefined, step.actions)), step.state);
rejects(() => rules.record(undefined, [...step.actions, { ...rules.legal(step.state, 0)[0], unknown: 1 }]), "unknown_member");
const twice = [...step.actions, rules.legal(step.state, 0)[0], rules.legal(step.state, 0)[0]];
assert.throws(() => rules.record(undefined, twice), (e) => e.message.startsWith(`actions[${twice.length - 1}]: illegal after`));
const resigned = { termination: { cause: "resigned", seat: 1 } };
assert.deepEqual(rules.load(rules.record(undefined, step.actions, resigned).text), { state: step.state, ...resigned });
const response = { v: 1, type: "view", view: rules.view(step.state, 0) };
assert.throws(() => rules.advance(response, []), /pass response.view/);
assert.throws(() => rules.sample(response, "seed"), /pass response.view/);
assert.throws(() => rules.choose(response, "easy", "seed"), /pass response.view/);
assert.throws(() => rules.apply(step.state, rules.legal(step.state, 0)), /expected one action.*got array/);
assert.throws(() => rules.apply(step.state, 3), /expected one action.*got number/);
assert.throws(() => rules.observe(step.events, "0"), /expected an integer, got string/);
assert.throws(() => rules.observe(step, 0), /step.events/);
console.log(`reducer: ${cases.length} cases and ${matches.length} matches`);
