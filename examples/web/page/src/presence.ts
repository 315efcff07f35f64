// Who is at the table of a server, and how much time people have left.

import { type Child, h } from "./dom.js";
import type { Words } from "./words.js";

/** Who makes the decisions of a seat where people come and go. */
export interface Presence {
  /** A computer plays until the person is back. */
  readonly away: boolean;
  /** A computer makes the next decision. */
  readonly bot: boolean;
  /** The seat's result is not the person's, who left the match or has not acted in it. */
  readonly uncredited: boolean;
  /** When it takes over from a person who has to hurry, in milliseconds since 1970. */
  readonly until?: number | undefined;
}

/** Returns how many seconds are left. */
export function secondsTo(until: number): number {
  return Math.max(Math.ceil((until - Date.now()) / 1000), 0);
}

/** Writes seconds as a clock does. */
export function clockTime(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

const shown = (until: number) => clockTime(secondsTo(until));
const share = (until: number, limit: number) => Math.min((until - Date.now()) / 1000 / limit, 1).toFixed(3);

/** Draws a clock. Nobody hears it: it is in no live region. */
export function drawClock(until: number): Child {
  return h("span", { class: secondsTo(until) > 10 ? "clock" : "clock hurry", "data-until": until }, shown(until));
}

/** Draws the time for a decision as a line that becomes shorter. */
export function drawTime(until: number, limit: number): Child {
  return h("div", { key: "time", class: "time", "data-until": until, "data-limit": limit, vars: { "--share": share(until, limit) } });
}

/** Lets all clocks of the page go on, and does something at each tick. */
export function runClocks(gone: AbortSignal, tick: () => void): void {
  const ticks = setInterval(() => {
    for (const clock of document.querySelectorAll<HTMLElement>("[data-until]")) {
      const until = Number(clock.dataset["until"]), limit = Number(clock.dataset["limit"]);
      if (limit) clock.style.setProperty("--share", share(until, limit));
      else if (clock.textContent !== shown(until)) {
        clock.textContent = shown(until);
        clock.classList.toggle("hurry", secondsTo(until) <= 10);
      }
    }
    tick();
  }, 250);
  gone.addEventListener("abort", () => clearInterval(ticks));
}

/** Says how it stands with a seat. Where a person has to hurry, the clock is seen instead, and the words are heard. */
export function drawState(state: string, presence: Presence | undefined): Child {
  const { until } = presence ?? {};
  return h("span", { class: "state" }, until ? [h("span", { class: "said" }, state), " ", drawClock(until)] : state);
}

/** Marks the viewer's own name, unless the name already says so. */
export function drawYou(words: Words, name: string | undefined): Child {
  return name !== words.you && h("span", { class: "you" }, ` (${words.you.toLowerCase()})`);
}

/** Says that a computer plays for a person. */
export function drawAway(words: Words, presence: Presence | undefined): Child {
  return presence?.away && h("span", { key: "away", class: "absent" }, words.absent);
}

/** Says for whom everybody waits. */
export function waitFor(words: Words, name: string, presence: Presence | undefined): string {
  return presence?.away ? words.othersAway(name) : words.wait(name);
}
