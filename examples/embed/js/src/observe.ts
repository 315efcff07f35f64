import type { Event, Game, Games } from "../package/index.js";

/** Implements Reducer.observe, which needs no rules. */
export function observe<G extends Game>(events: readonly Event<G>[], seat: number): Games[G]["observation"][] {
  if (typeof events?.map !== "function") throw new TypeError("events: expected an array, such as step.events");
  if (!Number.isInteger(seat)) throw new RangeError(`seat: expected an integer, got ${typeof seat === "number" ? seat : typeof seat}`);
  return events.map((event) => event.private.find((own) => own.seat === seat)?.observation ?? event.public);
}
