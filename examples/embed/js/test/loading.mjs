// The engine loads from a compiled module, and says why it cannot go on.

import assert from "node:assert";
import { readFileSync } from "node:fs";
import { reducer, start } from "cardverse-rules";
import { duel } from "./duel.cjs";

const bytes = readFileSync("node_modules/cardverse-rules/engine.wasm");
const wasm = new WebAssembly.Module(bytes);
for (const worker of [false, true]) await duel(await start({ worker, wasm }));

const stale = Buffer.from(bytes);
stale[stale.length - 1] ^= 1; // in the build ID
await assert.rejects(reducer("core7", { wasm: stale }), /different builds/);
await assert.rejects(start({ wasm: {} }), /expected a URL/);

// A call at every depth of a full stack, so that one overflows inside the engine.
const president = await reducer("president", { wasm });
const initial = president.create();
president.deal(initial, "first"); // compiling the JavaScript would need more stack than the engine does
function overflow(depth) {
  try {
    overflow(depth + 1);
  } catch {
    president.deal(initial, `seed ${depth}`);
  }
}
assert.throws(() => overflow(0), /the engine crashed in an earlier call; load another/);
assert.equal((await reducer("president", { wasm })).create(), initial);
