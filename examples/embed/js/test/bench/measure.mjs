// Times the reducers, in Node.js or in a browser: President's against boardgame.io, and CORE7's against each other.

import { playouts } from "./boardgame.mjs";

const DEALS = 32;

function random(seed) {
  let x = seed;
  return (n) => {
    x = (Math.imul(x, 1664525) + 1013904223) >>> 0;
    return (x >>> 8) % n;
  };
}

const median = (list) => [...list].sort((a, b) => a - b)[list.length >> 1];

/** Plays random legal actions to the end, and adds them to the log, if any. */
function playout(rules, start, pick, log) {
  for (let state = start, steps = 0; ; steps++) {
    const [seat] = rules.pending(state);
    if (seat === undefined) return { steps, state };
    const legal = rules.legal(state, seat);
    const action = legal[pick(legal.length)];
    log?.push(action);
    state = rules.apply(state, action).state;
  }
}

/** Runs two workloads in alternating slices, and returns a row: the median times per operation, and the median ratio. */
async function compare(name, runs, clock) {
  const [warmUp, rounds, slice] = [6, 15, 30_000];
  const [times, next] = [[[], []], [0, 0]];
  for (let round = -warmUp; round < rounds; round++) {
    for (const k of round & 1 ? [0, 1] : [1, 0]) {
      let count = 0;
      const start = clock();
      while (clock() - start < slice) count += runs[k](next[k]++);
      if (round >= 0) times[k].push((clock() - start) / count);
      await new Promise((resolve) => setTimeout(resolve)); // lets timers and finalizers run
    }
  }
  const ratio = median(times[0].map((time, i) => time / times[1][i]));
  return `| ${name} | ${median(times[0]).toFixed(1)} | ${median(times[1]).toFixed(1)} | ${ratio.toFixed(3)} |`;
}

async function presidentRows(engine, plain, clock) {
  const rows = [];
  for (const [name, president] of [["WebAssembly", await engine.reducer("president")], ["plain", plain.president]]) {
    const deals = Array.from({ length: DEALS }, (_, i) => president.deal(president.create(), `deal ${i}`).state);
    const boardgame = playouts(deals.map((state) => [0, 1, 2, 3].map((seat) => president.view(state, seat).hand)));
    for (let i = 0; i < DEALS; i++) {
      const { steps, state } = playout(president, deals[i], random(i));
      const same = JSON.stringify({ steps, places: president.result(state).places.slice(0, -1) });
      if (same !== JSON.stringify(boardgame(i, random(i)))) throw new Error(`boardgame.io plays deal ${i} differently`);
    }
    const ours = (i) => playout(president, deals[i % DEALS], random(i)).steps;
    rows.push(await compare(`President step: ${name} against boardgame.io`, [ours, (i) => boardgame(i % DEALS, random(i)).steps], clock));
  }
  return rows;
}

async function core7Rows(engine, plain, clock) {
  const reducers = [plain.core7, await engine.reducer("core7")];
  const matches = Array.from({ length: DEALS }, (_, i) => {
    const log = [];
    playout(plain.core7, plain.core7.create(), random(i), log);
    return log;
  });
  const steps = (rules) => (i) => playout(rules, rules.create(), random(i)).steps;
  const applies = (rules) => (i) => {
    let state = rules.create();
    for (const action of matches[i % DEALS]) state = rules.apply(state, action).state;
    return matches[i % DEALS].length;
  };
  return [
    await compare("CORE7 step: plain against WebAssembly", reducers.map(steps), clock),
    await compare("CORE7 apply: plain against WebAssembly", reducers.map(applies), clock),
  ];
}

/** Returns the rows of the table. The clock counts microseconds. */
export async function measure(engine, plain, clock) {
  return [...(await presidentRows(engine, plain, clock)), ...(await core7Rows(engine, plain, clock))].join("\n");
}
