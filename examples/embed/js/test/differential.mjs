// Compares both reducers, which have fast paths and caches, with the JSON API: node differential.mjs GAME DIR [STEPS]
// It plays on from the vectors that pair the house rules or have a later option. STEPS more steps
// must then leave the memory as it was.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { EngineError, reducer, start } from "cardverse-rules";
import * as plainGames from "cardverse-rules/plain";

const [game, folder, steps = 200_000] = process.argv.slice(2);
const [rules, engine] = [await reducer(game), await start()];

let seed = 1;
function random(n) {
  seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
  return (seed >>> 8) % n;
}
const oneOf = (list) => list[random(list.length)];

/** Ruins a value, so that a cache that shares any part of it gives a wrong result later. */
function ruin(value) {
  if (typeof value !== "object" || value === null) return;
  Object.values(value).forEach(ruin);
  for (const key of Object.keys(value)) value[key] = "ruined";
}

const outcomes = new Set();

/**
 * Checks that the plain reducer returns the same value or throws. It may throw alone only if the input is not canonical,
 * and then refuses an illegal action for the same reason.
 */
function samePlain(call, response, want, canonical, what) {
  let got;
  try {
    got = call(game === "core7" ? plainGames.core7 : plainGames.president);
  } catch (error) {
    assert(!canonical || want === response, `${what}: ${error}`);
    if (canonical && response.type === "refused") {
      assert(error instanceof plainGames.EngineError, what);
      assert.deepEqual({ ...error.answer.refusal, message: "" }, { ...response.refusal, message: "" }, what);
      outcomes.add(`plain ${response.refusal.reason}`);
    }
    return;
  }
  assert.deepEqual(got, want, what);
  outcomes.add(canonical ? "plain canonical" : "plain odd");
  ruin(got);
}

/** Whether the calls in progress have canonical arguments. */
let canonical = true;

/** Checks that a call gives what the request gives, down to the order of keys and the error, and returns that. */
async function same(call, type, fields, select) {
  const response = await engine.call({ ...fields, v: 1, type, game });
  const failed = ["refused", "unreadable", "failed"].includes(response.type);
  outcomes.add(`${type} ${failed ? response.type : "ok"}`);
  let got;
  try {
    got = call(rules);
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    got = error.answer;
  }
  const want = failed ? response : select(response);
  assert.equal(JSON.stringify(got), JSON.stringify(want), `${type} ${JSON.stringify(fields)}\n${JSON.stringify(got)}\n${JSON.stringify(want)}`);
  ruin(got);
  if (!["sample", "advance", "choose"].includes(type)) samePlain(call, response, want, canonical, `plain ${type} ${JSON.stringify(fields)}`);
  return failed ? undefined : want;
}

const body = ({ v: _v, type: _type, ...rest }) => rest;
const create = (options) => same((r) => r.create(options), "create", { rules: options }, (r) => r.state);
const apply = (state, action) => same((r) => r.apply(state, action), "apply", { state, action }, body);
const deal = (state, seed) => same((r) => r.deal(state, seed), "deal", { state, seed }, body);
const pending = (state) => same((r) => r.pending(state), "status", { state }, (r) => r.pending);
const result = (state) => same((r) => r.result(state), "status", { state }, (r) => r.result);
const look = (state, seat) => same((r) => r.view(state, seat), "look", { state, seat }, (r) => r.view);
const legal = (state, seat, options) => same((r) => r.legal(state, seat, options), "actions", { ...options, state, seat }, (r) => r.actions);
const sample = (view, seed) => same((r) => r.sample(view, seed), "sample", { view, seed }, (r) => r.state);
const advance = (view, observations) => same((r) => r.advance(view, observations), "advance", { view, observations }, (r) => r.view);
const choose = (view, level, seed) => same((r) => r.choose(view, level, seed), "choose", { view, level, seed }, (r) => r.actions[0]);

const SEEDS = ["", "7", "a\nb", '"\\', "\0", "ไพ่", "\ud800", "x".repeat(40_000), 7, null];
const SEATS = [-3, -2, -1, 0, 1, 3, 5, 6, 8, 256, 2 ** 32, 0.5, -0, "0", true, null, undefined];
const OFF = [{ reenter: false }, { equal: "never" }, { enders: [] }, { enders: ["2", "8"] }, { enders: ["8", "8"] }, { enders: ["J"] }, { penalty: 1 }, { fewergrays: false }, { fewergrays: 1 }];
const OPTIONS = [undefined, {}, { distinct: true }, { distinct: 1 }, { distinct: null }, { unknown: true }, Object.create({ distinct: true })];

/** Returns a document with one odd change, which may or may not be valid. */
function odd(value) {
  const key = oneOf(Object.keys(value));
  const { [key]: field, ...rest } = value;
  return oneOf([
    rest, { ...rest, [key]: field }, { ...value, unknown: 1 }, { ...value, unknown: undefined }, { ...value, v: 2 },
    { ...value, seat: oneOf(SEATS) }, { ...value, [key]: oneOf([null, [], "", "3c", true]) }, { ...value, [key]: String(field).toUpperCase() },
    { ...value, [key]: Array.isArray(field) ? oneOf([field.toReversed(), field.slice(1), [...field, ...field]]) : [field] },
  ]);
}

/** Returns a state with one field of another, or one character changed. Most are impossible. */
function mutated(state, other) {
  const [fields, at] = [state.split(" "), random(state.length)];
  const field = random(fields.length);
  return random(2) ? fields.with(field, other.split(" ")[field]).join(" ") : state.slice(0, at) + oneOf([..."0123RX-/", ""]) + state.slice(at + 1);
}

async function probe(state, seat, action, events, earlier) {
  await result(state);
  await look(state, random(8) - 1);
  await legal(state, random(9) - 2, { distinct: random(2) === 0 });
  await deal(state, oneOf(SEEDS.slice(0, 6)) + random(1000));
  for (const other of [oneOf(earlier).action, { ...action, seat: random(7) }, { ...oneOf(earlier).action, seat }]) await apply(state, other);
  await apply(oneOf(earlier).state, action);
  const { rules: options } = await look(state, seat);
  await create(options);

  canonical = false;
  await create(oneOf([odd(options), odd(options), { ...options, ...oneOf(OFF) }, null, [], "", 4]));
  for (let i = 0; i < 5; i++) await pending(mutated(state, oneOf(earlier).state));
  await look(state, oneOf(SEATS));
  await legal(state, oneOf(SEATS), oneOf(OPTIONS));
  await deal(state, oneOf(SEEDS));
  await apply(state, odd(action));
  await apply(state, Object.assign(Object.create(action), { type: action.type, seat, valueOf: 1 }));
  const plain = game === "core7" ? plainGames.core7 : plainGames.president;
  assert.throws(() => plain.apply(state, { ...action, seat: -1 }), (error) => error.answer.code === "out_of_range");
  const before = JSON.stringify(events);
  ruin(plain.observe(events, seat));
  assert.equal(JSON.stringify(events), before);
  await apply(oneOf([` ${state}`, state.toLowerCase(), state.slice(0, -3), `${state}é`, state.repeat(400), "", 1, null]), action);
  const [view, seen] = [await look(state, seat), rules.observe(events, seat)];
  for (const v of [view, odd(view)]) {
    await advance(v, oneOf([seen, seen, seen.slice(1), seen.map(odd), [], null]));
    await sample(v, oneOf(SEEDS));
    await choose(v, oneOf(["random", "easy", "normal", "hard", "Hard", "none"]), oneOf(SEEDS));
  }
  canonical = true;
}

// Every option has a vector, so this finds one that the plain reducer lacks, even if the generated pairs never have it.
const casesIn = (file) => JSON.parse(readFileSync(join(folder, file))).cases ?? [];
const pairs = casesIn("pairs.json");
const paired = new Set(pairs.flatMap((c) => Object.keys(c.rules)));
const hasLaterOption = (c) => c.after && Object.keys(c.rules).some((option) => !paired.has(option));
const cases = [...pairs, ...readdirSync(folder).filter((file) => file.endsWith(".json") && !file.startsWith(".")).flatMap(casesIn).filter(hasLaterOption)];
const earlier = [];
for (const c of cases) {
  for (let state of [await create(c.rules), c.before.notation]) {
    for (let step = 0; step < 40; step++) {
      const seat = oneOf(await pending(state));
      if (seat === undefined) break;
      if (seat === -2) {
        ({ state } = await deal(state, `seed ${step}`));
        continue;
      }
      const action = step === 0 && state === c.before.notation ? c.action : oneOf(await legal(state, seat));
      const next = await apply(state, action);
      earlier.push({ state, action });
      if (random(6) === 0) await probe(state, seat, action, next.events, earlier);
      state = next.state;
    }
    await result(state);
  }
}
for (const type of ["apply", "deal", "actions", "look", "advance", "sample", "choose"]) {
  assert(outcomes.has(`${type} ok`) && outcomes.has(`${type} unreadable`), type);
}
for (const outcome of ["apply refused", "plain canonical", "plain odd", "plain not_held", "plain no_such_seat"]) assert(outcomes.has(outcome), outcome);
await choose(rules.view(earlier[5].state, earlier[5].action.seat), "expert", "seed");
assert.throws(() => rules.apply(earlier[0].state, { ...earlier[0].action, seat: Number.NaN }), RangeError);
engine.close();

/** Plays random matches, and returns the memory in use afterwards. */
function memoryAfter(count) {
  for (let step = 0, state = rules.create(); step < count; step++) {
    const [seat] = rules.pending(state);
    if (seat === undefined) state = rules.create(oneOf(cases).rules);
    else state = (seat === -2 ? rules.deal(state, String(seed)) : rules.apply(state, oneOf(rules.legal(state, seat)))).state;
  }
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
const [before, after] = [memoryAfter(100_000), memoryAfter(Number(steps))];
assert(after - before < 20e6, `${steps} steps took ${after - before} bytes`);
console.log(`differential: ${earlier.length} steps; memory grew by ${after - before} bytes in ${steps} more`);
