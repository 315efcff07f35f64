// A table on a server: people take seats, wait for each other, play, and play again.

import type { Game, Games, Player, border } from "cardverse-rules";
import { openQuestion } from "./dialogs.js";
import { type Child, h, show } from "./dom.js";
import { credited } from "./credit.js";
import type { PageEngine } from "./engine.js";
import type { Opening } from "./home.js";
import { houseRules } from "./house.js";
import { takeLane } from "./lanes.js";
import { Play } from "./play.js";
import { clockTime, drawClock, runClocks, secondsTo } from "./presence.js";
import { type Look, Server, ServerError, genuine } from "./server.js";
import { keepSeat, tokenOf } from "./seats.js";
import { presets } from "./settings.js";
import { Told, rest } from "./told.js";
import type { Words } from "./words.js";

const address = document.documentElement.dataset["server"];

/** The server that the page came from, if it has one. */
export const server = address ? new Server(address) : undefined;

/** Leaves out the house rules that are as on the sheet: servers of the first release know none. */
function brief(rules: Opening["rules"]): Opening["rules"] {
  const usual = Object.entries(presets.sheet).filter(([name]) => !["revolution", "leader"].includes(name)).map(([name, value]) => `${name} ${value}`);
  return Object.fromEntries(Object.entries(rules).filter(([name, value]) => !usual.includes(`${name} ${value}`))) as unknown as Opening["rules"];
}

/** Opens a table, on which whoever asks sits. */
export async function openTable({ game, rules, seats }: Opening, name: string, listed: boolean, onRetry: () => void): Promise<string> {
  const level = seats[1] as border.Level;
  const { table, token } = await server!.open({ game, rules: brief(rules), level, pause: 900, limit: 180, public: listed, publish: true }, name, onRetry);
  keepSeat(table, token);
  return table;
}

export class Online {
  private look: Look | undefined;
  /** The newest match. */
  private told: Told | undefined;
  /** The match that is shown. An older one stays until the person has seen how it ended. */
  private play: Play | undefined;
  private shown = new AbortController();
  /** The person has just opened the page. */
  private came = true;
  /** The person wants to play the next match. */
  private again = false;
  /** The person has been asked whether to leave. */
  private asked = false;
  /** A request for a seat is pending; a tap on another seat would take both. */
  private joining = false;
  /** The token with which the current look was requested. */
  private lookToken = "";

  private readonly gone = new AbortController();
  private stream = new AbortController();
  private language: border.Language | undefined; // of the stream
  private last = ""; // what it has told
  private missing: ReturnType<typeof setTimeout> | undefined;
  private lost = false;

  /** What is only heard. */
  private readonly ear = h("p", { class: "hidden", role: "status" });
  private warned = Infinity; // how many seconds were left when it was said

  constructor(
    private readonly page: HTMLElement,
    private readonly table: string,
    private readonly engine: PageEngine,
    private readonly words: () => Words,
    /** The name of the person, if it is known. */
    private readonly name: () => string,
    /** Tells what the person should know beside the table; nothing if it is empty. */
    private readonly notice: (text: string) => void,
    private readonly watch: (record: border.Written["record"], seats: readonly Player[]) => Promise<void>,
  ) {
    document.body.append(this.ear);
    // After a freeze, Chromium may never deliver the rest of a stream, and events of older servers do not reveal their age.
    document.addEventListener("resume", () => this.stream.abort(), { signal: this.gone.signal });
    runClocks(this.gone.signal, () => this.warn());
  }

  get title(): string {
    return this.words().people;
  }

  get game(): Game | undefined {
    return this.look?.options.game;
  }

  get rules(): Games[Game]["rules"] | undefined {
    return this.look?.options.rules;
  }

  private get token(): string {
    return tokenOf(this.table);
  }

  /** Whether a computer plays for this person. */
  private get away(): boolean {
    return this.look?.state === "playing" && this.look.seats[this.look.seat]?.here === false;
  }

  /** Asks before the person leaves a match that goes on. Then it returns the address of the table. */
  stay(leave: () => void): string | undefined {
    if (this.asked || this.look?.state !== "playing" || this.look.seat < 0 || this.away) return undefined;
    const words = this.words();
    this.asked = true; // whoever goes back again does not want to read it again
    openQuestion(words, words.leaveMatch, words.leaveHow, words.leaveNow, () => {
      server!.leave(this.table, this.token).catch(() => {}); // it notices by itself, a little later
      leave();
    }, () => (this.asked = false));
    return `#${this.table}`;
  }

  leave(): void {
    this.gone.abort();
    this.told?.close();
    this.ear.remove();
    clearTimeout(this.missing);
  }

  key(event: KeyboardEvent): void {
    this.play?.key(event);
  }

  /** Follows the table, also when the connection breaks off. */
  async follow(): Promise<void> {
    const { signal: gone } = this.gone;
    let lane = false;
    let wasLate = false;
    for (let wait = 0; !gone.aborted; ) {
      lane ||= await takeLane(gone);
      if (gone.aborted) return;
      this.missing ??= setTimeout(() => {
        this.lost = true;
        this.say();
      }, 2000);
      this.stream = new AbortController();
      this.language = this.engine.language;
      const signal = AbortSignal.any([this.stream.signal, gone]);
      const { token } = this;
      try {
        for await (const { id, look, sent } of server!.events(this.table, { token, last: this.last, language: this.language, watch: true, signal })) {
          clearTimeout(this.missing);
          this.missing = undefined;
          this.lost = false;
          wait = 0;
          this.last = id;
          this.lookToken = token;
          this.hear(look, sent);
          // If the device's clock has jumped, all further events of this stream would seem late too.
          const late = Date.now() - sent > 3000;
          if (late && !wasLate) this.stream.abort();
          wasLate = late;
          if (!lane) break;
        }
      } catch (error) {
        if (error instanceof ServerError && error.status === 404) {
          clearTimeout(this.missing);
          return this.notice(this.words().noTable);
        }
      }
      if (!signal.aborted) await rest((wait = lane ? Math.min(wait * 2 + 250, 5000) : 1000), gone);
    }
  }

  private hear(look: Look, sent: number): void {
    const before = this.look;
    this.look = look;
    if ((this.came || this.again) && this.away && !document.hidden) this.back();
    this.came = false;
    this.tellAway(before);
    if (look.view) {
      if (this.told?.match !== look.match || this.told.seat !== look.seat) {
        // A resumed stream sends the ending and the next match together, possibly before the ending is drawn.
        const ending = (before?.state === "over" || this.play?.ended) && this.told?.seat === look.seat && !this.again;
        this.told?.close();
        this.told = new Told(look, { server: server!, table: this.table, token: this.token, engine: this.engine, words: this.words, back: () => this.back(), doubt: () => this.stream.abort() });
        this.told.tell(look, sent);
        if (ending) this.ear.textContent = this.words().begun;
        else this.open();
      } else {
        this.told.tell(look, sent);
      }
    }
    this.say();
    this.draw(); // who is there; the match draws what has happened
  }

  /** Shows the newest match. */
  private open(): void {
    this.shown.abort();
    this.shown = new AbortController();
    this.again = false;
    const told = this.told!;
    this.play = new Play(this.page, told, this.words, {
      ...(told.seat >= 0 && { again: () => (told === this.told ? this.ask(() => this.start()) : this.open()) }),
      ...(this.look!.options.publish && { replay: () => this.ask(() => this.review(told)) }),
      more: () => told !== this.told && this.drawBegun(),
    });
    void this.play.follow(AbortSignal.any([this.shown.signal, this.gone.signal]));
  }

  /** Tells whoever still looks at the end of a match that the next one has begun. */
  private drawBegun(): Child {
    const until = this.told!.people[this.told!.seat]?.until;
    return [
      h("p", { key: "begun", class: "begun" }, this.words().begun, " ", until && drawClock(until)),
      // A player gets there with "Play again".
      this.told!.seat < 0 && h("button", { key: "watch", type: "button", class: "main", onclick: () => this.open() }, this.words().watchNext),
    ];
  }

  /** Says what there is to know beside the table. */
  private say(): void {
    const words = this.words();
    const { standIn } = this.told ?? {};
    this.notice(this.lost ? words.reconnecting : (this.look?.frozen ?? (standIn && this.look?.state === "playing" ? words.standIn[standIn] : "")));
  }

  /** Tells whoever hears the page that somebody has left. Others see it. */
  private tellAway(before: Look | undefined): void {
    const { state, seats, seat: mine } = this.look!;
    const gone = seats.filter(({ person, here }, seat) => person && !here && seat !== mine && before?.seats[seat]?.here);
    if (state === "playing" && gone.length > 0) this.ear.textContent = this.words().othersAway(gone.map(({ name }) => name).join(", "));
  }

  /** Tells whoever hears the page how much time is left, three times at most. */
  private warn(): void {
    const until = this.told?.people[this.told.seat]?.until;
    const left = until ? secondsTo(until) : Infinity;
    if (left > this.warned) this.warned = Infinity; // another decision
    const step = [5, 10, 30].find((seconds) => left <= seconds);
    if (!step || step >= this.warned || left === 0) return;
    this.warned = step;
    this.ear.textContent = this.words().hurry(left);
  }

  /** Does what the person asks the server for, and tells if it fails. */
  private ask(what: () => Promise<unknown>): void {
    what().catch((error: Error) => this.gone.signal.aborted || this.notice(`${this.words().broken} ${error.message}`));
  }

  /** Lets the person play on for whom a computer has played. */
  private back(): void {
    this.ask(async () => {
      try {
        await server!.back(this.table, this.token);
      } catch (error) {
        if (!(error instanceof ServerError && error.status === 405)) throw error;
        this.stream.abort(); // a server of the first release: whoever opens a stream is back
      }
    });
  }

  /** Starts a match, unless somebody else just has. Who starts one plays it. */
  private async start(): Promise<void> {
    this.again = true;
    try {
      await server!.start(this.table, this.token, () => this.notice(this.words().reconnecting), this.gone.signal);
    } catch (error) {
      if (!(error instanceof ServerError && error.code === "started")) throw error;
    }
    if (!this.gone.signal.aborted) this.say();
  }

  /** Shows a match that is over, and whether its hands are those that were dealt. */
  private async review({ match, seals, seats }: Told): Promise<void> {
    const published = await server!.record(this.table, match);
    await this.watch(credited(published, this.words()), seats);
    if (seals.length > 0 && isSecureContext) this.notice((await genuine(published, seals)) ? this.words().genuine : this.words().forged);
  }

  private async sit(seat: number): Promise<void> {
    const name = this.page.querySelector<HTMLInputElement>("[autocomplete=nickname]")?.value.trim() || this.name() || this.words().guest(seat);
    if (this.joining) return;
    // A newer token, perhaps from another tab, already holds a seat. Replacing it would lose that seat.
    if (this.token === this.lookToken) {
      this.joining = true;
      const { token } = await server!.sit(this.table, name, seat, () => this.notice(this.words().reconnecting), this.gone.signal).finally(() => (this.joining = false));
      keepSeat(this.table, token);
    }
    this.last = "";
    this.stream.abort(); // the next one has other eyes
  }

  draw(): void {
    if (this.language && this.language !== this.engine.language) this.stream.abort(); // the next one speaks the other
    if (this.play) return this.play.draw();
    const { look } = this;
    if (!look) return;
    const words = this.words();
    // A frozen table may omit later players and their match, and nobody can join or start it.
    if (look.frozen) return show(this.page, h("section", { class: "result waiting" }, h("h2", null, words.frozenTable), h("p", null, words.comeBackLater)));
    const { options: { game, rules, limit }, seats, seat: mine } = look;
    const free = seats.findIndex(({ person }) => !person);
    show(this.page, h("section", { class: "result waiting" },
      h("h2", null, words.waitPeople),
      h("p", null, words.games[game], "rounds" in rules && ` · ${words.rounds}: ${rules.rounds}`),
      h("ul", { class: "rules" }, houseRules(words, rules).map(([, sentence]) => h("li", null, sentence)),
        limit > 0 && h("li", null, words.limit(clockTime(limit)))),
      mine < 0 && free > 0 && h("label", { key: "name" }, h("span", null, words.yourName),
        h("input", { type: "text", maxlength: 20, placeholder: this.name() || words.guest(free), autocomplete: "nickname" })),
      h("ol", null, seats.map(({ name, person }, seat) => h("li", null,
        h("b", null, person ? name : words.free), " ",
        seat === mine ? words.you : !person && mine < 0 && h("button", { type: "button", onclick: () => this.ask(() => this.sit(seat)) }, words.sitHere)))),
      h("label", null, h("span", null, words.invite), h("span", { class: "address" },
        h("input", { type: "text", readonly: true, value: location.href, onclick: (event) => (event.target as HTMLInputElement).select() }),
        isSecureContext && h("button", { type: "button", onclick: () => this.ask(async () => {
          await navigator.clipboard.writeText(location.href);
          this.notice(words.copied);
        }) }, words.copy))),
      h("p", { class: "visibility" }, look.options.public ? words.listed : words.unlisted),
      mine >= 0 && h("button", { type: "button", class: "main", onclick: () => this.ask(() => this.start()) }, words.begin),
      mine >= 0 && free > 0 && h("p", null, words.bots)));
  }
}
