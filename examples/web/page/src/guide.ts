// A first match that explains itself: one sentence at each new thing. None is shown twice, whatever the player does.

import type { border } from "cardverse-rules";
import type { View } from "./source.js";
import { recall, remember } from "./store.js";
import type { Words } from "./words.js";

/** The engine's rule topic for each tip. A house rule has its own tip, so that players who know the standard rule see it too. */
const ruleTopics = {
  set: "follow", equal: "follow", skips: "follow", pass: "pass", reenter: "pass", revolution: "revolution", enders: "enders", penalty: "penalty",
  cycle: "cycle", gray: "gray", discard: "discard", fewergrays: "lookback",
};

/** Something that is explained. */
export type Topic = keyof Words["guide"] | keyof typeof ruleTopics;

/** Returns the text of a tip, or undefined if it states a rule that has not loaded yet. */
export function tipText(tip: Topic, words: Words, rules: readonly border.RuleText[]): string | undefined {
  return tip === "lead" || tip === "exchange" || tip === "given" ? words.guide[tip] : rules.find(({ topic }) => topic === ruleTopics[tip])?.text;
}

/** What is new in a situation if it is seen for the first time, the most important first. */
function topics(view: View): readonly (Topic | false | undefined)[] {
  if (view.legal.length === 0) return [];
  switch (view.phase) {
    case "choosing": return [view.rules.fewergrays && "fewergrays", "cycle"];
    case "locking": return ["gray"];
    case "discarding": return ["discard"];
    case "returning": return ["exchange"];
    case "playing": return [view.got.length > 0 && view.shown[view.seat]?.length === 0 && /ass$/.test(view.roles[view.seat] ?? "") && "given", view.reversed && "revolution", !view.top && "lead",
      view.top && (view.rules.equal === "skips" ? "skips" : view.rules.equal === "answers" ? "equal" : view.top.cards.length > 1 && "set"),
      view.top && (view.rules.reenter ? "reenter" : "pass"), view.rules.penalty && "penalty", Boolean(view.rules.enders?.length) && "enders"];
  }
  return [];
}

const place = "cardverse guide";

/** Returns what is to be explained now, and keeps that it was. */
export function explain(view: View): Topic | undefined {
  const known = (recall(place) ?? "").split(" ");
  const topic = topics(view).find((topic) => topic && !known.includes(topic)) || undefined;
  if (topic) remember(place, [...known, topic].join(" ").trim());
  return topic;
}
