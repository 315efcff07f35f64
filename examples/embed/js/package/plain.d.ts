// The rules of CORE7 and President in plain JavaScript, for any runtime. Nothing has to be loaded.

import type { Game, Reducer, border } from "./index.js";

export type { Event, Game, Games, State, Step } from "./index.js";

/**
 * The part of a Reducer that needs only the rules. It returns the same values, and states move freely between the two.
 * It throws for a state that is not spelled as a reducer returns it.
 */
export type PlainReducer<G extends Game> = Pick<Reducer<G>, "create" | "deal" | "pending" | "legal" | "apply" | "view" | "observe" | "result">;

export const president: PlainReducer<"president">;
export const core7: PlainReducer<"core7">;

/** The error for invalid input. For an illegal action, its sentence is only the code and the clause. */
export class EngineError extends Error {
  constructor(answer: border.Refused | border.Unreadable | border.Failed);
  readonly answer: border.Refused | border.Unreadable | border.Failed;
}
