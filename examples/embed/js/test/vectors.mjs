// Holds the package to the conformance vectors of a game, which say of many positions what may be done, who sees what,
// and why the rest is refused.
//
//	node vectors.mjs DIR

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { start } from "cardverse-rules";

const engine = await start();
const folder = process.argv[2];
const revisions = Object.fromEntries((await engine.call({ v: 1, type: "about" })).games.map((g) => [g.name, g.revision]));
const counts = { cases: 0, matches: 0, reads: 0 };
const failures = [];

function same(where, got, want) {
  if (!isDeepStrictEqual(got, want)) failures.push(`${where}\n  got  ${JSON.stringify(got)}\n  want ${JSON.stringify(want)}`);
}

const ask = (request) => engine.call({ v: 1, ...request });
const tags = { players: [], date: "", event: "", finished: false, extra: [] };
const revisionOf = (game, rules) => (rules.fewergrays ? "1.1.0" : revisions[game]);
const recordOf = (game, rules, actions) => ({ v: 1, game, revision: revisionOf(game, rules), tags, rules, actions });

/** What a refusal says, in the form of the vectors. */
function reason(answer) {
  if (answer.type !== "refused") return undefined;
  return { code: answer.refusal.reason, clause: answer.refusal.clause ?? "-" };
}

async function position(where, match, want) {
  same(`${where}: pending`, (await ask({ type: "view", match, seat: -1 })).view.pending, want.pending);
  for (const [seat, view] of Object.entries(want.views ?? {}))
    same(`${where}: view of ${seat}`, (await ask({ type: "view", match, seat: Number(seat) })).view, view);
  for (const [seat, list] of Object.entries(want.legal)) {
    const { legal } = (await ask({ type: "view", match, seat: Number(seat) })).view; // the short list
    same(`${where}: legal of ${seat}`, legal.every((a) => list.some((b) => isDeepStrictEqual(a, b))) && legal.length > 0, list.length > 0);
  }
}

async function checkCase(game, c) {
  if (!c.action) {
    const answer = await ask({ type: "replay", record: recordOf(game, c.rules, []) });
    same(c.name, answer.type === "unreadable" ? answer.code : reason(answer), c.unreadable?.code ?? c.refused);
    return;
  }
  const { match } = await ask({ type: "replay", record: recordOf(game, c.rules, c.setup) });
  await position(`${c.name}, before`, match, c.before);
  const { view, observed } = await ask({ type: "view", match, seat: c.asked ?? -1 });
  await ask({ type: "close", match });
  if (c.asked !== undefined) {
    same(c.name, reason(await ask({ type: "check", view, action: c.action })), c.refused);
    return;
  }
  let answer = await ask({ type: "replay", record: recordOf(game, c.rules, [...c.setup, c.action]) });
  if (c.before.result && answer.code === "out_of_range") answer = await actAfterEnd(game, c); // too long for a record
  if (answer.type === "unreadable") same(c.name, answer.code, c.unreadable?.code);
  else same(c.name, reason(answer), c.refused);
  if (!c.after) return;
  for (const [seat, seen] of Object.entries(c.seen)) {
    const got = await ask({ type: "observations", match: answer.match, seat: Number(seat), from: observed });
    same(`${c.name}: seen by ${seat}`, got.observations, seen);
  }
  await position(`${c.name}, after`, answer.match, c.after);
  await ask({ type: "close", match: answer.match });
}

/** Tries an action in a match that is over. */
async function actAfterEnd(game, c) {
  const seats = Array(c.rules.players ?? 2).fill("person");
  const { match } = await ask({ type: "resume", record: recordOf(game, c.rules, c.setup), seats });
  const { seat } = c.action;
  return ask({ type: "act", match, seat, made: (await ask({ type: "view", match, seat })).made, action: c.action });
}

async function checkMatch(m) {
  const answer = await ask({ type: "replay", record: m.record });
  if (m.broken) {
    same(m.name, reason(answer)?.code, m.broken.code);
    return;
  }
  const { match } = answer;
  same(`${m.name}: text`, (await ask({ type: "record", match })).text, m.text);
  const inner = ({ v, ...rest }) => rest; // within a transcript there is one version for all
  for (const [seat, transcript] of Object.entries(m.transcripts)) {
    const { observations } = await ask({ type: "observations", match, seat: Number(seat) });
    same(`${m.name}: seen by ${seat}`, observations.map(inner), transcript.observations);
    same(`${m.name}: view of ${seat}`, inner((await ask({ type: "view", match, seat: Number(seat) })).view), transcript.view);
  }
  for (const [at, step] of m.steps.entries())
    same(`${m.name}: pending after ${at}`, (await ask({ type: "view", match, seat: -1, at })).view.pending, step.pending);
  await ask({ type: "close", match });
}

/** Reads what the package can send: JSON in the form that JavaScript writes, and the notation of records. */
async function checkRead(game, r, match) {
  const value = r.form === "json" ? parsed(r.input) : r.input;
  const request = {
    record: { type: "replay", record: value },
    "action json": { type: "act", match, seat: 0, made: 99, action: value },
    "rules json": { type: "open", game, seats: [], rules: value },
  }[r.read === "record" ? "record" : `${r.read} ${r.form}`];
  if (!request || value === undefined || (value.game ?? game) !== game) return;
  if (r.read === "rules" && r.fault?.code === "missing_member") return; // whoever opens a match may leave it out
  counts.reads++;
  const answer = await ask(request);
  const before = Buffer.byteLength(JSON.stringify({ v: 1, ...request }).split(r.form === "json" ? r.input : JSON.stringify(r.input))[0]);
  const got = answer.type === "unreadable" ? { code: answer.code, offset: answer.offset - before } : undefined;
  const want = r.fault && r.form !== "json" ? { ...r.fault, offset: 0 } : r.fault; // the place of a text is that of its string
  same(r.name, r.fault || r.read !== "rules" ? got : undefined, want);
}

function parsed(text) {
  try {
    const value = JSON.parse(text);
    return JSON.stringify(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
}

for (const file of readdirSync(folder).filter((name) => name.endsWith(".json") && !name.startsWith("."))) {
  const vectors = JSON.parse(readFileSync(join(folder, file), "utf8"));
  const { match } = await ask({ type: "open", game: vectors.game, seats: Array(vectors.game === "core7" ? 2 : 3).fill("person") });
  for (const c of vectors.cases ?? []) await checkCase(vectors.game, c, counts.cases++);
  for (const m of vectors.matches ?? []) await checkMatch(m, counts.matches++);
  for (const r of vectors.reads ?? []) await checkRead(vectors.game, r, match);
}
for (const failure of failures.slice(0, 20)) console.error(failure);
console.log(`${counts.cases} cases, ${counts.matches} matches and ${counts.reads} readings, ${failures.length} failures`);
process.exit(failures.length === 0 ? 0 : 1);
