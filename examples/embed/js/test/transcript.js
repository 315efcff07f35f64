// Plays the same matches with any pair of reducers, in any runtime.

/** Returns everything that the reducers said, as JSON with sorted keys. */
export function transcript(president, core7) {
  const said = [];
  for (const [rules, options] of [[president, { players: 5, rounds: 2, enders: ["8"] }], [core7, {}]]) {
    let state = rules.create(options);
    for (let turn = 0; !rules.result(state); turn++) {
      state = rules.deal(state, "é 🂡").state;
      const [seat] = rules.pending(state);
      const legal = rules.legal(state, seat);
      const step = rules.apply(state, legal[(7 * turn) % legal.length]);
      state = step.state;
      said.push(state, rules.observe(step.events, 1), rules.view(state, 0));
    }
    said.push(rules.result(state));
  }
  const sorted = (_, value) => (value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort()) : value);
  return JSON.stringify(said, sorted);
}
