// The table of CORE7.

import type { core7 } from "cardverse-rules";
import type { Board, Sight } from "./board.js";
import { type Child, h } from "./dom.js";
import { back, colorCard, shape } from "./face.js";
import { houseRules } from "./house.js";
import { shown } from "./letters.js";
import { portrait } from "./opponents.js";
import { drawAway, drawState, drawYou, waitFor } from "./presence.js";
import type { Words } from "./words.js";

type View = core7.View;
type Color = core7.Color;

const colors: readonly Color[] = ["red", "green", "blue", "gray"];
const size = 7;

/** Each color of the cycle, and the one that it beats (C2). */
function cycle(rules: core7.Rules): [Color, Color][] {
  const order = rules.cycle.split("-") as Color[];
  return order.map((color, i) => [color, order[(i + 1) % 3]!]);
}

/** Tells the cards of a color apart. */
const nameOf = (color: Color, n: number) => `${color} ${n}`;
const colorOf = (name: string) => name.split(" ")[0] as Color;
const sorted = (hand: readonly Color[]): Color[] => hand.toSorted((a, b) => colors.indexOf(a) - colors.indexOf(b));

/** How many cards of each color, in words. */
function spoken(words: Words, cards: readonly Color[]): string {
  return colors.flatMap((color) => {
    const n = cards.filter((c) => c === color).length;
    return n > 0 ? [`${n} ${words.colors[color]}`] : [];
  }).join(", ");
}

function seat(s: Sight<View>, n: number): Child {
  const { view, words, names } = s;
  const turn = view.pending.some((seat) => seat === n);
  const task = view.phase === "discarding" ? words.toDiscard : words.thinks;
  const state = turn ? (s.hands && n === view.seat ? words.yours : task) : view.phase === "choosing" && view.chosen[n] ? words.chosen : view.locked[n] ? words.locked : "";
  return h("li", { key: `seat ${n}`, id: `seat-${n}`, class: `seat${turn ? " turn" : ""}` },
    h("span", { class: "name" }, portrait(n, s.seats?.[n], names[n]), names[n]),
    s.seats && n === view.seat && drawYou(words, names[n]),
    h("span", { class: "line" },
      h("span", { class: "count" }, back(), h("span", null, view.counts[n]), h("span", { class: "aside" }, ` ${words.cards(view.counts[n]!)}`)),
      drawState(state, turn ? s.people?.[n] : undefined)),
    h("span", { class: "wins" }, [1, 2, 3].map((win) => h("span", { class: view.wins[n]! >= win ? "pip on" : "pip" })), words.wins(view.wins[n]!)),
    drawAway(words, s.people?.[n]));
}

/** A card on the table: face up, face down or none yet. */
function spot(s: Sight<View>, n: number, color: Color | undefined, locked: boolean, won: boolean): Child {
  return h("div", { class: `spot${won ? " won" : ""}` },
    h("div", { class: "card-place", role: "img", "aria-label": `${s.names[n]}: ${color ? s.words.colors[color] : locked ? s.words.locked : "–"}` },
      color ? colorCard(color) : locked ? back() : null),
    h("span", { class: "by", "aria-hidden": "true" }, s.names[n]));
}

/** Returns what decided the match, or undefined if it is not over or if winning the last round decided it (C10, C13). */
function decider({ view, words, names }: Sight<View>): string | undefined {
  if (view.phase !== "over") return undefined;
  const { result } = view;
  if (result.by === "C16") return words.allTied;
  const winner = names[result.winner]!;
  switch (result.by) {
    case "C11":
      return words.wonMatch(winner, words.decidedBy.cardsLeft);
    case "C14":
      return words.wonMatch(winner, words.decidedBy.finalGray);
    case "C15": {
      const latest = view.rounds.findLastIndex((round) => round.winner !== undefined);
      return words.wonMatch(winner, latest < 0 ? words.decidedBy.fewerGrays : words.decidedBy.round(latest + 1));
    }
    default:
      return undefined;
  }
}

/** Draws the text between the two cards of a round: its result and the reason, or what decided the match instead. */
function versus(s: Sight<View>, { winner, played }: View["rounds"][number]): Child {
  const { words, names } = s;
  const decided = decider(s);
  if (winner === undefined) return [words.tie, decided && h("small", null, decided)];
  // By C11, the winner of the last round can lose the match.
  if (decided) return [words.wonRound(names[winner]!), h("small", null, decided)];
  return [words.won(names[winner]!), h("small", null, words.beats(words.colors[played[winner]], words.colors[played[winner === 0 ? 1 : 0]]))];
}

export const core7Board: Board<View> = {
  seats(s) {
    const me = Math.max(s.view.seat, 0);
    return [seat(s, me), seat(s, 1 - me)];
  },

  middle(s) {
    const { view, words, names } = s;
    const me = Math.max(view.seat, 0);
    const last = view.rounds.at(-1);
    // The last round lies open until the viewer has locked a card for the next one, however fast the other is.
    const open = view.locked[me] || (view.seat < 0 && view.locked[1]) ? undefined : last;
    const { winner } = open ?? {};
    // A player's own card is on the right. A spectator sees both names above, in seat order.
    const sides = view.seat < 0 ? ([0, 1] as const) : ([1 - me, me] as const);
    const ownLock = "lock" in view ? view.lock : undefined;
    const card = (n: number): Child => spot(s, n, open?.played[n] ?? (n === view.seat ? ownLock : undefined), view.locked[n]!, winner === n);
    return [
      h("div", { class: "legend" },
        h("ul", { class: "cycle", "aria-label": words.cycle }, cycle(view.rules).map(([a, b]) =>
          h("li", { "aria-label": words.beats(words.colors[a]!, words.colors[b]!) }, shape(a), h("span", { "aria-hidden": "true" }, words.beats("", "")), shape(b)))),
        h("p", { class: "quiet" }, words.ties),
        houseRules(words, view.rules).map(([short]) => h("p", { class: "quiet" }, short))),
      view.phase !== "choosing" && h("div", { class: "played" },
        h("div", { key: `round ${view.rounds.length} ${open ? "open" : ""}`, class: `duel${open ? " open" : ""}` },
          card(sides[0]),
          h("p", { class: "versus" }, open && versus(s, open)),
          card(sides[1])),
        view.rounds.length > 0 && h("table", { class: "rounds" },
          h("caption", { class: "hidden" }, words.pile),
          h("thead", null, h("tr", null, h("th", { scope: "col" }, words.roundShort), view.rounds.map((_, i) => h("th", { scope: "col" }, i + 1)))),
          h("tbody", null, sides.map((n) => h("tr", null, h("th", { scope: "row" }, names[n]), view.rounds.map((round) =>
            h("td", { class: round.winner === n ? "won" : "" },
              shape(round.played[n]!, { "aria-hidden": "false", role: "img", "aria-label": words.colors[round.played[n]!] }),
              round.discarded && round.winner !== n && h("span", { class: "gone", role: "img", "aria-label": words.discarded(words.colors[round.discarded]!) }, shape(round.discarded))))))))),
    ];
  },

  prompt({ view, words, names, people, hands }) {
    if (!hands || view.phase === "over") return "";
    if (view.legal.length === 0) return view.phase === "locking" ? words.waitLock : waitFor(words, names[1 - view.seat]!, people?.[1 - view.seat]);
    if (view.phase !== "choosing" && core7Board.deed(view, hands.picked)) return words.confirm((view.phase === "discarding" ? words.discardCard : words.lockCard)("").trim());
    return { choosing: words.choose, locking: words.lock, discarding: words.discard }[view.phase];
  },

  hand(s) {
    const { view, words, hands } = s;
    const picked = hands?.picked ?? s.sent ?? [];
    if (hands && view.phase === "choosing" && view.legal.length > 0) {
      return [
        h("div", { key: "stock", class: "stock" }, colors.map((color) => {
          const n = picked.filter((c) => c === color).length;
          return h("button", { key: color, type: "button", class: "card can", "data-card": color, "aria-disabled": picked.length === size,
            "aria-label": words.pick(words.colors[color]!, n), onclick: () => picked.length < size && hands.pick([...picked, color]) },
            colorCard(color), h("span", { class: "badge" }, n));
        })),
        h("div", { key: "slots", class: "slots" }, Array.from({ length: size }, (_, i) => {
          const color = sorted(picked as readonly Color[])[i];
          return color
            ? h("button", { key: `slot ${i}`, type: "button", class: "slot", "aria-label": words.drop(words.colors[color]!),
                onclick: () => hands.pick(picked.toSpliced(picked.lastIndexOf(color), 1)) }, colorCard(color))
            : h("span", { key: `empty ${i}`, class: "slot" });
        }), h("button", { key: "clear", type: "button", class: "slot", "aria-label": words.clear, "aria-disabled": picked.length === 0, onclick: () => hands.pick([]) }, "✕")),
      ];
    }
    const can = (color: Color) => hands !== undefined && view.legal.some((a) => a.type !== "choose" && a.color === color);
    // The view contains a chosen hand only once the server has accepted it.
    const hand = view.phase === "choosing" && view.hand.length === 0 ? sorted(picked as readonly Color[]) : view.hand;
    const names = hand.map((color, i) => nameOf(color, hand.slice(0, i).filter((c) => c === color).length));
    const locked = "lock" in view && view.lock ? nameOf(view.lock, 0) : undefined;
    return hand.map((color, i) => {
      const name = names[i]!;
      return h("button", { key: name, type: "button", "data-card": color, class: `card${can(color) ? " can" : ""}${name === locked ? " up" : ""}`,
        "aria-pressed": picked.includes(name), "aria-disabled": !can(color), tabindex: i === 0 ? 0 : -1,
        "aria-label": `${words.colors[color]}${name === locked ? `, ${words.locked}` : ""}`,
        onclick: () => (can(color) ? hands!.tap(name) : hands?.say(core7Board.prompt(s))) }, colorCard(color));
    });
  },

  most: () => size,

  verb({ view, words, hands, sent }) {
    const picked = hands?.picked ?? [];
    if (view.phase === "choosing") {
      const ready = `${words.done} ${view.hand.length || (sent ?? picked).length}/${size}`;
      return [ready, ready];
    }
    const say = view.phase === "discarding" ? words.discardCard : words.lockCard;
    return [say(""), say(picked[0] ? words.colors[colorOf(picked[0])]! : "")];
  },

  deed(view, picked) {
    const seat = view.seat as core7.Seat;
    if (view.phase === "choosing") return view.legal.length > 0 && picked.length === size ? { type: "choose", seat, hand: picked as readonly Color[] } : undefined;
    return picked[0] ? (view.legal as readonly core7.Action[]).find((a) => a.type !== "choose" && a.color === colorOf(picked[0]!)) : undefined;
  },

  tapped: (_, __, card) => [card],

  sole: ({ phase }) => phase !== "choosing",

  // The last sentence says why. The engine narrates a result without its rules, so it cannot mention the grays in a draw.
  result({ past, view, words }) {
    const equalGrays = view.rules.fewergrays && view.phase === "over" && view.result.by === "C16";
    return h("p", { class: "verdict" }, shown(past.at(-1)?.sentence ?? ""), equalGrays && ` ${words.equalGrays}`);
  },

  label(words, action) {
    const a = action as core7.Action;
    if (a.type === "choose") return spoken(words, a.hand);
    return a.type === "discard" ? words.discarding(words.colors[a.color]) : words.colors[a.color];
  },

  pick: (action) => ("hand" in action ? action.hand : "color" in action ? [nameOf(action.color, 0)] : []),

  doubts: () => new Map(),
};
