/** @jest-environment jsdom */

const { reducer, start } = require("cardverse-rules");
const plain = require("cardverse-rules/plain");
const { duel } = require("./duel.cjs");

test("the reducers in jsdom, which has no TextEncoder", async () => {
  const [got, want] = [await reducer("president"), plain.president].map((rules) => {
    const { state } = rules.deal(rules.create({ players: 3 }), "ไพ่");
    return rules.apply(state, rules.legal(state, 0)[0]);
  });
  expect(got).toEqual(want);
  expect(globalThis.TextEncoder).toBeUndefined();
});

test.each([false, true])("a match in jsdom, worker: %s", async (worker) => {
  const engine = await start({ worker });
  await duel(engine);
  engine.close();
});
