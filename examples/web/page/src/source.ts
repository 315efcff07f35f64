// Where the match of a table comes from: the engine in this browser, or a server (online.ts).

import type { Game, Games, Match, Player, border } from "cardverse-rules";
import type { PageEngine } from "./engine.js";
import { shown } from "./letters.js";
import type { Presence } from "./presence.js";

export type View = Games[Game]["view"];
export type Action = Games[Game]["action"];
export type Observation = Games[Game]["observation"];

/** Something that a seat has observed, and the same in words. */
export interface Moment {
  readonly observation: Observation;
  readonly sentence: string;
}

/** How a match stands after some of its actions, for one seat. */
export interface Step {
  readonly view: View;
  /** How many actions the seat had made. */
  readonly made: number;
  /** How many moments led to it. */
  readonly observed: number;
  /** The last decision of the seat can be undone. */
  readonly undoable?: boolean;
}

/** A match through the eyes of a seat, as it is played. */
export interface Source {
  readonly game: Game;
  /** Whose eyes; -1 for a spectator's. */
  readonly seat: number;
  readonly names: readonly string[];
  /** Who plays, by seat, where that is known. */
  readonly seats?: readonly Player[];
  /** Who is there, by seat, where people come and go. */
  readonly people?: readonly Presence[];
  /** How many seconds people have for a decision; 0 for no limit. */
  readonly limit?: number;
  /** What happens, as it happens, with how the match stands then. It ends with the match. */
  steps(): AsyncIterable<{ readonly step: Step; readonly news: readonly Moment[] }>;
  /**
   * Carries out an action of the seat. It returns why not, if it is refused. If there is no answer soon, waits is called; with
   * a function that takes the action back, if it was not sent.
   */
  act(action: Action, made: number, waits?: (stop?: () => void) => void): Promise<string | undefined>;
  /** Returns why a view does not allow an action; nothing if it does. */
  why(view: View, action: Action): Promise<string | undefined>;
  /** Returns the rules in force as text. */
  ruleTexts(view: View): Promise<readonly border.RuleText[]>;
  /** Returns what each action is worth, where that can be asked. */
  hint?(signal: AbortSignal): Promise<border.Hint>;
  /** Goes on after a round has ended. */
  proceed?(): void;
  /** Goes back to the last decision of the seat. */
  undo?(): void;
}

/** Says why something was refused. */
export function sentenceOf({ sentence }: border.Refused): string {
  return shown(sentence);
}

/** Returns what a seat has observed from a number on. */
export async function momentsOf(engine: PageEngine, match: Match, seat: number, from: number): Promise<Moment[]> {
  const answer = await engine.call({ v: 1, type: "observations", match: match.number, seat, from, language: engine.language });
  if (answer.type !== "observations") throw new Error(answer.type);
  return answer.observations.map((observation, i) => ({ observation, sentence: answer.sentences[i]! }));
}

/** A match of the person on seat 0 against bots, in this browser. */
export class LocalMatch implements Source {
  readonly seat = 0;
  /** How many moments have been told. */
  private told = 0;
  /** The person has acted. */
  private acted = false;
  /** The person wants to undo something: a bot that thinks about what follows can stop. */
  private undoing = new AbortController();
  private wake = () => {};

  constructor(
    private readonly engine: PageEngine,
    /** Changes when something is undone. */
    public match: Promise<Match>,
    readonly game: Game,
    readonly names: readonly string[],
    readonly seats: readonly Player[],
    /** How long a move is shown before the next one, in milliseconds. */
    private readonly pause: () => number,
    /** How it looks until the engine is there. */
    private readonly first?: View,
  ) {}

  async *steps() {
    if (this.first) yield { step: { view: this.first, made: 0, observed: 0 }, news: [] };
    for (let shown = -Infinity; ; ) {
      if (this.undoing.signal.aborted) await this.goBack();
      const next = await this.next();
      await this.rest(shown + this.length(next.news) - performance.now());
      if (this.undoing.signal.aborted) continue;
      this.told = next.step.observed;
      yield next;
      if (next.news.at(-1)?.observation.type === "round_ended") await this.rest(); // for proceed
      shown = performance.now();
      if (!(await this.goOn())) return;
      this.acted = false;
    }
  }

  /** Lets something happen. Returns false if nothing will. */
  private async goOn(): Promise<boolean> {
    while (!this.acted && !this.undoing.signal.aborted) {
      const { actions, waits } = await (await this.match).run({ most: 1, signal: this.undoing.signal });
      if (actions > 0) break;
      if (waits === "nobody") return this.hasNews(); // the person may have made the last move meanwhile
      if (!this.acted && !this.undoing.signal.aborted) await this.rest(); // for the person
    }
    return true;
  }

  /** Reports whether the match has moved on since the last step that was shown. */
  private async hasNews(): Promise<boolean> {
    const { observed } = await (await this.match).seat(this.seat).view();
    return observed > this.told;
  }

  /** Waits until the person does something, or for some milliseconds. */
  private async rest(most?: number): Promise<void> {
    await new Promise<void>((resolve) => {
      this.wake = resolve;
      if (most !== undefined) setTimeout(resolve, most);
    });
    this.wake = () => {};
  }

  /** How long the move before is shown, in milliseconds. */
  private length(news: readonly Moment[]): number {
    const happened = new Set(news.map(({ observation }) => observation.type));
    const mine = news.some(({ observation }) => "seat" in observation && observation.seat === this.seat);
    if (mine || this.acted || happened.has("revealed")) return 0; // the player's move and its reveal never wait
    if (!["played", "passed", "returned", "locked", "discarded"].some((type) => happened.has(type as never))) return 0;
    return this.pause() * (happened.has("played") ? 1 : 0.6);
  }

  private async next() {
    const match = await this.match;
    const { view, made, observed } = await match.seat(this.seat).view();
    const [news, undoable] = await Promise.all([momentsOf(this.engine, match, this.seat, this.told), this.engine.undoable(match)]);
    return { step: { view, made, observed, undoable }, news: news.slice(0, observed - this.told) }; // the person can have acted since
  }

  private async goBack(): Promise<void> {
    const match = await this.engine.undo(await this.match);
    if (match) {
      this.match = Promise.resolve(match);
      this.told = Math.min(this.told, (await match.seat(this.seat).view()).observed);
    }
    this.undoing = new AbortController();
  }

  async act(action: Action, made: number): Promise<string | undefined> {
    const answer = await (await this.match).seat(this.seat).act(action, made);
    if (answer.type === "refused") return sentenceOf(answer);
    this.acted = true;
    this.wake();
    return undefined;
  }

  async why(view: View, action: Action): Promise<string | undefined> {
    const answer = await this.engine.check(view, action);
    return answer.type === "refused" ? sentenceOf(answer) : undefined;
  }

  ruleTexts({ game, rules }: View): Promise<readonly border.RuleText[]> {
    return this.engine.ruleTexts(game, rules);
  }

  async hint(signal: AbortSignal): Promise<border.Hint> {
    return (await this.match).seat(this.seat).hint({ signal });
  }

  proceed(): void {
    this.wake();
  }

  undo(): void {
    this.undoing.abort();
    this.wake();
  }
}
