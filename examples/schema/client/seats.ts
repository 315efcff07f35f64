// Every list of seats in a SearchableView can be searched for any seat, in any phase, without a cast.

import type * as core7 from "../../embed/js/package/core7.js";
import type * as president from "../../embed/js/package/president.js";

export function mayAct(view: core7.SearchableView | president.SearchableView): boolean {
  return view.pending.includes(view.seat);
}

export function standing(view: president.SearchableView, seat: president.Seat): { passed: boolean; place: number } {
  return { passed: view.passed.includes(seat), place: view.places.indexOf(seat) };
}

export const toSearchable = (a: core7.View, b: president.View): [core7.SearchableView, president.SearchableView] => [a, b];
export const toView = (a: core7.SearchableView, b: president.SearchableView): [core7.View, president.View] => [a, b];

/** The phases still narrow, and the lists keep their elements. */
export function toAct(view: president.SearchableView): president.Seat[] {
  return view.phase === "playing" ? [view.turn, view.pending[0]] : view.places.map((seat) => seat);
}

/** These are properties, because TypeScript would accept a method with a narrower parameter. */
interface Searchable {
  includes: (seat: number) => boolean;
  indexOf: (seat: number) => number;
}

/** The names of the fields of every variant of T. */
type Key<T> = T extends readonly unknown[] ? never : T extends object ? keyof T & string : never;
/** The type of a field, over all variants that have it. */
type Field<T, K> = T extends unknown ? NonNullable<T[K & keyof T]> : never;
type Item<T> = T extends readonly unknown[] ? T[number] : never;

/** The paths of the lists of numbers in T, at any depth, that some variant declares without the methods of Searchable. */
type Unsearchable<T, Path extends string> =
  | { [K in Key<T>]: Unsearchable<Field<T, K>, `${Path}.${K}`> }[Key<T>]
  | ([Item<T>] extends [never] ? never
    : [Item<T>] extends [number] ? ([T] extends [Searchable] ? never : Path)
    : Unsearchable<Item<T>, `${Path}[]`>);

type None<Paths extends never> = Paths;

// The error names each list that the generator has missed.
export type Checked = [
  None<Unsearchable<core7.SearchableView, "core7">>,
  None<Unsearchable<president.SearchableView, "president">>,
  // @ts-expect-error a plain list of seats
  None<Unsearchable<{ views?: readonly { out: readonly core7.Seat[] }[] }, "plain">>,
  // @ts-expect-error a list that is plain only where it is empty
  None<Unsearchable<{ out: core7.SearchableView["pending"] } | { out: readonly [] }, "empty">>,
];
