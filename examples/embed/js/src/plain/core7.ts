import { core7 as clauses } from "port/clauses.mjs";
import { apply, check, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, start, view } from "port/core7.mjs";
import { plainReducer } from "./reducer.js";

const isColor = (color: unknown): boolean => ["red", "green", "blue", "gray"].includes(color as string);

export const core7 = plainReducer<"core7">({
  port: { apply, check, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, start, view },
  clauses,
  defaults: { cycle: "red-green-blue" },
  argument({ type, hand, color }) {
    if (type !== "choose") return isColor(color) ? { color } : undefined;
    return Array.isArray(hand) && [...hand].every(isColor) ? { hand: [...hand] } : undefined;
  },
});
