// A table on a server: people take seats, wait for each other, play, and play again.

import type { Game, Games, Match, border } from "cardverse-rules";
import { dialog, openQuestion, setDialogAlert } from "./dialogs.js";
import { type Child, h, show } from "./dom.js";
import { asPlayed, mayListNewcomer } from "./credit.js";
import type { PageEngine } from "./engine.js";
import type { Opening } from "./home.js";
import { houseRules } from "./house.js";
import { takeLane } from "./lanes.js";
import { drawAlert, drawFull, drawJoin } from "./offers.js";
import { Play } from "./play.js";
import { clockTime, runClocks, secondsTo } from "./presence.js";
import { Review } from "./review.js";
import { type Activity, type Offers, type Trigger, decideSeating, isAway } from "./seating.js";
import { type Look, NetworkError, Server, ServerError } from "./server.js";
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
export async function openTable({ game, rules }: Opening, level: border.Level, name: string, listed: boolean, onRetry: () => void): Promise<string> {
  const { table, token } = await server!.open({ game, rules: brief(rules), level, pause: 900, limit: 180, public: listed, publish: true }, name, onRetry);
  keepSeat(table, token);
  return table;
}

/**
 * Returns the milliseconds to wait after a number of failed connections. The server gives a seat to a bot after eight
 * seconds, so the backoff begins only after ten.
 */
function retryDelay(failures: number): number {
  const quickRetries = 20;
  return Math.min(500 * 2 ** Math.max(failures - quickRetries, 0), 5000);
}

/** The services of the page around a table. */
export interface Shell {
  /** Returns the person's name, or "" if it is unknown. */
  name(): string;
  rememberName(name: string): void;
  /** Shows a text above the table; "" removes it. With onClose, the text has a button that closes it. */
  notice(text: string, onClose?: () => void): void;
  share(match: Match): void;
  /** Redraws the whole page, including the table. */
  draw(): void;
}

export class Online {
  private look: Look | undefined;
  /** The newest match. */
  private told: Told | undefined;
  /** The match that is shown. An older one stays until the person has seen how it ended. */
  private shown: { readonly told: Told; readonly play: Play; readonly closed: AbortController } | undefined;
  private readonly review: Review;
  /** The trigger for the next event. On a resumed stream that can be a missed ending, which counts as a result. */
  private trigger: Trigger = "opened";
  /** The person has requested a match, so it is shown as soon as it starts. */
  private starting = false;
  /** The person has been asked whether to leave. */
  private asked = false;
  /** A request for a seat is pending; a second tap must not take another. */
  private joining = false;
  /** The token with which the current look was requested. */
  private lookToken = "";
  /** The token of a seat that another person has taken, once the notice about it is closed. */
  private dismissedToken = "";

  private readonly gone = new AbortController();
  private stream = new AbortController();
  private language: border.Language | undefined; // of the stream
  private last = ""; // what it has told
  private missing: ReturnType<typeof setTimeout> | undefined;
  private lost = false;

  /** Contains the alert on screens that have no place for it. */
  private readonly alertBar = h("aside", { class: "alert-bar" });
  /** What is only heard. */
  private readonly ear = h("p", { class: "hidden", role: "status" });
  private warned = Infinity; // how many seconds were left when it was said

  constructor(
    private readonly page: HTMLElement,
    private readonly table: string,
    private readonly engine: PageEngine,
    private readonly words: () => Words,
    private readonly shell: Shell,
  ) {
    page.before(this.alertBar);
    document.body.append(this.ear);
    this.review = new Review({ page, engine, words, share: shell.share, changed: () => this.switchScreen() });
    document.addEventListener("visibilitychange", () => document.hidden || this.becameVisible(), { signal: this.gone.signal });
    // After a freeze, Chromium may never deliver the rest of a stream, and events of older servers do not reveal their age.
    document.addEventListener("resume", () => this.stream.abort(), { signal: this.gone.signal });
    runClocks(this.gone.signal, () => this.warn());
  }

  get title(): string {
    return this.review.replay?.title ?? this.words().people;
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

  /** Reports whether the person has taken a seat, perhaps in another tab, since the current look was requested. */
  private get hasNewToken(): boolean {
    return this.token !== "" && this.token !== this.lookToken;
  }

  get backLabel(): string | undefined {
    return this.review.replay && this.words().toResult;
  }

  private get screen(): Play["screen"] | "lobby" | "review" {
    return this.review.replay ? "review" : (this.shown?.play.screen ?? "lobby");
  }

  private get activity(): Activity {
    return {
      trigger: "update", visible: !document.hidden, wasHere: false, hasToken: this.lookToken !== "",
      shownMatch: this.shown?.told.match ?? 0, live: this.screen !== "history" && this.screen !== "review",
    };
  }

  private get offers(): Offers {
    return decideSeating(this.look!, this.activity).offers;
  }

  /** Sends the requests that a trigger calls for. */
  private request(trigger: Trigger, wasHere = false): void {
    const { reclaim, start } = decideSeating(this.look!, { ...this.activity, trigger, wasHere }).requests;
    if (reclaim) this.reclaim();
    if (start) this.ask(() => this.start());
  }

  /** Handles "Start", "Play again" and "I'm back". */
  private takePart(trigger: "play" | "back"): void {
    this.request(trigger);
    if (this.look!.state === "playing") this.showNewest();
  }

  /** Reconnects before deciding anything, because the stream of a hidden tab may have died unnoticed. */
  private becameVisible(): void {
    if (this.trigger !== "opened" && this.trigger !== "back") this.trigger = "shown";
    this.stream.abort();
  }

  navigated(): boolean {
    return location.hash === `#${this.table}` && this.review.navigated();
  }

  /** Asks before the person leaves a match that goes on. Then it returns the address of the table. */
  stay(leave: () => void): string | undefined {
    if (this.asked || this.review.replay || this.look?.state !== "playing" || this.look.seat < 0 || isAway(this.look, this.look.seat)) return undefined;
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
    this.stream.abort();
    this.shown?.closed.abort();
    this.told?.close();
    this.review.replay?.leave();
    this.ear.remove();
    this.alertBar.remove();
    setDialogAlert(() => null);
    clearTimeout(this.missing);
  }

  key(event: KeyboardEvent): void {
    (this.review.replay ?? this.shown?.play)?.key(event);
  }

  /** Follows the table, also when the connection breaks off. */
  async follow(): Promise<void> {
    const { signal: gone } = this.gone;
    let lane = false;
    let wasLate = false;
    for (let failures = 0; !gone.aborted; ) {
      lane ||= await takeLane(gone);
      if (gone.aborted) return;
      this.missing ??= setTimeout(() => {
        this.lost = true;
        this.say();
        if (this.look) this.drawAlertBars();
      }, 2000);
      this.stream = new AbortController();
      this.language = this.engine.language;
      const { signal } = this.stream;
      const { token } = this;
      if (this.hasNewToken) this.last = ""; // the cursor belongs to another viewpoint
      let polled = false;
      try {
        for await (const { id, look, sent } of server!.events(this.table, { token, last: this.last, language: this.language, watch: true, signal })) {
          clearTimeout(this.missing);
          this.missing = undefined;
          this.lost = false;
          failures = 0;
          const played = await this.withoutNewcomers(look);
          if (signal.aborted) break;
          this.last = id;
          this.lookToken = token;
          this.hear(look, played, sent);
          // If the device's clock has jumped, all further events of this stream would seem late too.
          const late = Date.now() - sent > 3000;
          if (late && !wasLate) this.stream.abort();
          wasLate = late;
          polled = !lane;
          if (polled) break;
        }
      } catch (error) {
        if (error instanceof ServerError && error.status === 404) {
          clearTimeout(this.missing);
          return this.shell.notice(this.words().noTable);
        }
      }
      if (!polled && this.trigger === "update") this.trigger = "reconnected";
      await rest(polled ? 1000 : retryDelay(++failures), signal);
    }
  }

  /** Reports whether the ending of a table's match has already arrived. */
  private hasEnding({ match }: Look): boolean {
    return this.told?.match === match && this.told.over;
  }

  /** Returns a table with the players of its match, as far as they can be determined. */
  private async withoutNewcomers(look: Look): Promise<Look> {
    if (this.hasEnding(look) || !look.options.publish || !mayListNewcomer(look, this.look)) return look;
    return asPlayed(server!, look).catch(() => look);
  }

  /** Handles an event. Played is the same table without those who joined after its match. */
  private hear(look: Look, played: Look, sent: number): void {
    const before = this.look;
    this.look = look;
    this.request(this.trigger, before?.seats[before.seat]?.here);
    this.trigger = "update";
    this.tellAway(before);
    if (this.hasEnding(look) || (this.told?.match === look.match && this.told.seat === played.seat)) {
      this.told!.tell(played, sent);
    } else if (look.view) {
      this.told?.close();
      this.told = new Told(played, { server: server!, table: this.table, token: this.token, engine: this.engine, words: this.words, doubt: () => this.stream.abort() });
      this.told.tell(played, sent);
      if (!before) this.open();
      else if (this.keepsResult()) this.ear.textContent = this.words().newer[this.told.over ? "ended" : "started"];
      else this.showNewest();
      if (!this.told.over) this.starting = false;
    }
    // Another tab has joined. While this one offers "Join", a tap on it switches to that seat.
    if (this.hasNewToken && !this.offers.join) this.stream.abort();
    this.say();
    this.draw(); // who is there; the match draws what has happened
  }

  /** Reports whether the shown match stays although there is a newer one. A person who has just joined is waiting for that. */
  private keepsResult(): boolean {
    const told = this.shown?.told;
    return !this.starting && told?.over === true && (told.seat === this.told!.seat || this.screen === "review");
  }

  /** Shows the current position of the newest match, and closes whatever covers it. */
  private showNewest(): void {
    dialog.close();
    this.review.close();
    if (this.shown?.told === this.told) this.shown?.play.look(Infinity);
    else this.open();
    this.say();
  }

  /** Shows the newest match. */
  private open(): void {
    this.shown?.closed.abort();
    const told = this.told!;
    const again = () => (this.offers.play ? () => this.takePart("play") : undefined);
    const play = new Play(this.page, told, this.words, {
      get again() { return again(); }, // the person can gain or lose a seat at the result
      nextIsRunning: () => this.offers.newer === "started",
      ...(this.look!.options.publish && { replay: () => this.ask(() => this.openReview(told)) }),
      more: () => [this.joinForm(), this.offers.full && drawFull(this.words()), this.drawSeatChanges(), this.alert(this.offers, true)],
    }, { covered: () => this.screen === "review", alert: () => this.alert(this.offers), drawn: () => this.drawAlertBars() });
    this.shown = { told, play, closed: new AbortController() };
    void play.follow(this.shown.closed.signal);
    scrollTo(0, 0);
  }

  private alert(offers: Offers, hasPlayAgain = false): Child {
    return drawAlert(offers, {
      words: this.words(), deadline: this.told?.people[this.told.seat]?.until, hasPlayAgain,
      reclaim: () => this.takePart("back"), showNewest: () => this.showNewest(),
    });
  }

  /** Draws the alert in dialogs, and above all screens but the table and the result, which draw it themselves: see open. */
  private drawAlertBars(): void {
    show(this.alertBar, this.screen !== "table" && this.screen !== "result" && this.alert(this.offers));
    this.alertBar.classList.toggle("disconnected", this.lost);
    setDialogAlert(() => [
      this.lost && h("p", { key: "lost", role: "status" }, this.words().reconnecting), // a dialog covers the notice
      this.alert(decideSeating(this.look!, { ...this.activity, live: false }).offers),
    ]);
  }

  private joinForm(): Child {
    if (!this.offers.join) return false;
    // Seat 0 is free only if the host has vacated it, so the server assigns it last.
    const likelySeat = Math.max(this.look!.seats.findIndex(({ person }, seat) => !person && seat > 0), 0);
    const fallback = this.words().guest(likelySeat);
    return drawJoin(this.words(), this.shell.name(), fallback, (name) => {
      this.shell.rememberName(name);
      this.ask(() => this.sit(name || fallback));
    });
  }

  /** Names the people who have taken a seat since the newest match ended, and those who would miss the next one. */
  private drawSeatChanges(): Child {
    const look = this.look!;
    const words = this.words();
    const isNew = (seat: number) => look.seats[seat]?.person === true && this.told!.seats[seat] !== "person";
    const namesOfOthers = (include: (seat: number) => boolean): string =>
      look.seats.filter((_, seat) => seat !== look.seat && include(seat)).map(({ name }) => name).join(", ");
    const joined = namesOfOthers(isNew);
    const away = look.state === "over" && namesOfOthers((seat) => isAway(look, seat));
    const text = [isNew(look.seat) && words.youJoined, joined && words.joined(joined), away && words.othersAwayNext(away)].filter(Boolean).join(" ");
    return text !== "" && h("p", { key: "joined", class: "joined", role: "status" }, text);
  }

  /** Says what there is to know beside the table. */
  private say(): void {
    const text = this.noticeText();
    const closable = text === this.words().seatTaken; // it would otherwise stay for as long as the person watches
    this.shell.notice(text, closable ? () => (this.dismissedToken = this.lookToken) : undefined);
  }

  private noticeText(): string {
    const words = this.words();
    if (this.lost) return words.reconnecting;
    if (!this.look) return "";
    if (this.look.frozen) return this.look.frozen;
    if (this.review.verdict) return words[this.review.verdict];
    if (this.offers.seatTaken && this.lookToken !== this.dismissedToken) return words.seatTaken;
    const standIn = this.told === this.shown?.told && this.told?.standIn;
    return standIn ? words.standIn[standIn] : "";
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
    what().catch((error: Error) => {
      if (this.gone.signal.aborted) return;
      // The next event shows that another person has taken the seat.
      if (error instanceof ServerError && error.code === "no_seat") this.stream.abort();
      else if (error instanceof ServerError && error.code === "taken") this.shell.notice(this.words().noSeatLeft);
      else if (error instanceof NetworkError) this.shell.notice(this.words().unreachable);
      else this.shell.notice(`${this.words().broken} ${error.message}`);
    });
  }

  /** Lets the person play on for whom a computer has played. */
  private reclaim(): void {
    this.ask(async () => {
      try {
        await server!.back(this.table, this.token);
      } catch (error) {
        const reconnecting = this.trigger !== "update";
        if (error instanceof NetworkError && reconnecting) {
          this.trigger = "back"; // the next stream's first event retries the request
        } else if (error instanceof ServerError && error.status === 405) {
          this.stream.abort(); // on a server of the first release, opening a stream reclaims the seat
        } else {
          throw error;
        }
      }
    });
  }

  /** Starts a match, unless somebody else just has. Who starts one plays it. */
  private async start(): Promise<void> {
    this.starting = true;
    try {
      await server!.start(this.table, this.token, () => this.shell.notice(this.words().reconnecting), this.gone.signal);
    } catch (error) {
      if (!(error instanceof ServerError && error.code === "started")) {
        this.starting = false;
        throw error;
      }
    }
    if (!this.gone.signal.aborted) this.say();
  }

  /** Shows a match that is over, and whether its hands are those that were dealt. */
  private async openReview(told: Told): Promise<void> {
    const published = await server!.record(this.table, told.match);
    await this.review.open(published, told, () => !this.gone.signal.aborted && this.shown?.told === told);
  }

  /** Draws the page from scratch, after the review has opened or closed. */
  private switchScreen(): void {
    dialog.close();
    show(this.page);
    this.say();
    this.shell.draw();
    scrollTo(0, 0);
  }

  /** Takes a seat. The server chooses it, and prefers one to which no player can return. */
  private async sit(name: string): Promise<void> {
    if (this.joining) return;
    // A newer token, perhaps from another tab, already holds a seat. Replacing it would lose that seat.
    if (!this.hasNewToken) {
      this.joining = true;
      const { token } = await server!.sit(this.table, name, undefined, () => this.shell.notice(this.words().reconnecting), this.gone.signal).finally(() => (this.joining = false));
      keepSeat(this.table, token);
    }
    this.stream.abort(); // the next one has other eyes
  }

  draw(): void {
    if (this.language && this.language !== this.engine.language) this.stream.abort(); // the next one speaks the other
    const { look } = this;
    if (!look) return;
    this.drawAlertBars();
    if (this.review.replay) return this.review.replay.draw();
    if (this.shown) return this.shown.play.draw();
    const words = this.words();
    // A frozen table may omit later players and their match, and nobody can join or start it.
    if (look.frozen) return show(this.page, h("section", { class: "result waiting" }, h("h2", null, words.frozenTable), h("p", null, words.comeBackLater)));
    const { options: { game, rules, limit }, seats, seat: mine } = look;
    const { play } = this.offers;
    const full = seats.every(({ person }) => person);
    show(this.page, h("section", { class: "result waiting" },
      h("h2", null, full ? words.fullTable : words.waitPeople),
      full && !play && h("p", null, words.watchOnly),
      h("p", null, words.games[game], "rounds" in rules && ` · ${words.rounds}: ${rules.rounds}`),
      h("ul", { class: "rules" }, houseRules(words, rules).map(([, sentence]) => h("li", null, sentence)),
        limit > 0 && h("li", null, words.limit(clockTime(limit)))),
      this.joinForm(),
      h("ol", null, seats.map(({ name, person }, seat) => h("li", null, h("b", null, person ? name : words.free), " ", seat === mine && words.you))),
      h("label", null, h("span", null, words.invite), h("span", { class: "address" },
        h("input", { type: "text", readonly: true, value: location.href, onclick: (event) => (event.target as HTMLInputElement).select() }),
        isSecureContext && h("button", { type: "button", onclick: () => this.ask(async () => {
          await navigator.clipboard.writeText(location.href);
          this.shell.notice(words.copied);
        }) }, words.copy))),
      h("p", { class: "visibility" }, look.options.public ? words.listed : words.unlisted),
      play && h("button", { type: "button", class: "main", onclick: () => this.takePart("play") }, words.begin),
      play && !full && h("p", null, words.bots)));
  }
}
