// A puzzle of the day: all cards lie open, and one choice wins.

import type { president } from "cardverse-rules";
import { type Line, type Puzzle, count, dayOf, numberOf, puzzleOf, solve, solved, streak } from "./daily.js";
import { type Child, h, show } from "./dom.js";
import { cardsOf, ranks, recordOf } from "./ending.js";
import { playingCard } from "./face.js";
import { shownRank } from "./letters.js";
import { share } from "./share.js";
import type { Words } from "./words.js";

const address = (number: number) => `#puzzle=${number}`;

/** The puzzle of today; the last one if the page is too old for it. */
const newest = () => Math.min(numberOf(new Date()), count);

/** A set of cards in words; a pass if there are none. */
const say = (words: Words, cards: readonly string[]) => cards.map(shownRank).join(" ") || words.pass;

/** Calls something when a new day has begun. */
export function eachDay(call: () => void, gone?: AbortSignal): void {
  let today = numberOf(new Date());
  const look = () => {
    if (today === numberOf(new Date())) return;
    today = numberOf(new Date());
    call();
  };
  const timer = setInterval(look, 60_000); // a single timer up to midnight would oversleep with the device
  gone?.addEventListener("abort", () => clearInterval(timer));
  document.addEventListener("visibilitychange", look, gone && { signal: gone });
}

/** What the first page has of the puzzles. */
export function drawOffer(words: Words, visit: (address: string) => void): Child {
  const number = newest();
  const days = streak();
  const tries = solved()[number]?.[1];
  const state = tries === undefined ? words.solvePuzzle : tries === 0 ? words.solutionSeen : `✓ ${words.solvedPuzzle}`;
  return h("button", { key: "puzzle", type: "button", class: "offer", onclick: () => visit(address(number)) },
    h("b", null, words.puzzle), h("span", { class: "go" }, state),
    h("small", null, dateText(number), days > 0 && ` · ${words.streak(days)}`));
}

const dateText = (number: number) => dayOf(number).toLocaleDateString(document.documentElement.lang, { weekday: "long", day: "numeric", month: "long" });

/** What a puzzle asks of the page around it. */
export interface Outside {
  /** Goes to an address of the page. */
  visit(address: string): void;
  /** Plays a match on from its record. The player has seat 0, and is to be out before a rival. */
  playOut(record: string, names: readonly string[], rival: number): void;
  say(text: string): void;
}

export class PuzzlePage {
  readonly game = "president";
  private readonly puzzle: Puzzle | undefined;
  /** The choices that were tried, by what they play. */
  private readonly tried: string[] = [];
  private done: boolean;
  /** The week that is shown, by its first puzzle. */
  private monday: number;
  private readonly gone = new AbortController();

  constructor(
    private readonly page: HTMLElement,
    private readonly number: number,
    private readonly words: () => Words,
    private readonly outside: Outside,
  ) {
    this.puzzle = number <= numberOf(new Date()) + 1 ? puzzleOf(number) : undefined; // a day ahead it may be tomorrow for a friend
    this.done = solved()[number] !== undefined;
    this.monday = mondayOf(this.puzzle ? number : newest());
    eachDay(() => this.draw(), this.gone.signal);
  }

  get title(): string {
    return this.words().puzzle;
  }

  key(): void {}

  leave(): void {
    this.gone.abort();
  }

  private choose(line: Line): void {
    this.tried.push(line[0]!.join());
    if (line === this.puzzle!.lines[0]) this.finish(this.tried.length);
    this.draw();
  }

  private finish(tries: number): void {
    solve(this.number, tries);
    this.done = true;
    this.draw();
  }

  private async share(words: Words): Promise<void> {
    const said = await share(words, words.puzzle, address(this.number));
    if (said) this.outside.say(said);
  }

  private playOut(words: Words): void {
    const { record, names, ann } = recordOf(this.puzzle!, words.names);
    this.outside.playOut(record, names, ann);
  }

  draw(): void {
    const words = this.words();
    const { puzzle } = this;
    show(this.page, h("article", { class: "puzzle" },
      puzzle ? this.drawPuzzle(puzzle, words) : h("p", { class: "goal" }, this.number >= 1 && this.number <= count ? words.puzzleLater(dateText(this.number)) : words.noPuzzle),
      this.drawWeek(words)));
  }

  private drawPuzzle(puzzle: Puzzle, words: Words): Child {
    const [, ann, ben] = words.names;
    const cards = cardsOf(puzzle);
    const row = (label: string, hand: readonly president.Card[], name: string) =>
      h("section", { class: `open-cards ${name}`, "aria-label": `${label}: ${hand.map((card) => shownRank(card.slice(0, -1))).join(" ")}` },
        h("h2", null, label), h("div", { class: "cards" }, hand.map(playingCard)));
    const level = (puzzle.number - 1) % 7 + 1;
    return [
      h("header", null,
        h("span", null, dateText(puzzle.number)),
        h("span", { class: "hardness", role: "img", "aria-label": words.difficulty(level) }, "●".repeat(level), h("span", null, "●".repeat(7 - level)))),
      h("div", { class: "hands" }, row(words.holds(ann!), cards.anns, "hers"), puzzle.top.length > 0 && row(words.played(ann!), cards.top, "top")),
      row(words.youHold, cards.mine, "own"),
      h("p", { class: "goal" }, puzzle.top.length > 0 ? words.puzzleAnswer(ann!) : words.puzzleLead(ann!)),
      h("div", { class: "choices", role: "group", "aria-label": words.puzzle }, this.choices(puzzle).map((line) => this.drawChoice(line, words))),
      h("div", { class: "verdict", role: "status" }, this.drawVerdict(puzzle, words)),
      h("p", { class: "why-open" }, words.openCards(ben!), " ", words.whatBeats),
    ];
  }

  /** The choices from low to high. */
  private choices({ lines }: Puzzle): Line[] {
    const place = ([set]: Line) => (set!.length === 0 ? Infinity : ranks.indexOf(set![0]!) * 5 + set!.length);
    return [...lines].sort((a, b) => place(a) - place(b));
  }

  private drawChoice(line: Line, words: Words): Child {
    const known = this.done || this.tried.includes(line[0]!.join());
    const right = line === this.puzzle!.lines[0];
    return h("button", { key: line[0]!.join(), type: "button", class: known ? (right ? "right" : "wrong") : "", "aria-disabled": known, onclick: () => known || this.choose(line) },
      known && h("span", { "aria-hidden": "true" }, right ? "✓ " : "✗ "), say(words, line[0]!),
      known && h("span", { class: "hidden" }, `. ${words.outFirst(right ? "" : words.names[1]!)}`));
  }

  private drawVerdict({ lines }: Puzzle, words: Words): Child {
    const last = lines.find(([set]) => set!.join() === this.tried.at(-1));
    if (!this.done) {
      return last && [
        h("p", null, h("b", null, words.wrong(say(words, last[0]!))), " ", tell(words, last)),
        h("p", null, words.tryOn, " ", h("button", { type: "button", onclick: () => this.finish(0) }, words.reveal)),
      ];
    }
    const [right, ...others] = lines;
    return [
      h("p", null, h("b", null, words.right(say(words, right![0]!))), " ", tell(words, right!)),
      h("div", { class: "buttons" },
        h("button", { type: "button", onclick: () => void this.share(words) }, words.share),
        h("button", { type: "button", onclick: () => this.playOut(words) }, words.playOut)),
      h("details", null, h("summary", null, words.whyNot), h("ul", null, others.map((line) => h("li", null, h("b", null, say(words, line[0]!)), ": ", tell(words, line))))),
    ];
  }

  /** The puzzles of a week, from easy to hard, with what is solved. */
  private drawWeek(words: Words): Child {
    const list = solved();
    const last = newest();
    const turn = (by: number, sign: string, label: string) =>
      h("button", { type: "button", "aria-label": label, disabled: this.monday + by < 1 || this.monday + by > last, onclick: () => {
        this.monday += by;
        this.draw();
      } }, sign);
    const days = streak();
    return h("nav", { class: "week", "aria-label": words.week },
      turn(-7, "◂", words.weekBefore),
      h("p", null, words.week, days > 0 && ` · ${words.streak(days)}`),
      turn(7, "▸", words.weekAfter),
      h("ol", null, Array.from({ length: 7 }, (_, i) => {
        const number = this.monday + i;
        const tries = list[number]?.[1];
        const sign = tries === undefined ? "" : tries === 1 ? "★" : tries > 1 ? "✓" : "–";
        const label = [h("span", null, dayOf(number).toLocaleDateString(document.documentElement.lang, { weekday: words.weekday })), h("b", null, dayOf(number).getDate()), h("span", { class: "sign" }, sign)];
        return h("li", null, h("button", { type: "button", class: `day${number === last ? " today" : ""}`, disabled: number > last,
          "aria-current": number === this.number ? "page" : undefined, onclick: () => this.outside.visit(address(number)) }, label));
      })));
  }
}

const mondayOf = (number: number) => number - (number - 1) % 7;

/** Tells how it goes on after the first move of a line. */
function tell(words: Words, line: Line): string {
  const ann = words.names[1]!;
  const sentences: string[] = [];
  let deeds: string[] = [];
  const end = (you: boolean) => {
    if (deeds.length > 0) sentences.push(you ? words.youDo(words.inTurn(deeds)) : words.sheDoes(ann, words.inTurn(deeds)));
    deeds = [];
  };
  if (line[0]!.length === 4) sentences.push(words.turned);
  if (line[1]?.length === 0) sentences.push(words.passes(ann));
  let before = true; // whose the last set was: the player's
  line.forEach((set, i) => {
    const you = i % 2 === 0;
    if (i === 0 || set.length === 0) return;
    if (you !== before) end(before);
    before = you;
    const cards = say(words, set) + (set.length === 4 ? `, ${words.revolutionNow}` : "");
    deeds.push(line[i - 1]!.length === 0 ? words.leadsWith(cards, you) : words.answersWith(cards, you));
  });
  end(before);
  return [...sentences, words.outFirst(before ? "" : ann)].join(" ");
}
