// Options that differ from the default rules: President's house rules and CORE7's extra tiebreak.

import type { core7, president } from "cardverse-rules";
import { type Child, h } from "./dom.js";
import { shownRank } from "./letters.js";
import { presets } from "./settings.js";
import type { Words } from "./words.js";

/** The options of President, but for how many play how long. */
export type House = Required<Omit<president.Rules, "players" | "rounds">>;

/** What differs from the sheet: in a few words, and in a sentence. Given a round, it omits rules that apply only to other rounds. */
export function houseRules(words: Words, rules: Partial<president.Rules> | core7.Rules, reversed = false, round?: number): readonly (readonly [short: string, sentence: string])[] {
  if ("cycle" in rules) return rules.fewergrays ? [words.house.fewergrays] : [];
  const { house } = words;
  const enders = rules.enders ?? [];
  const later = rules.rounds !== 1 && round !== 1;
  return [
    rules.revolution === false && house.still,
    rules.opener === "3c" && (round ?? 1) === 1 && house.opener,
    rules.reenter && house.reenter,
    (rules.equal === "answers" || rules.equal === "skips") && house[rules.equal],
    enders.length > 0 && house.enders(enders.map(shownRank)),
    rules.penalty && penalty(words, rules, reversed),
    later && (rules.exchange === "one" || rules.exchange === "none") && house[rules.exchange],
    later && (rules.leader === "president" || rules.leader === "seat0") && house[rules.leader],
  ].filter((rule) => typeof rule === "object");
}

/** What holds for the last cards: no highest rank, and none that ends the trick. */
function penalty({ house }: Words, { enders = [], revolution }: Partial<House>, reversed = false): readonly [string, string] {
  const ranks = (strongest: string) => [...new Set([strongest, ...enders])].map(shownRank);
  return house.penalty(ranks(reversed ? "3" : "2"), reversed || revolution === false ? [] : ranks("3"));
}

/** The name of a set of house rules. */
export function nameOf(words: Words, house: House): string {
  const said = (rules: House) => houseRules(words, rules).join();
  const name = (Object.keys(presets) as (keyof typeof presets)[]).find((preset) => said(presets[preset]) === said(house));
  return name ? words.presets[name][0] : words.ownRules;
}

/** Lets somebody choose. */
export function drawHouse(words: Words, house: House, rounds: number, set: (house: House) => void): Child {
  const { house: say, sheet } = words;
  const check = (name: "revolution" | "reenter" | "penalty" | "opener", text: string) => {
    const checked = name === "opener" ? house.opener === "3c" : house[name];
    return h("label", { key: name, class: "check" },
      h("input", { type: "checkbox", name, checked, onchange: () => set({ ...house, [name]: name !== "opener" ? !checked : checked ? "seat0" : "3c" }) }), h("span", null, text));
  };
  const choose = <K extends "equal" | "enders" | "exchange" | "leader">(name: K, values: readonly (readonly [House[K], string])[]) =>
    h("select", { key: name, name, "aria-label": sheet[name][0], onchange: (event) => set({ ...house, [name]: values[(event.target as HTMLSelectElement).selectedIndex]![0] }) },
      values.map(([value, text]) => h("option", { selected: String(value) === String(house[name]) }, text)));
  return [
    h("div", { class: "presets", role: "group", "aria-label": words.houseRules }, (["sheet", "japan", "america"] as const).map((preset) => {
      const [name, about] = words.presets[preset];
      return h("button", { type: "button", "aria-pressed": name === nameOf(words, house), onclick: () => set(presets[preset]) }, h("b", null, name), " ", h("small", null, about));
    })),
    h("div", { class: "house" },
      check("revolution", words.revolution),
      check("opener", say.opener[1]),
      check("reenter", say.reenter[1]),
      check("penalty", penalty(words, house)[1]),
      choose("equal", [["never", sheet.equal[1]], ["answers", say.answers[1]], ["skips", say.skips[1]]]),
      choose("enders", [[[], sheet.enders[1]], ...([["2"], ["8"], ["8", "2"]] as const).map((ranks) => [ranks, say.enders(ranks)[1]] as const)]),
      rounds > 1 && [
        choose("exchange", [["two", sheet.exchange[1]], ["one", say.one[1]], ["none", say.none[1]]]),
        choose("leader", [["last", sheet.leader[1]], ["president", say.president[1]], ["seat0", say.seat0[1]]]),
      ]),
  ];
}
