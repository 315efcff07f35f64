// What people set, kept in the browser. It names no cards.

import type { Game, border } from "cardverse-rules";
import type { House } from "./house.js";
import { recall, remember } from "./store.js";

export interface Settings {
  language: border.Language;
  theme: "auto" | "light" | "dark";
  pace: "slow" | "normal" | "fast" | "instant";
  game: Game;
  players: number;
  level: border.Level;
  rounds: number;
  house: House;
  /** The name of the person; one of the page if it is empty. */
  name: string;
  /** What a tap on a card does; those that can be played in several ways are only picked up. */
  tap: "pick" | "play";
  /** How jack, queen and king are written. */
  ranks: "auto" | "JQK" | "VDR";
  /** How the page gives signs: each kind has those before it. */
  signs: "none" | "movement" | "vibration" | "sound";
}

/** Named sets of house rules. */
export const presets = {
  sheet: { revolution: true, leader: "last", opener: "seat0", reenter: false, equal: "never", enders: [], penalty: false, exchange: "two" },
  japan: { revolution: true, leader: "last", opener: "seat0", reenter: false, equal: "never", enders: ["8"], penalty: true, exchange: "two" },
  america: { revolution: true, leader: "last", opener: "seat0", reenter: true, equal: "skips", enders: ["2"], penalty: false, exchange: "two" },
} as const satisfies Record<string, House>;

const place = "cardverse settings";

const usual: Settings = {
  language: navigator.language.startsWith("th") ? "th" : "en",
  theme: "auto", pace: "normal", game: "president", players: 4, level: "easy", rounds: 1, house: presets.sheet, name: "", tap: "pick", ranks: "auto", signs: "movement",
};

let applied = usual;

/** Returns the settings that the page follows. */
export function chosen(): Settings {
  return applied;
}

/** Reads the settings. What is missing or cannot be read is as usual. */
export function read(): Settings {
  try {
    return { ...usual, ...(JSON.parse(recall(place) ?? "{}") as Partial<Settings>) };
  } catch {
    return { ...usual };
  }
}

/** Keeps the settings and applies them to the page. */
export function keep(settings: Settings): void {
  remember(place, JSON.stringify(settings));
  apply(settings);
}

export function apply(settings: Settings): void {
  applied = settings;
  const { language, theme, signs } = settings;
  document.documentElement.lang = language;
  document.documentElement.toggleAttribute("data-still", signs === "none");
  if (theme === "auto") delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
}

/** How long a move of somebody else is shown, in milliseconds. */
export function pause({ pace }: Settings): number {
  return { slow: 1600, normal: 800, fast: 250, instant: 0 }[pace];
}
