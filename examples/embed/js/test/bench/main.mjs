// Runs measure.mjs in Node.js and in Chromium: node main.mjs DIR, where DIR/js is the package.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";

const dir = process.argv[2];
const head = (title) => `\n| ${title} | µs | baseline, µs | ratio |\n| --- | --: | --: | --: |`;
await build({
  entryPoints: [fileURLToPath(new URL("measure.mjs", import.meta.url))], outfile: join(dir, "measure.mjs"), bundle: true, format: "esm",
  define: { "process.env.NODE_ENV": '"production"' }, // boardgame.io then skips its serializability checks
});

const load = (path) => import(pathToFileURL(join(dir, path)));
const cpu = () => Object.values(process.cpuUsage()).reduce((user, system) => user + system);
console.log(head(`Node.js ${process.version}`));
console.log(await (await load("measure.mjs")).measure(await load("js/index.js"), await load("js/plain.js"), cpu));

// A page has no CPU clock, so these are elapsed times.
const page = `<script type="module">
  import { measure } from "./measure.mjs";
  import * as engine from "./js/index.js";
  import * as plain from "./js/plain.js";
  fetch("/", { method: "POST", body: await measure(engine, plain, () => 1000 * performance.now()).catch(String) });
</script>`;
const server = createServer(async (request, response) => {
  const type = { js: "text/javascript", mjs: "text/javascript", wasm: "application/wasm" }[request.url.split(".").at(-1)];
  if (request.method === "POST") server.emit("rows", await text(request));
  response.setHeader("Content-Type", type ?? "text/html");
  response.end(type ? readFileSync(join(dir, request.url)) : page);
});
await once(server.listen(0, "127.0.0.1"), "listening");
const browser = spawn("chromium", [
  "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
  "--disable-sync", `--user-data-dir=${join(dir, "profile")}`, ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
  `http://127.0.0.1:${server.address().port}/`,
], { stdio: "ignore", detached: true }); // so that its processes are a group
console.log(`${head("Chromium")}\n${(await once(server, "rows"))[0]}`);
process.kill(-browser.pid, "SIGKILL");
await once(browser, "exit");
process.exit();
