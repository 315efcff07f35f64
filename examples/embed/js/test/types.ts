// It compiles in every mode, without the types of a page or of Node.js. The test copies it to .mts and .cts.

import { type Engine, type Seat, type president, reducer, start } from "cardverse-rules";
import * as plain from "cardverse-rules/plain";

type IsAny<T> = 0 extends 1 & T ? true : false;
export const known: IsAny<typeof start> = false;

export async function play(engine: Engine): Promise<void> {
  const match = await engine.open({ game: "president", rules: { rounds: 2 }, seats: ["person", "easy", "easy"] });
  const { view, made } = await match.seat(0).view();
  const pass: president.Action = { type: "pass", seat: view.seat };
  await match.seat(0).act(pass, made);

  const { record } = await match.record();
  const views: president.View[] = [];
  views.push((await (await engine.resume({ record, seats: ["person", "easy", "easy"] })).seat(0).view()).view);
  views.push((await (await engine.replay(record)).seat(0).view()).view);
  const [rules, other] = [await reducer("president"), await reducer("core7")];
  views.push(rules.view(rules.apply(rules.resume(record), pass).state, 0));
  views.push(plain.president.view(plain.president.apply(rules.create(), pass).state, 0));
  // @ts-expect-error: a state of another game
  plain.core7.pending(plain.president.create());
  // @ts-expect-error: a state of another game
  rules.apply(other.create(), pass);
  // @ts-expect-error: an action of another game
  other.apply(other.create(), pass);
}

export async function check(engine: Engine, action: plain.president.Action): Promise<plain.president.Reason | undefined> {
  const seat = engine.match<"president">(1).seat(0);
  const view: plain.president.View | undefined = (await seat.update("", { view: true })).update.view;
  // @ts-expect-error: a reason of another game
  "too_low" satisfies plain.core7.Reason;
  return view && plain.president.check(view, action)?.reason;
}

// A wrapper that was written before update had options still compiles.
export const wrap = (seat: Seat): Seat => ({ ...seat, update: (cursor?: string) => seat.update(cursor) });
