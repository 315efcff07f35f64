// Requests that cross a port: from a reactive framework, from several clients, and to a worker that is still starting.

import assert from "node:assert/strict";
import { randomFillSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

// A program may have seeded Math.random for its deals, so neither the import nor a port may draw from it.
const { random } = Math;
Math.random = () => assert.fail("the package drew from Math.random");
const { connect, serve, start } = await import("cardverse-rules");
const require = createRequire(import.meta.url);

/** Wraps an object and its contents in proxies, as Vue's ref does. */
const reactive = (value) => (value && typeof value === "object" ? new Proxy(value, { get: (target, key) => reactive(target[key]) }) : value);

// The recipe in index.d.ts must listen at once, because a browser's worker drops a message that has no listener.
const { port1, port2 } = new MessageChannel();
port2.setMaxListeners(Infinity); // each client adds a listener, and Node.js warns of more than ten
const requests = [];
port1.addEventListener("message", ({ data }) => requests.push(data.request));
const [recipe] = /const engine = .*serve\(.*self\);/s.exec(readFileSync("node_modules/cardverse-rules/index.d.ts", "utf8"));
const served = new Function("start", "serve", "self", `${recipe.replaceAll("*", "")} return engine;`)(start, serve, port1);

/** Loads another copy of the package. */
function loadCopy() {
  for (const path of Object.keys(require.cache)) delete require.cache[path];
  return require("cardverse-rules");
}

async function assertSeparateResponses(engines) {
  const matches = await Promise.all(engines.map((engine) => engine.open({ game: "core7", seats: ["person", "easy"] })));
  assert.equal(new Set(matches.map(({ number }) => number)).size, engines.length);
}

// Each client gets its own responses, even if it uses another copy of the package, and even in a runtime without crypto.
const clients = [connect(port2), connect(port2), loadCopy().connect(port2)];
await assertSeparateResponses(clients);
const cryptoProperty = Object.getOwnPropertyDescriptor(globalThis, "crypto");
delete globalThis.crypto;
await assertSeparateResponses(Array.from({ length: 5 }, () => loadCopy().connect(port2)));
// A polyfill may accept only bytes, and return nothing.
globalThis.crypto = {
  getRandomValues(bytes) {
    assert.ok(bytes instanceof Uint8Array);
    randomFillSync(bytes);
  },
};
await assertSeparateResponses([loadCopy().connect(port2), loadCopy().connect(port2)]);
// A mock may return new bytes, and leave its argument unchanged.
globalThis.crypto = { getRandomValues: (bytes) => randomFillSync(bytes.slice()) };
await assertSeparateResponses([loadCopy().connect(port2), loadCopy().connect(port2)]);
Object.defineProperty(globalThis, "crypto", cryptoProperty);
Math.random = random; // match.run draws its task name from Math.random

const cloneable = { v: 1, type: "about", absent: undefined, bytes: Uint8Array.of(1), date: new Date(0) };
await clients[0].call(cloneable);
assert.deepEqual(requests.at(-1), cloneable);

for (const engine of [clients[0], await start({ worker: true })]) {
  const match = await engine.open({ game: "president", seats: reactive(["person", "easy", "easy"]) });
  await match.run();
  const { view, made } = reactive(await match.seat(0).view());
  assert.equal((await match.seat(0).act(view.legal[0], made)).type, "acted");
  engine.close();
}
(await served).close();
port1.close();
