import type { Game, Reducer, Refusal, StartOptions, State, Step, border } from "../package/index.js";
import { EngineError } from "./error.js";
import { FastPath } from "./fast.js";
import { load } from "./load.js";
import { observe } from "./observe.js";

/** JSON would turn NaN and Infinity into null, which means "the default". */
function rejectNaN(name: string, value: unknown): unknown {
  if (typeof value === "number" && !Number.isFinite(value)) throw new RangeError(`${name}: expected an integer, got ${value}`);
  return value;
}

/** Returns view, unless it is a response that contains one. */
function bareView(view: unknown): unknown {
  if (typeof view === "object" && view !== null && "view" in view) {
    throw new TypeError("view: expected a view, got a response that contains one; pass response.view");
  }
  return view;
}

/** Returns a record, which may still be inside the result of record(). */
function bareRecord(record: unknown): unknown {
  if (ArrayBuffer.isView(record)) throw new TypeError('record: expected text or an object, got bytes; read the file as "utf8"');
  return typeof record === "object" && record !== null && "record" in record ? record.record : record;
}

function oneAction(action: unknown): unknown {
  if (typeof action === "object" && !Array.isArray(action)) return action;
  throw new TypeError(`action: expected one action, such as legal(state, seat)[0], got ${Array.isArray(action) ? "array" : typeof action}`);
}

/** Returns the option of legal, or undefined if only the JSON API can judge the options. */
function distinctOf(options: { readonly distinct?: boolean } | undefined): boolean | undefined {
  if (options === undefined) return false;
  const { distinct = false, ...others } = { ...options };
  return typeof distinct === "boolean" && Object.keys(others).length === 0 ? distinct : undefined;
}

/** Returns a value as JSON, unless that is impossible or has a null, which may stand for NaN. */
function plainJSON(value: unknown): string | undefined {
  try {
    const text: string | undefined = JSON.stringify(value);
    return text?.includes("null") ? undefined : text;
  } catch {
    return undefined;
  }
}

export async function reducer<G extends Game>(game: G, { wasm, language }: Omit<StartOptions, "worker"> = {}): Promise<Reducer<G>> {
  const { ask, exports, encoding } = await load(wasm);
  const fast = new FastPath(exports, game, encoding);

  /** Sends a stateless request. No bot runs in the background of this instance, so the callback fires before ask returns. */
  function send(request: object): border.Answer {
    let text = "";
    ask(JSON.stringify(request, rejectNaN), (response) => {
      text = response;
    });
    return JSON.parse(text) as border.Answer;
  }

  /** Sends a request about this game, and throws an error response. */
  function call<T>(type: border.Request["type"], fields: object): T {
    const response = send({ ...fields, v: 1, type, game, language });
    if (response.type === "refused" || response.type === "unreadable" || response.type === "failed") throw new EngineError(response);
    return response as T;
  }

  function check(view: unknown, action: unknown): Refusal<G> | undefined {
    const response = send({ view: bareView(view), action: oneAction(action), v: 1, type: "check", language });
    if (response.type === "unreadable" || response.type === "failed") throw new EngineError(response);
    return response.type === "refused" ? ({ ...response.refusal, sentence: response.sentence } as Refusal<G>) : undefined;
  }

  type Returns<K extends keyof Reducer<G>> = ReturnType<Reducer<G>[K]>;
  /** Returns the fields of a response, without its envelope. */
  function fieldsOf<K extends keyof Reducer<G>>(type: border.Request["type"], fields: object): Returns<K> {
    const { v: _v, type: _type, ...rest } = call<border.Answer>(type, fields);
    return rest as Returns<K>;
  }

  call("create", {}); // rejects a game that this build lacks
  return {
    create: (rules) => call<{ state: State<G> }>("create", { rules }).state,
    resume: (record) => call<{ state: State<G> }>("load", { record: bareRecord(record) }).state,
    load: (record) => fieldsOf<"load">("load", { record: bareRecord(record), terminated: true }),
    record: (rules, actions, tags) => fieldsOf<"record">("save", { rules, actions, tags }),
    deal: (state, seed) => (fast.deal(state, seed) ?? fieldsOf<"deal">("deal", { state, seed })) as Step<G> & { actions: Returns<"legal"> },
    pending: (state) => fast.pending(state) ?? call<border.Status>("status", { state }).pending,
    legal: (state, seat, options) => {
      const distinct = distinctOf(options);
      const actions = distinct === undefined ? undefined : (fast.legal(state, seat, distinct) as Returns<"legal"> | undefined);
      return actions ?? call<{ actions: Returns<"legal"> }>("actions", { ...options, state, seat }).actions;
    },
    apply: (state, action) => {
      const json = plainJSON(oneAction(action));
      const step = json === undefined ? undefined : (fast.apply(state, json) as Step<G> | undefined);
      return step ?? fieldsOf<"apply">("apply", { state, action });
    },
    result: (state) => (fast.result(state) ?? call<{ result: unknown }>("status", { state })).result as Returns<"result">,
    view: (state, seat) => (fast.view(state, seat) ?? call<{ view: unknown }>("look", { state, seat }).view) as Returns<"view">,
    observe,
    check,
    advance: (view, observations) =>
      (fast.advance(plainJSON(bareView(view)), plainJSON(observations)) ?? call<{ view: unknown }>("advance", { view, observations }).view) as Returns<"view">,
    sample: (view, seed) => (fast.sample(plainJSON(bareView(view)), seed) ?? call<{ state: unknown }>("sample", { view, seed }).state) as State<G>,
    choose: (view, level, seed) =>
      (fast.choose(plainJSON(bareView(view)), level, seed) ?? call<{ actions: [unknown] }>("choose", { view, level, seed }).actions[0]) as Returns<"choose">,
  };
}
