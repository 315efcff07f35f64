import { apply, check, checkView, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, sorted, start, view } from "port/core7.mjs";
import { core7 as reasons } from "./reasons.js";
import { plainReducer } from "./reducer.js";

const isColor = (color: unknown): boolean => ["red", "green", "blue", "gray"].includes(color as string);

export const core7 = plainReducer<"core7">({
  game: "core7",
  port: { apply, check, checkView, legal, notation, observe, parseRules, parseState, pending, plays, result, rulesText, seats, start, view },
  reasons,
  defaults: { cycle: "red-green-blue" },
  off: { fewergrays: false },
  argument({ type, hand, color }) {
    if (type !== "choose") return isColor(color) ? { color } : undefined;
    return Array.isArray(hand) && [...hand].every(isColor) ? { hand: sorted(hand) } : undefined;
  },
});
