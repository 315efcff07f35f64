// Plays the README's React game to its end, and undoes every move. Then it reloads a match. StrictMode calls the reducer twice.

import assert from "node:assert/strict";
import { parseHTML } from "linkedom";
import { StrictMode, act, createElement } from "react";
import { createRoot } from "react-dom/client";
import Game from "./Game.mjs";

const { window, document } = parseHTML("<html><body><div></div></body></html>");
const items = new Map();
const storage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value), removeItem: (key) => items.delete(key) };
Object.defineProperty(globalThis, "localStorage", { value: storage }); // linkedom has none
Object.assign(globalThis, { window, document, IS_REACT_ACT_ENVIRONMENT: true });
const root = document.querySelector("div");
const click = (index) => act(() => [...root.querySelectorAll("button")].at(index).click());
const page = createRoot(root);
const mount = (key) => act(() => page.render(createElement(StrictMode, null, createElement(Game, { key }))));
await mount("first");

const screens = [];
while (!root.textContent.includes("Points")) {
  assert(screens.push(root.textContent) < 200);
  await click(0);
}
assert(screens.length > 3 && items.size === 0);
while (screens.length > 0) {
  await click(-1);
  assert.equal(root.textContent, screens.pop());
}
const dealt = root.textContent;
await click(0);
const played = root.textContent;
await mount("reloaded");
assert(root.textContent === played && played !== dealt);
process.exit(0); // act leaves a MessageChannel open
