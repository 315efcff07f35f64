import type { Action, View } from "../../embed/js/package/president.js";

export function first(view: View): Action | undefined {
  return view.legal[0]; // a play, a pass or a return in the exchange; undefined while the seat waits
}

export function status(view: View): string {
  return view.phase === "playing" ? `seat ${view.turn} to play` : view.phase;
}
