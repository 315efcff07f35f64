// What opens over the page: the rules with the keys, and the settings.

import type { Game, Games, border } from "cardverse-rules";
import { type Child, h, show } from "./dom.js";
import type { PageEngine } from "./engine.js";
import { houseRules } from "./house.js";
import { shownRule } from "./letters.js";
import type { Settings } from "./settings.js";
import type { Words } from "./words.js";

export const dialog = document.querySelector("dialog")!;

let drawAlert = (): Child => null;

/** Sets an alert for the header of all dialogs, which cover the alerts on the page. */
export function setDialogAlert(draw: () => Child): void {
  drawAlert = draw;
  const slot = dialog.querySelector("[open] .dialog-alert");
  if (slot) show(slot, draw());
}

// A closed dialog keeps its content, but its alert would be out of date.
dialog.addEventListener("close", () => dialog.open || dialog.querySelector(".dialog-alert")?.replaceChildren());

function open(words: Words, title: string, ...children: Child[]): void {
  show(dialog,
    h("header", null, h("h2", { id: "dialog-title" }, title), h("button", { type: "button", onclick: () => dialog.close() }, words.close),
      h("div", { class: "dialog-alert" }, drawAlert())),
    h("div", { class: "sheet" }, children));
  if (!dialog.open) dialog.showModal();
}

/** Shows the rules in short, those of one game first, and before them what holds at this table. */
export async function openRules(words: Words, engine: PageEngine, game: Game, rules: Games[Game]["rules"] | undefined): Promise<void> {
  const house = rules ? houseRules(words, rules) : [];
  const games = game === "core7" ? (["core7", "president"] as const) : (["president", "core7"] as const);
  const draw = (texts?: readonly (readonly border.RuleText[])[]) => open(words, words.rules,
    house.length > 0 && [h("h3", null, words.atTable), h("p", null, house.map(([short]) => short).join(" · "))],
    texts ? games.map((name, i) => [
      h("h3", null, words.games[name]),
      h("ol", { class: "rules" }, texts[i]!.map(({ clause, text }) => h("li", null, shownRule(text), " ", h("small", null, clause)))),
    ]) : h("p", { class: "pending" }, words.rulesLoading),
    h("h3", null, words.keys),
    h("dl", null, words.keyList.map(([key, what]) => [h("dt", null, h("kbd", null, key)), h("dd", null, what)])));
  draw();
  const texts = await Promise.all(games.map((name) => engine.ruleTexts(name, name === game ? rules : undefined)));
  if (dialog.open && dialog.querySelector(".pending")) draw(texts);
}

/** Shows the settings. Each takes effect at once. */
export function openSettings(words: Words, settings: Settings, set: (change: Partial<Settings>) => void): void {
  const choice = (name: "language" | "theme" | "pace" | "tap" | "ranks" | "signs", label: string, values: Record<string, string>) =>
    h("label", null, h("span", null, label),
      h("select", { onchange: (event) => set({ [name]: (event.target as HTMLSelectElement).value }) },
        Object.entries(values).map(([value, text]) => h("option", { value, selected: value === settings[name] }, text))));
  open(words, words.settings, h("div", { class: "options" },
    choice("language", words.language, { en: "English", th: "ไทย" }),
    choice("theme", words.theme, words.themes),
    choice("pace", words.pace, words.paces),
    choice("tap", words.tap, words.taps),
    choice("ranks", words.rankLetters, words.rankNames),
    choice("signs", words.signs, words.signKinds)),
  matchMedia("(prefers-reduced-motion: reduce)").matches && h("p", null, words.signsQuiet));
}

/** Asks before something is done. Whoever closes the question does not want it. */
export function openQuestion(words: Words, question: string, text: string, yes: string, press: () => void, not: () => void): void {
  let answered = false;
  dialog.addEventListener("close", () => answered || not(), { once: true });
  open(words, question, h("p", null, text), h("div", { class: "buttons" },
    h("button", { type: "button", class: "main", onclick: () => {
      answered = true;
      dialog.close();
      press();
    } }, yes), h("button", { type: "button", onclick: () => dialog.close() }, words.stay)));
}
