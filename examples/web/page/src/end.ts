// The end of a match: who has won, what it brought, and the choice that cost most.

import type { Match, Player } from "cardverse-rules";
import { type Decision, assess, decisionsOf } from "./analysis.js";
import type { Sight } from "./board.js";
import { type Child, h, svg } from "./dom.js";
import type { View } from "./source.js";
import { boardOf } from "./table.js";
import type { Words } from "./words.js";

/** What can be done when a match is over. */
export interface Leaving {
  /** Starts another match by the same rules. */
  readonly again?: ((rules: View["rules"]) => void) | undefined;
  /** Reports whether another player has already started that match. */
  nextIsRunning?(): boolean;
  /** Shows the record of the match: from its start, or at a mistake. */
  replay?(mistake?: Mistake): void;
  /** Offers the match to others. */
  share?(): void;
  /** The choice of the player that cost most, where somebody looks for it. */
  turn?(): Turn;
  /** Who the player had to be faster than, where that counts and not the first place. */
  readonly rival?: number;
  /** What else there is. */
  more?(rules: View["rules"]): Child;
}

/** The player's costliest decision. */
export interface Mistake extends Decision {
  /** All of the player's decisions, so that the replay need not evaluate them again. */
  readonly decisions: readonly Decision[];
}

/** The choice that cost most; "none" if none cost much. */
export type Turn = Mistake | "none" | "sought";

/** Looks for the choice of a seat that cost most. It takes a moment for each, and stops when the signal says so. */
export async function findTurn(match: Match, seats: readonly Player[], seat: number, signal: AbortSignal): Promise<Turn> {
  const { actions } = (await match.record()).record;
  const decisions: Decision[] = [];
  let worst: Decision | undefined;
  for (const at of decisionsOf(actions, seat)) {
    const decision = await assess(match, seats, actions, at, signal);
    if (signal.aborted) return "sought";
    if (!decision) continue;
    decisions.push(decision);
    if (decision.cost > (worst?.cost ?? 0.3)) worst = decision;
  }
  return worst ? { ...worst, decisions } : "none";
}

/** The seats that have won, several if they are equal; none if the match is a draw. */
function winners(view: View): number[] {
  if (view.phase !== "over") return [];
  if (view.game === "core7") return "winner" in view.result && view.result.winner !== undefined ? [view.result.winner] : [];
  return view.result.standings.flatMap((place, seat) => (place === 1 ? [seat] : []));
}

function headline({ words, names, view, people }: Sight): string {
  const won = winners(view);
  if (won.length === 0) return words.drawn;
  const rest = won.filter((seat) => seat !== view.seat || people?.[seat]?.uncredited);
  const others = new Intl.ListFormat(document.documentElement.lang).format(rest.map((seat) => (people?.[seat]?.uncredited ? words.seatOf(names[seat]!) : names[seat]!)));
  if (rest.length === won.length) return words.othersWon(others, won.length);
  return others ? words.sharedWin(others) : words.youWon;
}

/** What the match brought the player, in a sentence. */
function gain(words: Words, view: View): Child {
  if (view.game === "core7" || view.phase !== "over" || view.seat < 0) return null;
  const last = view.rules.players - (view.places as readonly number[]).indexOf(view.seat);
  return h("p", { class: "gain" }, view.rules.rounds > 1 ? words.gained(view.points[view.seat]!) : words.gainedOnce(last));
}

export function drawEnd(sight: Sight, leaving: Leaving): Child {
  const { words, names, view } = sight;
  const { rival } = leaving;
  const places = view.game === "president" && view.phase === "over" ? view.result.standings : [];
  const credited = !sight.people?.[view.seat]?.uncredited;
  const won = rival === undefined ? credited && winners(view).includes(view.seat) : places[view.seat]! < places[rival]!;
  return [
    h("div", { class: `headline${won ? " won" : ""}` },
      won && svg("svg", { class: "crown", viewBox: "0 0 24 24", "aria-hidden": "true" }, svg("path", { d: "M4 18h16v3H4zM4 16 3 5l5 5 4-7 4 7 5-5-1 11z" })),
      rival === undefined ? [h("h2", null, headline(sight)), credited && gain(words, view)] : h("h2", null, words.outFirst(won ? "" : names[rival]!))),
    boardOf(view.game).result(sight),
    h("div", { class: "buttons" },
      leaving.again && h("button", { type: "button", class: "main", onclick: () => leaving.again!(view.rules) }, leaving.nextIsRunning?.() ? words.toMatch : words.newMatch),
      leaving.replay && h("button", { type: "button", onclick: () => leaving.replay!() }, words.lookAgain),
      leaving.share && h("button", { type: "button", onclick: () => leaving.share!() }, words.share)),
    leaving.more?.(view.rules),
    leaving.turn && drawTurn(sight, leaving, leaving.turn()),
  ];
}

/** Says which choice cost most. It is drawn last, so that no button moves when it is found. */
function drawTurn({ words, view }: Sight, { replay }: Leaving, turn: Turn): Child {
  const say = (action: Decision["action"]) => boardOf(view.game).label(words, action);
  return h("div", { class: "turning", role: "status" },
    turn === "sought" ? words.turnSought
    : turn === "none" ? words.turnNone
    : [h("span", null, words.turnFound(say(turn.action), say(turn.better ?? turn.action))), " ",
        replay && h("button", { type: "button", onclick: () => replay(turn) }, words.seeTurn)]);
}
