// The binary form of records, as specified in package cards/compact. Parse errors are thrown as { code, offset }.

import { isUtf8 } from 'node:buffer';

import { RangeDecoder, RangeEncoder } from './range.mjs';

/**
 * @typedef {import('./host.mjs').Action} Action
 * @typedef {import('./host.mjs').Tags} Tags
 * @typedef {import('./host.mjs').MatchRecord} MatchRecord
 * @typedef {import('./host.mjs').Game & GameFormat} Game
 * @typedef {number | string | (number | string)[][]} Field An array is a list, with the fields of each element.
 */

/**
 * @typedef {object} GameFormat
 * @property {string} gameName
 * @property {string[]} revisions
 * @property {(rules: object) => string} revisionOf
 * @property {(rules: object) => string} rulesText
 * @property {(text: string) => object} parseRules
 * @property {(action: Action) => string} actionText
 * @property {(text: string) => Action} parseAction
 * @property {(rules: object) => number} mostActions
 * @property {(state: object, seat: number) => Action[]} legal
 * @property {(state: object) => {seat: number, size: number, undealt: string[]} | null} [nextDeal]
 */

/**
 * The exports of text.mjs that the decoder uses.
 * @typedef {object} Notation
 * @property {number} maxTextBytes
 * @property {<T>(text: string, form: string, parse: (text: string) => T) => T} readText
 * @property {(game: Game, rules: object, text: string, locate: () => number) => string} parseStart
 * @property {(tags: Tags, seats: number, at: number) => void} checkTags
 * @property {(comments: MatchRecord['comments'], actions: number, at: number) => void} checkComments
 */

const marker = 0xf8;
const version = 1;
const dictionary = [
  '', 'core7', 'president', '1.0.0', '1.1.0', 'RGB', 'RBG', '3x1+last', '4x1+last', '5x1+last', '6x1+last',
  'resigned', 'timeout', 'abandoned', 'early', 'Seed',
];

/**
 * @param {Game} game
 * @param {MatchRecord} record
 */
export function encodeRecord(game, { revision, rules, tags, start, actions, comments }) {
  const { count, choices } = encodeActions(game, start ? game.parseState(start) : game.start(rules), actions);
  const { players, date, event, extra, termination, prior } = tags;
  const sections = [
    tags.finished && [],
    players.length > 0 && [players.map((name) => [name])],
    (date || event) && [date, event],
    extra.length > 0 && [extra.map(({ name, value }) => [name, value])],
    termination && [termination.cause, termination.seat ?? 0],
    prior && [prior.observed, prior.made.map((n) => [n])],
    start && [start],
    comments && [comments.map(({ action, text }) => [action, text])],
    count < actions.length && [actions.slice(count).map((action) => [game.actionText(action)])],
  ];
  const present = sections.reduce((bits, section, i) => (section ? bits | (1 << i) : bits), 0);
  /** @type {Field[]} */
  const fields = [game.gameName, version, revision, game.rulesText(rules), present];
  for (const section of sections) if (section) fields.push(...section);
  const body = Buffer.concat([Buffer.of(marker), ...fields.map(encodeField), encodeField(count), choices]);
  return Buffer.concat([body, checksum(body)]);
}

/**
 * @param {Game} game
 * @param {Notation} notation
 * @param {Buffer} data
 * @returns {MatchRecord}
 */
export function decodeRecord(game, notation, data) {
  const r = new FieldReader(data.subarray(0, -4), notation.maxTextBytes);
  if (data[0] !== marker) throw r.fault('another_form');
  if (!checksum(r.data).equals(data.subarray(-4))) throw r.fault('syntax');
  r.take(1);
  if (r.string() !== game.gameName || r.number() !== version) throw r.fault('wrong_version');
  const revision = r.string();
  if (!game.revisions.includes(revision)) throw r.fault('wrong_version');
  const rulesText = r.string();
  const sections = r.number(511);
  const tags = decodeTags(r, sections);
  const start = sections & 64 ? r.string() : '';
  const comments = sections & 128 ? r.list(() => ({ action: r.number(), text: r.string() })) : [];
  const illegal = sections & 256 ? r.list(() => r.string()) : [];

  const rules = notation.readText(rulesText, 'rules', game.parseRules);
  const position = start && notation.parseStart(game, rules, start, () => r.at);
  if (revision !== game.revisionOf(rules)) throw r.fault('wrong_version');
  const count = r.number(game.mostActions(rules) - illegal.length);
  notation.checkTags(tags, game.seats(rules).length, r.at);
  notation.checkComments(comments, count + illegal.length, r.at);
  const legal = decodeActions(game, position ? game.parseState(position) : game.start(rules), r.data.subarray(r.at), count);
  if (!legal) throw r.fault('syntax');
  return {
    v: 1,
    game: game.gameName,
    revision,
    tags,
    rules,
    ...(position ? { start: position } : {}),
    actions: [...legal, ...illegal.map((text) => notation.readText(text, 'action', game.parseAction))],
    ...(comments.length > 0 ? { comments } : {}),
  };
}

/**
 * @param {FieldReader} r
 * @param {number} sections
 */
function decodeTags(r, sections) {
  /** @type {Tags} */
  const tags = {
    finished: (sections & 1) !== 0,
    players: sections & 2 ? r.list(() => r.string()) : [],
    date: sections & 4 ? r.string() : '',
    event: sections & 4 ? r.string() : '',
    extra: sections & 8 ? r.list(() => ({ name: r.string(), value: r.string() })) : [],
  };
  if (sections & 16) {
    const [cause, seat] = [r.string(), r.number()];
    if (!['', 'early', 'canceled'].includes(cause)) tags.termination = { cause, seat };
    else if (seat !== 0) throw r.fault('out_of_range');
    else if (cause !== '') tags.termination = { cause };
  }
  if (sections & 32) {
    const prior = { observed: r.number(), made: r.list(() => r.number()) };
    if (prior.observed > 0 || prior.made.length > 0) tags.prior = prior;
  }
  return tags;
}

/** @type {(game: Game, state: object) => Action[]} */
const allLegal = (game, state) => game.pending(state).flatMap((seat) => game.legal(state, seat));

/**
 * Encodes the actions before the first illegal one.
 * @param {Game} game
 * @param {object} start
 * @param {Action[]} actions
 */
function encodeActions(game, start, actions) {
  const encoder = new RangeEncoder();
  let state = start;
  let count = 0;
  for (const action of actions) {
    if (game.check(state, action) !== '') break;
    const deal = game.nextDeal?.(state);
    if (deal) {
      let due = deal.size;
      for (const [i, card] of deal.undealt.entries()) {
        const total = deal.undealt.length - i;
        if (action.cards?.includes(card)) encoder.write(0, due--, total);
        else encoder.write(due, total, total);
      }
    } else {
      const legal = allLegal(game, state).map(game.actionText);
      const index = legal.indexOf(game.actionText(action));
      encoder.write(index, index + 1, legal.length);
    }
    state = game.apply(state, action).state;
    count++;
  }
  return { count, choices: encoder.bytes() };
}

/**
 * Returns null if the choices are malformed.
 * @param {Game} game
 * @param {object} start
 * @param {Buffer} choices
 * @param {number} count
 */
function decodeActions(game, start, choices, count) {
  const decoder = new RangeDecoder(choices);
  const actions = [];
  for (let state = start; actions.length < count && decoder.size <= choices.length; ) {
    const action = decodeAction(game, state, decoder);
    if (!action) return null;
    actions.push(action);
    state = game.apply(state, action).state;
  }
  return decoder.size === choices.length ? actions : null;
}

/**
 * @param {Game} game
 * @param {object} state
 * @param {RangeDecoder} decoder
 * @returns {Action | null}
 */
function decodeAction(game, state, decoder) {
  const deal = game.nextDeal?.(state);
  if (!deal) {
    const legal = allLegal(game, state);
    const index = decoder.peek(legal.length);
    if (index >= legal.length) return null;
    decoder.consume(index, index + 1, legal.length);
    return legal[index];
  }
  /** @type {string[]} */
  const cards = [];
  for (const [i, card] of deal.undealt.entries()) {
    const [due, total] = [deal.size - cards.length, deal.undealt.length - i];
    const value = decoder.peek(total);
    if (value >= total) return null;
    if (value < due) {
      decoder.consume(0, due, total);
      cards.push(card);
    } else {
      decoder.consume(due, total, total);
    }
  }
  return { type: 'deal', seat: deal.seat, cards };
}

/**
 * @param {Field} field
 * @returns {Buffer}
 */
function encodeField(field) {
  if (Array.isArray(field)) return Buffer.concat([field.length, ...field.flat()].map(encodeField));
  if (typeof field === 'number')
    return field < 0x80 ? Buffer.of(field) : Buffer.of(0x80 | (field & 0x7f), ...encodeField(field >>> 7));
  if (dictionary.includes(field)) return encodeField(dictionary.indexOf(field));
  return Buffer.concat([encodeField(dictionary.length + Buffer.byteLength(field)), Buffer.from(field)]);
}

class FieldReader {
  at = 0;

  /**
   * @param {Buffer} data
   * @param {number} maxLength of a string or a list
   */
  constructor(data, maxLength) {
    this.data = data;
    this.maxLength = maxLength;
  }

  /** @param {string} code */
  fault(code) {
    return { code, offset: this.at };
  }

  /** @param {number} size */
  take(size) {
    if (this.at + size > this.data.length) throw this.fault('unexpected_end');
    this.at += size;
    return this.data.subarray(this.at - size, this.at);
  }

  number(limit = 2 ** 31 - 1) {
    let value = 0;
    for (let shift = 0; shift < 32; shift += 7) {
      const [byte] = this.take(1);
      value += (byte & 0x7f) * 2 ** shift;
      if (value > limit) break;
      if (byte < 0x80) return value;
    }
    throw this.fault('out_of_range');
  }

  string() {
    const n = this.number(dictionary.length + this.maxLength);
    if (n < dictionary.length) return dictionary[n];
    const bytes = this.take(n - dictionary.length);
    if (!isUtf8(bytes)) throw this.fault('syntax');
    return bytes.toString();
  }

  /**
   * @template T
   * @param {() => T} element
   */
  list(element) {
    return Array.from({ length: this.number(this.maxLength) }, element);
  }
}

/**
 * Returns the little-endian CRC-32 of data. zlib.crc32 is missing from early releases of Node.js 20.
 * @param {Buffer} data
 */
function checksum(data) {
  let crc = -1;
  for (const byte of data) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  const sum = Buffer.alloc(4);
  sum.writeInt32LE(~crc);
  return sum;
}
