// Measures the package: its size, how long it takes to load, and how fast it answers and thinks.

import { readFileSync } from "node:fs";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { start } from "cardverse-rules";

const kilobytes = (data) => `${Math.round(data.length / 1000)} KB`;
const wasm = readFileSync(new URL(import.meta.resolve("cardverse-rules/engine.wasm")));
console.log(`engine.wasm: ${kilobytes(wasm)}, ${kilobytes(gzipSync(wasm, { level: 9 }))} with gzip, ` +
  `${kilobytes(brotliCompressSync(wasm, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }))} with brotli`);

/** The time of one call in milliseconds: the median of some runs. */
async function time(runs, calls, call) {
  const times = [];
  for (let run = 0; run < runs; run++) {
    const begin = performance.now();
    for (let i = 0; i < calls; i++) await call(i);
    times.push((performance.now() - begin) / calls);
  }
  return times.sort((a, b) => a - b)[runs >> 1];
}

console.log(`start: ${(await time(5, 1, start)).toFixed(0)} ms`);
const engine = await start();
for (const [where, e] of [["in this thread", engine], ["in a worker", await start({ worker: true })]]) {
  const match = await e.open({ game: "president", seats: ["person", "hard", "hard", "hard"], seed: "1" });
  await match.run();
  const view = await time(9, 500, () => match.seat(0).view());
  console.log(`a view of President, ${where}: ${view.toFixed(3)} ms, ${Math.round(1000 / view)} calls a second`);
  if (e !== engine) e.close();
}

// A round of four Experts. The seed decides all of it, so it is the same on every platform.
const match = await engine.open({ game: "president", seats: ["expert", "expert", "expert", "expert"], seed: "1" });
const begin = performance.now();
const { actions } = await match.run();
console.log(`Expert: ${((performance.now() - begin) / actions).toFixed(0)} ms a decision`);
console.log((await match.record()).text);
