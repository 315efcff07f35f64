// The table of President.

import type { president } from "cardverse-rules";
import type { Board, Sight } from "./board.js";
import { type Child, h } from "./dom.js";
import { back, parts, playingCard } from "./face.js";
import { houseRules } from "./house.js";
import { portrait } from "./opponents.js";
import { drawAway, drawState, drawYou, waitFor } from "./presence.js";
import { asRecorded, shown, shownRank } from "./letters.js";
import type { Words } from "./words.js";

type View = president.View;
type Card = president.Card;

const ranks = ["3", "4", "5", "6", "7", "8", "9", "10", "V", "D", "R", "A", "2"];
const rankOf = (card: Card) => parts(card)[0];

/** A card in words, for those who hear the page. */
function spoken(words: Words, card: Card): string {
  const [rank, suit] = parts(card);
  return words.card(words.ranks[rank] ?? rank, words.suits[suit]!);
}

const signs: Record<string, string> = { c: "♣", d: "♦", h: "♥", s: "♠" };
const short = (cards: readonly Card[]) => cards.map((card) => shownRank(rankOf(card)) + signs[parts(card)[1]]).join(" ");

/** The cards of a hand from low to high, in the order in force. */
function sorted(view: View): Card[] {
  const order = view.reversed ? -1 : 1;
  return [...view.hand].sort((a, b) => order * (ranks.indexOf(rankOf(a)) - ranks.indexOf(rankOf(b))) || (a < b ? -1 : 1));
}

/** The sets of the trick so far, oldest first. */
function trick(s: Sight<View>): { seat: number; cards: readonly Card[] }[] {
  const sets: { seat: number; cards: readonly Card[] }[] = [];
  for (let i = s.past.length - 1; i >= 0; i--) {
    const o = s.past[i]!.observation as president.TranscriptObservation;
    if (o.type === "played") sets.unshift(o);
    else if (o.type === "trick_ended" || o.type === "began" || o.type === "dealt") break;
  }
  // After a start position, the set to beat may have no observation.
  return sets.length === 0 && s.view.phase === "playing" && s.view.top ? [s.view.top] : sets;
}

/** Draws the cards that the viewer had to give up in this round's exchange, until the viewer has played. */
function drawGave({ past, view }: Sight<View>): Child {
  const last = past.findLast(({ observation: o }) => o.type === "dealt" || (o.type === "gave" && o.seat === view.seat));
  return last?.observation.type === "gave" && view.shown[view.seat]?.length === 0 && h("p", { key: "gave", class: "gave" }, shown(last.sentence));
}

/** The sentence that announced each last-card penalty (H5) of the current round, by seat. */
function penalties({ past, view }: Sight<View>): Map<number, string> {
  const found = new Map<number, string>();
  const dealt = past.findLastIndex(({ observation }) => observation.type === "dealt");
  const round = past.slice(dealt + 1);
  for (const [i, { observation: o, sentence }] of round.entries()) {
    if (o.type !== "went_out" || o.place === 1) continue;
    // It was a penalty if the place above was still free. That place may predate a start position, so ask the view.
    const above = view.counts.findIndex((count, n) => count === 0 && placeOf(view, n) === o.place - 1);
    if (above < 0 || round.slice(i).some(({ observation: later }) => later.type === "went_out" && later.seat === above)) found.set(o.seat, shown(sentence));
  }
  return found;
}

/** The place of a seat in the round, 0 if it has none yet. After the match, that is the last round (P21). */
function placeOf(view: View, n: number): number {
  const worst: readonly number[] = (view.phase === "playing" && view.worst) || []; // a place counted from the last one (H5)
  return worst.includes(n) ? view.rules.players - worst.indexOf(n) : (view.places as readonly number[]).indexOf(n) + 1;
}

function seat(s: Sight<View>, n: number): Child {
  const { view, words, names } = s;
  const among = (seats: readonly number[]) => seats.includes(n);
  const place = placeOf(view, n);
  const turn = view.phase === "playing" ? view.turn === n : among(view.pending);
  const role = view.phase === "over" ? roleAt(place, view.rules.players) : place > 0 && view.phase === "playing" ? "none" : view.roles[n]!; // that of the round before
  const state = turn ? (s.hands && n === view.seat ? words.yours : words.thinks) : place > 0 ? words.out(place) + (penalties(s).has(n) ? ` · ${words.penalized}` : "") : among(view.passed) ? words.passed
    : view.phase === "playing" && view.skipped === n ? words.skipped : "";
  return h("li", { key: `seat ${n}`, id: `seat-${n}`, class: `seat${turn ? " turn" : ""}${state === words.passed ? " passed" : ""}` },
    h("span", { class: "name" }, portrait(n, s.seats?.[n], names[n]), names[n]),
    s.seats && n === view.seat && drawYou(words, names[n]),
    h("span", { class: "line" },
      h("span", { class: "count" }, back(), h("span", null, view.counts[n]), h("span", { class: "aside" }, ` ${words.cards(view.counts[n]!)}`)),
      drawState(state, turn ? s.people?.[n] : undefined)),
    h("span", { class: "line" },
      h("span", { class: "role" }, role === "none" ? "" : words.roles[role]),
      view.rules.rounds > 1 && h("span", { class: "points" }, words.points(view.points[n]!))),
    drawAway(words, s.people?.[n]));
}

/** The role of a place (P19). */
function roleAt(place: number, players: number): president.Role {
  return place === 1 ? "president" : place === 2 ? "vice-president" : place === players ? "ass" : place === players - 1 ? "vice-ass" : "neutral";
}

export const presidentBoard: Board<View> = {
  seats(s) {
    const n = s.view.rules.players;
    const first = Math.max(s.view.seat, 0);
    return Array.from({ length: n }, (_, i) => seat(s, (first + i) % n));
  },

  middle(s) {
    const { view, words } = s;
    const order = view.reversed ? [...ranks].reverse() : ranks;
    const sets = trick(s);
    const top = view.phase === "playing" ? view.top : undefined;
    const going = view.phase === "playing" || view.phase === "returning";
    const house = houseRules(words, view.rules, view.reversed, view.round);
    return [
      going && (drawGave(s) || (view.rules.rounds > 1 && h("p", { class: "quiet" }, words.round(view.round, view.rules.rounds)))),
      going && house.length > 0 && h("p", { class: house.length > 2 ? "quiet many-rules" : "quiet" }, house.map(([short]) => short).join(" · ")),
      going && h("div", { class: `order${view.reversed ? " reversed" : ""}`, role: "img", "aria-label": `${words.order}: ${order.map(shownRank).join(" ")}. ${view.reversed ? words.reversed : ""}` },
        h("span", { class: "end" }, words.low),
        order.map((rank) => h("span", { key: rank, class: top && rankOf(top.cards[0]!) === rank ? "rank now" : "rank" }, shownRank(rank))),
        h("span", { class: "end" }, words.high)),
      view.reversed && h("p", { class: "banner" }, words.reversed),
      h("ol", { class: "pile" },
        sets.slice(-4).map(({ seat, cards }) =>
          h("li", { key: `${seat} ${cards.join()}`, class: "set", "data-seat": seat },
            h("span", { class: "cards", role: "img", "aria-label": cards.map((c) => spoken(words, c)).join(", ") }, cards.map((c) => playingCard(c))),
            h("span", { class: "by" }, words.by(s.names[seat]!)))),
        sets.length === 0 && view.phase === "playing" && h("li", { class: "none" }, words.fresh, asRecorded() && view.shown.every((cards) => cards.length === 0) && h("small", null, words.legend)),
        view.phase === "returning" && h("li", { class: "none" }, words.exchange, h("small", null, s.ruleTexts?.find(({ topic }) => topic === "exchange")?.text))),
    ];
  },

  prompt({ view, words, names, people, hands }) {
    if (!hands || view.phase === "over") return "";
    if (presidentBoard.deed(view, hands.picked)) {
      const same = view.hand.filter((card) => rankOf(card) === rankOf(hands.picked[0] as Card));
      return view.phase === "playing" && !view.top && same.length > hands.picked.length ? words.leadMore : words.confirm((view.phase === "returning" ? words.give : words.playSet)("").trim());
    }
    if (view.phase === "returning") {
      const mine = view.legal[0];
      return mine ? words.giveBack(short(view.got), mine.cards.length, names[view.partner!]!) : waitFor(words, names[view.pending[0]!]!, people?.[view.pending[0]!]);
    }
    if (view.phase !== "playing") return "";
    if (view.turn !== view.seat) return waitFor(words, names[view.turn]!, people?.[view.turn]);
    if (!view.top) {
      if (view.rules.opener === "3c" && view.round === 1 && view.shown.every((cards) => cards.length === 0)) return words.open3;
      return words.lead1;
    }
    const equal = view.rules.equal !== undefined && view.top.cards.length < 3;
    return !view.legal.some((a) => a.type === "play") ? words.onlyPass : equal ? words.followEqual(view.top.cards.length) : words.follow(view.top.cards.length);
  },

  hand(s) {
    const { view, words, hands } = s;
    const cards = sorted(view);
    const picked = hands?.picked ?? s.sent ?? [];
    // What came in the exchange is marked until the seat has played.
    const got = view.shown[view.seat]?.length === 0 ? view.got : [];
    return cards.map((card, i) => {
      const why = hands?.reasons.get(rankOf(card));
      const free = hands !== undefined && waysOf(view, card).length > 0;
      return h("button", {
        key: card, type: "button", class: `card${free ? " can" : hands && view.legal.length > 0 ? " cannot" : ""}${got.includes(card) ? " got" : ""}`,
        "data-card": card, "aria-pressed": picked.includes(card), "aria-disabled": !free, title: !free && why,
        "aria-label": `${spoken(words, card)}${!free && why ? `. ${why}` : ""}`, tabindex: i === 0 ? 0 : -1,
        onclick: () => (free ? hands.tap(card) : hands?.say(why ?? presidentBoard.prompt(s))),
      }, playingCard(card));
    });
  },

  most: (view) => Math.max(Math.ceil(52 / view.rules.players), view.hand.length), // more while cards change hands

  verb({ view, words, hands }) {
    const cards = short((hands?.picked ?? []) as readonly Card[]);
    return view.phase === "returning" ? [words.give(""), words.give(cards)] : [words.playSet(""), words.playSet(cards)];
  },

  deed(view, picked) {
    const cards = picked as readonly Card[];
    if (cards.length === 0 || view.legal.length === 0) return undefined;
    if (view.phase === "returning") return cards.length === view.legal[0]!.cards.length ? { type: "return", seat: view.seat as president.Seat, cards } : undefined;
    return view.phase === "playing" ? { type: "play", seat: view.turn, cards } : undefined;
  },

  tapped(view, picked, name) {
    const card = name as Card;
    const others = picked.filter((c) => c !== card);
    if (view.phase === "returning") return others.length < picked.length ? others : [...others, card].slice(-view.legal[0]!.cards.length);
    const ways = waysOf(view, card);
    return ways.length === 1 ? withCard(ways[0]!.cards, card) : [...others.filter((c) => rankOf(c as Card) === rankOf(card)), card];
  },

  sole: (view, card) => view.phase === "playing" && waysOf(view, card as Card).length === 1,

  result(s) {
    const { view, words, names } = s;
    const places: readonly number[] = view.places;
    const { players, rounds } = view.rules;
    const columns = rounds === 1 ? [words.name, words.total]
      : view.phase === "over" ? [words.lastOrder, words.lastRound, words.allRounds] : [words.name, words.thisRound, words.allRounds];
    return [
      h("table", { class: "standing" },
        h("thead", null, h("tr", null, [h("span", { class: "hidden" }, words.place), ...columns].map((label) => h("th", { scope: "col" }, label)))),
        h("tbody", null, places.map((n, i) =>
          h("tr", { class: n === view.seat ? "me" : "" }, h("td", null, i + 1),
            h("th", { scope: "row" }, h("div", null,
              h("span", null, names[n], s.seats && n === view.seat && drawYou(words, names[n])), " ", h("small", null, words.roles[roleAt(i + 1, players)]))),
            rounds > 1 && h("td", null, players - i),
            h("td", { class: view.phase === "over" && view.result.standings[n] === 1 ? "winner" : "" }, view.points[n]))))),
      [...penalties(s).values()].map((sentence) => h("p", { class: "penalty" }, sentence)),
    ];
  },

  label(words, action) {
    const a = action as president.Action;
    return a.type === "pass" ? words.pass : short(a.cards);
  },

  pick: (action) => ("cards" in action ? action.cards : []),

  doubts(view) {
    const doubts = new Map<string, president.Action>();
    if (view.phase !== "playing" || view.turn !== view.seat || !view.top) return doubts;
    for (const rank of new Set(view.hand.map(rankOf))) {
      if (view.legal.some((a) => a.type === "play" && rankOf(a.cards[0]!) === rank)) continue;
      const same = view.hand.filter((card) => rankOf(card) === rank);
      doubts.set(rank, { type: "play", seat: view.turn, cards: same.slice(0, view.top.cards.length) });
    }
    return doubts;
  },
};

/** The actions that play a card, or another one of its rank. */
function waysOf(view: View, card: Card): readonly (president.PlayAction | president.ReturnAction)[] {
  if (view.phase === "returning") return view.legal;
  return view.phase === "playing" ? view.legal.filter((a) => a.type === "play" && rankOf(a.cards[0]!) === rankOf(card)) as president.PlayAction[] : [];
}

/** The same set with the card that was tapped in it. Suits never matter. */
function withCard(cards: readonly Card[], card: Card): readonly Card[] {
  return cards.includes(card) ? cards : [card, ...cards.slice(1)];
}
