// What the person has done, as the first page shows it.

import type { Game } from "cardverse-rules";
import { solved } from "./daily.js";
import { type Child, h, svg } from "./dom.js";
import { guardDoubleTap } from "./doubletap.js";
import { type Result, type Sum, streaks, sums } from "./results.js";
import type { Words } from "./words.js";

export interface Scores {
  readonly words: Words;
  readonly results: readonly Result[];
  save(): void;
  add(file: File): void;
  clear(): void;
}

const points = (n: number) => n.toFixed(1).replace("-", "−");

/** The last matches of a game: high for a win, low for a loss. */
function row(words: Words, results: readonly Result[], game: Game): Child {
  const last = results.filter((result) => result.game === game).sort((a, b) => a.changed - b.changed).slice(-24);
  return svg("svg", { class: "row", viewBox: "0 0 192 20", role: "img", "aria-label": words.results.last },
    last.map(({ won, undone }, i) => svg("rect", { class: won ? "won" : "lost", x: i * 8, y: won ? 0 : 12, width: 6, height: won ? 20 : 8, rx: 1.5, opacity: undone && 0.5 })));
}

/** Points between the worst and the best there is, with a mark for what can be expected. */
function scale({ part, expectedPart }: NonNullable<Sum["points"]>): Child {
  return svg("svg", { class: "scale", viewBox: "0 0 100 12", "aria-hidden": "true" },
    svg("rect", { class: "lost", y: 4, width: 100, height: 4, rx: 2 }), svg("rect", { class: "won", y: 4, width: 100 * part, height: 4, rx: 2 }),
    svg("rect", { class: "mark", x: 100 * expectedPart - 1, width: 2, height: 12 }));
}

export function drawScores({ words, results, save, add, clear }: Scores): Child {
  const { results: say } = words;
  const none = results.length === 0;
  const empty = none && Object.keys(solved()).length === 0; // the file also contains the puzzles
  const installed = matchMedia("(display-mode: standalone)").matches; // which has a storage of its own on some devices
  return h("details", { key: "scores", class: "scores", open: none && installed },
    h("summary", null, say.title, !none && `: ${say.sum(results.length, results.filter(({ won }) => won).length)}`),
    (["president", "core7"] as const).filter((game) => results.some((result) => result.game === game)).map((game) => {
      const { now, best } = streaks(results, game);
      const undone = results.filter((result) => result.game === game && result.won && result.undone).length;
      return h("section", { key: game }, h("h3", null, words.games[game]),
        row(words, results, game), h("p", null, say.streak(now, best), undone > 0 && ` ${say.undone(undone)}`),
        h("ul", null, sums(results, game).map(({ grade, matches, won, points: p }) =>
          h("li", null, h("span", null, h("b", null, grade === "mixed" ? say.mixed : words.levels[grade]), " ", say.sum(matches, won)),
            p && h("span", null, scale(p), say.points(points(p.mean)), " ", h("small", null, say.expected(points(p.expected))))))));
    }),
    h("p", null, h("small", null, none ? installed ? say.come : say.none : say.how)),
    h("div", { class: "buttons" },
      !empty && h("button", { type: "button", onclick: save }, say.save),
      h("label", { class: "file" }, say.add, h("input", { type: "file", accept: ".json,application/json", onchange: ({ target }) => {
        const file = (target as HTMLInputElement).files?.[0];
        if (file) add(file);
        (target as HTMLInputElement).value = ""; // the same file can be chosen again
      } })),
      !empty && h("button", { type: "button", onclick: guardDoubleTap(clear) }, say.clear)));
}
