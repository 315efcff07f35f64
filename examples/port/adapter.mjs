// Connects the port to the compare command: go run ./examples/compare -- node examples/port/adapter.mjs
const games = await Promise.all(['president', 'core7'].map((name) => import(`./${name}.mjs`)));
let [game, state, events] = /** @type {[any, any, any[]]} */ ([null, null, []]);

/** @param {any} request */
function respond(request) {
  if (request.type === 'about') {
    game = games[request.game === 'president' ? 0 : 1];
    const reports = ['hands', 'legal', 'position', 'events', ...(request.game === 'president' ? ['sees', 'standings'] : [])];
    const rules = request.game === 'president' ? 'any' : { cycle: 'any', fewergrays: 'any' };
    return { rules, positions: true, strict: true, reports };
  }
  if (request.type === 'start') {
    state = request.position ? game.parseState(request.position) : game.start(request.rules);
    events = [];
    return {};
  }
  if (request.type === 'apply') {
    const { cards = [] } = request.action;
    if (new Set(cards).size < cards.length || game.check(state, request.action) !== '') return { legal: false };
    ({ state, events } = game.apply(state, request.action));
    return { legal: true };
  }
  const seats = /** @type {number[]} */ (game.seats(state.rules));
  return {
    hands: state.hands,
    legal: seats.map((seat) => game.legal(state, seat)),
    position: game.notation(state),
    standings: game.result(state)?.standings ?? null,
    events: events.map((event) => game.observe(event, -1)),
    sees: seats.map((seat) => events.map((event) => game.observe(event, seat))),
  };
}

// Requests arrive in batches, which get one write each.
let rest = '';
for await (const chunk of process.stdin) {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop() ?? '';
  process.stdout.write(lines.map((line) => `${JSON.stringify(respond(JSON.parse(line)))}\n`).join(''));
}
