import type { Game, Reducer, StartOptions, State, Step, border } from "../package/index.js";
import { EngineError } from "./engine.js";
import { load } from "./load.js";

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

function oneAction(action: unknown): unknown {
  if (typeof action === "object" && !Array.isArray(action)) return action;
  throw new TypeError(`action: expected one action, such as legal(state, seat)[0], got ${Array.isArray(action) ? "array" : typeof action}`);
}

export async function reducer<G extends Game>(game: G, { wasm, language }: Omit<StartOptions, "worker"> = {}): Promise<Reducer<G>> {
  const { ask } = await load(wasm);

  /** Sends a stateless request. No bot runs in the background of this instance, so the callback fires before ask returns. */
  function call<T>(type: border.Request["type"], fields: object): T {
    let text = "";
    ask(JSON.stringify({ ...fields, v: 1, type, game, language }, rejectNaN), (response) => {
      text = response;
    });
    const response = JSON.parse(text) as border.Answer;
    if (response.type === "refused" || response.type === "unreadable" || response.type === "failed") throw new EngineError(response);
    return response as T;
  }

  type Returns<K extends keyof Reducer<G>> = ReturnType<Reducer<G>[K]>;
  const step = ({ state, events }: Step<G>): Step<G> => ({ state, events });
  call("create", {}); // rejects a game that this build lacks
  return {
    create: (rules) => call<{ state: State<G> }>("create", { rules }).state,
    resume: (record) => call<{ state: State<G> }>("load", { record }).state,
    deal: (state, seed) => step(call("deal", { state, seed })),
    pending: (state) => call<border.Status>("status", { state }).pending,
    legal: (state, seat, options) => call<{ actions: Returns<"legal"> }>("actions", { ...options, state, seat }).actions,
    apply: (state, action) => step(call("apply", { state, action: oneAction(action) })),
    result: (state) => call<{ result: Returns<"result"> }>("status", { state }).result,
    view: (state, seat) => call<{ view: Returns<"view"> }>("look", { state, seat }).view,
    observe: (events, seat) => {
      if (typeof events?.map !== "function") throw new TypeError("events: expected an array, such as step.events");
      if (!Number.isInteger(seat)) throw new RangeError(`seat: expected an integer, got ${typeof seat === "number" ? seat : typeof seat}`);
      return events.map((event) => event.private.find((own) => own.seat === seat)?.observation ?? event.public);
    },
    advance: (view, observations) => call<{ view: Returns<"view"> }>("advance", { view: bareView(view), observations }).view,
    sample: (view, seed) => call<{ state: State<G> }>("sample", { view: bareView(view), seed }).state,
    choose: (view, level, seed) => call<{ actions: [Returns<"choose">] }>("choose", { view: bareView(view), level, seed }).actions[0],
  };
}
