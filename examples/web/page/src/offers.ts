// Draws the messages and buttons that seating.ts offers at an online table.

import { type Child, h } from "./dom.js";
import { drawClock } from "./presence.js";
import type { Offers } from "./seating.js";
import type { Words } from "./words.js";

/** The context in which offers are drawn. */
export interface OfferContext {
  readonly words: Words;
  /** When the person's turn times out, in milliseconds since 1970. */
  readonly deadline: number | undefined;
  /** The screen already has a button that leads to the newest match. */
  readonly hasPlayAgain: boolean;
  reclaim(): void;
  showNewest(): void;
}

/** Draws the offers that the person must not miss, or returns false if there are none. */
export function drawAlert({ back, turn, newer, play }: Offers, context: OfferContext): Child {
  if (!back && !turn && !newer) return false;
  const { words, deadline } = context;
  const sentences = [newer && words.newer[newer], back && (back === "now" ? words.away : words.awayNext), turn && words.yourTurn];
  const button = (label: string, onclick: () => void, primary = true): Child =>
    h("button", { key: label, type: "button", class: primary ? "main" : "", onclick }, label);
  let action: Child;
  if (back) action = button(words.iAmBack, context.reclaim);
  else if (newer === "ended") action = button(words.seeResult, context.showNewest, false);
  else if (!play) action = button(words.watchNext, context.showNewest);
  else if (!context.hasPlayAgain) action = button(words.toMatch, context.showNewest);
  return h("div", { key: "alert", class: back ? "alert return" : "alert" },
    h("p", { class: newer === "started" ? "begun" : "" }, sentences.filter(Boolean).join(" "), turn && deadline && [" ", drawClock(deadline)]),
    action);
}

/** Draws the form with which a person takes a seat. It passes the entered name, which may be empty, to join. */
export function drawJoin(words: Words, name: string, placeholder: string, join: (name: string) => void): Child {
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    join(String(new FormData(event.target as HTMLFormElement).get("name")).trim());
  };
  return h("form", { key: "join", class: "join", onsubmit },
    h("label", null,
      h("span", null, words.yourName),
      h("input", { type: "text", name: "name", maxlength: 20, value: name, placeholder, autocomplete: "nickname" })),
    h("button", { type: "submit", class: "main" }, words.join));
}

/** Draws the reason why a result offers no seat. */
export function drawFull(words: Words): Child {
  return h("p", { key: "full", class: "no-seat", role: "status" }, words.noSeatLeft);
}
