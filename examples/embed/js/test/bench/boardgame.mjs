// One round of President for boardgame.io, as small and fast as that library allows. A card is 4*rank + suit.

import { INVALID_MOVE } from "boardgame.io/core";
import { CreateGameReducer, InitializeGame, ProcessGameConfig } from "boardgame.io/internal";

const deck = "3 4 5 6 7 8 9 10 V D R A 2".split(" ").flatMap((rank) => [..."cdhs"].map((suit) => rank + suit));
const subsets = [[], [1, 2, 4, 8], [3, 5, 6, 9, 10, 12], [7, 11, 13, 14], [15]];
const beats = (G, rank) => (G.reversed ? rank < G.top[0] >> 2 : rank > G.top[0] >> 2);

function endTurn(G, seat, events) {
  const n = G.hands.length;
  for (let i = 1; i < n; i++) {
    const next = (seat + i) % n;
    if (next !== G.owner && G.hands[next].length > 0 && !G.passed.includes(next)) return events.endTurn({ next: String(next) });
  }
  let leader = G.owner;
  while (G.hands[leader].length === 0) leader = (leader + 1) % n;
  [G.top, G.owner, G.passed] = [null, null, []];
  events.endTurn({ next: String(leader) });
}

const president = (hands) => ({
  name: "president",
  disableUndo: true, // its fastest setting
  setup: () => ({ hands, top: null, owner: null, passed: [], reversed: false, places: [] }),
  moves: {
    play({ G, playerID, events }, cards) {
      const seat = Number(playerID), hand = G.hands[seat], rank = cards[0] >> 2;
      if (cards.length === 0 || !cards.every((card) => card >> 2 === rank && hand.includes(card))) return INVALID_MOVE;
      if (G.top && (cards.length !== G.top.length || !beats(G, rank))) return INVALID_MOVE;
      G.hands[seat] = hand.filter((card) => !cards.includes(card));
      [G.top, G.owner] = [cards, seat];
      if (cards.length === 4) G.reversed = !G.reversed;
      if (G.hands[seat].length === 0) G.places.push(seat);
      if (G.places.length < G.hands.length - 1) endTurn(G, seat, events);
    },
    pass({ G, playerID, events }) {
      if (!G.top) return INVALID_MOVE;
      G.passed.push(Number(playerID));
      endTurn(G, Number(playerID), events);
    },
  },
  endIf: ({ G }) => (G.places.length === G.hands.length - 1 ? { places: G.places } : undefined),
});

/** Lists a seat's moves in the order of the package. */
function enumerate(G, seat) {
  const held = new Array(13).fill(0), moves = [];
  for (const card of G.hands[seat]) held[card >> 2] |= 1 << (card & 3);
  for (let size = G.top?.length ?? 1; size <= (G.top?.length ?? 4); size++) {
    for (let rank = 0; rank < 13; rank++) {
      if (held[rank] === 0 || (G.top && !beats(G, rank))) continue;
      for (const suits of subsets[size]) {
        if (suits & ~held[rank]) continue;
        const cards = [];
        for (let suit = 0; suit < 4; suit++) if ((suits >> suit) & 1) cards.push(4 * rank + suit);
        moves.push({ type: "play", args: [cards] });
      }
    }
  }
  if (G.top) moves.push({ type: "pass", args: [] });
  return moves;
}

/** Returns a function that plays one of the deals to its end with the given choices, and returns the steps and places. */
export function playouts(deals) {
  const hands = deals.map((deal) => deal.map((hand) => hand.map((card) => deck.indexOf(card))));
  const starts = hands.map((dealt) => InitializeGame({ game: ProcessGameConfig(president(dealt)), numPlayers: 4 }));
  const reduce = CreateGameReducer({ game: ProcessGameConfig(president(hands[0])) });
  return (deal, pick) => {
    for (let state = starts[deal], steps = 0; ; steps++) {
      if (state.ctx.gameover) return { steps, places: [...state.ctx.gameover.places] };
      const playerID = state.ctx.currentPlayer;
      const moves = enumerate(state.G, Number(playerID));
      const { type, args } = moves[pick(moves.length)];
      state = reduce(state, { type: "MAKE_MOVE", payload: { type, args, playerID } });
    }
  };
}
