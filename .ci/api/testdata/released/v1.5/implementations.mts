// Implementations of the package's interfaces, as in a proxy or a test double. A spread would hide a new member.

import type { Engine, Game, Match, Reducer, Seat } from "cardverse-rules";
import type { PlainReducer } from "cardverse-rules/plain";

export function wrapEngine(inner: Engine): Engine {
  return {
    language: inner.language,
    open: (options) => inner.open(options),
    resume: (options) => inner.resume(options),
    replay: (record) => inner.replay(record),
    match: (number) => inner.match(number),
    check: (view, action) => inner.check(view, action),
    call: (request) => inner.call(request),
    close: () => inner.close(),
  };
}

export function wrapMatch<G extends Game>(inner: Match<G>): Match<G> {
  return {
    number: inner.number,
    seat: (seat) => inner.seat(seat),
    run: (options) => inner.run(options),
    terminate: (termination) => inner.terminate(termination),
    undoTo: (at) => inner.undoTo(at),
    undo: (actions) => inner.undo(actions),
    record: (options) => inner.record(options),
    close: () => inner.close(),
  };
}

export function wrapSeat<G extends Game>(inner: Seat<G>): Seat<G> {
  return {
    view: (at) => inner.view(at),
    act: (action, made) => inner.act(action, made),
    actText: (text, made) => inner.actText(text, made),
    update: (cursor, options) => inner.update(cursor, options),
    hint: (options) => inner.hint(options),
    observations: (from) => inner.observations(from),
  };
}

export function wrapReducer<G extends Game>(inner: Reducer<G>): Reducer<G> {
  return {
    create: (rules) => inner.create(rules),
    resume: (record) => inner.resume(record),
    load: (record) => inner.load(record),
    record: (rules, actions, tags) => inner.record(rules, actions, tags),
    deal: (state, seed) => inner.deal(state, seed),
    pending: (state) => inner.pending(state),
    legal: (state, seat, options) => inner.legal(state, seat, options),
    apply: (state, action) => inner.apply(state, action),
    check: (view, action) => inner.check(view, action),
    result: (state) => inner.result(state),
    view: (state, seat) => inner.view(state, seat),
    observe: (events, seat) => inner.observe(events, seat),
    advance: (view, observations) => inner.advance(view, observations),
    sample: (view, seed) => inner.sample(view, seed),
    choose: (view, level, seed) => inner.choose(view, level, seed),
  };
}

export function wrapPlainReducer<G extends Game>(inner: PlainReducer<G>): PlainReducer<G> {
  return {
    create: (rules) => inner.create(rules),
    deal: (state, seed) => inner.deal(state, seed),
    pending: (state) => inner.pending(state),
    legal: (state, seat, options) => inner.legal(state, seat, options),
    apply: (state, action) => inner.apply(state, action),
    check: (view, action) => inner.check(view, action),
    view: (state, seat) => inner.view(state, seat),
    observe: (events, seat) => inner.observe(events, seat),
    result: (state) => inner.result(state),
  };
}
