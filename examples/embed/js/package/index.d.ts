// The card games CORE7 and President, with bots that play them: rules, matches, hints and records.

import type * as border from "./border.js";
import type * as core7 from "./core7.js";
import type * as president from "./president.js";

export type { border, core7, president };

/** The documents of each game. */
export interface Games {
  readonly core7: {
    readonly rules: core7.Rules;
    readonly action: core7.Action;
    readonly view: core7.View;
    readonly observation: core7.Observation;
    readonly record: core7.Record;
    readonly update: core7.Update;
    readonly refusal: core7.Refusal;
  };
  readonly president: {
    readonly rules: president.Rules;
    readonly action: president.Action;
    readonly view: president.View;
    readonly observation: president.Observation;
    readonly record: president.Record;
    readonly update: president.Update;
    readonly refusal: president.Refusal;
  };
}

/** The name of a game. */
export type Game = keyof Games;

/** Who sits on a seat: a person, or a bot of a level. */
export type Player = "person" | border.Level;

/** A record from which TypeScript can infer the game. */
export type RecordOf<G extends Game> = Games[G]["record"] & { readonly game: G };

/** A state: a string in position notation, with every hidden card. Compare it with ===, and store it anywhere. */
export type State<G extends Game> = `${G}/${string}`;

/** An effect of an action. It may include hidden cards; see Reducer.observe. */
export interface Event<G extends Game> {
  /** What everyone sees. */
  readonly public: Games[G]["observation"];
  /** The seats that see more. */
  readonly private: readonly { readonly seat: number; readonly observation: Games[G]["observation"] }[];
}

/** A new state, and the events that led to it. */
export interface Step<G extends Game> {
  readonly state: State<G>;
  readonly events: readonly Event<G>[];
}

/** Why an action is illegal: a stable reason and its clause for programs, and a sentence for the player. */
export type Refusal<G extends Game> = Games[G]["refusal"] & { readonly sentence: string };

/** Loads the rules of a game. There is nothing to close. */
export function reducer<G extends Game>(game: G, options?: Omit<StartOptions, "worker">): Promise<Reducer<G>>;

/**
 * The rules of a game as pure, synchronous functions. They throw an EngineError for invalid input. The last 16 states stay
 * parsed, which never changes a result.
 *
 * A stack overflow inside a call crashes the WebAssembly engine: later calls say so unless their result is cached, and
 * reducer() or start() loads another.
 */
export interface Reducer<G extends Game> {
  /** Returns the initial state. Omitted rules take their defaults. */
  create(rules?: Partial<Games[G]["rules"]>): State<G>;
  /** Returns the state at the end of a record. A state cannot express a termination other than an early end, so it throws for those; see load. */
  resume(record: Games[G]["record"] | string): State<G>;
  /** Returns the state at the end of any record, with its termination if the match was stopped. The state may still have pending seats. */
  load(record: Games[G]["record"] | string): { readonly state: State<G>; readonly termination?: Games[G]["record"]["tags"]["termination"] };
  /**
   * Returns the record of a match from create(rules) and its actions, including those of each deal, as JSON and as text.
   * Tags are, for example, { players: ["Ann", "Ben"], termination: { cause: "resigned", seat: 1 } }. The causes "canceled"
   * and "early" have no seat.
   * Omitted rules take their defaults, so pass the match's own, or the record fails or describes a different match.
   */
  record(
    rules: Partial<Games[G]["rules"]> | undefined, actions: readonly Games[G]["action"][], tags?: Partial<Games[G]["record"]["tags"]>,
  ): { readonly record: Games[G]["record"]; readonly text: string };
  /**
   * Deals the next round, or changes nothing if no deal is due, as always in CORE7. One seed gives different cards in each round.
   * Reusing it for another match repeats the deals, so give each match a new secret seed.
   */
  deal(state: State<G>, seed: string): Step<G> & { readonly actions: readonly Games[G]["action"][] };
  deal(state: State<G>, seed: string): Step<G>;
  /** Returns the seats that may act. It is [-2] when a deal is due, and empty when the match is over. */
  pending(state: State<G>): readonly number[];
  /** Lists a seat's legal actions. With distinct, those that differ only in suit appear once, as in a view. Seat -2 has none. */
  legal(state: State<G>, seat: number, options?: { readonly distinct?: boolean }): readonly Games[G]["action"][];
  /** Applies an action, or throws if it is illegal. */
  apply(state: State<G>, action: Games[G]["action"]): Step<G>;
  /**
   * Returns undefined if the viewer may take the action, and otherwise the refusal. The cards may be in any order. An action
   * of another seat is refused as not_your_seat. A view does not show a termination, so test that separately.
   */
  check(view: Games[G]["view"], action: Games[G]["action"]): Refusal<G> | undefined;
  /** Returns the result, or undefined until the match is over. A draw in CORE7 has no winner, so test "winner" in result first. */
  result(state: State<G>): (G extends "core7" ? core7.Result : president.Result) | undefined;
  /** Returns what a seat may know. Seat -1 is a spectator. */
  view(state: State<G>, seat: number): Games[G]["view"];
  /** Returns events as a seat sees them. An unknown seat is a spectator. */
  observe(events: readonly Event<G>[], seat: number): Games[G]["observation"][];
  /** Returns the view after all its seat's observations of one or more actions. */
  advance(view: Games[G]["view"], observations: readonly Games[G]["observation"][]): Games[G]["view"];
  /**
   * Returns a determinization: a random state that is consistent with a view.
   * The same view and seed give the same state, so a search needs a different seed for each sample.
   */
  sample(view: Games[G]["view"], seed: string): State<G>;
  /**
   * Returns the action of a bot. Expert blocks the thread while it searches, and knows no history here.
   * The same view and seed give the same action, so if matches share a seed, a replayed win beats even Expert every time.
   */
  choose(view: Games[G]["view"], level: border.Level, seed: string): Games[G]["action"];
}

/** Starts an engine. Any number of them can run. */
export function start(options?: StartOptions): Promise<Engine>;

export interface StartOptions {
  /** Run in a worker of its own, so that bots never block this thread. */
  readonly worker?: boolean;
  /** The URL of engine.wasm, its bytes, a Response with them, or a WebAssembly.Module. Without it, the file beside this module. */
  readonly wasm?: string | { readonly href: string } | Uint8Array | ArrayBuffer | { arrayBuffer(): Promise<ArrayBuffer> } | object;
  /** The language of sentences; English if it is left out. */
  readonly language?: border.Language;
}

/** The rules, the bots and the matches that are open. */
export interface Engine {
  /** The language of sentences. It can be changed at any time. */
  language: border.Language;

  /** Starts a match. It is never garbage collected: close it, or open fails once 16,384 are open. */
  open<G extends Game>(match: {
    readonly game: G;
    /** Who plays, by seat: 2 in CORE7, 3 to 6 in President. */
    readonly seats: readonly Player[];
    /** The options of the match: those that are not as usual. */
    readonly rules?: Partial<Games[G]["rules"]>;
    /** The names of the players by seat. */
    readonly names?: readonly string[];
    /** Any text; random by default. A reused seed repeats the deals and the bots' decisions, so a player can replay a win. */
    readonly seed?: string;
  }): Promise<Match<G>>;

  /** Goes on with a match from its record or its notation. With its seed, it goes on as it would have. */
  resume<G extends Game = Game>(match: {
    readonly record: RecordOf<G> | Games[G]["record"] | string;
    readonly seats: readonly Player[];
    /** A record has no seed, so without the original one, later deals and bot decisions are random. */
    readonly seed?: string;
  }): Promise<Match<G>>;

  /** Opens a record or its notation to look at it, at any moment and through any eyes. Nobody acts there. */
  replay<G extends Game = Game>(record: RecordOf<G> | Games[G]["record"] | string): Promise<Match<G>>;

  /** Returns a match that is open, by its number. */
  match<G extends Game = Game>(number: number): Match<G>;

  /** Tells whether a view allows an action, as a client of a server asks that has no match of its own. */
  check<G extends Game>(view: Games[G]["view"], action: Games[G]["action"]): Promise<border.Legal | border.Refused>;

  /**
   * Sends a request as it is and returns the answer, whatever it is. All other methods are made of this one. It only
   * fails if the engine has ended, or if the request is nothing that JSON can say.
   */
  call(request: border.Request): Promise<border.Answer>;

  /** Ends the engine, its worker and all matches. */
  close(): void;
}

/** A match that is open. */
export interface Match<G extends Game = Game> {
  /** Its number, for requests. */
  readonly number: number;
  /** The match through the eyes of a seat, or of a spectator: seat -1. The cards of bots are not shown. */
  seat(seat: number): Seat<G>;
  /**
   * Lets chance and bots act, until a person is to act or so many have acted. When it is stopped, what is done stays. Whoever
   * listens to observations has heard of all of it before. A deal is always completed, even if that exceeds most.
   */
  run(options?: { readonly most?: number; readonly signal?: Signal }): Promise<border.Ran>;
  /** Stops the match, as in { cause: "resigned", seat: 1 }. */
  terminate(termination: border.TerminateRequest["termination"]): Promise<border.Terminated>;
  /**
   * Keeps exactly the first at actions, and takes back the rest and any termination. To take back a move, pass the at of its
   * response, or its index in the record. Moves that were chosen earlier are then refused as stale.
   *
   * It is atomic, so it is safe while bots think; a run in progress continues from the new position. It throws if the match
   * has fewer actions.
   */
  undoTo(at: number): Promise<border.Undone>;
  /** Like undoTo, but takes back a number of actions. A deal is several, and a count is out of date once a bot acts. */
  undo(actions: number): Promise<border.Undone>;
  /** The record so far, with everything that is hidden. The option binary adds the compact form, in base64url, which resume and replay accept. */
  record(options?: { readonly binary?: boolean }): Promise<Written<G>>;
  /** Forgets the match. */
  close(): Promise<void>;
}

/** A match through the eyes of one seat. */
export interface Seat<G extends Game = Game> {
  /** How the match stands: now, or after so many actions. */
  view(at?: number): Promise<Seen<G>>;
  /** Carries out an action. The player decided after made actions of its own: see view. */
  act(action: Games[G]["action"], made: number): Promise<border.Acted | border.Refused>;
  /** Like act, for a move as a player types it, such as "5 5". If it is not a move, show the player the sentence. */
  actText(text: string, made: number): Promise<border.Acted | border.Refused | border.Unreadable>;
  /**
   * Returns the message for a remote client with that cursor, or for a new one. While up_to_date is true, a long poll can wait.
   * With { view: true }, it always has the whole view beside the observations, so the client needs no advance.
   */
  update(cursor?: string, options?: { readonly view?: boolean }): Promise<Updated<G>>;
  /** What each action is worth. */
  hint(options?: {
    readonly at?: number;
    /** CORE7 only. It defaults to the opposing bot's level; against a person, the values assume Easy. */
    readonly against?: border.Level;
    readonly signal?: Signal;
  }): Promise<Hint<G>>;
  /**
   * All that the seat observes, from number from on, one by one as it happens, also while bots think. What others do through
   * ports of their own comes with the next run or act here. It ends with the match. After an undo it rewinds, so the
   * next number can be lower, and it drops the undone observations that it has not yielded yet. If the match had ended, it still ends.
   */
  observations(from?: number): AsyncIterableIterator<Moment<G>>;
}

/** How a match stands. */
export type Seen<G extends Game> = border.Seen & { readonly view: Games[G]["view"] };

/** The message for a remote client. */
export type Updated<G extends Game> = border.Updated & { readonly update: Games[G]["update"] };

/** The expected value of each of a seat's actions. The best is first, but worth need not descend. */
export type Hint<G extends Game> = Omit<border.Hint, "choices"> & {
  readonly choices: readonly (border.Choice & { readonly action: Games[G]["action"] })[];
};

/** The record of a match. */
export type Written<G extends Game> = border.Written & { readonly record: Games[G]["record"] };

/** Something that a seat has observed. */
export interface Moment<G extends Game> {
  /** Its number, from 0. */
  readonly number: number;
  readonly observation: Games[G]["observation"];
  /** The same in words. */
  readonly sentence: string;
}

/** What methods throw that have no answer for it. Its answer says what is wrong. */
export class EngineError extends Error {
  constructor(answer: border.Refused | border.Unreadable | border.Failed);
  readonly answer: border.Refused | border.Unreadable | border.Failed;
}

/** An AbortSignal. */
export interface Signal {
  readonly aborted: boolean;
  readonly reason?: unknown;
  addEventListener(type: "abort", listener: () => void): void;
  removeEventListener(type: "abort", listener: () => void): void;
}

/** Either end of a channel: a worker, what a worker has for it, or a MessagePort. */
export interface Port {
  postMessage(message: unknown): void;
  /** The data of an event is a message. Its type is open, since platforms differ in it. */
  addEventListener(type: "message", listener: (event: any) => void): void;
  /** A MessagePort receives nothing before. */
  start?(): void;
}

/**
 * Responds to the requests that come through a port. In a worker of your own, call it before any await, or early requests are lost:
 *
 *     const engine = start();
 *     serve(async (request) => (await engine).call(request), self);
 */
export function serve(call: Engine["call"], port: Port): void;

/** Returns the engine that serves the other end of a port. */
export function connect(port: Port, options?: { readonly language?: border.Language }): Engine;
