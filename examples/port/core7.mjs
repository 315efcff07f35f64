// CORE7, ported from the numbered clauses of the rules and the README of the conformance vectors. A state is a
// plain object that nobody changes; actions, views and observations are the JSON documents.

import { fault } from './fault.mjs';
import { nameOf } from './json.mjs';
import { cutAction, cutFields, halfWidth, same, skip, trimEnd } from './text.mjs';

export const clauses = { C: 19 };

const colors = ['red', 'green', 'blue', 'gray'];
const colorText = (color) => 'RGBX'[colors.indexOf(color)];
const cycles = { 'red-green-blue': 'RGB', 'red-blue-green': 'RBG' };
const players = [0, 1];

export const seats = () => players;
export const viewers = () => [0, 1, -1];
const other = (seat) => 1 - seat;

// start begins a match. A text is the code of the reason why there is none.
export function start(rules) {
  if (!(rules.cycle in cycles)) return 'unknown_cycle'; // C2
  return { rules, hands: [[], []], chosen: [false, false], locks: [null, null], rounds: [], phase: 'choosing' };
}

function beats(rules, a, b) {
  // C2, C5
  if (a === 'gray' || b === 'gray') return false;
  const step = rules.cycle === 'red-green-blue' ? 1 : 2;
  return (colors.indexOf(a) + step) % 3 === colors.indexOf(b);
}

function winnerOf(rules, [first, second]) {
  if (beats(rules, first, second)) return 0;
  return beats(rules, second, first) ? 1 : null;
}

const wins = (s, seat) => s.rounds.reduce((n, r) => (r.winner === seat ? n + 1 : n), 0); // C7
const lastRound = (s) => s.rounds[s.rounds.length - 1];
const loser = (s) => other(lastRound(s).winner);

export function pending(s) {
  switch (s.phase) {
    case 'choosing':
      return players.filter((seat) => !s.chosen[seat]); // C3
    case 'locking':
      return players.filter((seat) => s.locks[seat] === null); // C4
    case 'discarding':
      return [loser(s)]; // C8
  }
  return [];
}

// check gives the code of the first reason against an action, '' if it is legal.
export function check(s, a) {
  if (s.phase === 'over') return 'match_over'; // C10 to C12
  if (!players.includes(a.seat)) return 'no_such_seat'; // C1
  switch (a.type) {
    case 'choose': // C3
      if (s.chosen[a.seat]) return 'already_chosen';
      return a.hand.length === 7 ? '' : 'hand_size';
    case 'lock': // C4
      if (s.phase === 'choosing') return 'not_all_chosen';
      if (s.phase === 'discarding') return 'discard_due';
      if (s.locks[a.seat] !== null) return 'already_locked';
      break;
    case 'discard': // C8
      if (s.phase !== 'discarding') return 'no_discard_due';
      if (a.seat !== loser(s)) return 'winner_keeps';
      break;
    default:
      return 'no_such_action';
  }
  if (!colors.includes(a.color)) return 'unknown_color'; // C1
  return s.hands[a.seat].includes(a.color) ? '' : 'not_held';
}

export function sorted(hand) {
  const list = [];
  for (const color of colors) for (const card of hand) if (card === color) list.push(color);
  return list;
}

function without(hand, color) {
  const spent = hand.indexOf(color);
  return hand.filter((_, i) => i !== spent);
}

// withSeat returns a copy of a pair, with a new value for one seat.
const withSeat = (pair, seat, value) => (seat === 0 ? [value, pair[1]] : [pair[0], value]);

// apply applies a legal action. The new state shares every part that does not change, so parts are replaced, never modified.
export function apply({ rules, hands, chosen, locks, rounds, phase }, a) {
  const s = { rules, hands, chosen, locks, rounds, phase };
  const events = [];
  if (a.type === 'choose') {
    s.hands = withSeat(hands, a.seat, sorted(a.hand));
    s.chosen = withSeat(chosen, a.seat, true);
    if (chosen[other(a.seat)]) s.phase = 'locking';
    events.push({ type: 'chosen', seat: a.seat, hand: s.hands[a.seat] });
  } else if (a.type === 'lock') {
    s.locks = withSeat(locks, a.seat, a.color);
    events.push({ type: 'locked', seat: a.seat, color: a.color });
    if (locks[other(a.seat)] !== null) reveal(s, events);
  } else {
    const last = lastRound(s);
    s.hands = withSeat(hands, a.seat, without(hands[a.seat], a.color));
    s.rounds = rounds.map((r) => (r === last ? { played: r.played, winner: r.winner, discarded: a.color } : r));
    events.push({ type: 'discarded', seat: a.seat, color: a.color });
    complete(s);
  }
  if (s.phase === 'over') events.push({ type: 'ended', result: result(s) });
  return { state: s, events };
}

function reveal(s, events) {
  // C4 to C9
  const played = s.locks;
  const winner = winnerOf(s.rules, played);
  const round = { played };
  const event = { type: 'revealed', round: s.rounds.length + 1, played };
  if (winner !== null) round.winner = event.winner = winner;
  s.rounds = [...s.rounds, round];
  s.hands = [without(s.hands[0], played[0]), without(s.hands[1], played[1])]; // C6, C7, C9
  s.locks = [null, null];
  events.push(event);
  if (winner !== null && wins(s, winner) === 3)
    s.phase = 'over'; // C10
  else if (winner !== null && s.hands[other(winner)].length > 0)
    s.phase = 'discarding'; // C8
  else complete(s);
}

function complete(s) {
  s.phase = s.hands.every((hand) => hand.length > 0) ? 'locking' : 'over'; // C11, C12
}

// result says how the match ended, null while it goes on.
export function result(s) {
  if (s.phase !== 'over') return null;
  const score = [wins(s, 0), wins(s, 1)];
  const won = (winner, by) => ({ winner, by, wins: score });
  if (score.includes(3)) return won(score.indexOf(3), 'C10');
  const [empty0, empty1] = s.hands.map((hand) => hand.length === 0);
  if (empty0 !== empty1) return won(empty0 ? 1 : 0, 'C11');
  const last = lastRound(s);
  if (last.winner !== undefined) return won(last.winner, 'C13');
  const [gray0, gray1] = last.played.map((c) => c === 'gray');
  if (gray0 !== gray1) return won(gray0 ? 1 : 0, 'C14');
  const decisive = s.rounds.filter((r) => r.winner !== undefined).at(-1);
  if (decisive) return won(decisive.winner, 'C15');
  // After seven ties, every chosen card has been played.
  const [grays0, grays1] = players.map((seat) => s.rounds.filter((r) => r.played[seat] === 'gray').length);
  if (s.rules.fewergrays && grays0 !== grays1) return won(grays0 < grays1 ? 0 : 1, 'C15');
  return { by: 'C16', wins: score };
}

// legal lists the actions of a seat in their order; plays, the short list, is the same in this game.
export function legal(s, seat) {
  if (!pending(s).includes(seat)) return [];
  if (s.phase === 'choosing') return allHands.map((hand) => ({ type: 'choose', seat, hand: hand.slice() }));
  const type = s.phase === 'locking' ? 'lock' : 'discard';
  return colors.filter((color) => s.hands[seat].includes(color)).map((color) => ({ type, seat, color }));
}

export const plays = legal;

const allHands = hands(7, colors);

// hands lists the hands of n cards, those with more of the first color first.
function hands(n, [color, ...rest]) {
  if (rest.length === 0) return [Array(n).fill(color)];
  const list = [];
  for (let k = n; k >= 0; k--)
    for (const hand of hands(n - k, rest)) list.push([...Array(k).fill(color), ...hand]);
  return list;
}

// view gives what a seat may know (C18); -1 is a spectator.
export function view(s, seat) {
  const own = players.includes(seat);
  const end = result(s);
  return {
    v: 1,
    game: 'core7',
    rules: s.rules,
    seat,
    phase: s.phase,
    hand: own ? s.hands[seat] : [],
    ...(own && s.locks[seat] !== null ? { lock: s.locks[seat] } : {}),
    counts: s.hands.map((hand) => hand.length),
    chosen: s.chosen,
    locked: s.locks.map((lock) => lock !== null),
    wins: players.map((p) => wins(s, p)),
    rounds: s.rounds,
    pending: pending(s),
    ...(end ? { result: end } : {}),
    legal: own ? plays(s, seat) : [],
  };
}

// checkView is check for a client that has only a view, and may ask only about its own actions (C18).
export function checkView(v, a) {
  return v.seat < 0 || asker(a) !== v.seat ? 'not_your_seat' : check(ownState(v), a);
}

// ownState returns the part of a state that check reads for the viewer's actions. Only the viewer holds cards in it.
function ownState(v) {
  const hands = players.map((seat) => (seat === v.seat ? v.hand : []));
  const locks = players.map((seat) => (seat === v.seat ? (v.lock ?? null) : null));
  return { ...v, hands, locks };
}

// observe gives what a seat learns of an event (C18).
export function observe(event, seat) {
  const { type } = event;
  const secret = type === 'chosen' || type === 'locked';
  return secret && event.seat !== seat ? { v: 1, type, seat: event.seat } : Object.assign({ v: 1 }, event);
}

// asker gives the seat that acts.
export const asker = (a) => a.seat;

// ---- text

// A reducer writes the notation after every action, and on short lists, adding strings is much faster than join.
const handText = (hand) => hand.reduce((text, color) => text + colorText(color), '') || '-';
const lockText = (lock) => (lock === null ? '-' : colorText(lock));
const roundText = (r) => colorText(r.played[0]) + colorText(r.played[1]) + (r.discarded ? ':' + colorText(r.discarded) : '');

export function notation(s) {
  const hands = handText(s.hands[0]) + '/' + handText(s.hands[1]);
  const locks = lockText(s.locks[0]) + '/' + lockText(s.locks[1]);
  const rounds = s.rounds.reduce((text, r) => (text && text + ',') + roundText(r), '') || '-';
  return 'core7/1 ' + rulesText(s.rules) + ' ' + hands + ' ' + locks + ' ' + rounds;
}

export const revision = '1.0.0'; // of the default rules
export const revisions = [revision, '1.1.0'];
export const revisionOf = (rules) => (rules.fewergrays ? '1.1.0' : revision); // the oldest that can express the rules
export const rulesText = (rules) => cycles[rules.cycle] + (rules.fewergrays ? ',fewergrays' : '');
export const actionText = (a) =>
  `${a.seat}:${a.type}=` + (a.type === 'choose' ? handText(sorted(a.hand)) : colorText(a.color));

// ---- reading, with json.mjs and text.mjs

export const gameName = 'core7';
export const recordOrder = ['tags', 'rules']; // in which a record is read
export const playersOf = () => 2;
export const mostActions = () => 16; // C3: two choices, then one for each card

export function readRules(o) {
  const rules = { cycle: o.name('cycle', Object.keys(cycles)) };
  if (o.has('fewergrays') && o.bool('fewergrays')) rules.fewergrays = true;
  return rules;
}

const types = ['choose', 'lock', 'discard'];

export function readAction(o) {
  const seat = o.int('seat', 0, 14);
  const type = o.name('type', types);
  if (type !== 'choose') {
    const color = o.name('color', colors);
    o.without('hand');
    return { type, seat, color };
  }
  const hand = [];
  for (const node of o.list('hand')) add(hand, nameOf(node, colors), node.at);
  o.without('color');
  return { type, seat, hand: sorted(hand) };
}

// add adds a color to a hand that is read, which can have fifteen of each.
function add(hand, color, at) {
  if (hand.filter((c) => c === color).length === 15) throw fault('out_of_range', at);
  hand.push(color);
}

// letterOf reads the color at the front of a text.
function letterOf(text, at) {
  if (text === '') throw fault('unexpected_end', at);
  const color = colors.find((c) => same(colorText(c), text[0]));
  if (!color) throw fault('unknown_value', at);
  return color;
}

export function parseHand(text, at = 0) {
  if (text === '-') return [];
  const hand = [];
  let i = 0;
  do {
    add(hand, letterOf(halfWidth(text.slice(i, i + 1)), at + i), at + i);
    i = skip(text, i + 1);
  } while (i < text.length);
  return sorted(hand);
}

function parseLetter(text, at) {
  const color = letterOf(halfWidth(text), at);
  if (text.length > 1) throw fault('trailing_data', at + skip(text, 1));
  return color;
}

export function parseAction(text, at = 0) {
  const a = cutAction(text, at, types);
  const what = a.type === 'choose' ? { hand: parseHand(a.what, a.at) } : { color: parseLetter(a.what, a.at) };
  return { type: a.type, seat: a.seat, ...what };
}

export function parseRules(text, at = 0) {
  const [first, ...options] = text.split(',');
  const word = options.length > 0 ? trimEnd(first) : first;
  const rules = { cycle: Object.keys(cycles).find((name) => same(cycles[name], word)) };
  if (!rules.cycle) throw fault('unknown_value', at);
  let place = at + first.length + 1;
  for (const option of options) {
    const start = skip(option, 0);
    if (!same('fewergrays', trimEnd(option.slice(start)))) throw fault('unknown_value', place + start);
    if (rules.fewergrays) throw fault('repeated_member', place + start);
    rules.fewergrays = true;
    place += option.length + 1;
  }
  return rules;
}

// parseState accepts exactly the positions that a match can reach: it plays the match again.
export function parseState(text) {
  const [, cycle, hands, locked, pile] = cutFields(text, 'core7/1', 5);
  const rules = parseRules(cycle.text, cycle.at);
  const pair = (field, parse) => {
    const slash = field.text.indexOf('/');
    if (slash < 0) throw fault('syntax', field.at + field.text.length);
    return [parse(field.text.slice(0, slash), field.at), parse(field.text.slice(slash + 1), field.at + slash + 1)];
  };
  const left = pair(hands, parseHand);
  const locks = pair(locked, (word, at) => (word === '-' ? null : parseLetter(word, at)));
  const rounds = parseRounds(pile.text, pile.at);
  if (left.some((hand) => hand.length > 7)) throw fault('impossible_state', hands.at);

  let s = start(rules);
  const act = (a, at) => {
    if (check(s, a) !== '') throw fault('impossible_state', at);
    s = apply(s, a).state;
  };
  for (const seat of players) {
    const used = rounds.flatMap((r) => [
      r.played[seat],
      ...(r.discarded && winnerOf(rules, r.played) === other(seat) ? [r.discarded] : []),
    ]);
    const hand = sorted([...left[seat], ...used]);
    if (hand.length > 0) act({ type: 'choose', seat, hand }, hands.at);
  }
  for (const r of rounds) {
    for (const seat of players) act({ type: 'lock', seat, color: r.played[seat] }, r.at);
    const winner = winnerOf(rules, r.played);
    if (r.discarded) act({ type: 'discard', seat: winner === 0 ? 1 : 0, color: r.discarded }, r.at);
  }
  for (const seat of players) if (locks[seat] !== null) act({ type: 'lock', seat, color: locks[seat] }, locked.at);
  if (locks[0] !== null && locks[1] !== null) throw fault('impossible_state', locked.at);
  return s;
}

function parseRounds(text, at) {
  if (text === '-') return [];
  const rounds = [];
  let place = at;
  for (const word of text.split(',')) {
    if (rounds.length === 7) throw fault('out_of_range', place);
    const letter = (i) => letterOf(word.slice(i), place + Math.min(i, word.length));
    const round = { played: [letter(0), letter(1)], at: place };
    if (word.length > 2) {
      if (word[2] !== ':') throw fault('syntax', place + 2);
      round.discarded = letter(3);
      if (word.length > 4) throw fault('syntax', place + 4);
    }
    rounds.push(round);
    place += word.length + 1;
  }
  return rounds;
}

// what reading.json reads as text besides states, actions and records
export const parseOther = { hand: [parseHand, handText] };
