// Checks the invariants of seating.ts on every combination of the inputs that it reads. TestSeating runs it.

import assert from "node:assert/strict";
import { decideSeating } from "../page/src/seating.js";

const occupants = {
  present: { person: true, here: true, bot: false },
  late: { person: true, here: true, bot: true }, // back after a timeout, whose decision stays with the bot
  away: { person: true, here: false, bot: true },
  bot: { person: false, here: false, bot: true }, // also a seat that was vacated in the lobby
  presentOnV1: { person: true, here: true },
  awayOnV1: { person: true, here: false },
};

const both = [false, true];
const dimensions = {
  state: ["waiting", "playing", "over"], first: Object.keys(occupants), second: Object.keys(occupants), seat: [-1, 0, 1],
  frozen: both, hasLegal: both, behind: both,
  trigger: ["opened", "shown", "reconnected", "update", "play", "back"], visible: both, wasHere: both, hasToken: both, live: both,
};

function* combinations([[name, values], ...others]) {
  for (const rest of others.length > 0 ? combinations(others) : [{}]) {
    for (const value of values) yield { ...rest, [name]: value };
  }
}

function check({ state, first, second, seat, frozen, hasLegal, behind, ...activity }) {
  const match = state === "waiting" ? 0 : 2;
  const look = {
    state, match, seat, seats: [occupants[first], occupants[second]], frozen: frozen ? "frozen" : undefined,
    view: match > 0 ? { legal: hasLegal ? [{}] : [] } : undefined,
  };
  const { requests, offers } = decideSeating(look, { ...activity, shownMatch: behind ? match - 1 : match });
  const { trigger, visible, wasHere, hasToken, live } = activity;
  const own = frozen ? "none" : ([first, second][seat] ?? "none");
  const away = ["away", "awayOnV1", "bot"].includes(own);
  const playing = state === "playing";

  // Invariant 1.
  assert.equal(offers.back === "now", away && playing, "a bot plays only with \"I'm back\"");
  assert.equal(offers.back === "next", away && !playing, "the person is warned before the next match");
  assert.equal(offers.seatTaken, hasToken && seat < 0 && !frozen, "a lost seat is reported");
  assert.equal(offers.play, own !== "none", "only a player can start");
  if (!visible || trigger === "update" || own === "none") {
    assert.deepEqual(requests, { reclaim: false, start: false }, "a hidden tab, an event and a spectator request nothing");
  } else if (trigger === "play") {
    assert.equal(requests.start, !playing, "a running match is not started again");
    assert.ok(requests.reclaim || (requests.start && !away), "\"Start\" and \"Play again\" reclaim the seat");
  } else {
    const reclaiming = playing ? ["opened", "back"] : ["opened", "back", "shown", wasHere && "reconnected"];
    assert.deepEqual(requests, { reclaim: away && reclaiming.includes(trigger), start: false });
  }

  // Invariant 2.
  const toAct = playing && hasLegal && own.startsWith("present");
  const seesHand = live && !behind;
  assert.equal(offers.turn, toAct && !seesHand, "the turn is never hidden");
  assert.equal(offers.newer === "started", behind && playing, "the next match is announced while it lasts");
  assert.equal(offers.newer === "ended", behind && state === "over", "its end is announced");

  // Invariant 3.
  assert.equal(offers.join, seat < 0 && !playing && !frozen && [first, second].includes("bot"), "a free seat can be taken");
  assert.equal(offers.full, seat < 0 && !playing && !frozen && !offers.join, "a missing \"Join\" is explained");
  return { ...requests, ...offers };
}

const outcomes = new Set();
for (const input of combinations(Object.entries(dimensions))) {
  if (input.state === "waiting" && input.behind) continue; // nothing precedes the lobby
  try {
    for (const [name, value] of Object.entries(check(input))) if (value) outcomes.add(name);
  } catch (cause) {
    throw new Error(JSON.stringify(input), { cause });
  }
}
assert.deepEqual([...outcomes].sort(), ["back", "full", "join", "newer", "play", "reclaim", "seatTaken", "start", "turn"]);
