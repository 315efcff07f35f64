// Loading a record into a match: start position, counters, termination and transcripts.

/**
 * @typedef {{cause: string, seat?: number}} Termination
 * @typedef {{players: string[], date: string, event: string, finished: boolean, extra: {name: string, value: string}[],
 *   termination?: Termination, prior?: {observed: number, made: number[]}}} Tags
 * @typedef {{type: string, seat: number, cards?: string[]}} Action
 * @typedef {{v: number, game: string, revision: string, tags: Tags, rules: object, start?: string, actions: Action[],
 *   comments?: {action: number, text: string}[]}} MatchRecord
 * @typedef {{state: object, events: object[]}} Step
 */

/**
 * The exports of core7.mjs and president.mjs that a Host uses.
 * @typedef {object} Game
 * @property {(rules: object) => object} start
 * @property {(text: string) => object} parseState
 * @property {(rules: object) => number[]} seats
 * @property {(state: object) => number[]} pending
 * @property {(action: Action) => number} asker
 * @property {(state: object, action: Action) => string} check
 * @property {(state: object, action: Action) => Step} apply
 * @property {(state: object) => Step | null} [finish]
 * @property {(state: object, seat: number) => {v: number}} view
 * @property {(event: object, seat: number) => {v: number}} observe
 */

/** @param {{v: number}} document */
const unversioned = ({ v: _, ...rest }) => rest;

export class Host {
  /** @type {object[]} */
  events = [];
  terminated = false;
  /** @type {number | undefined} The number of actions applied, if the replay failed. */
  broken;

  /**
   * Replays a record up to its first illegal action or impossible termination.
   * @param {Game} game
   * @param {MatchRecord} record
   */
  constructor(game, record) {
    const { prior, termination } = record.tags;
    this.game = game;
    this.record = record;
    this.start = record.start ? game.parseState(record.start) : game.start(record.rules);
    this.state = this.start;
    this.observed = prior?.observed ?? 0;
    this.made = game.seats(record.rules).map((seat) => prior?.made[seat] ?? 0);
    const illegal = record.actions.findIndex((action) => this.apply(action) !== '');
    if (illegal >= 0) this.broken = illegal;
    else if (termination && !this.#terminate(termination)) this.broken = record.actions.length;
  }

  pending() {
    return this.terminated ? [] : this.game.pending(this.state);
  }

  /**
   * Applies an action and returns '', or returns its rejection code.
   * @param {Action} action
   */
  apply(action) {
    const code = this.terminated ? 'ended' : this.game.check(this.state, action);
    if (code !== '') return code;
    this.#advance(this.game.apply(this.state, action));
    if (this.game.asker(action) >= 0) this.made[action.seat]++;
    return '';
  }

  /** @param {number} seat */
  transcript(seat) {
    const { v, game, revision, tags, rules, start } = this.record;
    return {
      v,
      game,
      revision,
      tags,
      rules,
      ...(start ? { start: unversioned(this.game.view(this.start, seat)) } : {}),
      observations: this.events.map((event) => unversioned(this.game.observe(event, seat))),
      view: unversioned(this.game.view(this.state, seat)),
    };
  }

  /** @param {Termination} termination */
  #terminate({ cause }) {
    if (this.pending().length === 0) return false;
    if (cause === 'early') {
      const step = this.game.finish?.(this.state);
      if (!step) return false;
      this.#advance(step);
    }
    this.terminated = true;
    return true;
  }

  /** @param {Step} step */
  #advance({ state, events }) {
    this.state = state;
    this.events.push(...events);
    this.observed += events.length;
  }
}
