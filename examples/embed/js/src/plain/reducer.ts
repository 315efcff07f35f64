// Wraps a game of the JavaScript port as a reducer. The port trusts its arguments and shares parts of its states, so this
// file accepts only canonical input, and returns copies.

import type { Game, Reducer, State, border } from "../../package/index.js";
import type { PlainReducer } from "../../package/plain.js";
import { EngineError } from "../error.js";
import { observe } from "../observe.js";

/** What the wrapper needs to know about a game. */
export interface Definition {
  readonly port: Port;
  /** The clause of each reason. */
  readonly clauses: Readonly<Record<string, string>>;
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

/** Returns what a parser of the port returns. It throws its faults as plain objects. */
function read<T>(member: string, parse: () => T): T {
  try {
    return parse();
  } catch (fault) {
    throw unreadable(member, "invalid value", (fault as { code?: string }).code);
  }
}

function copy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copy) as T;
  const result = Object.assign({}, value);
  for (const key in result) if (typeof result[key] === "object") result[key] = copy(result[key]);
  return result;
}

/** Reports whether two values of an option are equal. A list of ranks may be in any order. */
const sameOption = (a: unknown, b: unknown): boolean =>
  Array.isArray(a) && Array.isArray(b) ? a.length === b.length && b.every((rank) => a.includes(rank)) : a === b;

export function plainReducer<G extends Game>({ port, clauses, defaults, off = {}, argument, deal }: Definition): PlainReducer<G> {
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
    if (!Number.isInteger(seat) || seat < lowest || seat >= port.seats(state.rules).length) {
      throw unreadable("seat", "the match has no such seat", "out_of_range");
    }
    return seat + 0; // not -0
  }

  function actionOf(given: object): PortAction {
    const fields = Object.assign({}, given) as Record<string, unknown>; // its own fields, as in JSON
    const { type, seat } = fields;
    const rest = typeof given === "object" && !Array.isArray(given) && argument(fields);
    if (!rest || "toJSON" in given || !Number.isInteger(seat) || Object.keys(fields).length !== 2 + Object.keys(rest).length) {
      throw unreadable("action", EXPECTED_ACTION);
    }
    if ((seat as number) < 0 || (seat as number) > MAX_SEAT) throw unreadable("action", "invalid seat", "out_of_range");
    return Object.assign({ type, seat: (seat as number) + 0 }, rest) as PortAction;
  }

  /** Applies legal actions. */
  function step(from: PortState, actions: PortAction[]) {
    let state = from;
    const events: object[] = [];
    for (const action of actions) {
      const next = port.apply(state, action);
      state = next.state;
      events.push(...next.events);
    }
    return { state: keep(state), events: events.map(withAudiences) };
  }

  /** Returns an event as everyone sees it, and as the seats that see more do. */
  function withAudiences(event: { seat?: number; to?: number }) {
    const open = port.observe(event, -1);
    const own = [];
    // Redaction only removes fields, and only from events about the seats that they name.
    for (const seat of Object.keys(event).every((key) => key in open) ? [] : [event.seat, event.to].sort()) {
      if (seat === undefined) continue;
      const observation = port.observe(event, seat);
      if (Object.keys(observation).length > Object.keys(open).length) own.push({ seat, observation: copy(observation) });
    }
    return { public: copy(open), private: own };
  }

  const reducer: Record<keyof PlainReducer<G>, (...args: never[]) => unknown> = {
    create(given: object = {}) {
      const options = Object.entries(given).filter(([, value]) => value !== undefined);
      const wanted = { ...defaults, ...Object.fromEntries(options.filter(([name, value]) => !sameOption(value, off[name]))) };
      const rules = read("rules", () => port.parseRules(port.rulesText(wanted))) as Record<string, unknown>;
      const [wrong] = options.find(([name, value]) => !sameOption(value, rules[name] ?? off[name])) ?? [];
      if (wrong !== undefined || Object.getPrototypeOf(Object.getPrototypeOf(given) ?? {}) !== null) {
        throw unreadable("rules", `invalid option ${wrong}`);
      }
      return keep(port.start(rules));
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
      if (reason === "not_cards" || reason === "no_such_action") throw unreadable("action", EXPECTED_ACTION);
      const message = `${reason} (${clauses[reason]})`;
      const refusal = { v: 1, type: "refused", action, reason, clause: clauses[reason], message, pending: port.pending(state) };
      throw new EngineError({ v: 1, type: "refused", refusal, sentence: message } as border.Refused);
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
