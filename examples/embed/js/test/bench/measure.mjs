// Times this build of the package against a baseline build and against boardgame.io, in Node.js or in a browser.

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

/** Plays random legal actions to the end. */
function playout(rules, start, pick, visit) {
  for (let state = start, steps = 0; ; steps++) {
    const [seat] = rules.pending(state);
    if (seat === undefined) return { steps, state };
    const legal = rules.legal(state, seat);
    const action = legal[pick(legal.length)];
    visit?.(state, seat, action);
    state = rules.apply(state, action).state;
  }
}

/** Returns, by name, functions that do some work for a number i and return how many operations that was. */
function workloads(president, core7) {
  const start = president.create();
  const deals = Array.from({ length: DEALS }, (_, i) => president.deal(start, `deal ${i}`).state);
  const moments = [];
  for (let i = 0; i < 4; i++) playout(president, deals[i], random(i), (state, seat, action) => moments.push({ state, seat, action }));
  for (const m of moments) m.view = president.view(m.state, m.seat);
  const [first, seen] = [president.view(deals[0], 0), []];
  playout(president, deals[0], random(0), (state, _, action) => seen.push(president.observe(president.apply(state, action).events, 0)));
  const turns = (level) => (i) => {
    for (let k = 0; k < 20; k++) {
      const { state, seat } = moments[(20 * i + k) % moments.length];
      president.choose(president.view(state, seat), level, "seed");
    }
    return 20;
  };
  const each = (f) => (i) => {
    for (let k = 0; k < 20; k++) f(moments[(37 * (20 * i + k)) % moments.length], i); // far apart, so no state is recent
    return 20;
  };
  const duel = core7.create();
  return {
    deals,
    "playout step, President": (i) => playout(president, deals[i % DEALS], random(i)).steps,
    "playout step, CORE7": (i) => playout(core7, duel, random(i)).steps,
    "apply on a state not used recently": each((m) => president.apply(m.state, m.action)),
    view: each((m) => president.view(m.state, m.seat)),
    "advance, through a match": () => {
      seen.reduce((view, observations) => president.advance(view, observations), first);
      return seen.length;
    },
    deal: each((_, i) => president.deal(start, `seed ${i}`)),
    "sample, 20 times per view": (i) => {
      for (let k = 0; k < 20; k++) president.sample(moments[(37 * i) % moments.length].view, `seed ${k}`);
      return 20;
    },
    "sample, once per view from elsewhere": each((m, i) => president.sample(m.view, `seed ${i}`)),
    "view and choose, Easy": turns("easy"),
    "view and choose, Hard": turns("hard"),
  };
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

/** Returns the rows of the table. The clock counts microseconds. */
export async function measure(current, baseline, clock) {
  const president = await current.reducer("president");
  const { deals, ...ours } = workloads(president, await current.reducer("core7"));
  const old = workloads(await baseline.reducer("president"), await baseline.reducer("core7"));
  const boardgame = playouts(deals.map((state) => [0, 1, 2, 3].map((seat) => president.view(state, seat).hand)));
  for (let i = 0; i < DEALS; i++) {
    const { steps, state } = playout(president, deals[i], random(i));
    const same = JSON.stringify({ steps, places: president.result(state).places.slice(0, -1) });
    if (same !== JSON.stringify(boardgame(i, random(i)))) throw new Error(`boardgame.io plays deal ${i} differently`);
  }
  const theirs = (i) => boardgame(i % DEALS, random(i)).steps;
  const rows = [await compare("playout step, President, against boardgame.io", [ours["playout step, President"], theirs], clock)];
  for (const name in ours) rows.push(await compare(name, [ours[name], old[name]], clock));
  return rows.join("\n");
}
