// Who played a published match, in a form that replays, saved records and share links retain.

import type { Published } from "./server.js";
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
