// Keeps the files of the page, so that the next visit is quick and needs no network. Only the page itself is asked for each
// time, for it names the version of the others.

import { version, versioned } from "./files.js";

const worker = self as unknown as ServiceWorkerGlobalScope;

const page = new URL("./", location.href).href;
const assets = ["icon.svg", "manifest.json", "reload.js", ...["main.js", "worker.js", "style.css", "engine.bin"].map(versioned)].map((file) => new URL(file, page).href);
const files = [page, ...assets];
const store = "cardverse";

worker.addEventListener("install", (event) => {
  event.waitUntil(install());
});

/**
 * Stores this version. During an upgrade, a response can come from a server with another one. The installation then fails,
 * which leaves the previous version intact, and the next visit tries again.
 */
async function install(): Promise<void> {
  const response = await fetch(page, { cache: "reload" });
  if (!response.ok || !(await response.clone().text()).includes(version)) throw new Error(`the server's page is not of version ${version}`);
  const cache = await caches.open(store);
  await cache.addAll(assets);
  await cache.put(page, response);
  await worker.skipWaiting();
}

worker.addEventListener("activate", (event) => {
  event.waitUntil(caches.open(store).then(async (cache) => {
    for (const { url } of await cache.keys()) if (!files.includes(url)) await cache.delete(url); // of an older version
  }));
});

worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const address = request.url.split("#")[0]!;
  if (address === page) event.respondWith(newest(request));
  else if (files.includes(address)) event.respondWith(caches.match(address).then((file) => file ?? fetch(request)));
});

/** The page as the server has it, or the last one if there is no answer soon. */
async function newest(request: Request): Promise<Response> {
  const kept = caches.match(page);
  const fresh = fetch(request);
  const late = new Promise((resolve) => setTimeout(resolve, 2000));
  const first = await Promise.race([fresh.catch(() => undefined), late.then(() => kept)]);
  return first?.ok ? first : ((await kept) ?? fresh);
}
