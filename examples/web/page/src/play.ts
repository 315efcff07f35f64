// A match as it is played: the table, what the player can do, hints, and looking back.

import type { border } from "cardverse-rules";
import type { Hands, Sight } from "./board.js";
import { type Child, type Props, h, show } from "./dom.js";
import { type Leaving, drawEnd } from "./end.js";
import { sign } from "./face.js";
import { type Topic, explain, tipText } from "./guide.js";
import { shownRule } from "./letters.js";
import { type Presence, drawTime } from "./presence.js";
import { decide, pressed, shortcut, slid } from "./press.js";
import { chosen } from "./settings.js";
import { give } from "./signs.js";
import type { Action, Moment, Source, Step, View } from "./source.js";
import { addressed, boardOf, drawHand, drawTable, fly } from "./table.js";
import type { Words } from "./words.js";

/** The online table around a match. */
export interface Frame {
  /** Reports whether the review is using the page. */
  covered(): boolean;
  /** Draws an alert that replaces the prompt above the hand, or returns false. */
  alert(): Child;
  /** Called after each draw, which may have changed the screen. */
  drawn(): void;
}

export class Play implements Hands {
  picked: readonly string[] = [];
  readonly reasons = new Map<string, string>();

  private readonly steps: Step[] = [];
  private readonly past: Moment[] = [];
  /** Which step is shown; the newest if it is undefined. */
  private looking: number | undefined;
  private message = "";
  private hint: border.Hint | undefined;
  private thinking: AbortController | undefined;
  /** What is explained to somebody new. */
  private topic: Topic | undefined;
  /** The player waits for a step in which so many of the own actions are made. */
  private awaited: number | undefined;
  /** Takes back an action that could not be sent yet. */
  private unsent: (() => void) | undefined;
  /** When the player acted last. */
  private acted = -Infinity;
  private ruleTexts: readonly border.RuleText[] = [];
  /** The language in which the rules were last requested. */
  private ruleWords: Words | undefined;
  private over = false;
  private gone: AbortSignal | undefined;

  constructor(
    private readonly page: HTMLElement,
    private readonly source: Source,
    private readonly words: () => Words,
    private readonly leaving: Leaving,
    private readonly frame?: Frame,
  ) {}

  get rules(): View["rules"] | undefined {
    return this.steps[0]?.view.rules;
  }

  /** The screen that draw shows. */
  get screen(): "table" | "history" | "roundResult" | "result" {
    if (this.looking !== undefined) return "history";
    if (this.over) return "result";
    return this.awaited === undefined && this.past.at(-1)?.observation.type === "round_ended" ? "roundResult" : "table";
  }

  /** Follows the match to its end. */
  async follow(gone: AbortSignal): Promise<void> {
    this.gone = gone;
    for await (const { step, news } of this.source.steps()) {
      if (gone.aborted) return;
      const before = step.observed - news.length;
      const undone = before < this.past.length;
      if (undone) this.forget(before);
      const waited = this.steps.at(-1)?.view.legal.length === 0;
      const same = !undone && this.steps.at(-1)?.made === step.made; // somebody else acted; the player still thinks about the same
      if (["dealing", "choosing"].includes(this.steps.at(-1)?.view.phase ?? "")) this.steps.pop(); // nothing to look back to
      this.steps.push(step);
      this.past.push(...news);
      if (step.made >= (this.awaited ?? 0)) this.awaited = undefined;
      this.message = "";
      if (!same) {
        this.picked = [];
        this.stopHint();
        this.hint = undefined;
      }
      if (!same || waited) this.topic = this.source.seat < 0 ? undefined : explain(step.view);
      this.reasons.clear();
      this.over = step.view.phase === "over";
      this.draw();
      if (this.looking === undefined) fly(this.page);
      this.giveSign(news, waited && step.view.legal.length > 0 && !this.own?.bot);
      void this.askWhy(step);
    }
  }

  /** Forgets what was undone: all but the first moments. */
  private forget(moments: number): void {
    this.past.length = moments;
    while ((this.steps.at(-1)?.observed ?? 0) >= moments && this.steps.length > 0) this.steps.pop();
    this.looking = undefined;
  }

  /** Gives a sign if something has happened that the player waits for. */
  private giveSign(news: readonly Moment[], turn: boolean): void {
    const won = news.some(({ observation: o }) => (o.type === "trick_ended" && o.seat === this.source.seat) || (o.type === "revealed" && o.winner === this.source.seat));
    if (this.over) give("over", this.page.querySelector(".result"));
    else if (won) give("trick", this.page.querySelector(".middle"));
    else if (turn) give("turn", this.page.querySelector(".hand"));
  }

  /** Learns why some cards cannot be played, before anybody tries. */
  private async askWhy(step: Step): Promise<void> {
    for (const [card, action] of boardOf(this.source.game).doubts(step.view)) {
      const why = await this.source.why(step.view, action).catch(() => undefined); // an online match is playable without the engine
      if (step !== this.steps.at(-1)) return;
      if (why) this.reasons.set(card, why);
    }
    if (this.reasons.size > 0) this.draw();
  }

  private async loadRules(view: View, words: Words): Promise<void> {
    this.ruleWords = words;
    this.ruleTexts = await this.source.ruleTexts(view).catch(() => []); // an online match is playable without the engine
    this.draw();
  }

  pick(cards: readonly string[]): void {
    this.picked = cards;
    this.message = "";
    this.draw();
  }

  say(text: string): void {
    this.message = text;
    this.draw();
  }

  tap(card: string): void {
    const { view } = this.steps.at(-1)!;
    const board = boardOf(view.game);
    if (slid()) return this.pick(this.picked.includes(card) ? this.picked : board.tapped(view, this.picked, card));
    const deed = this.picked.includes(card) && board.deed(view, this.picked);
    if (deed) return this.act(deed);
    this.pick(board.tapped(view, this.picked, card));
    if (chosen().tap === "play" && board.sole(view, card)) this.act(board.deed(view, this.picked)!);
  }

  /** Reports whether this is the second tap of a double one, which was meant for what is gone. */
  private twice(): boolean {
    return pressed() - this.acted < 500;
  }

  private act(action: Action): void {
    if (this.awaited !== undefined || this.twice()) return;
    this.acted = pressed();
    const { made } = this.steps.at(-1)!;
    this.awaited = made + 1;
    this.message = "";
    if (action.type === "pass") this.picked = [];
    this.draw();
    const waits = (stop?: () => void) => {
      this.unsent = stop;
      this.say(stop ? this.words().unsent : this.words().unanswered);
    };
    this.source.act(action, made, waits).catch((error: Error) => `${this.words().broken} ${error.message}`).then((refused) => {
      this.unsent = undefined;
      if (refused === undefined) return;
      this.awaited = undefined;
      this.say(refused);
    });
  }

  /** Takes the last action back. */
  private undo(): void {
    this.awaited = this.unsent ? undefined : 0; // whatever comes next
    this.acted = -Infinity; // no tap is the second one of what is undone
    this.unsent?.();
    this.unsent = undefined;
    this.message = "";
    if (this.awaited === 0) this.source.undo!();
    this.draw();
  }

  /** Goes on after a round. */
  private proceed(): void {
    this.awaited = this.steps.at(-1)!.made;
    this.draw();
    this.source.proceed?.();
  }

  private stopHint(): void {
    this.thinking?.abort();
    this.thinking = undefined;
  }

  /** Asks for a hint, or stops thinking about it. */
  async askHint(): Promise<void> {
    if (this.thinking || this.hint) {
      this.stopHint();
      this.hint = undefined;
      this.draw();
      return;
    }
    const thinking = new AbortController();
    this.message = "";
    this.thinking = thinking;
    this.draw();
    const hint = await this.source.hint?.(thinking.signal).catch(() => undefined); // stopped
    if (this.thinking !== thinking) return;
    this.thinking = undefined;
    this.hint = hint;
    if (this.picked.length === 0 && hint?.choices[0]) this.picked = boardOf(this.source.game).pick(hint.choices[0].action);
    this.draw();
  }

  /** Looks back by some steps, or on. */
  look(by: number): void {
    const last = this.steps.length - 1;
    const at = Math.min(Math.max((this.looking ?? last) + by, 0), last);
    this.looking = at === last ? undefined : at;
    this.message = "";
    this.stopHint();
    this.hint = undefined;
    this.draw();
  }

  /** Handles a key that no control has taken. */
  key(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step && this.looking !== undefined) this.look(step);
    else if (event.key === "Escape") this.pick([]);
    else if (/^[A-Z]$/.test(shortcut(event))) this.page.querySelector<HTMLButtonElement>(`[aria-keyshortcuts=${shortcut(event)}]`)?.click();
  }

  /** Who makes the decisions of the player, where people come and go. */
  private get own(): Presence | undefined {
    return this.source.people?.[this.source.seat];
  }

  draw(): void {
    const words = this.words();
    const step = this.steps[this.looking ?? this.steps.length - 1];
    if (!step || this.gone?.aborted || this.frame?.covered()) return;
    if (this.ruleWords !== words) void this.loadRules(step.view, words);
    const now = this.looking === undefined;
    const busy = this.awaited !== undefined;
    const { own, source } = this;
    const named: Sight = {
      words, names: source.names, seats: source.seats, people: now ? source.people : undefined, view: step.view, past: this.past.slice(0, step.observed),
      hands: now && source.seat >= 0 && !busy && !own?.bot ? this : undefined, sent: now && busy ? this.picked : undefined, ruleTexts: this.ruleTexts,
    };
    const sight = source.people ? named : addressed(named); // an online table shows everyone the same names
    const focused = this.page.contains(document.activeElement);
    const roundOver = this.screen === "roundResult";
    const alert = this.screen === "table" && this.frame?.alert();
    decide(own?.bot ? "" : [step.made, step.view.phase, step.view.legal.length, step.view.hand, roundOver].join());
    show(this.page,
      drawTable(sight, now && (roundOver || this.over) && this.result(sight, roundOver)),
      h("section", { class: now ? "mine" : "mine in-history", "aria-label": words.you },
        now && own?.until && drawTime(own.until, source.limit!),
        this.hint ? this.drawHint(this.hint, words) : now && !busy && !alert && this.topic && this.drawTopic(this.topic, words),
        drawHand(sight, !now ? this.backBar(words)
          : alert || h("p", { key: "prompt", class: `prompt${this.message ? " why" : ""}`, role: "status" },
            this.message || (own?.bot && step.view.legal.length > 0 ? words.soon : boardOf(step.view.game).prompt(sight)))),
        this.buttons(sight, step)));
    // A tap beside the cards puts down what is picked up.
    this.page.onclick = ({ target }) => {
      if (this.picked.length > 0 && step.view.phase !== "choosing" && !(target as Element).closest("button")) this.pick([]);
    };
    if (focused) this.keepFocus();
    this.frame?.drawn();
  }

  /**
   * Moves the focus to the next control if its element was removed, like a played card, or hidden, like the hand at a result.
   * The final result takes the focus itself, so that a doubled Enter starts no new match.
   */
  private keepFocus(): void {
    const displayed = (element: Element) => element.getClientRects().length > 0;
    const active = document.activeElement;
    if (active && this.page.contains(active) && displayed(active)) return;
    const next = [...this.page.querySelectorAll<HTMLElement>(".result.over, .result button, .hand button, .buttons button")].find(displayed);
    const result = next?.closest<HTMLElement>(".result");
    next?.focus({ preventScroll: result !== null });
    if (result) this.scrollToResult(result);
  }

  /** Brings a result's heading into view, and its first button too if both fit. */
  private scrollToResult(result: HTMLElement): void {
    const before = scrollY;
    result.querySelector("button")?.scrollIntoView({ block: "nearest" });
    result.querySelector("h2")?.scrollIntoView({ block: "nearest" });
    if (scrollY === before) return;
    // A button may now be under the second tap of a double tap on Play or Pass.
    result.addEventListener("click", (event) => {
      const fromPointer = event.detail > 0;
      if (fromPointer && this.twice()) event.stopPropagation();
    }, { capture: true });
  }

  private result(sight: Sight, roundOver: boolean): Child {
    const { words, view } = sight;
    return h("div", { key: "result", class: `result${this.over ? " over" : ""}`, role: "group", "aria-label": words.standing, tabindex: this.over && -1 }, this.over ? drawEnd(sight, this.leaving) : [
      h("h2", null, roundOver && "round" in view ? words.roundOver(view.round) : words.over),
      boardOf(view.game).result(sight),
      h("div", { class: "buttons" }, this.source.proceed && h("button", { type: "button", class: "main", onclick: () => this.proceed() }, words.next)),
    ]);
  }

  /** The buttons. Each has a place that nothing else ever takes. */
  private buttons(sight: Sight, { view, undoable }: Step): Child {
    const { words, hands } = sight;
    const board = boardOf(view.game);
    const now = this.looking === undefined;
    const place = (name: string, key: string | undefined, can: boolean, press: () => void, content: Child, more?: Props) =>
      h("button", { key: name, type: "button", class: `at-${name}`, "aria-keyshortcuts": key, "aria-disabled": !can, ...more,
        onclick: () => (can ? press() : hands?.say(board.prompt(sight))) }, content);
    const tool = (name: "undo" | "hint" | "back", label: string, can: boolean, press: () => void, more?: Props) =>
      place(name, { undo: "U", hint: "H", back: "B" }[name], can, press, [sign(name), h("span", null, label)], more);
    const deed = hands && board.deed(view, this.picked);
    const [verb, all] = board.verb(sight);
    const best = this.hint?.choices[0]?.action.type;
    const pass = hands && (view.legal as readonly Action[]).find((a) => a.type === "pass");
    return h("div", { class: `buttons ${view.game}` },
      view.seat >= 0 && [
        view.game === "president" && place("pass", "P", pass !== undefined, () => this.act(pass!), words.pass, pass && (view.legal.length === 1 || best === "pass") ? { class: "at-pass main" } : {}),
        tool("undo", words.undo, now && (this.unsent !== undefined || undoable === true), () => this.undo()),
        this.source.hint && tool("hint", this.thinking ? words.hintStop : words.hint, hands !== undefined && view.legal.length > 0, () => void this.askHint(),
          { "aria-expanded": this.hint !== undefined }),
      ],
      tool("back", words.history, !now || (this.steps.length > 1 && !this.over), () => this.look(now ? -1 : Infinity), { "aria-pressed": !now }),
      view.seat >= 0 && place("play", undefined, deed !== undefined, () => this.act(deed!), verb.trim(), { "aria-label": all.trim(), ...(deed && { class: "at-play main" }) }));
  }

  private drawHint({ choices, against }: border.Hint, words: Words): Child {
    const board = boardOf(this.source.game);
    // The preselected move stays first. In a last round it can have fewer points, because it also plays for the match.
    const listed = [...choices.slice(0, 1), ...choices.slice(1, 3).sort((a, b) => (b.worth ?? 0) - (a.worth ?? 0))];
    return h("div", { key: "hint", class: "hints", "aria-label": words.hint, role: "status" },
      h("p", null, against ? words.hintCore7(words.levels[against]) : words.hintPresident),
      h("ol", null, listed.map(({ action, worth }) =>
        h("li", null, h("span", null, board.label(words, action)), " ", worth !== undefined && h("b", null, worth.toFixed(2).replace("-", "−"))))));
  }

  private drawTopic(topic: Topic, words: Words): Child {
    const close = () => {
      this.topic = undefined;
      this.draw();
    };
    const text = tipText(topic, words, this.ruleTexts);
    return text && h("div", { key: topic, class: "hints guide", role: "status", "data-topic": topic }, h("p", null, shownRule(text)), h("button", { type: "button", onclick: close }, words.understood));
  }

  private backBar(words: Words): Child {
    const at = this.looking! + 1;
    const go = (by: number, label: string, text: string) =>
      h("button", { type: "button", "aria-label": label, "aria-disabled": by < 0 && at === 1, onclick: () => this.look(by) }, text);
    return h("div", { key: "looking", class: "looking", role: "group", "aria-label": words.looking },
      go(-Infinity, words.first, "|◂"), go(-1, words.back, "◂"),
      h("p", { role: "status", "aria-label": words.step(at, this.steps.length) }, `${at}/${this.steps.length}`),
      go(1, words.on, "▸"), go(Infinity, words.now, "▸|"));
  }
}
