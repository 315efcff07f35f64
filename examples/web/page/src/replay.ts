// A record: every moment of a match, through any eyes, and what each decision cost.

import type { Game, Games, Match, Player, border } from "cardverse-rules";
import { type Decision, assess, decisionsOf, opponentLevel } from "./analysis.js";
import type { Sight } from "./board.js";
import { type Child, download, h, show, svg } from "./dom.js";
import type { PageEngine } from "./engine.js";
import { type Action, type Moment, type Step, momentsOf } from "./source.js";
import { addressed, boardOf, drawHand, drawTable, fly } from "./table.js";
import { rest } from "./told.js";
import type { Words } from "./words.js";

/** Returns the standard tag that a custom tag resembles, as Tags.Warnings does in Go. */
function standardSpelling(name: string): string | undefined {
  const letters = (tag: string) => tag.replace(/[-_]/g, "").toLowerCase();
  return ["Status", "Start-Position", "Start-Counters"].find((standard) => letters(standard) === letters(name));
}

export class Replay {
  private at = 0;
  private seat = 0;
  private step: Step | undefined;
  private past: readonly Moment[] = [];
  private heard: Words | undefined;
  private playing: AbortController | undefined;
  private decisions: Decision[] = [];
  private analysing: AbortController | undefined;
  private analysed = 0;
  /** An online table reuses the page, so pending work must not draw on it after leave. */
  private left = false;

  constructor(
    private readonly page: HTMLElement,
    private readonly engine: PageEngine,
    private readonly match: Match,
    private readonly written: border.Written,
    private readonly words: () => Words,
    /** Offers a match that is over to others. */
    private readonly share: (match: Match) => void,
    /** Who played each seat. It is empty for an imported record, which contains no bot levels. */
    private readonly seats: readonly Player[],
    /** The user played seat 0. */
    private readonly own: boolean,
    at?: number,
  ) {
    this.at = at ?? this.firstStep;
  }

  /** The step at which a record opens: after the first deal, when there is something to see. */
  private get firstStep(): number {
    return this.written.record.start ? 0 : Math.max(this.actions.findIndex(({ type }) => type !== "deal"), 0);
  }

  get title(): string {
    return this.words().games[this.written.record.game];
  }

  get game(): Game {
    return this.written.record.game;
  }

  get rules(): Games[Game]["rules"] {
    return this.written.record.rules;
  }

  private get actions(): readonly Action[] {
    return this.written.record.actions;
  }

  private get names(): readonly string[] {
    const { record } = this.written;
    const players = "players" in record.rules ? record.rules.players : 2;
    return Array.from({ length: players }, (_, seat) => record.tags.players[seat] || `${this.words().name} ${seat}`);
  }

  /** Shows the match after some of its actions. */
  async go(at: number): Promise<void> {
    this.at = Math.min(Math.max(at, 0), this.actions.length);
    const asked = this.at;
    const { view, made, observed } = await this.match.seat(this.seat).view(asked);
    if (asked !== this.at) return; // somebody was faster
    this.step = { view, made, observed };
    this.draw();
    this.page.querySelector(".decision[aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });
    fly(this.page);
  }

  /** Looks through the eyes of a seat, and lists its decisions if they are already evaluated. */
  async see(seat: number, decisions: readonly Decision[] = []): Promise<void> {
    this.seat = seat;
    this.stopAnalysis();
    this.decisions = [...decisions];
    await this.listen();
    await this.go(this.at);
  }

  /** Gets the sentences in the language of the page. */
  private async listen(): Promise<void> {
    this.heard = this.words();
    this.past = await momentsOf(this.engine, this.match, this.seat, 0);
  }

  async run(): Promise<void> {
    this.playing?.abort();
    const playing = (this.playing = this.playing ? undefined : new AbortController());
    this.draw();
    while (playing && this.at < this.actions.length) {
      await this.go(this.at + 1);
      await rest(700, playing.signal);
      if (playing.signal.aborted) return;
    }
    this.playing = undefined;
    this.draw();
  }

  leave(): void {
    this.left = true;
    this.playing?.abort();
    this.stopAnalysis();
    void this.match.close();
  }

  private stopAnalysis(): void {
    this.analysing?.abort();
    this.analysing = undefined;
  }

  /** Asks Expert about every decision of the seat. */
  async analyse(): Promise<void> {
    if (this.analysing) {
      this.stopAnalysis();
      this.draw();
      return;
    }
    const analysing = new AbortController();
    this.analysing = analysing;
    this.decisions = [];
    this.analysed = 0;
    for (const at of decisionsOf(this.actions, this.seat)) {
      const decision = await assess(this.match, this.seats, this.actions, at, analysing.signal);
      if (analysing.signal.aborted) return;
      this.analysed++;
      if (decision) this.decisions.push(decision);
      this.draw();
    }
    this.analysing = undefined;
    this.draw();
  }

  key(event: KeyboardEvent): void {
    const to = { ArrowLeft: this.at - 1, ArrowRight: this.at + 1, Home: 0, End: Infinity }[event.key];
    if (to === undefined || event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement) return;
    event.preventDefault();
    void this.go(to);
  }

  draw(): void {
    if (!this.step || this.left) return;
    const words = this.words();
    if (this.heard !== words) void this.listen().then(() => this.draw());
    const { view, observed } = this.step;
    const earlier = this.written.record.tags.prior?.observed ?? 0;
    const named = { words, names: this.names, view, past: this.past.slice(0, observed - earlier) };
    const sight = this.own ? addressed(named) : named;
    show(this.page,
      drawTable(sight, [
        this.notes(words),
        view.phase === "over" && h("div", { key: "result", class: "result" }, h("h2", null, words.over), boardOf(view.game).result(sight)),
      ]),
      view.seat >= 0 && h("section", { class: "mine looked-at", "aria-label": words.hand }, drawHand(sight)),
      this.controls(sight),
      this.analysis(words),
      h("div", { key: "dock", class: "dock" }, this.row(words), this.steps(words)));
  }

  /** Draws the record's notes on this step: misspelled tags, the start position, the comment on the last action, and the termination. */
  private notes(words: Words): Child {
    const { start, comments, tags: { termination, extra } } = this.written.record;
    const end = this.at === this.actions.length ? termination : undefined;
    const notes = [
      ...(this.at <= this.firstStep ? extra : []).map(({ name }) => {
        const standard = standardSpelling(name);
        return standard && words.misspelledTag(name, standard);
      }),
      this.at === 0 && start && words.startPosition,
      comments?.find(({ action }) => action === this.at - 1)?.text,
      end && ("seat" in end ? words.terminated[end.cause](this.names[end.seat]!) : words.stopped[end.cause]),
    ].filter((note) => typeof note === "string");
    return notes.length > 0 && h("div", { key: "notes", class: "record-notes", role: "status", tabindex: 0 }, notes.map((note) => h("p", null, note)));
  }

  private steps(words: Words): Child {
    const last = this.actions.length;
    const button = (to: number, sign: string, label: string) =>
      h("button", { type: "button", disabled: to < 0 || to > last || to === this.at, "aria-label": label, onclick: () => void this.go(to) }, sign);
    return h("div", { class: "steps" },
      button(0, "|◂", words.first), button(this.at - 1, "◂", words.back),
      h("button", { type: "button", class: "main", onclick: () => void this.run() }, this.playing ? words.stop : words.run),
      button(this.at + 1, "▸", words.on), button(last, "▸|", words.last));
  }

  private controls({ words, names }: Sight): Child {
    const last = this.actions.length;
    const { finished, termination } = this.written.record.tags;
    return h("div", { class: "controls", role: "group", "aria-label": words.look },
      h("input", { type: "range", min: 0, max: last, value: this.at, "aria-label": words.step(this.at, last),
        oninput: (event) => void this.go(Number((event.target as HTMLInputElement).value)) }),
      h("p", null, words.step(this.at, last)),
      h("div", { class: "buttons" }, h("label", null, words.eyes, " ",
        h("select", { onchange: (event) => void this.see(Number((event.target as HTMLSelectElement).value)) },
          names.map((name, seat) => h("option", { value: seat, selected: seat === this.seat }, name)),
          h("option", { value: -1, selected: this.seat === -1 }, words.outside))),
      h("button", { type: "button", onclick: () => save(this.written) }, words.save),
      (finished || termination) && h("button", { type: "button", onclick: () => this.share(this.match) }, words.share)));
  }

  private analysis(words: Words): Child {
    if (this.seat < 0) return null;
    const { decisions } = this;
    const own = decisionsOf(this.actions, this.seat).length;
    const mean = decisions.reduce((sum, { cost }) => sum + cost, 0) / Math.max(decisions.length, 1);
    return h("section", { class: "analysis", "aria-label": words.analysis },
      h("h2", null, words.analysis),
      h("p", null, this.explainCosts(words)),
      h("button", { type: "button", onclick: () => void this.analyse() }, this.analysing ? `${words.stop}: ${words.analysed(this.analysed, own)}` : words.analyse),
      decisions.length > 0 && h("p", null, words.mean(mean.toFixed(2))));
  }

  /** Explains what the costs measure and, in CORE7, which opponent they assume. */
  private explainCosts(words: Words): string {
    const { costs } = words;
    if (this.game === "president") return costs.president;
    const level = opponentLevel(this.seats, this.seat);
    if (!level) return costs.unknownLevel;
    const text = costs.core7(words.levels[level]);
    return this.decisions.every(({ against }) => against === level) ? text : `${text} ${costs.contradicted}`;
  }

  /** The decisions in a row at the lower edge, so that the table is seen with them. */
  private row(words: Words): Child {
    const board = boardOf(this.written.record.game);
    const most = Math.max(...this.decisions.map(({ cost }) => cost), 0.3);
    return this.decisions.length > 0 && h("ol", { key: "decisions", class: "decisions", "aria-label": words.analysis }, this.decisions.map(({ at, action, cost, better }) =>
      h("li", { key: `decision ${at}` },
        h("button", { type: "button", class: `decision${cost > 0.3 ? " bad" : ""}`, "aria-current": at === this.at ? "step" : undefined, onclick: () => void this.study(at) },
          cost > 0.1 && svg("svg", { class: "bar", viewBox: "0 0 100 8", preserveAspectRatio: "none", "aria-hidden": "true" }, svg("rect", { width: (100 * cost) / most, height: 8 })),
          h("span", null, board.label(words, action)), " ",
          better && h("b", null, `−${cost.toFixed(2)}`), " ",
          h("small", null, better ? words.better(board.label(words, better)) : cost > 0 ? words.almostBest : words.same)))));
  }

  /** Goes to a decision, and to the table if that is out of sight. */
  private async study(at: number): Promise<void> {
    await this.go(at);
    if (this.page.getBoundingClientRect().top < 0) scrollTo({ top: 0 });
  }
}

/** Saves a record as a file. */
function save({ text, record }: border.Written): void {
  download(`${record.game}.txt`, text);
}
