// Plays the README's React game to its end, and undoes every move. StrictMode calls the reducer twice.

import assert from "node:assert/strict";
import { parseHTML } from "linkedom";
import { StrictMode, act, createElement } from "react";
import { createRoot } from "react-dom/client";
import Game from "./Game.mjs";

const { window, document } = parseHTML("<html><body><div></div></body></html>");
Object.assign(globalThis, { window, document, IS_REACT_ACT_ENVIRONMENT: true });
const root = document.querySelector("div");
const click = (index) => act(() => [...root.querySelectorAll("button")].at(index).click());
await act(() => createRoot(root).render(createElement(StrictMode, null, createElement(Game))));

const screens = [];
while (!root.textContent.includes("Points")) {
  assert(screens.push(root.textContent) < 200);
  await click(0);
}
assert(screens.length > 3);
while (screens.length > 0) {
  await click(-1);
  assert.equal(root.textContent, screens.pop());
}
process.exit(0); // act leaves a MessageChannel open
