// What decisions cost, as the Expert bot sees them.

import type { Match, Player, border } from "cardverse-rules";
import type { Action } from "./source.js";

/** A decision of a seat, and what Expert thinks of it. */
export interface Decision {
  /** How many actions came before it. */
  readonly at: number;
  readonly action: Action;
  /** How much the best choice was worth more. */
  readonly cost: number;
  /** That choice, if it was clearly better. */
  readonly better: Action | undefined;
  /** The opponent's level that the cost assumes, in CORE7. It is Easy once the opponent's play contradicts its own level. */
  readonly against: border.Level | undefined;
}

/** Returns the level of the bot that a seat of CORE7 played against, or undefined for a person or an unknown opponent. */
export function opponentLevel(seats: readonly Player[], seat: number): border.Level | undefined {
  const opponent = seats[1 - seat];
  return opponent === "person" ? undefined : opponent;
}

/** Returns the decisions of a seat by their places among the actions of a match. */
export function decisionsOf(actions: readonly Action[], seat: number): number[] {
  return actions.flatMap((action, at) => (action.seat === seat && action.type !== "deal" ? [at] : []));
}

/** An action without suits, which never matter. */
function kind(action: Action): string {
  if ("color" in action) return action.color;
  if ("hand" in action) return [...action.hand].sort().join();
  return "cards" in action ? action.cards.map((card) => card.slice(0, -1)).sort().join() : action.type;
}

/** Evaluates a decision as Hint does. Returns nothing if there was no choice, or if it is stopped. */
export async function assess(match: Match, seats: readonly Player[], actions: readonly Action[], at: number, signal: AbortSignal): Promise<Decision | undefined> {
  const action = actions[at]!;
  const against = opponentLevel(seats, action.seat) ?? "easy";
  const hint = await match.seat(action.seat).hint({ at, against, signal }).catch(() => undefined);
  const [best, ...others] = hint?.choices ?? [];
  const done = hint?.choices.find((choice) => kind(choice.action) === kind(action));
  if (best?.worth === undefined || done?.worth === undefined || others.length === 0) return undefined;
  const cost = Math.max(best.worth - done.worth, 0);
  return { at, action, cost, better: cost > 0.05 ? best.action : undefined, against: hint?.against };
}
