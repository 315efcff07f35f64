// President, ported from the numbered clauses of the rules and the README of the conformance vectors. A state is a
// plain object that nobody changes; actions, views and observations are the JSON documents.

import { fault } from './fault.mjs';
import { nameOf } from './json.mjs';
import { cutAction, cutFields, halfWidth, number, same, skip, trimEnd } from './text.mjs';

export const clauses = { P: 27, H: 6 };

const ranks = ['3', '4', '5', '6', '7', '8', '9', '10', 'V', 'D', 'R', 'A', '2']; // P2, P6
const suits = ['c', 'd', 'h', 's']; // P23: spades are the best
const deck = ranks.flatMap((rank) => suits.map((suit) => rank + suit)); // the best card last
const order = new Map(deck.map((card, i) => [card, i]));
const rankOf = (card) => order.get(card) >> 2;
const ranges = [0, 1, 2, 3, 4, 5, 6].map((n) => [0, 1, 2, 3, 4, 5].slice(0, n));
const range = (n) => ranges[n]; // of seats; shared, so it must not reach a caller

// merged returns a sorted list with more cards. Array's sort is slow on short lists.
function merged(list, cards) {
  const all = list.slice();
  for (const card of cards) {
    let i = all.length;
    for (const place = order.get(card); i > 0 && order.get(all[i - 1]) > place; i--) all[i] = all[i - 1];
    all[i] = card;
  }
  return all;
}

export const sorted = (cards) => merged([], cards);
const leaders = ['last', 'president', 'seat0'];

// The values of the house rules, in the order in which they are written. The first one is the rule of the sheet, which is
// left out; enders is a list of any ranks.
const house = {
  opener: ['seat0', '3c'],
  reenter: [false, true],
  equal: ['never', 'answers', 'skips'],
  enders: ranks,
  penalty: [false, true],
  exchange: ['two', 'one', 'none'],
};

export const seats = (rules) => [...Array(rules.players).keys()];
export const viewers = (rules) => [...seats(rules), -1];
export const chance = -2;

// start begins a match. A text is the code of the reason why there is none. The rules must be a whole document:
// unlike the reducers' create, start fills in no defaults, so omitting revolution turns it off.
export function start(rules) {
  if (rules.players < 3 || rules.players > 6) return 'player_count'; // P1
  if (rules.rounds < 1 || rules.rounds > 1000) return 'round_count'; // P21
  if (!leaders.includes(rules.leader)) return 'unknown_leader'; // P5
  for (const [name, known] of Object.entries(house)) {
    const values = [rules[name] ?? []].flat();
    if (!values.every((value) => known.includes(value))) return 'unknown_' + name; // H1, H3, H4, H6
  }
  const each = (value) => seats(rules).map(() => value);
  return {
    rules,
    phase: 'dealing',
    round: 0,
    dealt: 0,
    hands: each([]),
    shown: each([]),
    top: null,
    turn: null,
    passed: [],
    skipped: null,
    reversed: false,
    places: [], // the seats from the first place on, free for a place that is free while a worse one is taken
    before: [],
    points: each(0),
    exchange: [],
  };
}

const handSize = (rules, seat) => Math.floor(52 / rules.players) + (seat < 52 % rules.players ? 1 : 0); // P3
const holds = (s, seat) => s.hands[seat].length > 0;
const after = (s, seat) => range(s.rules.players - 1).map((i) => (seat + 1 + i) % s.rules.players);
const exchangeOf = (s, seat) => s.exchange.find((x) => x.giver === seat || x.taker === seat);

const free = -1;

// ---- house rules: what each one changes is decided in one function

// opener gives the card that the first set of the match has to contain, and whose holder plays it; null if seat 0 leads
// with any set (H1).
function opener(s) {
  const first = s.round === 1 && s.shown.every((cards) => cards.length === 0);
  return first && s.rules.opener === '3c' ? '3c' : null;
}

// lasting tells whether a pass holds until the trick ends, and not only until the next set is played (H2).
const lasting = (s) => !s.rules.reenter;

// equal tells what cards do that have the rank of the last set: they are 'never' played, or it 'answers', or 'skips' a
// seat as well. It gives null for others (H3).
function equal(s, cards) {
  if (!s.top || rankOf(cards[0]) !== rankOf(s.top.cards[0])) return null;
  return s.rules.equal ?? 'never';
}

// ends tells whether a set ends the trick at once (H4).
const ends = (s, cards) => (s.rules.enders ?? []).includes(ranks[rankOf(cards[0])]);

// placeFor gives the place, from 0, of a seat whose last cards these are: the best that is free (P17), or the worst one
// for the highest rank, in the order before the set is played, and for ranks that end the trick (H5).
function placeFor(s, cards) {
  const highest = s.reversed ? '3' : '2';
  const worst = s.rules.penalty && (ranks[rankOf(cards[0])] === highest || ends(s, cards));
  const places = range(s.rules.players).filter((i) => (s.places[i] ?? free) === free);
  return worst ? places.at(-1) : places[0];
}

// gifts lists who gives how many cards to whom, by the places of the round before (P22, H6).
function gifts({ rules, before }) {
  const [first, second] = before;
  const last = before.at(-1);
  if (rules.exchange === 'none') return [];
  if (rules.exchange === 'one') return [[last, first, 1]];
  return [[last, first, 2], ...(rules.players >= 4 ? [[before.at(-2), second, 1]] : [])];
}

// ---- actions

export function pending(s) {
  switch (s.phase) {
    case 'dealing':
      return [chance]; // P3
    case 'returning':
      return range(s.rules.players).filter((seat) => owes(s, seat)); // P24
    case 'playing':
      return [s.turn];
  }
  return [];
}

const owes = (s, seat) => s.exchange.some((x) => x.taker === seat && x.back.length === 0);

// higher tells whether rank a is higher than rank b in the order in force (P6, P13).
const higher = (s, a, b) => (s.reversed ? a < b : a > b);

// check gives the code of the first reason against an action, '' if it is legal.
export function check(s, a) {
  if (s.phase === 'over') return 'match_over'; // P21
  if (!range(s.rules.players).includes(a.seat)) return 'no_such_seat'; // P1
  const cards = a.cards ?? [];
  const unknown = cards.some((card) => !order.has(card)); // P2
  const missing = () => cards.some((card) => !s.hands[a.seat].includes(card));
  switch (a.type) {
    case 'deal': // P3
      if (s.phase !== 'dealing') return 'no_deal_due';
      if (a.seat !== s.dealt) return 'deal_order';
      if (unknown) return 'not_cards';
      if (cards.length !== handSize(s.rules, a.seat)) return 'hand_size';
      return s.dealt > 0 && s.hands.some((hand) => cards.some((card) => hand.includes(card)))
        ? 'already_dealt'
        : '';
    case 'return': {
      // P24
      if (s.phase === 'dealing') return 'still_dealing';
      if (s.phase === 'playing') return 'no_return_due';
      if (!owes(s, a.seat))
        return s.exchange.some((x) => x.taker === a.seat) ? 'already_returned' : 'not_returner';
      if (unknown) return 'not_cards';
      const due = exchangeOf(s, a.seat).gift.length;
      if (cards.length !== due && s.rules.exchange !== 'one') return 'return_size';
      if (missing()) return 'not_held';
      return cards.length === due ? '' : 'return_one'; // H6
    }
    case 'play':
    case 'pass':
      if (s.phase === 'dealing') return 'still_dealing'; // P3
      if (s.phase === 'returning') return 'still_returning'; // P24
      if (s.turn !== a.seat) {
        if (!holds(s, a.seat)) return 'gone_out'; // P17
        return lasting(s) && s.passed.includes(a.seat) ? 'already_passed' : 'not_your_turn'; // P9, P8
      }
      if (a.type === 'pass') return s.top ? '' : 'leader_passes'; // P7, P8
      if (unknown) return 'not_cards';
      if (cards.length === 0) return 'no_cards'; // P7
      if (cards.some((card) => rankOf(card) !== rankOf(cards[0]))) return 'mixed_ranks'; // P7
      if (s.top && cards.length !== s.top.cards.length) return 'wrong_count'; // P8
      if (missing()) return 'not_held';
      if (!s.top) return opener(s) && !cards.includes(opener(s)) ? 'opening_set' : ''; // H1
      if (equal(s, cards)) return equal(s, cards) === 'never' ? 'equal_rank' : ''; // P8, H3
      return higher(s, rankOf(cards[0]), rankOf(s.top.cards[0])) ? '' : 'too_low'; // P8
  }
  return 'no_such_action';
}

// copy returns a state that apply may change. Lists of cards are replaced and never changed, so the states can share
// them. Naming each field is faster than spreading the state.
function copy({ rules, phase, round, dealt, hands, shown, top, turn, passed, skipped, reversed, places, before, points, exchange }) {
  hands = hands.slice();
  shown = shown.slice();
  places = places.slice();
  points = points.slice();
  exchange = exchange.map((x) => ({ ...x }));
  return { rules, phase, round, dealt, hands, shown, top, turn, passed, skipped, reversed, places, before, points, exchange };
}

// apply carries out a legal action.
export function apply(state, a) {
  const s = copy(state);
  const events = [];
  const cards = sorted(a.cards ?? []);
  switch (a.type) {
    case 'deal':
      events.push({ type: 'dealt', seat: a.seat, cards });
      deal(s, a.seat, cards, events);
      break;
    case 'return': {
      const x = exchangeOf(s, a.seat);
      x.back = cards;
      move(s, cards, x.taker, x.giver); // P24: at once
      events.push({ type: 'returned', seat: x.taker, to: x.giver, cards });
      if (pending(s).length === 0) begin(s, firstLeader(s), events);
      break;
    }
    case 'play':
      play(s, a.seat, cards, events);
      break;
    case 'pass': // P9
      s.passed = [...s.passed, a.seat].sort();
      events.push({ type: 'passed', seat: a.seat });
      follow(s, a.seat, events);
  }
  return { state: s, events };
}

function deal(s, seat, cards, events) {
  // P3
  if (s.dealt === 0) {
    // the first hand of a round
    s.round++;
    s.before = s.places;
    s.places = [];
    s.exchange = [];
    s.hands = s.hands.map(() => []);
    s.shown = s.shown.map(() => []);
  }
  s.hands[seat] = cards;
  s.dealt++;
  if (s.dealt < s.rules.players) return;
  s.dealt = 0;
  if (s.round === 1) {
    const holder = s.hands.findIndex((hand) => hand.includes(opener(s)));
    return begin(s, opener(s) ? holder : 0, events); // P4, H1
  }
  s.phase = 'returning';
  for (const [giver, taker, n] of gifts(s)) give(s, giver, taker, n, events); // P22
  if (s.exchange.length === 0) begin(s, firstLeader(s), events); // H6
}

function give(s, giver, taker, n, events) {
  // P22, P23
  const gift = s.hands[giver].slice(-n);
  move(s, gift, giver, taker);
  s.exchange.push({ giver, taker, gift, back: [] });
  events.push({ type: 'gave', seat: giver, to: taker, cards: gift });
}

function move(s, cards, from, to) {
  s.hands[from] = s.hands[from].filter((card) => !cards.includes(card));
  s.hands[to] = merged(s.hands[to], cards);
}

function firstLeader(s) {
  // P5
  if (s.rules.leader === 'seat0') return 0;
  return s.rules.leader === 'president' ? s.before[0] : s.before.at(-1);
}

function begin(s, leader, events) {
  s.phase = 'playing';
  s.turn = leader;
  events.push({ type: 'began', seat: leader, round: s.round });
}

function play(s, seat, cards, events) {
  // P7, P8
  s.hands[seat] = s.hands[seat].filter((card) => !cards.includes(card));
  s.shown[seat] = merged(s.shown[seat], cards);
  const skips = equal(s, cards) === 'skips';
  const place = placeFor(s, cards);
  s.top = { seat, cards };
  s.skipped = null;
  if (!lasting(s)) s.passed = [];
  events.push({ type: 'played', seat, cards });
  if (cards.length === 4 && s.rules.revolution) {
    // P13, P14, P16
    s.reversed = !s.reversed;
    events.push({ type: 'revolution', seat, reversed: s.reversed });
  }
  if (!holds(s, seat)) {
    // P17
    take(s, place, seat);
    events.push({ type: 'went_out', seat, place: place + 1 });
    if (range(s.rules.players).filter((other) => holds(s, other)).length === 1) return endRound(s, events); // P18
  }
  if (ends(s, cards)) return endTrick(s, { cards }, events); // H4
  const next = skips ? left(s, seat)[0] : undefined;
  if (next !== undefined) {
    // H3
    s.skipped = next;
    events.push({ type: 'skipped', seat: next });
  }
  follow(s, seat, events);
}

function take(s, place, seat) {
  while (s.places.length <= place) s.places.push(free);
  s.places[place] = seat;
}

// left lists who is left to answer the last set, from the next seat on.
function left(s, seat) {
  const out = [s.top.seat, s.skipped, ...s.passed];
  return after(s, seat).filter((next) => holds(s, next) && !out.includes(next));
}

function follow(s, seat, events) {
  // P8 to P12
  const [next] = left(s, seat);
  if (next === undefined) endTrick(s, {}, events);
  else s.turn = next;
}

// endTrick ends the trick, and tells the set whose rank did it, if one did.
function endTrick(s, by, events) {
  const { seat } = s.top;
  s.turn = [seat, ...after(s, seat)].find((next) => holds(s, next)); // P10, P11
  clear(s);
  events.push({ type: 'trick_ended', seat, to: s.turn, ...by });
}

function clear(s) {
  s.top = null;
  s.passed = [];
  s.skipped = null;
}

function endRound(s, events) {
  // P18
  const last = range(s.rules.players).find((seat) => holds(s, seat));
  take(s, range(s.rules.players).find((i) => (s.places[i] ?? free) === free), last);
  s.places.forEach((seat, i) => {
    s.points[seat] += s.rules.players - i;
  }); // P20
  clear(s);
  s.turn = null;
  s.reversed = false; // P15
  s.phase = s.round === s.rules.rounds ? 'over' : 'dealing'; // P21
  events.push({ type: 'round_ended', round: s.round, places: [...s.places] });
  if (s.phase === 'over') events.push({ type: 'ended', result: result(s) });
}

// finish ends the match early. It returns null unless the match is between rounds (P21).
export function finish(s) {
  if (s.phase !== 'dealing' || s.dealt > 0 || s.round === 0) return null;
  const state = { ...s, phase: 'over', rules: { ...s.rules, rounds: s.round } };
  return { state, events: [{ type: 'ended', result: result(state) }] };
}

function roleOf(place, players) {
  // P19
  if (place === 1) return 'president';
  if (place === 2) return 'vice-president';
  if (place === players - 1) return 'vice-ass';
  return place === players ? 'ass' : 'neutral';
}

function roles(s) {
  // by the last round that has ended
  const ended = s.phase === 'over' || (s.phase === 'dealing' && s.dealt === 0) ? s.places : s.before;
  return range(s.rules.players).map((seat) => (ended.length ? roleOf(ended.indexOf(seat) + 1, s.rules.players) : 'none'));
}

// result says how the match ended, null while it goes on.
export function result(s) {
  if (s.phase !== 'over') return null;
  const standings = s.points.map((n) => 1 + s.points.filter((m) => m > n).length); // P21
  return { by: 'P21', places: s.places, roles: roles(s), points: s.points, standings };
}

// choices lists the ways to choose n of a list, those with its first items first.
function choices(list, n) {
  if (n === 1) return list.map((item) => [item]);
  if (n === list.length) return [list.slice()];
  return list.flatMap((item, i) => choices(list.slice(i + 1), n - 1).map((rest) => [item, ...rest]));
}

// legal lists the actions of a seat in their order.
export function legal(s, seat) {
  if (seat === chance || !pending(s).includes(seat)) return []; // deals are too many to list
  const hand = s.hands[seat];
  if (s.phase === 'returning') {
    return choices(hand, exchangeOf(s, seat).gift.length).map((cards) => ({ type: 'return', seat, cards }));
  }
  const list = [];
  const byRank = []; // the hand is sorted
  const top = s.top && rankOf(s.top.cards[0]);
  let last;
  for (const card of hand) {
    const rank = rankOf(card);
    if (s.top && higher(s, top, rank)) continue;
    if (rank === last) byRank.at(-1).push(card);
    else byRank.push([card]);
    last = rank;
  }
  for (const size of s.top ? [s.top.cards.length] : [1, 2, 3, 4]) {
    for (const same of byRank) {
      if (same.length < size) continue;
      // of sets of one rank the one whose highest card that the other lacks is lower comes first
      const sets = choices(same.slice().reverse(), size).reverse();
      for (const cards of sets) list.push({ type: 'play', seat, cards: cards.reverse() });
    }
  }
  if (s.top) list.push({ type: 'pass', seat });
  return list.filter((a) => check(s, a) === '');
}

// plays gives the short list: of actions that differ in suits only, the one with the lowest suits.
export function plays(s, seat) {
  const hand = s.hands[seat] ?? [];
  const lowest = (cards) =>
    cards.every((card) =>
      hand.every(
        (other) =>
          rankOf(other) !== rankOf(card) || cards.includes(other) || deck.indexOf(other) > deck.indexOf(card),
      ),
    );
  return legal(s, seat).filter((a) => lowest(a.cards ?? []));
}

// view gives what a seat may know (P26, P27); -1 is a spectator.
export function view(s, seat) {
  const own = range(s.rules.players).includes(seat);
  const x = own && exchangeOf(s, seat);
  const end = result(s);
  const gives = x && x.giver === seat;
  const best = s.places.includes(free) ? s.places.slice(0, s.places.indexOf(free)) : s.places;
  const worst = s.places.slice(best.length).filter((other) => other !== free).reverse(); // H5: the last place first
  return {
    v: 1,
    game: 'president',
    rules: s.rules,
    seat,
    phase: s.phase,
    round: s.round,
    hand: own ? s.hands[seat] : [],
    counts: s.hands.map((hand) => hand.length),
    shown: s.shown,
    ...(s.top ? { top: s.top } : {}),
    ...(s.phase === 'playing' ? { turn: s.turn } : {}),
    passed: s.passed,
    ...(s.skipped === null ? {} : { skipped: s.skipped }),
    reversed: s.reversed,
    places: best,
    ...(worst.length > 0 ? { worst } : {}),
    previous: s.before,
    roles: roles(s),
    points: s.points,
    ...(x ? { partner: gives ? x.taker : x.giver } : {}),
    gave: x ? (gives ? x.gift : x.back) : [],
    got: x ? (gives ? x.back : x.gift) : [],
    pending: pending(s),
    ...(end ? { result: end } : {}),
    legal: own ? plays(s, seat) : [],
  };
}

// checkView is check for a client that has only a view, and may ask only about its own actions (P27).
export function checkView(v, a) {
  return v.seat < 0 || asker(a) !== v.seat ? 'not_your_seat' : check(ownState(v), a);
}

// ownState returns the part of a state that check reads for the viewer's actions. Only the viewer holds cards in it.
function ownState(v) {
  const hands = v.counts.map((_, seat) => (seat === v.seat ? v.hand : []));
  const takes = gifts({ rules: v.rules, before: v.previous }).some(([, taker]) => taker === v.seat);
  const exchange = takes ? [{ giver: v.partner, taker: v.seat, gift: v.got, back: v.gave }] : [];
  return { ...v, hands, exchange };
}

// observe gives what a seat learns of an event (P26, P27).
export function observe(event, seat) {
  const o = { v: 1, ...event };
  if (!event.cards) return o;
  o.count = event.cards.length;
  const knows = { dealt: [event.seat], gave: [event.seat, event.to], returned: [event.seat, event.to] }[
    event.type
  ];
  if (knows && !knows.includes(seat)) delete o.cards;
  return o;
}

// asker gives the seat that acts.
export const asker = (a) => (a.type === 'deal' ? chance : a.seat);

// nextDeal describes the hand that is due, or returns null.
export function nextDeal(s) {
  if (s.phase !== 'dealing') return null;
  const undealt = deck.filter((card) => s.dealt === 0 || !s.hands.some((hand) => hand.includes(card)));
  return { seat: s.dealt, size: handSize(s.rules, s.dealt), undealt };
}

// shuffled deals the coming round; pick gives a number from 0 to n-1.
export function shuffled(s, pick) {
  if (s.phase !== 'dealing') return [];
  const rest = nextDeal(s).undealt;
  for (let i = rest.length - 1; i > 0; i--) {
    const j = pick(i + 1);
    [rest[i], rest[j]] = [rest[j], rest[i]];
  }
  return range(s.rules.players)
    .slice(s.dealt)
    .map((seat) => ({ type: 'deal', seat, cards: sorted(rest.splice(0, handSize(s.rules, seat))) }));
}

// ---- text

// joined is Array's join, which is slow on short lists.
function joined(items, gap) {
  let all = '';
  for (let i = 0; i < items.length; i++) all += i > 0 ? gap + items[i] : items[i];
  return all;
}

function text(cards) {
  let all = '';
  for (const card of cards) all += card;
  return all || '-';
}

const list = (numbers) => joined(numbers, '') || '-';

export function rulesText(r) {
  let all = `${r.players}x${r.rounds}${r.revolution ? '+' : '-'}${r.leader}`;
  for (const name in house) {
    if (name in r) all += ',' + name + (r[name] === true ? '' : '=' + [r[name]].flat().join(''));
  }
  return all;
}

export function notation(s) {
  const fields = [
    'president/1',
    rulesText(s.rules),
    `${s.round}:${s.phase}`,
    joined(s.hands.map(text), '/'),
    s.shown.some((cards) => cards.length > 0) ? joined(s.shown.map(text), '/') : '-',
    s.top ? `${s.top.seat}=${text(s.top.cards)}` : '-',
    s.turn ?? '-',
    list(s.skipped === null ? s.passed : [...s.passed, 'x', s.skipped]),
    s.reversed ? 'r' : 'n',
    list(s.places.map((seat) => (seat === free ? '.' : seat))),
    list(s.before),
    joined(s.points, '/'),
    s.exchange.map((x) => text(x.gift) + '>' + text(x.back)).join(',') || '-',
  ];
  return joined(fields, ' ');
}

export const revision = '1.1.0'; // of the default rules
export const revisions = [revision];
export const revisionOf = () => revision; // the oldest that can express the rules
export const actionText = (a) => `${a.seat}:${a.type}` + (a.type === 'pass' ? '' : '=' + text(sorted(a.cards)));

// ---- reading, with json.mjs and text.mjs

export const gameName = 'president';
export const recordOrder = ['rules', 'tags']; // in which a record is read
export const playersOf = (rules) => rules.players;

// mostActions counts the deal, a play and the passes on it for each card, and what is returned (P3, P7, P9, P24). With
// house rules everybody may pass on each play but the last.
export function mostActions(rules) {
  const { players: n, rounds } = rules;
  const returns = gifts({ rules, before: range(n) }).length;
  const played = Object.keys(house).some((name) => name in rules)
    ? 51 + 50 * (n - 1)
    : 50 + ((n - 1) * (106 - 3 * n)) / 2;
  return rounds * (n + played + returns) - returns;
}

export function readRules(o) {
  const rules = {
    players: o.int('players', 3, 6),
    rounds: o.int('rounds', 1, 1000),
    revolution: o.bool('revolution'),
    leader: o.name('leader', leaders),
  };
  for (const [name, values] of Object.entries(house)) if (o.has(name)) set(rules, name, readOption(o, name, values));
  return rules;
}

function readOption(o, name, values) {
  if (name !== 'enders') return values.includes(true) ? o.bool(name) : o.name(name, values);
  const enders = [];
  for (const node of o.list(name)) add(enders, nameOf(node, ranks), node.at);
  return enders;
}

// set sets a house rule, unless it is as the sheet has it.
function set(rules, name, value) {
  if (name === 'enders') value = value.length > 0 && ranks.filter((rank) => value.includes(rank));
  if (value && value !== house[name][0]) rules[name] = value;
}

const types = ['deal', 'play', 'pass', 'return'];

export function readAction(o) {
  const seat = o.int('seat', 0, 14);
  const type = o.name('type', types);
  if (type === 'pass') {
    o.without('cards');
    return { type, seat };
  }
  const cards = [];
  for (const node of o.list('cards')) add(cards, nameOf(node, deck), node.at);
  return { type, seat, cards: sorted(cards) };
}

// add adds a card, or a rank.
function add(list, item, at) {
  if (list.includes(item)) throw fault('card_twice', at);
  list.push(item);
}

// Text has ranks of another language, and signs of suits, as well.
const rankNames = { J: 'V', Q: 'D', K: 'R', T: '10', '🔟': '10' };
const suitSigns = { '♣': 'c', '♧': 'c', '♦': 'd', '♢': 'd', '♥': 'h', '♡': 'h', '❤': 'h', '♠': 's', '♤': 's' };

// cutChar returns the character at an index, with full-width forms as ASCII, and the index after any
// variation selector and emoji keycap.
function cutChar(word, i) {
  const [all, char] = /^(.?)[\ufe0e\ufe0f]?\u20e3?/su.exec(word.slice(i, i + 4));
  return [halfWidth(char), i + all.length];
}

// cutRank reads the rank at a place of a word, and gives the place behind it as well.
function cutRank(word, i, at) {
  const [char, end] = cutChar(word, i);
  const [next, nextEnd] = cutChar(word, end);
  if (char + next === '10') return ['10', nextEnd];
  const letter = char.toUpperCase();
  const rank = rankNames[letter] ?? letter;
  if (!ranks.includes(rank)) throw fault('unknown_value', at + i);
  return [rank, end];
}

function parseRanks(word, at) {
  if (trimEnd(word.slice(skip(word, 0))) === '-') return [];
  const list = [];
  for (let i = skip(word, 0); i < word.length;) {
    const [rank, place] = cutRank(word, i, at);
    add(list, rank, at + i);
    i = skip(word, place);
    if (i === word.length) return list;
    if (word[i] === ',') i = skip(word, i + 1);
  }
  throw fault('unexpected_end', at + word.length);
}

function isRanks(word) {
  try {
    parseRanks(word, 0);
    return true;
  } catch {
    return false;
  }
}

// splitOptions splits house rules, each preceded by a comma. Ranks after enders=, as in enders=8,2, are part of it.
function splitOptions(options) {
  const parts = [];
  for (const part of options.split(',').slice(1)) {
    const continues = /^\s*enders=/i.test(parts.at(-1) ?? '') && isRanks(part);
    parts.push(continues ? `${parts.pop()},${part}` : part);
  }
  return parts;
}

function parseCards(word, at = 0) {
  if (word === '-') return [];
  if (word === '') throw fault('unexpected_end', at);
  const cards = [];
  for (let i = 0; i < word.length;) {
    const [rank, place] = cutRank(word, i, at);
    if (place === word.length) throw fault('unexpected_end', at + place);
    const [char, end] = cutChar(word, place);
    const suit = suitSigns[char] ?? char.toLowerCase();
    if (!suits.includes(suit)) throw fault('unknown_value', at + place);
    add(cards, rank + suit, at + i);
    i = skip(word, end);
  }
  return sorted(cards);
}

export function parseAction(word, at = 0) {
  const { type, seat, what, at: place } = cutAction(word, at, types);
  if (type !== 'pass') return { type, seat, cards: parseCards(what, place) };
  if (what !== '') throw fault('trailing_data', place);
  return { type, seat };
}

export function parseRules(word, at = 0) {
  const parts = /^([^x]*)x([^+-]*)([+-])([^,]*)(.*)$/is.exec(word);
  if (!parts) throw fault('syntax', at);
  const [, players, rounds, sign, leader, options] = parts;
  const rules = {
    players: number(players, 3, 6, at),
    rounds: number(rounds, 1, 1000, at + players.length + 1),
    revolution: sign === '+',
    leader: leaders.find((name) => same(name, leader)),
  };
  if (!rules.leader) throw fault('unknown_value', at + players.length + rounds.length + 2);
  const seen = [];
  let end = at + word.length - options.length;
  for (const option of splitOptions(options)) {
    const start = skip(option, 0);
    const place = end + 1 + start;
    const name = parseOption(rules, trimEnd(option.slice(start)), place);
    if (seen.includes(name)) throw fault('repeated_member', place);
    seen.push(name);
    end += 1 + option.length;
  }
  return rules;
}

// parseOption reads a house rule, as in equal=skips or penalty, and gives its name.
function parseOption(rules, option, at) {
  const [word] = option.split('=', 1);
  const name = Object.keys(house).find((known) => same(known, word));
  const flag = name && house[name].includes(true);
  if (!name || flag !== (option === word)) throw fault('unknown_value', at);
  const place = at + word.length + 1;
  const text = option.slice(word.length + 1);
  const value = name === 'enders' ? parseRanks(text, place) : flag || house[name].find((known) => same(known, text));
  if (value === undefined) throw fault('unknown_value', place);
  set(rules, name, value);
  return name;
}

// ---- positions: a field is { text, at }

export function parseState(input) {
  const fields = cutFields(input, 'president/1', 13);
  const [, rules, stage, hands, shown, top, turn, passed, order, places, before, points, exchange] = fields;
  const s = start(parseRules(rules.text, rules.at));
  const [round, phase] = pairOf(stage, ':');
  s.round = number(round.text, 0, 1000, round.at);
  s.phase = keyword(phase, ['dealing', 'returning', 'playing', 'over']);
  const used = [];
  const unusedCards = (field) => {
    const cards = parseCards(field.text, field.at);
    for (const card of cards) add(used, card, field.at);
    return cards;
  };
  s.hands = parseBySeat(s, hands, unusedCards);
  if (shown.text !== '-') s.shown = parseBySeat(s, shown, unusedCards);
  if (top.text !== '-') {
    const [owner, cards] = pairOf(top, '=');
    s.top = { seat: parseSeat(s, owner), cards: parseCards(cards.text, cards.at) };
    if (s.top.cards.length === 0) throw fault('impossible_state', cards.at);
  }
  if (turn.text !== '-') s.turn = parseSeat(s, turn);
  if ((s.turn === null) === (s.phase === 'playing')) throw fault('impossible_state', turn.at);
  const [passes, skipped] = cut(passed, /x/i);
  if (skipped) s.skipped = parseSeat(s, skipped);
  s.passed = parseSeats(s, passes, false).sort();
  s.reversed = keyword(order, ['n', 'r']) === 'r';
  s.places = parseSeats(s, places, true);
  s.before = parseSeats(s, before, true);
  s.points = parseBySeat(s, points, (field) => number(field.text, 0, 6000, field.at));
  if (exchange.text !== '-') s.exchange = parseExchange(exchange, s.before.length > 0 ? gifts(s) : []);
  if (s.phase === 'dealing' && !complete(s, s.places)) s.dealt = active(s).length;
  const invariants = [validRound, validPlaces, validExchange, validCards, validPoints, validLead, validTrick];
  if (!invariants.every((valid) => valid(s))) throw fault('impossible_state', 0);
  return s;
}

// cut splits a field at the first separator, if there is one.
function cut({ text, at }, separator) {
  const i = text.search(separator);
  return i < 0 ? [{ text, at }] : [{ text: text.slice(0, i), at }, { text: text.slice(i + 1), at: at + i + 1 }];
}

function pairOf(field, separator) {
  const parts = cut(field, separator);
  if (parts.length < 2) throw fault('syntax', field.at + field.text.length);
  return parts;
}

function keyword(field, names) {
  const name = names.find((known) => same(known, field.text));
  if (!name) throw fault('unknown_value', field.at);
  return name;
}

const parseSeat = (s, field) => number(field.text, 0, s.rules.players - 1, field.at);

function parseSeats(s, field, gaps) {
  const found = [];
  for (let i = 0; field.text !== '-' && i < field.text.length; i++) {
    const seat = gaps && field.text[i] === '.' ? free : parseSeat(s, { text: field.text[i], at: field.at + i });
    if (seat !== free && found.includes(seat)) throw fault('seat_twice', field.at + i);
    found.push(seat);
  }
  while (found.at(-1) === free) found.pop();
  return found;
}

function parseBySeat(s, field, parse) {
  let rest = field;
  const values = range(s.rules.players).map(() => {
    if (!rest) throw fault('unexpected_end', field.at + field.text.length);
    const [first, others] = cut(rest, '/');
    rest = others;
    return parse(first);
  });
  if (rest) throw fault('trailing_data', rest.at - 1);
  return values;
}

function parseExchange(field, [due, ...others]) {
  if (!due) throw fault('impossible_state', field.at);
  const [giver, taker, size] = due;
  const [first, rest] = cut(field, ',');
  const [gift, back] = pairOf(first, '>').map((part) => parseCards(part.text, part.at));
  if (gift.length !== size || ![0, size].includes(back.length)) throw fault('impossible_state', field.at);
  return [{ giver, taker, gift, back }, ...(rest ? parseExchange(rest, others) : [])];
}

// ---- the invariants of a position, as documented for State.Validate

const active = (s) => range(s.rules.players).filter((seat) => holds(s, seat));
const owned = (s, seat) => [...s.hands[seat], ...s.shown[seat]];
const complete = (s, places) => places.length === s.rules.players && !places.includes(free);
const betweenRounds = (s) => s.phase === 'over' || (s.phase === 'dealing' && s.dealt === 0);
const ofRank = (cards, card) => cards.filter((other) => rankOf(other) === rankOf(card));

// P21
function validRound(s) {
  if (s.round > s.rules.rounds || s.dealt === s.rules.players) return false;
  return betweenRounds(s) ? (s.phase === 'over') === (s.round === s.rules.rounds) : s.round > 0;
}

// P17 to P19, H5
function validPlaces(s) {
  const { players, penalty } = s.rules;
  if (s.round > 1 ? !complete(s, s.before) : s.before.length > 0) return false;
  if (betweenRounds(s) && s.round > 0)
    return complete(s, s.places) && active(s).length === 1 && (penalty || holds(s, s.places.at(-1)));
  if (s.phase !== 'playing') return s.places.length === 0;
  const taken = range(players).map((i) => ((s.places[i] ?? free) === free ? '-' : 'x'));
  return (
    s.places.length <= players &&
    (penalty ? /^x*--+x*$/ : /^x*--+$/).test(taken.join('')) &&
    range(players).every((seat) => holds(s, seat) !== s.places.includes(seat))
  );
}

// P22 to P24
function validExchange(s) {
  if (s.exchange.length !== (s.round > 1 && s.dealt === 0 ? gifts(s).length : 0)) return false;
  if (s.exchange.some((x) => x.back.length === 0) !== (s.phase === 'returning')) return false;
  return s.exchange.every(
    ({ giver, taker, gift, back }) =>
      back.every((card) => owned(s, giver).includes(card)) &&
      gift.every((card) => back.includes(card) || owned(s, taker).includes(card)) &&
      owned(s, giver).every((card) => back.includes(card) || deck.indexOf(card) < deck.indexOf(gift[0])),
  );
}

// P3, P25
function validCards(s) {
  if ((s.dealt > 0 || s.phase === 'returning') && s.shown.flat().length > 0) return false;
  return range(s.rules.players).every((seat) => {
    const x = exchangeOf(s, seat);
    const gained = x ? (x.gift.length - x.back.length) * (seat === x.taker ? 1 : -1) : 0;
    const waiting = s.round === 0 || (s.dealt > 0 && seat >= s.dealt);
    return owned(s, seat).length === (waiting ? 0 : handSize(s.rules, seat) + gained);
  });
}

// P20: in the rounds whose places are unknown, the best k seats scored at most what the best k places award.
function validPoints(s) {
  const { players } = s.rules;
  const known = [s.places, s.before].filter((places) => complete(s, places));
  const unknown = s.round - (betweenRounds(s) ? 0 : 1) - known.length;
  const rest = s.points.map((n, seat) => known.reduce((sum, places) => sum - players + places.indexOf(seat), n));
  let slack = 0;
  for (const [place, points] of rest.sort((a, b) => b - a).entries()) {
    slack += unknown * (players - place) - points;
    if (slack < 0 || (unknown === 1 && slack > 0)) return false;
  }
  return slack === 0;
}

// P4, P5, H1
function validLead(s) {
  if (s.phase !== 'playing') return true;
  const played = s.shown.flat();
  if (s.round === 1 && s.rules.opener) return (played.length > 0 ? played : s.hands[s.turn]).includes('3c');
  return played.length > 0 || s.turn === (s.round === 1 ? 0 : firstLeader(s));
}

// P7 to P17, H2 to H5
function validTrick(s) {
  const cleared = !s.top && s.passed.length === 0 && s.skipped === null;
  if (s.phase !== 'playing') return cleared && !s.reversed;
  const four = s.shown.some((cards) => cards.some((card) => ofRank(cards, card).length === 4));
  if (s.reversed && !(s.rules.revolution && four)) return false;
  if (!s.top) return cleared && holds(s, s.turn);

  const { seat, cards } = s.top;
  const played = s.shown.flat();
  const opening = played.length === cards.length;
  const reverses = s.rules.revolution && cards.length === 4;
  if (!cards.every((card) => ofRank(s.shown[seat], cards[0]).includes(card)) || ends(s, cards)) return false;
  if (s.turn !== left(s, seat)[0] || (opening && reverses && !s.reversed)) return false;
  const others = after(s, seat);
  const asked = opening || !lasting(s) ? others.slice(0, others.indexOf(s.turn)) : others;
  if (!s.passed.every((other) => holds(s, other) && asked.includes(other))) return false;
  if (s.skipped !== null) {
    const skips = s.rules.equal === 'skips' && ofRank(played, cards[0]).length >= 2 * cards.length;
    if (!skips || s.skipped !== left({ ...s, skipped: null }, seat)[0]) return false;
  }
  if (holds(s, seat)) return true;
  if (!s.rules.penalty) return s.places.at(-1) === seat;
  const places = s.places.map((other) => (other === seat ? free : other));
  return s.places[placeFor({ ...s, places, reversed: s.reversed !== reverses }, cards)] === seat;
}

// what reading.json reads as text besides states, actions and records
export const parseOther = { cards: [parseCards, text], rules: [parseRules, rulesText] };
