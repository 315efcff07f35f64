// The rules of CORE7 and President in plain JavaScript, for any runtime. Nothing has to be loaded.

import type { Game, Reducer, border } from "./index.js";

export type { Event, Game, Games, Refusal, State, Step } from "./index.js";

// Each name is a reducer, and also the namespace of that game's document types, such as president.View and president.Reason.
export { core7 } from "./plain-core7.js";
export { president } from "./plain-president.js";

/**
 * The part of a Reducer that needs only the rules. It returns the same values, and states move freely between the two.
 *
 * It accepts only the spelling that a reducer returns, such as Vc and not Jc. Its check trusts the content of a view.
 * Sentences are in English, and a refusal's message repeats its sentence. The code of an unreadable error may differ from
 * the engine's.
 */
export type PlainReducer<G extends Game> = Pick<Reducer<G>, "create" | "deal" | "pending" | "legal" | "apply" | "check" | "view" | "observe" | "result">;

/** The error for an illegal action or invalid input. For invalid input, answer.member names the field, such as rules.players. */
export class EngineError extends Error {
  constructor(answer: border.Refused | border.Unreadable | border.Failed);
  readonly answer: border.Refused | border.Unreadable | border.Failed;
}
