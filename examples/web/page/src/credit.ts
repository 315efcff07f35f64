// Who played a finished online match: for its result, and in a form that replays, saved records and share links retain.

import type { Look, Published, Server } from "./server.js";
import type { Words } from "./words.js";

/**
 * Returns the record of a published match. Where a bot played for a person, the name says so, and a comment marks each
 * action at which the seat changed hands.
 */
export function credited({ record, seats = [] }: Published, words: Words): Published["record"] {
  const { players } = record.tags;
  const botActions = new Set(seats.flatMap(({ person, botActions }) => (person ? botActions : [])));
  if (botActions.size === 0) return record;
  const hadBot = new Set<number>();
  const comments = record.actions.flatMap(({ type, seat }, action) => {
    const bot = botActions.has(action);
    if (type === "deal" || bot === hadBot.has(seat)) return [];
    if (bot) hadBot.add(seat);
    else hadBot.delete(seat);
    return [{ action, text: (bot ? words.othersAway : words.takesOver)(players[seat] ?? "") }];
  });
  const names = players.map((name, seat) => (seats[seat]?.person && seats[seat].botActions.length > 0 ? words.assisted(name) : name));
  return { ...record, comments, tags: { ...record.tags, players: names } } as Published["record"];
}

/** Reports whether a finished match may list a person who joined only after it ended. Before is the previous event's table. */
export function mayListNewcomer(look: Look, before: Look | undefined): boolean {
  const known = before?.match === look.match ? before.seats : [];
  return look.state === "over" && look.seats.some(({ person, acted }, seat) => person && acted === 0 && !known[seat]?.person);
}

/**
 * Returns a finished match as it was played, using its published record. The server lists the current holders of the seats,
 * which would give a bot's result to a newcomer. If the viewer is a newcomer, the viewpoint becomes a spectator's.
 */
export async function asPlayed(server: Server, look: Look): Promise<Look> {
  const { record, seats: played } = await server.record(look.table, look.match);
  const seats = look.seats.map((guest, seat) => {
    const name = record.tags.players[seat] ?? guest.name;
    const samePerson = guest.person && (played?.[seat]?.person ?? name === guest.name);
    return samePerson ? guest : { name, person: false, here: false };
  });
  if (seats.every(({ person }, seat) => person === look.seats[seat]?.person)) return look;
  const seen = seats[look.seat]?.person === false ? await server.look(look.table) : look;
  if (seen.match !== look.match) return look;
  return { ...seen, seats, sentences: seen.sentences.map(() => "") }; // the sentences name the newcomers too
}
