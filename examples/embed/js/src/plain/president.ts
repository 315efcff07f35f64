import { president as clauses } from "port/clauses.mjs";
import { apply, check, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, shuffled, start, view } from "port/president.mjs";
import { plainReducer } from "./reducer.js";
import { dealer } from "./seed.js";

export const president = plainReducer<"president">({
  port: { apply, check, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, start, view },
  clauses,
  defaults: { players: 4, rounds: 1, revolution: true, leader: "last" },
  off: { opener: "seat0", reenter: false, equal: "never", enders: [], penalty: false, exchange: "two" },
  argument({ type, cards }) {
    if (type === "pass") return {};
    return Array.isArray(cards) && [...cards].every((card, i) => cards.indexOf(card) === i) ? { cards: [...cards] } : undefined;
  },
  deal: (state, seed) => shuffled(state, dealer(seed, state.round ?? 0)),
});
