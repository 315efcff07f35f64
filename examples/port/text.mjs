// Text: written in one form, and read in any that leaves no doubt (README of the vectors, "Reading text"). A parser
// gets a part of a text and, for its faults, the place where that starts.

import { fault, explained } from './fault.mjs';

// Blanks are those of Unicode, of which \s lacks the first, and two that have no width.
const blanks = /[\s\x85\u200b\u2060]*/y;
const words = /[^\s\x85\u200b\u2060]+/g;
const letters = /[^\s\x85\u200b\u2060\0-\x20=]*/y;

// past gives the place behind what a pattern matches at a place, which can be nothing.
function past(pattern, text, at) {
  pattern.lastIndex = at;
  pattern.test(text);
  return pattern.lastIndex;
}

// skip gives the first place from at on where there is no blank.
export const skip = (text, at) => past(blanks, text, at);

export function trimEnd(text) {
  while (text !== '' && skip(text, text.length - 1) === text.length) text = text.slice(0, -1);
  return text;
}

export const same = (a, b) => a.toLowerCase() === b.toLowerCase();

// halfWidth converts the full-width characters of East Asian input methods to ASCII.
export const halfWidth = (text) => text.replace(/[！-～]/g, (char) => char.normalize('NFKC'));

// readText reads a text that is an action, a record, a state or anything else that the parser knows.
export function readText(text, form, parse) {
  const start = skip(text, 0);
  return explained(
    text,
    () => parse(trimEnd(text.slice(start))),
    ({ code, offset }) => causeOf(fault(code, start + offset), text, form, start),
  );
}

// What a text is by its front: the first that fits.
const fronts = {
  record: /^\[\s*[a-z]/i,
  json: /^(\[|\{\s*(["}]|$))/,
  action: /^\d+:/,
  state: /^[a-z]\w*\/\d+(\s|$)/i,
};

function causeOf(found, text, form, start) {
  if (/^(\0[^\0]\0[^\0]|[^\0]\0[^\0]\0)/.test(text)) return fault('utf16', 0);
  if (start === text.length) return fault('empty', start);
  const is = Object.keys(fronts).find((name) => fronts[name].test(text.slice(start)));
  if (is && is !== form) return fault('another_form', start);
  const { code, offset } = found;
  const rest = text.slice(offset);
  const word = offset === start || skip(text, offset - 1) === offset;
  if (word && /^([#;%{]|\/\/)/.test(rest)) return fault('syntax', offset); // a comment in another format's syntax
  const second =
    form === 'record' && offset > start && code !== 'wrong_version' && /^\[\s*game\s*["“”„‟]/i.test(rest);
  return second ? fault('second_record', offset) : found;
}

// number reads a whole number that is written plainly.
export function number(text, low, high, at) {
  const n = Number(text);
  if (String(n) !== text || !Number.isInteger(n) || n < low || n > high) throw fault('out_of_range', at);
  return n;
}

// cutAction reads seat:type=what, with or without blanks beside the signs, up to what stands behind the last one.
export function cutAction(text, at, types) {
  const colon = text.indexOf(':');
  if (colon < 0) throw /^\d+$/.test(text) ? fault('unexpected_end', at + text.length) : fault('syntax', at);
  const seat = number(text.slice(0, colon), 0, 14, at);
  const start = skip(text, colon + 1);
  const end = past(letters, text, start);
  const type = types.find((known) => same(known, text.slice(start, end)));
  if (!type) throw fault('unknown_value', at + start);
  const sign = skip(text, end);
  if (sign < text.length && text[sign] !== '=') throw fault('syntax', at + sign);
  const what = text.slice(sign + 1);
  const blank = skip(what, 0);
  return { seat, type, what: what.slice(blank), at: at + text.length - what.length + blank };
}

// cutFields reads the fields of a state, of which the first names the game and its version.
export function cutFields(text, version, n) {
  const fields = [...text.matchAll(words)].map((m) => ({ text: m[0], at: m.index }));
  if (!same(fields[0]?.text ?? '', version)) throw fault('wrong_version', 0);
  if (fields.length > n) throw fault('trailing_data', fields[n].at);
  if (fields.length < n) throw fault('unexpected_end', text.length);
  return fields;
}

// ---- records

const reserved = ['Game', 'Revision', 'Rules', 'Date', 'Event', 'Status'];

// validName tells whether a tag may have that name that is none of the standard ones.
export const validName = (name) =>
  /^[A-Za-z][A-Za-z0-9_]{0,63}$/.test(name) && !reserved.includes(name) && !name.startsWith('Seat');

export const maxTextBytes = 2 ** 20; // of a record's tags and, separately, of its comments
export const maxCounter = 2 ** 30;

const tagBytes = ({ players, date, event, extra }) =>
  Buffer.byteLength([...players, date, event, ...extra.map((tag) => tag.name + tag.value)].join(''));

// checkTermination throws a fault at the given offset unless the cause is known and the seat is in the match.
function checkTermination({ cause, seat = 0 }, seats, at) {
  if (!['resigned', 'timeout', 'abandoned', 'early', 'canceled'].includes(cause)) throw fault('unknown_value', at);
  if (seat >= seats) throw fault('out_of_range', at);
}

// checkTags validates the tags of a JSON or binary record, and reports any fault at the given offset.
export function checkTags(tags, seats, at) {
  const { players, termination, prior } = tags;
  if ((players.length !== 0 && players.length !== seats) || tagBytes(tags) > maxTextBytes)
    throw fault('out_of_range', at);
  if (termination && tags.finished) throw fault('impossible_state', at);
  if (termination) checkTermination(termination, seats, at);
  if (prior && (prior.made.length !== seats || Math.max(prior.observed, ...prior.made) > maxCounter))
    throw fault('out_of_range', at);
  const seen = new Set();
  for (const { name } of tags.extra) {
    if (!validName(name)) throw fault('unknown_value', at);
    if (seen.has(name)) throw fault('repeated_member', at);
    seen.add(name);
  }
}

// checkComments does the same for the comments of a record with the given number of actions.
export function checkComments(comments, actions, at) {
  let bytes = 0;
  for (const [i, { action, text }] of comments.entries()) {
    bytes += Buffer.byteLength(text);
    if (bytes > maxTextBytes || action >= actions) throw fault('out_of_range', at);
    if (i > 0 && action <= comments[i - 1].action) throw fault('repeated_member', at);
    if (text === '') throw fault('syntax', at);
  }
}

// parseStart returns the canonical notation of a start position. locate maps an index in text to one in the record.
export function parseStart(game, rules, text, locate) {
  try {
    const state = readText(text, 'state', game.parseState);
    if (game.rulesText(state.rules) !== game.rulesText(rules)) throw fault('impossible_state', 0);
    return game.notation(state);
  } catch (found) {
    if (found instanceof Error) throw found;
    throw fault(found.code, locate(Buffer.from(text).toString('utf8', 0, found.offset).length));
  }
}

const quoted = (text) =>
  '"' +
  text
    .replace(/["\\]/g, '\\$&')
    .replace(/\n/g, '\\n')
    .replace(/[\x00-\x1f\x7f]/g, (c) => '\\x' + c.charCodeAt(0).toString(16).padStart(2, '0')) +
  '"';

// recordText writes a record.
export function recordText(game, record) {
  const line = (name, value) => `[${name} ${quoted(value)}]\n`;
  const { tags } = record;
  const { termination, prior } = tags;
  const comments = new Map(record.comments?.map(({ action, text }) => [action, ' ' + line('Comment', text)]));
  return (
    line('Game', game.gameName + '/1') +
    line('Revision', record.revision) +
    line('Rules', game.rulesText(record.rules)) +
    (record.start ? line('Start-Position', record.start) : '') +
    tags.players.map((name, seat) => line('Seat' + seat, name)).join('') +
    (tags.date ? line('Date', tags.date) : '') +
    (tags.event ? line('Event', tags.event) : '') +
    (tags.finished ? line('Status', 'finished') : '') +
    (termination ? line('Status', [termination.cause, termination.seat].join(' ').trim()) : '') +
    (prior ? line('Start-Counters', [prior.observed, ...prior.made].join(' ')) : '') +
    tags.extra.map((tag) => line(tag.name, tag.value)).join('') +
    '\n' +
    record.actions.map((a, i) => game.actionText(a) + (comments.get(i) ?? '\n')).join('')
  );
}

// The escapes of Go and of JSON, and of quotation marks, with the part of a URI that each gives: there, too, bytes
// make up characters.
const encoded = (...codes) => encodeURIComponent(String.fromCodePoint(...codes.map((code) => parseInt(code, 16))));
const escapes = [
  [/^\\([abfnrtv])/, (c) => encodeURIComponent('\x07\b\f\n\r\t\v'['abfnrtv'.indexOf(c)])],
  [/^\\([\\/])/, encodeURIComponent],
  [/^\\["“”„‟]/, () => '"'],
  [/^\\x([\da-fA-F]{2})/, (byte) => '%' + byte],
  [/^\\([0-3][0-7]{2})/, (byte) => '%' + parseInt(byte, 8).toString(16).padStart(2, '0')],
  [/^\\u([\da-fA-F]{4})(?:\\u([dD][c-fC-F][\da-fA-F]{2}))?/, encoded], // JSON has two halves of some characters
  [/^\\U([\da-fA-F]{8})/, encoded],
];

function unescaped(text, at) {
  for (const [pattern, part] of escapes) {
    const [all, ...codes] = pattern.exec(text.slice(at, at + 12)) ?? [];
    try {
      if (all) return [part(...codes.filter(Boolean)), all.length];
    } catch {
      break; // one half, or a number that no character has
    }
  }
  throw fault('syntax', at);
}

// cutTag reads the tag at a place: [Name "value"].
function cutTag(text, at) {
  const start = skip(text, at + 1);
  const [name] = /^[!#-\\^-\x7f]*/.exec(text.slice(start));
  const mark = skip(text, start + name.length);
  const marks = ['"', '“”„‟'].find((kind) => kind.includes(text[mark]));
  if (!marks) throw fault('syntax', at);
  const { value, end } = cutValue(text, mark, marks);
  try {
    return { name, value: decodeURIComponent(value), at, place: mark + 1, end };
  } catch {
    throw fault('syntax', at); // bytes that are no UTF-8
  }
}

// One character of a value, and those after it that have no special meaning.
const literal = /.[^\s\x85\u200b\u2060\\"“”„‟]*/y;

// cutValue reads a value from its quotation mark on, as a part of a URI, up to the next mark with a bracket behind it.
function cutValue(text, mark, marks) {
  let value = '';
  let bytes = 0;
  const append = (part) => {
    value += part;
    bytes += Buffer.byteLength(part.replace(/%../g, '%'));
    if (bytes > maxTextBytes) throw fault('out_of_range', mark);
  };
  for (let i = mark + 1; i < text.length;) {
    const next = skip(text, i);
    if (next > i) {
      const lines = text.slice(i, next).split(/\r\n|[\r\n]/);
      if (lines.length > 2 || (lines.length === 2 && text[next] === '[')) throw fault('syntax', mark);
      append(lines.length === 2 ? ' ' : lines[0]); // a program wraps a long line where a space is
      i = next;
    } else if (text[i] === '\\') {
      const [part, size] = unescaped(text, i);
      append(part);
      i += size;
    } else {
      if (marks.includes(text[i])) {
        const end = skip(text, i + 1);
        if (text[end] === ']') return { value, end: end + 1 };
        if (end === text.length) throw fault('unexpected_end', end);
        if (marks === '"' || text[end] === '[') throw fault('syntax', i);
      }
      const end = past(literal, text, i);
      append(text.slice(i, end).replaceAll('%', '%25'));
      i = end;
    }
  }
  throw fault('unexpected_end', text.length);
}

// cutHead reads all tags up to the first thing that is none, or up to a fault. It ends on the next line if there is
// one.
function cutHead(text) {
  const tags = [];
  let end = 0;
  let broken = null;
  let room = maxTextBytes + 4096; // an allowance for the standard tags; parseRecord applies the exact limit
  try {
    for (let at = 0; text[at] === '['; at = skip(text, end)) {
      tags.push(cutTag(text, at));
      end = tags.at(-1).end;
      room -= Math.max(tags.at(-1).name.length, 1) + Buffer.byteLength(tags.at(-1).value);
      if (room < 0) throw fault('out_of_range', at);
    }
  } catch (found) {
    broken = found;
  }
  const line = /\r\n|[\r\n]/.exec(text.slice(end, skip(text, end)));
  return { tags, broken, end: line ? end + line.index + line[0].length : end };
}

// parseRecord reads a record: tags in any order, then actions with blanks between them.
export function parseRecord(game, text) {
  const { tags, broken, end } = cutHead(text);
  const first = ['Game', 'Revision', 'Rules'].map((name) => find(tags, name));
  const [named, revision, rules] = first;
  // A version that is not known comes before all else: it may write its tags in other ways.
  if (named && !same(named.value, game.gameName + '/1')) throw fault('wrong_version', named.at);
  if (revision && !game.revisions.includes(revision.value)) throw fault('wrong_version', revision.at);
  if (broken) throw broken;
  if (first.includes(undefined)) throw fault('missing_member', end);
  const record = { v: 1, game: game.gameName, revision: revision.value };
  record.rules = game.parseRules(rules.value, rules.place);
  if (record.revision !== game.revisionOf(record.rules)) throw fault('wrong_version', revision.at);
  const present = tags.filter((tag) => filled(tag.value) || !optional.includes(tag.name));
  const start = find(present, 'Start-Position', filled);
  if (start) {
    const verbatim = text.startsWith(start.value, start.place);
    record.start = parseStart(game, record.rules, start.value, (i) => start.place + (verbatim ? i : 0));
  }
  record.tags = tagsOf(present, [...first, start], game.playersOf(record.rules));
  if (tagBytes(record.tags) > maxTextBytes) throw fault('out_of_range', 0);
  return { ...record, ...parseActions(game, text, end, game.mostActions(record.rules)) };
}

const optional = ['Date', 'Event', 'Status', 'Start-Position', 'Start-Counters']; // absent if empty
const filled = (value) => value !== '';

function parseStatus({ value, at }, seats) {
  const status = (value.toLowerCase().match(words) ?? []).join(' ');
  if (status === 'finished') return { finished: true };
  if (status === 'early' || status === 'canceled') return { termination: { cause: status } };
  const [, cause, seat] = /^(?!early |canceled )(\w+) (\d|1[0-4])$/.exec(status) ?? [];
  const termination = { cause, seat: Number(seat) };
  checkTermination(termination, seats, at);
  return { termination };
}

function parseCounters({ value, at }, seats) {
  const counts = value.match(words) ?? [];
  if (counts.length !== seats + 1 || counts.some((n) => /\D/.test(n) || Number(n) > maxCounter))
    throw fault('out_of_range', at);
  const [observed, ...made] = counts.map(Number);
  return { prior: { observed, made } };
}

// find gives the tag of a name. One in another letter case stands for it if its value fits, and no other's does.
function find(tags, name, fits = () => true) {
  const alike = tags.filter((tag) => same(tag.name, name));
  const fitting = alike.filter((tag) => fits(tag.value));
  return alike.find((tag) => tag.name === name) ?? (fitting.length === 1 ? fitting[0] : undefined);
}

// tagsOf reads the tags other than those in first.
function tagsOf(tags, first, seats) {
  const finished = (value) => same(value, 'finished');
  const names = [...Array(seats).keys()].map((seat) => find(tags, 'Seat' + seat));
  const players = names.includes(undefined) ? [] : names;
  const date = find(tags, 'Date', filled);
  const event = find(tags, 'Event', filled);
  const status = find(tags, 'Status', finished);
  const counters = find(tags, 'Start-Counters', filled);
  const progress = { ...(status && parseStatus(status, seats)), ...(counters && parseCounters(counters, seats)) };
  const standard = [...first, ...players, date, event, status, counters];
  const extra = new Map();
  for (const { name, value, at } of tags.filter((tag) => !standard.includes(tag))) {
    if (!validName(name)) {
      if (standard.some((other) => other?.name === name)) throw fault('repeated_member', at);
      throw fault(/^Seat(\d|1[0-4])$/.test(name) ? 'out_of_range' : 'unknown_value', at);
    }
    if (extra.has(name)) throw fault('repeated_member', at);
    extra.set(name, value);
  }
  return {
    players: players.map((tag) => tag.value),
    date: date?.value ?? '',
    event: event?.value ?? '',
    finished: false,
    ...progress,
    extra: [...extra].map(([name, value]) => ({ name, value })),
  };
}

const wordRest = /[^\s\x85\u200b\u2060]*/y;

// actionEnd returns the offset of the next word that contains a colon or begins a tag or a comment.
function actionEnd(text, at) {
  do at = skip(text, past(wordRest, text, at));
  while (at < text.length && !/:|^[[/#;%{]/.test(text.slice(at, past(wordRest, text, at))));
  return at;
}

function isComment(text, at) {
  const start = skip(text, at + 1);
  const end = start + 'Comment'.length;
  return same(text.slice(start, end), 'Comment') && '"“”„‟'.includes(text[skip(text, end)]);
}

// parseActions reads the actions and their comments, from start to the end of the text.
function parseActions(game, text, start, most) {
  const actions = [];
  const comments = [];
  let bytes = 0;
  for (let at = skip(text, start); at < text.length;) {
    if (text[at] !== '[') {
      if (actions.length === most) throw fault('out_of_range', at);
      const end = actionEnd(text, at);
      actions.push(game.parseAction(trimEnd(text.slice(at, end)), at));
      at = end;
      continue;
    }
    if (!isComment(text, at)) throw fault('syntax', at); // tags come first
    const { value, end } = cutTag(text, at);
    if (value !== '') {
      bytes += Buffer.byteLength(value);
      if (bytes > maxTextBytes) throw fault('out_of_range', at);
      if (comments.at(-1)?.action === actions.length - 1) throw fault('repeated_member', at);
      comments.push({ action: actions.length - 1, text: value });
    }
    at = skip(text, end);
  }
  return comments.length > 0 ? { actions, comments } : { actions };
}
