// The table: everything that is seen of a match, whoever plays it and wherever it comes from.

import type { Game } from "cardverse-rules";
import type { Board, Sight } from "./board.js";
import { core7Board } from "./core7.js";
import { type Child, h } from "./dom.js";
import { shown } from "./letters.js";
import { presidentBoard } from "./president.js";
import { finger } from "./press.js";
import { moves } from "./signs.js";
import { wordsOf } from "./words.js";

const boards: Record<Game, Board<never>> = { core7: core7Board, president: presidentBoard };

export function boardOf(game: Game): Board {
  return boards[game] as Board;
}

/** Addresses the player of seat 0 in the second person, if that seat has a default name. Records keep the name. */
export function addressed(sight: Sight): Sight {
  const { words, names: [name, ...others], past } = sight;
  if (name !== wordsOf("en").names[0] && name !== wordsOf("th").names[0]) return sight;
  return { ...sight, names: [words.you, ...others], past: past.map((moment) => ({ ...moment, sentence: words.secondPerson(moment.sentence, name!) })) };
}

/** Draws the players, the middle of the table and the last sentences. */
export function drawTable(sight: Sight, more?: Child): Child {
  const board = boardOf(sight.view.game);
  const { words, past } = sight;
  return [
    h("ol", { class: "seats", "aria-label": words.others }, board.seats(sight).slice(sight.view.seat < 0 ? 0 : 1)),
    h("section", { class: "middle", "aria-label": words.table }, more, board.middle(sight)),
    h("div", { class: "story", role: "log", "aria-live": "polite", "aria-label": words.story },
      past.slice(-20).map(({ sentence }, i, last) => h("p", { key: `told ${past.length - last.length + i}` }, shown(sentence)))),
  ];
}

/** Draws the cards of the viewer, and above them what there is to do or something else. */
export function drawHand(sight: Sight, above?: Child): Child {
  const board = boardOf(sight.view.game);
  const { words, view } = sight;
  // The size of the cards follows from the rules, so that it stays the same while they become fewer.
  const most = board.most(view);
  const row = Math.max(Math.ceil(most / 2), 7);
  const count = view.hand.length || sight.sent?.length || 1; // a CORE7 hand is drawn while it is being sent
  return [
    view.seat >= 0 && h("ol", { class: "me", "aria-label": words.you }, board.seats(sight)[0]),
    above && h("div", { class: "above" }, above),
    // A screen reader passes the arrows and the shortcuts to a toolbar, but keeps them for itself in a group.
    h("div", { class: `hand ${view.game} ${view.phase}${most === 9 ? " few" : ""}`, role: "toolbar", "aria-label": words.hand, onkeydown: along, ...finger,
      vars: { "--row": row, "--columns": count > row ? Math.ceil(most / 2) : count, "--most": Math.max(most, 11), "--all": count } },
    board.hand(sight)),
  ];
}

/** Arrows move along the cards, except in History and in a replay, where they step through the match. */
function along(event: KeyboardEvent): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!step || !(event.target instanceof HTMLElement) || event.target.closest(".in-history, .looked-at")) return;
  const cards = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
  cards[(cards.indexOf(event.target.closest("button")!) + step + cards.length) % cards.length]?.focus();
  event.preventDefault();
  event.stopPropagation();
}

const flown = new WeakSet<Element>();

/** Lets the set that was played last come from whoever played it. */
export function fly(page: Element): void {
  const set = page.querySelector<HTMLElement>(".pile .set:last-of-type");
  if (!set || !moves() || flown.has(set)) return;
  flown.add(set);
  const from = page.querySelector(`#seat-${set.dataset.seat}`)?.getBoundingClientRect();
  const to = set.getBoundingClientRect();
  if (!from) return;
  const by = `translate(${from.x + from.width / 2 - to.x - to.width / 2}px, ${from.y + from.height / 2 - to.y - to.height / 2}px) scale(0.5)`;
  set.animate([{ transform: by, opacity: 0.3 }, { transform: "none", opacity: 1 }], { duration: 260, easing: "ease-out" });
}
