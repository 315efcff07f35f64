// Wraps a game of the JavaScript port as a reducer. The port trusts its arguments and shares parts of its states, so this
// file accepts only canonical input, and returns copies.

import type { Game, Games, Reducer, State, border } from "../../package/index.js";
import type { PlainReducer } from "../../package/plain.js";
import { EngineError } from "../error.js";
import { observe } from "../observe.js";

/** What the wrapper needs to know about a game. */
export interface Definition {
  readonly game: Game;
  readonly port: Port;
  /** The reasons to refuse an action, by code. */
  readonly reasons: Readonly<Record<string, readonly [clause: string, sentence: string]>>;
  /** The default rules, and the values with which house rules are off and omitted. */
  readonly defaults: object;
  readonly off?: Readonly<Record<string, unknown>>;
  /** Returns the fields that an action of this type has besides type and seat, or undefined if they are invalid. */
  argument(action: Readonly<Record<string, unknown>>): object | undefined;
  deal?(state: PortState, seed: string): PortAction[];
}

const RECENT = 16;
const MAX_SEAT = 14; // in the JSON of an action
const EXPECTED_ACTION = "expected one action, as legal returns it";

function unreadable(member: string, message: string, code = "unknown_value"): EngineError {
  return new EngineError({ v: 1, type: "unreadable", code, offset: 0, member, message: `${member}: ${message}` } as border.Unreadable);
}

/** Returns the result of a call that passes input to the port, whose parsers throw their errors as plain objects. */
function read<T>(member: string, parse: () => T): T {
  try {
    return parse();
  } catch (fault) {
    throw unreadable(member, "invalid value", (fault as { code?: string }).code);
  }
}

/** Returns a seat that is within the bounds, or throws an error that names its field. notInteger is the code for another type. */
function seatBetween(member: string, seat: unknown, lowest: number, highest: number, notInteger: string): number {
  if (typeof seat !== "number") throw unreadable(member, `expected a number, got ${typeof seat}`, notInteger);
  if (!Number.isInteger(seat)) throw unreadable(member, `expected an integer, got ${seat}`, notInteger);
  if (seat < lowest || seat > highest) throw unreadable(member, `expected ${lowest} to ${highest}, got ${seat}`, "out_of_range");
  return seat + 0; // not -0
}

/** Reports whether a value is an object literal, of any realm. */
const isPlainObject = (value: unknown): boolean => value !== null && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;

function copy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copy) as T;
  return copyFields(Object.assign({}, value));
}

/** Replaces the fields of a new object with copies, so that it shares nothing. */
function copyFields<T>(object: T): T {
  for (const key in object) if (typeof object[key] === "object") object[key] = copy(object[key]);
  return object;
}

/** Reports whether an observation lacks a field of a fuller document. Redaction only removes fields. */
function isRedacted(observation: object, full: object): boolean {
  for (const key in full) if (!(key in observation)) return true;
  return false;
}

/** Reports whether two values of an option are equal. A list of ranks may be in any order. */
const sameOption = (a: unknown, b: unknown): boolean =>
  Array.isArray(a) && Array.isArray(b) ? a.length === b.length && b.every((rank) => a.includes(rank)) : a === b;

export function plainReducer<G extends Game>({ game, port, reasons, defaults, off = {}, argument, deal }: Definition): PlainReducer<G> {
  const texts: string[] = [];
  const states: PortState[] = [];
  let newest = 0;

  /** Remembers a state, and returns its notation. */
  function keep(state: PortState): State<G> {
    const text = port.notation(state);
    newest = (newest + 1) % RECENT;
    texts[newest] = text;
    states[newest] = state;
    return text as State<G>;
  }

  function stateOf(text: string): PortState {
    if (typeof text !== "string") throw unreadable("state", "expected a string", "wrong_type");
    const known = states[texts[newest] === text ? newest : texts.indexOf(text)];
    if (known) return known;
    const state = read("state", () => port.parseState(text));
    if (keep(state) !== text) throw unreadable("state", "expected it as a reducer returned it", "not_canonical");
    return state;
  }

  function seatOf(state: PortState, seat: number, lowest: number): number {
    return seatBetween("seat", seat, lowest, port.seats(state.rules).length - 1, "out_of_range");
  }

  function actionOf(given: object): PortAction {
    const fields = Object.assign({}, given) as Record<string, unknown>; // its own fields, as in JSON
    const rest = typeof given === "object" && !Array.isArray(given) && argument(fields);
    if (!rest || "toJSON" in given) throw unreadable("action", EXPECTED_ACTION);
    const seat = seatBetween("action.seat", fields.seat, 0, MAX_SEAT, "unknown_value");
    if (Object.keys(fields).length !== 2 + Object.keys(rest).length) throw unreadable("action", EXPECTED_ACTION);
    return Object.assign({ type: fields.type, seat }, rest) as PortAction;
  }

  /** Returns rules with one option set. A value is valid if it survives the port's notation unchanged. */
  function withOption(rules: object, [name, value]: [string, unknown]): object {
    if (value === undefined || sameOption(value, off[name])) return rules;
    const member = `rules.${name}`;
    if (!(name in defaults || name in off)) throw unreadable(member, "unknown option");
    const parsed = read(member, () => port.parseRules(port.rulesText({ ...rules, [name]: value }))) as Record<string, unknown>;
    if (!sameOption(value, parsed[name])) throw unreadable(member, "invalid value");
    return parsed;
  }

  /** Returns the refusal for a reason of the port. It throws if the reason is that the action is malformed. */
  function refusalOf(action: PortAction, reason: string, pending: readonly number[]) {
    const known = reasons[reason];
    if (!known || reason === "not_cards") throw unreadable("action", EXPECTED_ACTION);
    const [clause, message] = known;
    return { v: 1, type: "refused", action, reason, clause, message, pending };
  }

  /** Applies legal actions. */
  function step(from: PortState, actions: PortAction[]) {
    let state = from;
    const events: object[] = [];
    for (const action of actions) {
      const next = port.apply(state, action);
      state = next.state;
      for (const event of next.events) events.push(withAudiences(event));
    }
    return { state: keep(state), events };
  }

  /** Returns an event as everyone sees it, and as the seats that see more do. Only the seats that it names can see more. */
  function withAudiences(event: { seat?: number; to?: number }) {
    const open = copyFields(port.observe(event, -1));
    const own = [];
    if (event.seat !== undefined && isRedacted(open, event)) {
      for (const seat of event.to === undefined ? [event.seat] : [event.seat, event.to].sort()) {
        const observation = port.observe(event, seat);
        if (isRedacted(open, observation)) own.push({ seat, observation: copyFields(observation) });
      }
    }
    return { public: open, private: own };
  }

  const reducer: Record<keyof PlainReducer<G>, (...args: never[]) => unknown> = {
    create(given: object = {}) {
      if (!isPlainObject(given)) throw unreadable("rules", "expected an object");
      return keep(port.start(Object.entries(given).reduce(withOption, defaults)));
    },
    deal(text: string, seed: string) {
      const state = stateOf(text);
      if (typeof seed !== "string") throw unreadable("seed", "expected a string", "wrong_type");
      read("seed", () => encodeURIComponent(seed)); // rejects an unpaired surrogate
      const actions = deal?.(state, seed) ?? [];
      return { ...step(state, actions), actions: copy(actions) };
    },
    pending: (text: string) => port.pending(stateOf(text)),
    legal(text: string, seat: number, options?: Parameters<Reducer<G>["legal"]>[2]) {
      const state = stateOf(text);
      if (options === undefined) return port.legal(state, seatOf(state, seat, -2));
      const { distinct = false, ...others } = { ...options };
      if (typeof distinct !== "boolean" || Object.keys(others).length > 0) throw unreadable("distinct", "expected only this option, as a boolean");
      return (distinct ? port.plays : port.legal)(state, seatOf(state, seat, -2));
    },
    apply(text: string, given: object) {
      const state = stateOf(text);
      const action = actionOf(given);
      const reason = port.check(state, action);
      if (reason === "") return step(state, [action]);
      const refusal = refusalOf(action, reason, port.pending(state));
      throw new EngineError({ v: 1, type: "refused", refusal, sentence: refusal.message } as border.Refused);
    },
    check(view: Games[G]["view"], given: object) {
      if (view?.game !== game || !Array.isArray(view.pending)) throw unreadable("view", `expected a view of ${game}, such as update.view`);
      const action = actionOf(given);
      const reason = read("view", () => port.checkView(view, action));
      if (reason === "") return undefined;
      const refusal = refusalOf(action, reason, [...view.pending]);
      return { ...refusal, sentence: refusal.message };
    },
    view(text: string, seat: number) {
      const state = stateOf(text);
      return copy(port.view(state, seatOf(state, seat, -1)));
    },
    observe: (...args: Parameters<typeof observe>) => copy(observe(...args)),
    result: (text: string) => copy(port.result(stateOf(text))) ?? undefined,
  };
  return reducer as unknown as PlainReducer<G>;
}
