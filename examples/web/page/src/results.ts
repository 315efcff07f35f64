// How matches ended, and what they add up to.

import type { Game, Games, Player, border } from "cardverse-rules";
import type { Solved } from "./daily.js";
import type { Kept } from "./matches.js";

/** A match that has ended. */
export interface Result extends Kept {
  /** The person won, with others maybe. */
  readonly won: boolean;
  /** Nobody was near. */
  readonly clear?: boolean;
  /** In President those of a round, on average; in CORE7 1 for a win, -1 for a loss. None if the match was given up. */
  readonly points?: number;
  /** To look at it again. */
  readonly record?: string;
}

/** What a match that is over means for seat 0. */
export function outcome(view: Games[Game]["view"]): Pick<Result, "won" | "clear" | "points"> {
  if (view.phase !== "over") return { won: false };
  if (view.game === "core7") {
    const winner = "winner" in view.result ? view.result.winner : undefined;
    return { won: winner === 0, clear: winner === 0 && view.wins[0] - view.wins[1] > 1, points: winner === undefined ? 0 : winner === 0 ? 1 : -1 };
  }
  const { standings, points } = view.result;
  const won = standings[0] === 1;
  return { won, clear: won && standings.filter((place) => place === 1).length === 1, points: points[0]! / view.rules.rounds };
}

export type Grade = border.Level | "mixed";

/** The level of the opponents. */
export function gradeOf(seats: readonly Player[]): Grade {
  const levels = new Set(seats.slice(1));
  return levels.size === 1 ? ([...levels][0] as border.Level) : "mixed";
}

const order: readonly border.Level[] = ["easy", "normal", "hard", "expert"];

/**
 * The mean points of the next level in seat 0 against opponents of each level, under the default rules. President's are listed
 * by the number of players, from 3. "Expected points" in the client's README gives the method.
 */
const strengths: Record<Game, Partial<Record<Grade, readonly (number | undefined)[]>>> = {
  president: { easy: [2.52, 3.13, 3.65, 4.17], normal: [2.55, 3.15, 3.82, 4.55], hard: [undefined, 2.81] },
  core7: { easy: [0.19], normal: [0.02] },
};

/**
 * Matches the Rules tag of a record to which strengths applies. President's leader and exchange options have no effect on a
 * single round, and CORE7's two cycles are symmetric.
 */
const measuredRules: Record<Game, RegExp> = {
  president: /^\[Rules "\dx1\+\w+(,exchange=\w+)?"\]/m,
  core7: /^\[Rules "(RGB|RBG)"\]/m,
};

/** Returns the points of the next level if they were measured for this kind of match, and otherwise an even share. */
function expected({ game, seats, record = "" }: Result): number {
  const evenShare = game === "core7" ? 0 : (seats.length + 1) / 2;
  if (!measuredRules[game].test(record)) return evenShare;
  return strengths[game][gradeOf(seats)]?.[game === "core7" ? 0 : seats.length - 3] ?? evenShare;
}

/** Where points lie between the worst and the best, from 0 to 1. */
function part({ game, seats }: Result, points: number): number {
  return game === "core7" ? (points + 1) / 2 : (points - 1) / (seats.length - 1);
}

/** The matches of a game against a level. */
export interface Sum {
  readonly grade: Grade;
  readonly matches: number;
  readonly won: number;
  /** Points on average, and what can be expected; none if all were given up. */
  readonly points?: { readonly mean: number; readonly expected: number; readonly part: number; readonly expectedPart: number };
}

/** Adds up the matches of a game by level. */
export function sums(results: readonly Result[], game: Game): Sum[] {
  return ([...order, "random", "mixed"] as const).flatMap((grade) => {
    const those = results.filter((result) => result.game === game && gradeOf(result.seats) === grade);
    if (those.length === 0) return [];
    const scored = those.filter(({ points }) => points !== undefined);
    const mean = (of: (result: Result) => number) => scored.reduce((sum, result) => sum + of(result), 0) / scored.length;
    return [{
      grade, matches: those.length, won: those.filter(({ won }) => won).length,
      ...(scored.length > 0 && { points: {
        mean: mean(({ points }) => points!), expected: mean(expected),
        part: mean((result) => part(result, result.points!)), expectedPart: mean((result) => part(result, expected(result))),
      } }),
    }];
  });
}

/** How many matches of a game were won in a row: up to now, and at best. With an undo, a win does not count. */
export function streaks(results: readonly Result[], game: Game): { readonly now: number; readonly best: number } {
  let [now, best] = [0, 0];
  for (const { won, undone } of inOrder(results, game)) {
    now = won ? now + (undone ? 0 : 1) : 0;
    best = Math.max(best, now);
  }
  return { now, best };
}

function inOrder(results: readonly Result[], game: Game): Result[] {
  return results.filter((result) => result.game === game).sort((a, b) => a.changed - b.changed);
}

/** The level to try next, after two clear wins in a row. */
export function nextLevel(results: readonly Result[], game: Game): border.Level | undefined {
  const last = inOrder(results, game).slice(-2);
  const grades = new Set(last.map(({ seats }) => gradeOf(seats)));
  const at = order.indexOf([...grades][0] as border.Level);
  return last.length === 2 && grades.size === 1 && at >= 0 && last.every(({ clear, undone }) => clear && !undone) ? order[at + 1] : undefined;
}

/** All that one has done. */
export interface Done {
  readonly results: readonly Result[];
  readonly puzzles: Readonly<Record<number, Solved>>;
}

/** Writes it as the text of a file. */
export function writeDone(done: Done): string {
  return `${JSON.stringify({ v: 1, type: "cardverse results", ...done }, null, 1)}\n`;
}

/** Reads such a text. It throws if anything in it is not as it should be. */
export function readDone(text: string): Done {
  const { v, type, results, puzzles = {} } = JSON.parse(text) as { v?: unknown; type?: unknown; results?: unknown; puzzles?: object };
  const fine = v === 1 && type === "cardverse results" && Array.isArray(results) && results.every(isResult) &&
    Object.entries(puzzles).every(([number, solved]) => Number(number) > 0 && Array.isArray(solved) && solved.length === 2 && solved.every(Number.isInteger));
  if (!fine) throw new Error("not results");
  return { results, puzzles: puzzles as Done["puzzles"] };
}

const players: readonly unknown[] = ["person", "random", ...order];

function isResult(value: unknown): value is Result {
  const result = value as Partial<Record<keyof Result, unknown>> | null;
  const { id, game, seats, names, changed, won, points, record = "" } = result ?? {};
  const most = game === "president" ? 6 : 2;
  return typeof id === "string" && (game === "core7" || game === "president") && Number.isFinite(changed) && typeof won === "boolean" && typeof record === "string" &&
    (points === undefined || Number.isFinite(points)) && Array.isArray(names) && names.every((name) => typeof name === "string") &&
    Array.isArray(seats) && seats.length >= Math.min(most, 3) && seats.length <= most && seats.every((player) => players.includes(player));
}
