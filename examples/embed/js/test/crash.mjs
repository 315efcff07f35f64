// A failure inside the engine throws. TestPackage_Crash plants a panic for seat 0, and an exit for seat 1.

import assert from "node:assert";
import { EngineError, reducer } from "cardverse-rules";

const core7 = await reducer("core7");
const state = core7.create();
const [panics, exits] = [0, 1].map((seat) => core7.legal(state, seat)[0]);

assert.throws(() => core7.apply(state, panics), EngineError);
assert.equal(core7.create(), state);

assert.throws(() => core7.apply(state, exits), /the engine crashed; load another/);
for (const call of [() => core7.legal(state, 0), () => core7.view(state, 0), () => core7.create()]) {
  assert.throws(call, /the engine crashed in an earlier call; load another/);
}
