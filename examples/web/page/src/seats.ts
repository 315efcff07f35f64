// The seats that a person has at tables on a server, to come back to.

import { type Child, h } from "./dom.js";
import { type Look, type Server, ServerError } from "./server.js";
import { forget, kept, recall, remember } from "./store.js";
import type { Words } from "./words.js";

/** Where the browser keeps the token of each. */
const place = "cardverse seat ";

export function tokenOf(table: string): string {
  return recall(place + table) ?? "";
}

export function keepSeat(table: string, token: string): void {
  remember(place + table, token);
}

/** Returns the table of a seat. What no server knows any more is forgotten. */
async function find(server: Server, name: string): Promise<readonly Look[]> {
  const table = name.slice(place.length);
  try {
    const look = await server.look(table, tokenOf(table));
    // A frozen table reports seat -1 for a guest who joined after the log entry that froze it.
    if (look.seat >= 0 || look.frozen) return [look];
  } catch (error) {
    if (!(error instanceof ServerError && error.code === "no_such_table")) return []; // it may answer later
  }
  forget(name);
  return [];
}

/** Returns the tables where the person has a seat, the newest first. One where a match is over and nobody waits is no reason to come back. */
export async function ownTables(server: Server): Promise<readonly Look[]> {
  const looks = await Promise.all(kept(place).map((name) => find(server, name)));
  const waits = ({ state, seats, seat, frozen }: Look) => frozen || state !== "over" || seats.some(({ person, here, connected }, other) => other !== seat && person && (connected ?? here));
  return looks.flat().filter(waits).sort((a, b) => b.at - a.at);
}

/** Leads back to them. */
export function drawOwnTables(words: Words, tables: readonly Look[], visit: (address: string) => void): Child {
  return tables.length > 0 && h("section", { key: "own", class: "kept", "aria-label": words.backToTable }, h("ul", null, tables.map(({ table, options, seats, seat, state, frozen }) => {
    const others = seats.filter(({ person }, other) => person && other !== seat).map(({ name }) => name).join(", ");
    return h("li", { key: table },
      h("p", null, h("b", null, words.games[options.game]), " ", others && words.against(others),
        !frozen && h("small", null, state === "waiting" ? words.waitPeople : state === "playing" && !seats[seat]!.here && words.away)),
      h("button", { type: "button", class: "main", onclick: () => visit(`#${table}`) }, words.backToTable));
  })));
}
