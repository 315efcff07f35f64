// The package changes nothing around it, and does not hold a program up: this one ends by itself, though it closes no engine.

import assert from "node:assert";
import { createRequire, syncBuiltinESMExports } from "node:module";
import { runInNewContext } from "node:vm";
import threads from "node:worker_threads";
import { duel } from "./duel.cjs";

let thread;
threads.Worker = class extends threads.Worker {
  constructor(...args) {
    super(...args);
    thread = this;
  }
};
syncBuiltinESMExports();

const before = Reflect.ownKeys(globalThis);
for (const { start } of [await import("cardverse-rules"), createRequire(import.meta.url)("cardverse-rules")]) {
  for (const worker of [false, true]) await duel(await start({ worker }));
  const other = runInNewContext("new Uint8Array(8)"); // bytes of another realm
  for (const worker of [false, true]) await assert.rejects(start({ worker, wasm: other }), /magic word/);

  const engine = await start({ worker: true });
  const match = await engine.open({ game: "president", rules: { rounds: 1000 }, seats: ["expert", "expert", "expert"] });
  const thinking = assert.rejects(match.run(), /the engine is closed/);
  await thread.terminate(); // as if it had crashed
  await thinking;
}
assert.deepEqual(Reflect.ownKeys(globalThis), before);
