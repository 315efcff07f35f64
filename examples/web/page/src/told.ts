// A match as the stream of a server tells it.

import type { Game, Player, border } from "cardverse-rules";
import type { PageEngine } from "./engine.js";
import type { Presence } from "./presence.js";
import { isAway } from "./seating.js";
import { type Guest, type Look, NetworkError, type Server, ServerError } from "./server.js";
import { type Action, type Moment, type Source, type Step, type View, sentenceOf } from "./source.js";
import type { Words } from "./words.js";

/** What a match needs of the table that it is played at. */
export interface Around {
  readonly server: Server;
  readonly table: string;
  readonly token: string;
  readonly engine: PageEngine;
  words(): Words;
  /** The stream may be dead: it should have told something by now. */
  doubt(): void;
}

/** What a player does, as it is told. */
const deeds = ["played", "passed", "returned", "chosen", "locked", "discarded"];

/** Waits for some milliseconds, or until something is over. */
export async function rest(time: number, over: AbortSignal): Promise<void> {
  await new Promise<void>((resolve) => {
    const timer = setTimeout(done, time);
    function done(): void {
      clearTimeout(timer);
      over.removeEventListener("abort", done);
      resolve();
    }
    over.addEventListener("abort", done);
    if (over.aborted) done();
  });
}

export class Told implements Source {
  readonly game: Game;
  readonly match: number;
  readonly seat: number;
  readonly limit: number;
  names: readonly string[] = [];
  seats: readonly Player[] = [];
  people: readonly Presence[] = [];
  /** What bound the server to the hands of each round, as it was said first. */
  readonly seals: string[] = [];
  /** What a computer has done last for the player, who has not acted since. */
  standIn: "passed" | "played" | undefined;
  /** The match has ended. */
  over = false;

  private guests: readonly Guest[] = [];
  private observed = 0;
  /** The last event's Look.made, which can be -1. */
  private made: number | undefined;
  private acted = 0;
  private frozen: string | undefined;
  private readonly queue: { step: Step; news: readonly Moment[] }[] = [];
  private wake = () => {};
  /** Ends the wait for an answer that does not matter any more. */
  private settled = new AbortController();

  constructor(look: Look, private readonly around: Around) {
    this.game = look.options.game;
    this.match = look.match;
    this.seat = look.seat;
    this.limit = look.options.limit;
  }

  /** Hears how the match stood at the time sent. */
  tell(look: Look, sent: number): void {
    const { view, made, observations, sentences, commitments } = look;
    this.frozen = look.frozen;
    this.attend(look, sent);
    if (this.over || (made === this.made && observations.length === 0)) return; // somebody has come or gone
    this.over = look.state === "over";
    if (this.made !== undefined && this.made >= 0) this.notice(look, this.made);
    else if (made < 0 && this.ownActions(observations).length > 0) this.standIn = "played"; // the seat was vacated in the lobby
    else if (!this.over && made > 0 && look.seats[this.seat]?.acted === 0) this.standIn = "played"; // after the end, it could be a newcomer
    if (made !== this.made) this.close();
    this.made = made;
    this.acted = look.seats[this.seat]?.acted ?? 0;
    this.seals.push(...commitments.slice(this.seals.length));
    this.observed += observations.length;
    const began = commitments.length > 0 ? observations.findLastIndex(({ type }) => type === "began") : -1;
    const news = observations.map((observation, i) => ({
      observation, sentence: i === began ? `${sentences[i]} ${this.around.words().seal(commitments.at(-1)!.slice(0, 8))}` : sentences[i]!,
    }));
    this.queue.push({ step: { view: view!, made, observed: this.observed }, news });
    this.wake();
  }

  /** Learns who is there. */
  private attend(look: Look, sent: number): void {
    const { options, view, left } = look;
    // A finished match keeps its bots, even if people take their seats for the next one.
    const seats = this.over ? this.guests.map((guest, seat) => (guest.person ? look.seats[seat]! : guest)) : look.seats;
    this.guests = seats;
    this.names = seats.map(({ name }) => name);
    this.seats = seats.map(({ person }) => (person ? "person" : options.level));
    this.people = seats.map((guest, seat) => {
      const hurry = guest.left ?? (seat === this.seat && view!.legal.length > 0 ? left : 0);
      const before = this.people[seat]?.until ?? Infinity, until = sent + hurry * 1000;
      // The server tells whole seconds. An earlier deadline within that second is more exact.
      return {
        away: isAway({ ...look, seats, seat: this.seat }, seat), bot: guest.bot ?? !guest.here,
        uncredited: guest.person ? guest.counts === "loss" || guest.acted === 0 : seat === this.seat,
        until: hurry === 0 ? undefined : before > until - 1000 ? Math.min(before, until) : until,
      };
    });
  }

  /** Notices what a computer has done for the player. */
  private notice({ seats, made, observations }: Look, madeBefore: number): void {
    const own = seats[this.seat];
    if (!own || made <= madeBefore) return;
    const byPerson = own.acted === undefined ? own.here : own.acted - this.acted === made - madeBefore;
    const actions = this.ownActions(observations);
    const onlyPassed = actions.length > 0 && actions.every(({ type }) => type === "passed");
    this.standIn = byPerson ? undefined : !this.standIn && onlyPassed ? "passed" : "played"; // said once or twice, not each time
  }

  /** Returns the observations of the seat's own actions. */
  private ownActions(observations: Look["observations"]): Look["observations"] {
    return observations.filter((o) => "seat" in o && o.seat === this.seat && deeds.includes(o.type));
  }

  /** Stops sending what the player has done: the match has gone on. */
  close(): void {
    this.settled.abort();
    this.settled = new AbortController();
  }

  async *steps() {
    for (;;) {
      const next = this.queue.shift();
      if (next) yield next;
      else await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  async act(action: Action, made: number, waits?: (stop?: () => void) => void): Promise<string | undefined> {
    if (this.frozen) return this.frozen;
    const { server, table, token } = this.around;
    const { signal } = this.settled;
    const slow = setTimeout(() => waits?.(), 1500);
    signal.addEventListener("abort", () => clearTimeout(slow));
    let arrived = false; // perhaps
    for (let wait = 250; !signal.aborted; wait = Math.min(wait * 2, 5000)) {
      try {
        const answer = await server.act(table, token, this.match, made, action, signal);
        clearTimeout(slow);
        if (answer.type === "refused") return answer.reason === "stale" ? this.around.words().tooLate : answer.message;
        void rest(3000, signal).then(() => signal.aborted || this.around.doubt());
        return undefined;
      } catch (error) {
        clearTimeout(slow);
        if (signal.aborted) return undefined;
        if (error instanceof ServerError && error.status < 500 && error.status !== 429) throw error;
        if (wait === 250) this.around.doubt();
        arrived ||= error instanceof NetworkError && error.aborted;
        waits?.(arrived ? undefined : () => this.close());
        await rest(wait, signal); // and send it again: it counts once
      }
    }
    return undefined;
  }

  async why(view: View, action: Action): Promise<string | undefined> {
    const answer = await this.around.engine.check(view, action);
    return answer.type === "refused" ? sentenceOf(answer) : undefined;
  }

  ruleTexts({ game, rules }: View): Promise<readonly border.RuleText[]> {
    return this.around.engine.ruleTexts(game, rules);
  }
}
