// The first page: choose a game and who plays, go on with a match, or open a record.

import type { Game, Player, border, core7, president } from "cardverse-rules";
import { type Child, h } from "./dom.js";
import { guardDoubleTap } from "./doubletap.js";
import { colorCard, playingCard } from "./face.js";
import { drawHouse, houseRules, nameOf } from "./house.js";
import type { Waiting } from "./matches.js";
import { portrait } from "./opponents.js";
import { drawOffer } from "./puzzle.js";
import { nextLevel } from "./results.js";
import { type Scores, drawScores } from "./scores.js";
import { drawOwnTables } from "./seats.js";
import type { Look } from "./server.js";
import type { Settings } from "./settings.js";
import { recordInFile } from "./share.js";
import type { Words } from "./words.js";

/** What to play. */
export interface Opening {
  readonly game: Game;
  readonly rules: core7.Rules | president.Rules;
  readonly seats: readonly Player[];
}

export interface Home {
  readonly words: Words;
  readonly settings: Settings;
  readonly waiting: readonly Waiting[];
  readonly scores: Omit<Scores, "words">;
  set(change: Partial<Settings>): void;
  start(opening: Opening): void;
  forget(match: string): void;
  open(record: string | Promise<string>): void;
  /** Where the page has a server: opens a table for people, and the tables that wait for some. */
  readonly invite?: ((opening: Opening, listed: boolean) => void) | undefined;
  readonly tables: readonly { readonly id: string; readonly label: string }[];
  /** The tables where the person has a seat. */
  readonly own: readonly Look[];
  /** Goes to an address of the page. */
  visit(address: string): void;
}

const levels: readonly border.Level[] = ["easy", "normal", "hard", "expert"];

function options(values: readonly (readonly [string | number, string])[], chosen: string | number): Child {
  return values.map(([value, label]) => h("option", { value, selected: value === chosen }, label));
}

/** Reads the form as it stands. */
export function opening(form: HTMLFormElement, { game, players, level, rounds, house }: Settings): Opening {
  const data = new FormData(form);
  if (game === "core7") {
    // An option that is off is omitted, because older servers reject fields that they do not know.
    const rules: core7.Rules = { cycle: data.get("cycle") as core7.Rules["cycle"], ...(data.has("fewergrays") && { fewergrays: true }) };
    return { game, rules, seats: ["person", level] };
  }
  const others = Array.from({ length: players - 1 }, (_, i) => (data.get(`level ${i + 1}`) as Player | null) || level);
  return { game, rules: { players, rounds, ...house }, seats: ["person", ...others] };
}

/** How long ago something was, in words. */
function ago(time: number, language: border.Language): string {
  const minutes = (time - Date.now()) / 60_000;
  const say = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  if (minutes > -1) return say.format(0, "second");
  if (minutes > -60) return say.format(Math.ceil(minutes), "minute");
  return minutes > -60 * 24 ? say.format(Math.ceil(minutes / 60), "hour") : say.format(Math.ceil(minutes / 60 / 24), "day");
}

/** The matches that wait. */
function drawWaiting({ words, settings, waiting, visit, forget }: Home): Child {
  const removal = (begun: boolean, out: boolean) => (out ? words.finishMatch : begun ? words.giveUp : words.forget);
  const rows = waiting.map(({ id, game, seats, names, changed, begun, out, elsewhere }, i) =>
    h("li", { key: id },
      h("span", { class: "rivals" }, seats.map((player, seat) => portrait(seat, player))),
      h("p", null, h("b", null, words.games[game]), " ", words.against(names.slice(1).join(", ")),
        h("small", null, elsewhere ? words.elsewhere : changed > 0 && ago(changed, settings.language))),
      h("span", null,
        h("button", { type: "button", class: i === 0 ? "main" : "", onclick: () => visit(`#match=${id}`) }, elsewhere ? words.here : words.resume), " ",
        !elsewhere && h("button", { type: "button", "aria-label": removal(begun, out), title: removal(begun, out), onclick: guardDoubleTap(() => forget(id)) }, "✕"))));
  return rows.length > 0 && h("section", { key: "kept", class: "kept", "aria-label": words.waiting },
    h("ul", null, rows.slice(0, 3)),
    rows.length > 3 && h("details", null, h("summary", null, words.moreWaiting(rows.length - 3)), h("ul", null, rows.slice(3))));
}

export function drawHome(home: Home): Child {
  const { words, settings } = home;
  const { game, players, level, rounds, house } = settings;
  const select = (name: "players" | "rounds", label: string, values: readonly (readonly [string | number, string])[]) =>
    h("label", null, h("span", null, label),
      h("select", { name, onchange: (event) => {
        const { value } = event.target as HTMLSelectElement;
        home.set({ [name]: typeof settings[name] === "number" ? Number(value) : value });
      } }, options(values, settings[name])));
  const fresh = home.scores.results.length === 0; // who is new here plays first, and solves puzzles later
  const next = nextLevel(home.scores.results, game);
  const ownName = h("label", { key: "name" }, h("span", null, words.yourName), h("input", { type: "text", maxlength: 20, value: settings.name, placeholder: words.names[0], autocomplete: "nickname",
    onchange: (event) => home.set({ name: (event.target as HTMLInputElement).value.trim() }) }));
  const levelNames = levels.map((l) => [l, words.levels[l]] as const);
  return [
    h("p", { class: "intro" }, home.invite ? words.leadServer : words.lead),
    drawOwnTables(words, home.own, home.visit),
    drawWaiting(home),
    !fresh && drawOffer(words, home.visit),
    h("form", { key: "setup", class: "setup", onsubmit: (event) => {
      event.preventDefault();
      const { submitter } = event as SubmitEvent;
      const form = event.target as HTMLFormElement;
      if (submitter?.matches(".invite")) home.invite!(opening(form, settings), new FormData(form).has("listed"));
      else home.start(opening(form, settings));
    } },
      h("fieldset", { class: "games" }, h("legend", { class: "hidden" }, words.play),
        (["president", "core7"] as const).map((name) =>
          h("label", { class: game === name ? "game on" : "game" },
            h("input", { type: "radio", name: "game", value: name, checked: game === name, onchange: () => home.set({ game: name }) }),
            h("span", { class: "fan" }, name === "president" ? [playingCard("9h"), playingCard("Rs"), playingCard("2d")] : [colorCard("red"), colorCard("green"), colorCard("blue")]),
            h("b", null, words.games[name]), h("span", null, words.about[name])))),
      h("fieldset", { class: "opponents" }, h("legend", null, game === "president" ? words.opponents : words.opponent),
        h("div", { class: "levels" }, levels.map((l) =>
          h("label", { class: l === level ? "level on" : "level" }, h("input", { type: "radio", name: "level", value: l, checked: l === level, onchange: () => home.set({ level: l }) }), words.levels[l]))),
        h("p", null, h("span", { class: "rivals" }, Array.from({ length: game === "president" ? players - 1 : 1 }, (_, i) => portrait(i + 1, level))), " ", words.plays[game][level]),
        next && levels.indexOf(next) > levels.indexOf(level) && h("button", { key: "next", type: "button", class: "next", onclick: () => home.set({ level: next }) }, words.results.next(words.levels[next]))),
      (game === "president" || home.invite) && h("div", { key: "options", class: "options" },
        game === "president" && select("players", words.players, [3, 4, 5, 6].map((n) => [n, String(n)])),
        game === "president" && select("rounds", words.rounds, [1, 2, 3, 5, 10].map((n) => [n, String(n)])),
        home.invite && ownName),
      h("details", null, h("summary", null, words.more, game === "president" && houseRules(words, house).length > 0 && `: ${nameOf(words, house)}`),
        game === "president" && drawHouse(words, house, rounds, (rules) => home.set({ house: rules })),
        h("div", { class: "options" },
          !home.invite && ownName,
          game === "president"
          ? [
              Array.from({ length: players - 1 }, (_, i) =>
                h("label", { key: `level ${i + 1}` }, h("span", null, words.names[i + 1]),
                  h("select", { name: `level ${i + 1}` }, options([["", words.alike], ...levelNames], "")))),
            ]
          : h("label", null, h("span", null, words.cycle),
              h("select", { name: "cycle" }, options((["red-green-blue", "red-blue-green"] as const).map((cycle) =>
                [cycle, cycle.split("-").map((c) => words.colors[c as core7.Color]).join(" ▸ ")]), "red-green-blue")))),
        game === "core7" && h("label", { key: "fewergrays", class: "check" },
          h("input", { type: "checkbox", name: "fewergrays" }), h("span", null, words.house.fewergrays[1]))),
      h("button", { type: "submit", class: "main start" }, words.play),
      home.invite && h("div", { key: "online", class: "online" },
        h("button", { type: "submit", class: "invite" }, words.people),
        h("label", { class: "check" }, h("input", { type: "checkbox", name: "listed" }), h("span", null, words.listTable, " ", h("small", null, words.listHelp))))),
    home.tables.length > 0 && h("section", { key: "tables", class: "tables" }, h("h2", null, words.tables),
      h("ul", null, home.tables.map(({ id, label }) => h("li", { key: id }, h("span", null, label), " ", h("button", { type: "button", onclick: () => home.visit(`#${id}`) }, words.join))))),
    fresh && drawOffer(words, home.visit),
    drawScores({ words, ...home.scores }),
    h("details", { key: "open", class: "open" }, h("summary", null, words.open),
      h("form", { onsubmit: (event) => {
        event.preventDefault();
        const text = new FormData(event.target as HTMLFormElement).get("record") as string;
        if (text.trim()) home.open(text);
      } },
        h("p", null, words.openHelp),
        h("input", { type: "file", "aria-label": words.open, onchange: (event) => {
          const file = (event.target as HTMLInputElement).files?.[0];
          if (file) home.open(recordInFile(file));
        } }),
        h("label", null, h("span", null, words.paste), h("textarea", { name: "record", rows: 4, spellcheck: "false" })),
        h("button", { type: "submit" }, words.show))),
  ];
}
