// JSON: read in any form that leaves no doubt, exact in meaning (README of the vectors, "Reading JSON").

import { fault, explained } from './fault.mjs';
import { checkComments, checkTags, maxCounter, parseStart } from './text.mjs';

const digit = '0123456789';
const words = ['true', 'false', 'null'];
const mostDepth = 10_000;
const mostMembers = 64;

// parse gives the value that starts at a place as { kind, at, end, ... }, kind being the first character of its sort.
// It goes character by character, as a fault is at the first one with which no document can go on.
function parse(text, start) {
  let i = start;
  const open = []; // the lists and objects that have not ended, the innermost last: none is too deep for the stack
  const broken = () => fault(i < text.length ? 'syntax' : 'unexpected_end', i);
  const next = (set) => i < text.length && set.includes(text[i]);
  const take = (set) => {
    const taken = next(set);
    if (taken) i++;
    return taken;
  };
  const want = (set) => {
    if (!take(set)) throw broken();
  };
  const space = () => {
    while (take(' \t\r\n'));
  };
  const digits = () => {
    want(digit);
    while (take(digit));
  };
  const escaped = () => {
    if (!take('u')) return want('"\\/bfnrt');
    for (let n = 0; n < 4; n++) want(digit + 'abcdefABCDEF');
  };
  const string = () => {
    const at = i;
    for (want('"'); !take('"');) {
      if (take('\\')) escaped();
      else if (i < text.length && text[i] >= ' ') i++;
      else throw broken();
    }
    return { kind: '"', at, end: i, raw: text.slice(at, i) };
  };
  const number = () => {
    const at = i;
    take('-');
    if (!take('0')) digits();
    if (take('.')) digits();
    if (take('eE')) {
      take('+-');
      digits();
    }
    return { kind: '0', at, end: i, raw: text.slice(at, i) };
  };
  // value reads a value, of a list or an object the bracket only.
  const value = () => {
    space();
    const at = i;
    if (next('"')) return string();
    for (const word of words) {
      if (!next(word[0])) continue;
      for (const c of word) want(c);
      return { kind: word, at, end: i };
    }
    if (!next('{[')) return number();
    if (open.length === mostDepth) throw broken();
    const node = { kind: text[i++], at, items: [], members: new Map() };
    open.push(node);
    return node;
  };
  // member reads the name of a member. Within another object a fault of it waits for its turn.
  const member = (node) => {
    space();
    const { at, raw } = string();
    space();
    want(':');
    const name = said(raw);
    if (node.members.has(name)) node.fault ??= fault('repeated_member', at);
    if (node.members.size === mostMembers) node.fault ??= fault('unknown_member', at);
    if (node.fault && open.length === 1) throw node.fault;
    node.members.set(name, { at, value: value() });
  };

  const root = value();
  while (open.length > 0) {
    const node = open.at(-1);
    space();
    if (take(node.kind === '{' ? '}' : ']')) {
      node.end = i;
      open.pop();
      continue;
    }
    if (node.items.length + node.members.size > 0) want(',');
    if (node.kind === '{') member(node);
    else node.items.push(value());
  }
  return root;
}

// said gives what a string says. Halves of characters become U+FFFD.
const said = (raw) => JSON.parse(raw).toWellFormed();

// half gives the place of the first \u escape in a string that is half of a character, -1 if there is none.
function half(raw) {
  const escapes = raw.matchAll(/\\u[dD][89abAB]..\\u[dD][c-fC-F]..|\\(u....|.)/g);
  for (const m of escapes) if (/^\\u[dD][89a-fA-F]..$/.test(m[0])) return m.index;
  return -1;
}

// textOf reads a value as a string. Half of a character is refused: readers do not agree on what it stands for.
function textOf(node) {
  if (node.kind !== '"') throw fault('wrong_type', node.at);
  if (half(node.raw) >= 0) throw fault('syntax', node.at + half(node.raw));
  return said(node.raw);
}

// nameOf reads one of the names, exactly as it is written.
export function nameOf(node, names) {
  const name = textOf(node);
  if (!names.includes(name)) throw fault('unknown_value', node.at);
  return name;
}

// significant gives the digits of a number that say more than how large it is.
const significant = (number) => number.replace(/e.*|\D/gi, '').replace(/^0+/, '');

// whole gives a whole number, however it is written: 1.0 and 10e-1 are 1. One that rounding has made whole has other
// digits.
function whole(raw) {
  const n = Number(raw);
  const [have, want] = [raw, String(n)].map(significant);
  const exact = have.padEnd(want.length, '0') === want.padEnd(have.length, '0');
  return Number.isInteger(n) && exact ? n + 0 : NaN; // + 0 makes 0 of -0
}

function intOf(node, low, high) {
  if (node.kind !== '0') throw fault('wrong_type', node.at);
  const n = whole(node.raw);
  if (!(n >= low && n <= high)) throw fault('out_of_range', node.at);
  return n;
}

// Reader asks an object for its members by name. Each method throws the first fault.
class Reader {
  constructor(node) {
    if (node.kind !== '{') throw fault('wrong_type', node.at);
    if (node.fault) throw node.fault;
    this.node = node;
    this.asked = new Set();
  }

  fail(name, code) {
    throw fault(code, this.node.members.get(name).value.at);
  }

  // has reports whether there is a member that can be left out. null is none: so C#, Java and Kotlin write it.
  has(name) {
    const member = this.node.members.get(name);
    if (member?.value.kind === 'null') this.asked.add(name);
    return member !== undefined && member.value.kind !== 'null';
  }

  // without says that an object of this kind has no such member, which others have. So it can only be null.
  without(name) {
    this.has(name);
  }

  // misspelled looks for a member that is not there in other letter case.
  misspelled(name) {
    for (const [other, { at }] of this.node.members)
      if (other !== name && new RegExp(`^${name}$`, 'iu').test(other)) throw fault('unknown_member', at);
  }

  value(name) {
    const member = this.node.members.get(name);
    if (!member) {
      this.misspelled(name);
      throw fault('missing_member', this.node.end);
    }
    this.asked.add(name);
    return member.value;
  }

  kind(name, ...kinds) {
    const node = this.value(name);
    if (!kinds.includes(node.kind)) throw fault('wrong_type', node.at);
    return node;
  }

  string(name) {
    return textOf(this.value(name));
  }

  name(name, names) {
    return nameOf(this.value(name), names);
  }

  int(name, low, high) {
    return intOf(this.value(name), low, high);
  }

  bool(name) {
    return this.kind(name, 'true', 'false').kind === 'true';
  }

  list(name) {
    return this.kind(name, '[').items;
  }

  object(name, read) {
    return readObject(this.value(name), read);
  }

  close() {
    for (const [name, { at }] of this.node.members) if (!this.asked.has(name)) throw fault('unknown_member', at);
  }
}

function readObject(node, read) {
  const o = new Reader(node);
  const got = read(o);
  o.close();
  return got;
}

// readDocument reads a document that is one object: an action, rules or a record.
export function readDocument(input, form, read) {
  const start = afterSpace(input, input.startsWith('\ufeff') ? 1 : 0);
  const document = () => {
    const node = parse(input, start);
    return readObject(node, (o) => {
      const end = afterSpace(input, node.end);
      if (end < input.length) throw fault('trailing_data', end);
      return read(o);
    });
  };
  return explained(input, document, (found) => causeOf(found, input, form, start));
}

const afterSpace = (text, at) => at + /^[ \t\r\n]*/.exec(text.slice(at))[0].length;

function causeOf(found, input, form, start) {
  if (start === input.length) return fault('empty', start);
  if (/^[\x01-\x7f]?\0/.test(input)) return fault('utf16', 0);
  if (/^(\d+:|[a-z][a-z\d]+\/|\[[^ ]* ")/.test(input.slice(start))) return fault('another_form', start); // text
  const is = formAt(input, start);
  if (found.code === 'trailing_data') {
    const second = is === 'record' && formAt(input, found.offset) === 'record';
    return second ? fault('second_record', found.offset) : found;
  }
  return is && is !== form ? fault('another_form', start) : found;
}

// The members by which objects are told apart.
const marks = { record: 'actions', transcript: 'observations', view: 'phase', refusal: 'reason', result: 'by' };

// formAt tells what the object at a place is; nothing if that could be anything.
function formAt(input, at) {
  try {
    const { members } = parse(input, at);
    const has = (name) => (members?.get(name)?.value.kind ?? 'null') !== 'null';
    if (has('type') && has('seat') && !has('v')) return 'action';
    return Object.keys(marks).find((form) => has(marks[form]));
  } catch {
    return undefined;
  }
}

// readRecord reads a record of a game.
export const readRecord = (game) => (o) => {
  const record = { v: 1, game: game.gameName };
  for (const [name, want] of Object.entries(record)) {
    const got = name === 'v' ? o.int(name, 0, 2 ** 30) : o.string(name);
    if (got !== want) o.fail(name, 'wrong_version');
  }
  record.revision = o.string('revision');
  if (!game.revisions.includes(record.revision)) o.fail('revision', 'wrong_version');
  for (const name of game.recordOrder) {
    if (name === 'rules') {
      record.rules = o.object(name, game.readRules);
      if (record.revision !== game.revisionOf(record.rules)) o.fail('revision', 'wrong_version');
    } else record.tags = readTags(o, game.playersOf(record.rules));
  }
  const most = game.mostActions(record.rules);
  record.actions = o.list('actions').map((node, i) => {
    if (i === most) throw fault('out_of_range', node.at);
    return readObject(node, game.readAction);
  });
  if (o.has('start')) record.start = parseStart(game, record.rules, o.string('start'), () => o.value('start').at);
  const comments = o.has('comments') ? readComments(o, record.actions.length) : [];
  return comments.length > 0 ? { ...record, comments } : record;
};

function readComments(o, actions) {
  const comments = o
    .list('comments')
    .map((node) => readObject(node, (c) => ({ action: c.int('action', 0, maxCounter), text: c.string('text') })))
    .filter(({ text }) => text !== '')
    .sort((a, b) => a.action - b.action);
  checkComments(comments, actions, o.value('comments').at);
  return comments;
}

function readTermination(o) {
  const cause = o.string('cause');
  if (cause === '') o.fail('cause', 'unknown_value');
  if (!o.has('seat') && !['resigned', 'timeout', 'abandoned'].includes(cause)) return { cause };
  if (cause !== 'early' && cause !== 'canceled') return { cause, seat: o.int('seat', 0, 14) };
  o.without('seat');
  return { cause };
}

function readCounters(o, players) {
  const observed = o.int('observed', 0, maxCounter);
  const made = o.list('made').map((node, seat) => {
    const n = intOf(node, 0, maxCounter);
    if (seat === players) throw fault('out_of_range', node.at);
    return n;
  });
  return observed > 0 || made.length > 0 ? { observed, made } : undefined;
}

// readTags reads the tags of a match of so many players. What is left out is empty.
function readTags(o, players) {
  const tags = { players: [], date: '', event: '', finished: false, extra: [] };
  if (!o.has('tags')) {
    o.misspelled('tags');
    return tags;
  }
  o.object('tags', (t) => {
    if (t.has('players')) tags.players = t.list('players').map(textOf);
    if (t.has('date')) tags.date = t.string('date');
    if (t.has('event')) tags.event = t.string('event');
    if (t.has('finished')) tags.finished = t.bool('finished');
    const pair = (p) => ({ name: p.string('name'), value: p.string('value') });
    if (t.has('extra')) tags.extra = t.list('extra').map((node) => readObject(node, pair));
    if (t.has('termination')) tags.termination = t.object('termination', readTermination);
    if (t.has('prior')) tags.prior = t.object('prior', (p) => readCounters(p, players));
  });
  checkTags(tags, players, o.value('tags').at);
  return tags;
}
