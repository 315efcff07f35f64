import { apply, check, checkView, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, shuffled, sorted, start, view } from "port/president.mjs";
import { president as reasons } from "./reasons.js";
import { plainReducer } from "./reducer.js";
import { dealer } from "./seed.js";

export const president = plainReducer<"president">({
  game: "president",
  port: { apply, check, checkView, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, start, view },
  reasons,
  defaults: { players: 4, rounds: 1, revolution: true, leader: "last" },
  off: { opener: "seat0", reenter: false, equal: "never", enders: [], penalty: false, exchange: "two" },
  argument({ type, cards }) {
    if (type === "pass") return {};
    return Array.isArray(cards) && [...cards].every((card, i) => cards.indexOf(card) === i) ? { cards: sorted(cards) } : undefined;
  },
  deal: (state, seed) => shuffled(state, dealer(seed, state.round ?? 0)),
});
