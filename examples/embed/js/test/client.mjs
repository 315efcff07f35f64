// Plays two rounds under H1 by clicking in the README's online client, which gets only the JSON of updates.

import assert from "node:assert/strict";
import { start } from "cardverse-rules";
import { parseHTML } from "linkedom";
import { showHand } from "./hand.mjs";

const { document } = parseHTML("<html><body></body></html>");
globalThis.document = document;
const button = (label) => [...document.querySelectorAll("button")].find(({ textContent }) => textContent === label);
const explanation = () => document.querySelector("p").textContent;

const ranks = ["3", "4", "5", "6", "7", "8", "9", "10", "V", "D", "R", "A", "2"];
const courts = { V: "J", D: "Q", R: "K" };
const suits = Object.entries({ c: "♣", d: "♦", h: "♥", s: "♠" });
/** The label of each card, in the documented order of a hand. */
const labels = new Map(ranks.flatMap((rank) => suits.map(([suit, symbol]) => [rank + suit, (courts[rank] ?? rank) + symbol])));

/** Shows a view, clicks the buttons for an action, and returns what the client sends. */
function click(view, { cards }) {
  let sent;
  showHand(document.body, view, (action) => {
    sent = action;
  });
  assert.equal(document.querySelector("h2").textContent, "Your turn");
  assert.deepEqual(view.hand, [...labels.keys()].filter((card) => view.hand.includes(card)));
  assert(button("Play").disabled);
  for (const card of cards ?? []) button(labels.get(card)).click();
  const submit = button(cards ? "Play" : "Pass");
  if (!submit.disabled) submit.click();
  return sent;
}

const engine = await start();
const match = await engine.open({ game: "president", seats: ["person", "person", "person"], rules: { opener: "3c", rounds: 2 }, seed: "client" });
const cursors = ["", "", ""];
const types = new Set();
while ((await match.run()).waits === "person") {
  const [seat] = (await match.seat(-1).view()).view.pending;
  const { view, made, cursor } = (await match.seat(seat).update(cursors[seat], { view: true })).update;
  cursors[seat] = cursor;
  if (types.size === 0) {
    assert.equal(click(view, { type: "pass" }), undefined);
    assert.equal(click(view, { cards: [view.hand[1]] }), undefined);
    assert.equal(explanation(), "The first set of the match must contain the 3♣.");
    button(`[${labels.get(view.hand[1])}]`).click();
    button("3♣").click();
    assert.deepEqual([button("Play").disabled, explanation()], [false, ""]);
  }
  const action = click(view, view.legal[0]);
  assert.equal((await match.seat(seat).act(action, made)).type, "acted");
  types.add(action.type);
}
assert.deepEqual(types, new Set(["play", "pass", "return"]));
engine.close();
