// Plays the README's React game under several rules, with undo, reloads and further matches. StrictMode calls the reducer twice.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { StrictMode, act, createElement } from "react";
import { createRoot } from "react-dom/client";

const { window, document } = parseHTML("<html><body><div></div></body></html>");
const items = new Map();
const storage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value), removeItem: (key) => items.delete(key) };
Object.defineProperty(globalThis, "localStorage", { value: storage }); // linkedom has none
Object.assign(globalThis, { window, document, IS_REACT_ACT_ENVIRONMENT: true });
let seeds = 0;
crypto.getRandomValues = (array) => array.fill(++seeds); // so that a failure can be reproduced

const root = document.querySelector("div");
const page = createRoot(root);
const buttons = () => [...root.querySelectorAll("button")];
const click = (label) => act(() => buttons().find(({ textContent }) => textContent === label).click());
const saved = () => JSON.parse(items.get("match"));
const deals = () => saved().actions.filter(({ type }) => type === "deal").map(({ cards }) => cards.join(" "));
let serial = 0;
const mount = (Game) => act(() => page.render(createElement(StrictMode, null, createElement(Game, { key: serial++ }))));

/** Returns the component after a reader has changed its rules and the player's seat. */
async function edited(rules, seat) {
  const source = readFileSync("Game.mjs", "utf8")
    .replace(/president\.create\(.*?\)/, `president.create(${JSON.stringify(rules)})`)
    .replace("const me = 0", `const me = ${seat}`);
  const file = `./Game${serial++}.mjs`;
  writeFileSync(file, source);
  return (await import(file)).default;
}

function move() {
  const label = buttons()[0].textContent;
  assert.notEqual(label, "Undo", "the match is not over, but the player has no move");
  return click(label);
}

/** Plays to the end of the match, and returns the screen before each move. */
async function finish() {
  const screens = [];
  while (!root.textContent.includes("Points")) {
    assert(screens.push(root.textContent) < 500);
    await move();
  }
  assert(screens.length > 3 && items.size === 0);
  return screens;
}

async function testRules(rules, seat) {
  items.clear();
  const Game = await edited(rules, seat);
  await mount(Game);
  assert.deepEqual(saved().rules, { ...saved().rules, ...rules });
  assert(root.textContent.includes(`Your cards: ${deals()[seat]}`));
  for (const screen of (await finish()).reverse()) {
    await click("Undo");
    assert.equal(root.textContent, screen);
  }
  const dealt = root.textContent;
  await move();
  const played = root.textContent;
  await mount(Game);
  assert(root.textContent === played && played !== dealt);
  await finish();
}

async function testNewMatchHasNewCards() {
  const Game = await edited({}, 0);
  await mount(Game);
  for (const restart of [() => mount(Game), () => click("New match"), () => click("New match")]) {
    const previous = deals();
    await finish();
    await restart();
    assert.notDeepEqual(deals(), previous);
  }
}

async function testSavedMatchKeepsItsRules() {
  items.clear();
  await mount(await edited({ players: 3 }, 0));
  await mount(await edited({ players: 5 }, 0));
  assert.equal(saved().rules.players, 3);
  await finish();
  await click("New match");
  assert.equal(saved().rules.players, 5);
}

await testRules({}, 0);
await testRules({ players: 5 }, 0);
await testRules({ rounds: 3 }, 0);
await testRules({ opener: "3c" }, 0);
await testRules({ players: 6, rounds: 2, opener: "3c", equal: "skips" }, 4);
await testNewMatchHasNewCards();
await testSavedMatchKeepsItsRules();
process.exit(0); // act leaves a MessageChannel open
