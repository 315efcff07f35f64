// The seating policy of an online table: what the client requests from the server, and what it offers to the person.
// It keeps three invariants, which test/seating.ts checks on all inputs:
//
//  1. A bot never plays for a connected person unless the screen says so and offers "I'm back".
//  2. No screen hides that it is the person's turn, or that the next match has started.
//  3. In the lobby and between matches, a person without a seat can take one that no person holds, or is told
//     that there is none.

import type { Look } from "./server.js";

/** The occasion for a decision. */
export type Trigger =
  | "opened" // the first event after the person opened the table
  | "shown" // the first event after the tab became visible
  | "reconnected" // the first event after the stream was lost
  | "update" // any other event, or a redraw
  | "play" // the person tapped "Start", or a result's "Play again" or "Go to the match"
  | "back"; // the person tapped "I'm back"

/** What the person is doing at a table. */
export interface Activity {
  readonly trigger: Trigger;
  readonly visible: boolean;
  /** The previous event reported the person's seat as `here`. */
  readonly wasHere: boolean;
  /** The table was requested with a seat token. */
  readonly hasToken: boolean;
  /** The number of the match on the screen, or 0 in the lobby. */
  readonly shownMatch: number;
  /** The screen shows the latest position of that match, rather than History, the review or a dialog. */
  readonly live: boolean;
}

/** The requests to send. */
export interface Requests {
  readonly reclaim: boolean;
  readonly start: boolean;
}

/** The messages and buttons that the screen must show. */
export interface Offers {
  /** A bot has the person's seat in the current match or the next: say so, and offer "I'm back". */
  readonly back: "now" | "next" | undefined;
  /** It is the person's turn, and the screen does not otherwise show it. */
  readonly turn: boolean;
  /** The state of a match that is newer than the one on the screen. */
  readonly newer: "started" | "ended" | undefined;
  /** Offer "Start" in the lobby, or the next match at a result. */
  readonly play: boolean;
  readonly join: boolean;
  /** The person could join now, but people hold all seats. */
  readonly full: boolean;
  /** Another person has taken the seat that the person vacated. */
  readonly seatTaken: boolean;
}

/**
 * Reports whether a bot stands in for the person of a seat. The server lists a seat that was vacated in the lobby as a
 * bot's, so only its owner knows that it can be reclaimed.
 */
export function isAway({ seats, seat: own }: Look, seat: number): boolean {
  const guest = seats[seat];
  return guest !== undefined && !guest.here && (guest.person || seat === own);
}

/** Decides what to request and offer at a table. */
export function decideSeating(look: Look, activity: Activity): { readonly requests: Requests; readonly offers: Offers } {
  const own = look.frozen ? undefined : look.seats[look.seat];
  const seated = own !== undefined;
  const unseated = !look.frozen && look.seat < 0; // a frozen table omits the players who joined after it froze
  const playing = look.state === "playing";
  const away = seated && isAway(look, look.seat);
  const behind = activity.shownMatch < look.match;
  const toAct = seated && playing && !away && !own.bot && Boolean(look.view?.legal.length);
  const hasFreeSeat = look.seats.some(({ person }) => !person);
  const canRequest = seated && activity.visible;
  return {
    requests: {
      reclaim: canRequest && shouldReclaim(activity, away, playing),
      start: canRequest && activity.trigger === "play" && !playing,
    },
    offers: {
      back: away ? (playing ? "now" : "next") : undefined,
      turn: toAct && (behind || !activity.live),
      newer: behind ? (playing ? "started" : "ended") : undefined,
      play: seated,
      join: unseated && !playing && hasFreeSeat,
      full: unseated && !playing && !hasFreeSeat,
      seatTaken: unseated && activity.hasToken,
    },
  };
}

/** Reports whether a trigger in a visible tab reclaims the person's seat. */
function shouldReclaim({ trigger, wasHere }: Activity, away: boolean, playing: boolean): boolean {
  switch (trigger) {
    case "opened":
    case "back":
      return away;
    case "play":
      // The last event may be out of date. A request to start would reclaim the seat anyway, but none is sent during a match.
      return away || playing;
    case "shown":
      return away && !playing;
    case "reconnected":
      return away && !playing && wasHere;
    case "update":
      return false; // so that a timeout, or "Leave" in another tab, stands
  }
}
