// Code that builds, copies and reads views, above all their lists of seats.

import type { core7, president } from "cardverse-rules";

export const spectator: core7.View = {
  v: 1, game: "core7", rules: { cycle: "red-green-blue" }, seat: -1, phase: "choosing", hand: [], counts: [0, 0],
  chosen: [false, false], locked: [false, false], wins: [0, 0], rounds: [], pending: [0, 1], legal: [],
};

export const dealing: president.View = {
  v: 1, game: "president", rules: { players: 3, rounds: 1, revolution: true, leader: "last" }, seat: -1, phase: "dealing",
  round: 0, hand: [], counts: [0, 0, 0], shown: [[], [], []], passed: [], reversed: false, places: [], previous: [],
  roles: ["none", "none", "none"], points: [0, 0, 0], gave: [], got: [], pending: [-2], legal: [],
};

export function copy(view: president.View, seats: president.Seat[]): president.View[] {
  switch (view.phase) {
    case "dealing":
      return [{ ...view, pending: [-2] as const, places: seats }];
    case "returning":
      return [{ ...view, pending: view.pending.filter((seat) => seat !== view.seat), places: [] }];
    case "playing":
      return [{ ...view, pending: [view.turn], passed: [...view.passed, view.turn], worst: [] }];
    case "over":
      return [{ ...view, pending: [], result: { ...view.result, places: seats } }];
  }
}

export const hide = (view: president.View): president.View => ({ ...view, seat: -1, hand: [], passed: [], legal: [] });
export const withView = (update: core7.Update, view: core7.TranscriptView): core7.Update => ({ ...update, view: { ...view, v: 1 } });

export function turn(view: core7.View): core7.Seat | undefined {
  if (view.phase === "over") return void (view.pending satisfies readonly []);
  if (view.phase === "discarding") {
    const [seat] = view.pending;
    return seat satisfies core7.Seat;
  }
  return view.seat !== -1 && view.pending.includes(view.seat) ? view.seat : view.pending[0];
}

export function read(view: president.View, name: (seat: president.Seat) => string): unknown[] {
  let places = view.places;
  if (view.seat === -1) places = [];
  const [first, ...others] = view.previous;
  const [next] = view.pending;
  for (const seat of view.passed) name(seat);
  return [
    first, next, others.map(name), places.map((seat) => name(seat)), [...view.passed].sort().map(name),
    view.passed.filter((seat) => seat !== view.seat).map(name),
    view.pending.find((seat) => seat === view.seat),
    view.pending.some((seat) => seat === view.seat),
    view.pending.every((seat) => seat >= 0),
    view.places.reduce((text, seat) => text + name(seat), ""),
    [view.places, view.previous].flat().map(name),
    new Set(view.passed) satisfies Set<president.Seat>,
    view.pending.includes(view.seat as never),
    (view.pending as readonly number[]).includes(view.seat),
    (view.pending as president.Seat[]).map(name),
    (view.previous as number[]).indexOf(view.seat),
    view.phase === "playing" && name(view.pending[0]),
  ];
}

type DeepReadonly<T> = T extends (...args: never[]) => unknown ? T : { readonly [K in keyof T]: DeepReadonly<T[K]> };

export const thaw = (view: DeepReadonly<president.View>): president.View => view;

// These need each list to be a plain array or tuple, not an intersection.

type Frozen<T> = { readonly [K in keyof T]: Frozen<T[K]> };
type Mutable<T> = { -readonly [K in keyof T]: Mutable<T[K]> };

export const names = (view: Frozen<president.View>): string[] => view.previous.map((seat) => `seat ${seat}`);
export const addPass = (view: Mutable<president.PlayingView>): number => view.passed.push(view.turn);
export const clone = (view: president.PlayingView): president.PlayingView => ({ ...view, pending: [...view.pending] });
