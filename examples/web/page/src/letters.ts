// How jack, queen and king are written. Records and the sentences of the engine have V, D and R, as the rule sheets do, and
// stay as they are: whatever shows ranks to people asks here.

import { chosen } from "./settings.js";

const english: Record<string, string> = { V: "J", D: "Q", R: "K" };

/** Reports whether ranks are shown as in records. */
export function asRecorded(): boolean {
  const { ranks, language } = chosen();
  return ranks === "auto" ? language !== "en" : ranks === "VDR";
}

/** Returns a rank as it is shown. */
export function shownRank(rank: string): string {
  return asRecorded() ? rank : (english[rank] ?? rank);
}

/** Returns a rule with its ranks as they are shown. Rules contain no names, so every single V, D or R is a rank. */
export function shownRule(text: string): string {
  return text.replace(/\b[VDR]\b/g, shownRank);
}

/** Returns a text with its ranks as they are shown: those before a suit, as in V♠, and those that stand in a row. Clause numbers are removed. */
export function shown(text: string): string {
  return text.replace(/ \([CHP]\d+\)(?=\.?$)/, "").replace(/(?<!\p{L})[VDR](?=[♣♦♥♠])|V D R/gu, (ranks) => ranks.replace(/\w/g, shownRank));
}
