// The review of a finished online match. It has its own entry in the browser's history, with the table's URL, so that Back
// returns to the result while the table's stream stays open.

import type { Match } from "cardverse-rules";
import { credited } from "./credit.js";
import type { PageEngine } from "./engine.js";
import { Replay } from "./replay.js";
import { type Published, genuine } from "./server.js";
import type { Told } from "./told.js";
import type { Words } from "./words.js";

/** The state of the review's history entry. */
const entryState = "review";

/** The services of the table around a review. */
export interface ReviewContext {
  readonly page: HTMLElement;
  readonly engine: PageEngine;
  words(): Words;
  share(match: Match): void;
  /** Called after the review has opened or closed. */
  changed(): void;
}

/** Opens and closes the reviews of one table. */
export class Review {
  /** The screen of the open review. */
  replay: Replay | undefined;
  /** The result of verifying the open review's deals, if that was possible. */
  verdict: "genuine" | "forged" | undefined;
  /** The browser is at the review's history entry. Going back is asynchronous, so this can outlast the review. */
  private atEntry = false;

  constructor(private readonly context: ReviewContext) {
    this.skipStaleEntry();
  }

  /** Opens a match from the seat at which the person played it, or as a spectator, if it is still wanted once it has loaded. */
  async open(published: Published, { seals, seats, seat }: Told, isWanted: () => boolean): Promise<void> {
    const { page, engine, words, share, changed } = this.context;
    const verifiable = seals.length > 0 && isSecureContext;
    const verified = verifiable && (await genuine(published, seals));
    const match = await engine.replay(credited(published, words()));
    const written = await match.record();
    if (this.atEntry || !isWanted()) return match.close();
    history.pushState(entryState, "");
    this.atEntry = true;
    this.replay = new Replay(page, engine, match, written, words, share, seats, false);
    if (verifiable) this.verdict = verified ? "genuine" : "forged";
    changed();
    await this.replay.see(seats[seat] === "person" ? seat : -1);
  }

  /** Closes the review, if one is open, and leaves its history entry. */
  close(): void {
    if (this.replay) history.back();
    this.removeScreen();
  }

  /** Handles the browser's arrival at the table's URL, and reports whether it was a move to or from the review's entry. */
  navigated(): boolean {
    const wasAtEntry = this.atEntry;
    this.removeScreen();
    this.skipStaleEntry();
    return wasAtEntry || this.atEntry;
  }

  /** Goes back from the entry of a closed review, to which a reload or Forward leads. */
  private skipStaleEntry(): void {
    this.atEntry = history.state === entryState;
    if (this.atEntry) history.back();
  }

  private removeScreen(): void {
    if (!this.replay) return;
    this.replay.leave();
    this.replay = undefined;
    this.verdict = undefined;
    this.context.changed();
  }
}
