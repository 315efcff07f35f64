// The process must wait for each response, and then exit although the worker is never closed.

import { start } from "cardverse-rules";

const engine = await start({ worker: true });
for (const game of ["core7", "president"]) {
  const seats = new Proxy(Array(game === "core7" ? 2 : 3).fill("hard"), {}); // each runtime refuses to clone it in its own way
  const match = await engine.open({ game, seats });
  console.log((await match.run()).waits);
}
