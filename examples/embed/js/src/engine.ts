import type {
  Engine, Game, Games, Hint, Match, Moment, Player, Seat, Seen, Signal, Updated, Written, border,
} from "../package/index.js";
import { EngineError } from "./error.js";
import { Listener } from "./listener.js";

type Answers = { [A in border.Answer as A["type"]]: A };
type Fields<T> = T extends unknown ? Omit<T, "v"> : never;
type Ask = <K extends keyof Answers>(request: Fields<border.Request>, ...kinds: K[]) => Promise<Answers[K]>;

export class RemoteEngine implements Engine {
  language: border.Language;
  readonly call: Engine["call"];
  readonly close: () => void;
  /** The matches that are open. */
  readonly matches = new Map<number, RemoteMatch<never>>();

  constructor(call: Engine["call"], close: () => void, language: border.Language = "en") {
    this.call = call;
    this.close = () => {
      close();
      for (const match of this.matches.values()) match.end();
    };
    this.language = language;
  }

  /** Sends a request. An answer of another kind than those is thrown. */
  readonly ask: Ask = async (request, ...kinds) => {
    const answer = await this.call({ v: 1, language: this.language, ...request } as border.Request);
    if ((kinds as string[]).includes(answer.type)) {
      return answer as never;
    }
    throw new EngineError(answer as border.Failed);
  };

  async open<G extends Game>(match: {
    game: G; seats: readonly Player[]; rules?: Partial<Games[G]["rules"]>; names?: readonly string[]; seed?: string;
  }): Promise<Match<G>> {
    return this.match<G>((await this.ask({ type: "open", ...match }, "opened")).match);
  }

  async resume<G extends Game = Game>(match: {
    record: Games[G]["record"] | string; seats: readonly Player[]; seed?: string;
  }): Promise<Match<G>> {
    return this.match<G>((await this.ask({ type: "resume", ...match }, "opened")).match);
  }

  async replay<G extends Game = Game>(record: Games[G]["record"] | string): Promise<Match<G>> {
    return this.match<G>((await this.ask({ type: "replay", record }, "opened")).match);
  }

  match<G extends Game = Game>(number: number): Match<G> {
    const match = this.matches.get(number) ?? new RemoteMatch<never>(this, number);
    this.matches.set(number, match);
    return match as unknown as Match<G>;
  }

  check<G extends Game>(view: Games[G]["view"], action: Games[G]["action"]): Promise<border.Legal | border.Refused> {
    return this.ask({ type: "check", view, action }, "legal", "refused");
  }
}

class RemoteMatch<G extends Game> implements Match<G> {
  readonly ask: Ask;
  /** It is closed, or the engine is. */
  private ended = false;
  private readonly listeners = new Set<Listener<Moment<G>>>();
  /** It is aborted as long as somebody listens. */
  private silence = new AbortController();

  constructor(
    private readonly engine: RemoteEngine,
    readonly number: number,
  ) {
    this.ask = engine.ask;
  }

  seat(seat: number): Seat<G> {
    return new RemoteSeat(this, seat);
  }

  async run({ most, signal }: { most?: number; signal?: Signal } = {}): Promise<border.Ran> {
    for (let actions = 0, left = most; ; left = most && most - actions) {
      // Those who listen hear of each action before the next one.
      const silence = this.silence.signal;
      const now = silence.aborted && (left === undefined || left > 1) ? 1 : left;
      const request = { type: "run", match: this.number, ...(now !== undefined && { most: now }) } as const;
      try {
        const ran = await this.stoppable(request, "ran", signal, silence.aborted ? undefined : silence);
        actions += ran.actions;
        if (ran.waits !== "bots" || actions >= (most ?? Infinity) || signal?.aborted || this.ended || !silence.aborted) {
          return { ...ran, actions };
        }
      } finally {
        await this.changed();
      }
    }
  }

  async terminate(termination: border.TerminateRequest["termination"]): Promise<border.Terminated> {
    const answer = await this.ask({ type: "terminate", match: this.number, termination }, "terminated");
    await this.changed();
    return answer;
  }

  async undo(actions: number): Promise<border.Undone> {
    const answer = await this.ask({ type: "undo", match: this.number, actions }, "undone");
    await this.changed();
    return answer;
  }

  async undoTo(to: number): Promise<border.Undone> {
    const answer = await this.ask({ type: "undo", match: this.number, to }, "undone");
    await this.changed();
    return answer;
  }

  async record({ binary }: { binary?: boolean } = {}): Promise<Written<G>> {
    return (await this.ask({ type: "record", match: this.number, ...(binary && { binary }) }, "record")) as Written<G>;
  }

  async close(): Promise<void> {
    this.end();
    await this.ask({ type: "close", match: this.number }, "closed");
  }

  /** Lets nobody wait for it any more. */
  end(): void {
    this.ended = true;
    this.engine.matches.delete(this.number);
    for (const listener of this.listeners) {
      listener.close();
    }
  }

  /** Sends a request whose work ends when one of the signals says so. */
  async stoppable<K extends "ran" | "hint">(
    request: Fields<border.RunRequest | border.HintRequest>, kind: K, ...signals: (Signal | undefined)[]
  ): Promise<Answers[K]> {
    const given = signals.filter((signal) => signal !== undefined);
    if (given.length === 0) {
      return this.ask(request, kind);
    }
    const task = `signal ${Math.random()}`; // others that share the engine have signals, too
    const stop = () => {
      this.ask({ type: "stop", task }, "stopped").catch(() => {}); // the engine has ended, and the work with it
    };
    const work = this.ask({ ...request, task }, kind);
    for (const signal of given) {
      signal.addEventListener("abort", stop);
    }
    if (given.some(({ aborted }) => aborted)) {
      stop();
    }
    try {
      return await work;
    } finally {
      for (const signal of given) {
        signal.removeEventListener("abort", stop);
      }
    }
  }

  /** Tells those who listen what is new, and lets them go first unless they wait for something else. */
  async changed(): Promise<void> {
    const listeners = [...this.listeners];
    await Promise.all(listeners.map((listener) => listener.tell()));
    for (let turn = 0; turn < 1000 && listeners.some(({ busy }) => busy); turn++) {
      await undefined;
    }
  }

  async *listen(seat: number, from: number): AsyncGenerator<Moment<G>, void, void> {
    let undos: number | undefined;
    const listener = new Listener<Moment<G>>(async () => {
      const request = { type: "observations", match: this.number, seat, from, ...(undos !== undefined && { undos }) } as const;
      const seen = await this.ask(request, "observations").catch((error: unknown) => {
        if (!this.ended) throw error;
      });
      from = seen?.from ?? from; // later in a record with a start position, and earlier after an undo
      undos = seen?.undos ?? 0;
      const news = (seen?.observations ?? []).map((observation, i) => ({
        number: from + i, observation, sentence: seen!.sentences[i]!,
      }) as Moment<G>);
      const fetched = { from, news, over: seen?.over ?? true };
      from += news.length;
      return fetched;
    });
    this.listeners.add(listener);
    this.silence.abort();
    try {
      void listener.tell();
      yield* listener.take();
    } finally {
      this.listeners.delete(listener);
      if (this.listeners.size === 0) this.silence = new AbortController();
    }
  }
}

class RemoteSeat<G extends Game> implements Seat<G> {
  constructor(
    private readonly match: RemoteMatch<G>,
    private readonly seat: number,
  ) {}

  async view(at?: number): Promise<Seen<G>> {
    const request = { type: "view", match: this.match.number, seat: this.seat, ...(at !== undefined && { at }) } as const;
    return (await this.match.ask(request, "view")) as Seen<G>;
  }

  async act(action: Games[G]["action"], made: number): Promise<border.Acted | border.Refused> {
    const request = { type: "act", match: this.match.number, seat: this.seat, made, action } as const;
    const answer = await this.match.ask(request, "acted", "refused");
    await this.match.changed();
    return answer;
  }

  async actText(text: string, made: number): Promise<border.Acted | border.Refused | border.Unreadable> {
    const request = { type: "act", match: this.match.number, seat: this.seat, made, text } as const;
    const answer = await this.match.ask(request, "acted", "refused", "unreadable");
    if (answer.type === "unreadable" && answer.member !== "text") throw new EngineError(answer);
    await this.match.changed();
    return answer;
  }

  async update(cursor = "", { view }: { view?: boolean } = {}): Promise<Updated<G>> {
    const request = { type: "update", match: this.match.number, seat: this.seat, cursor, ...(view && { view }) } as const;
    return (await this.match.ask(request, "update")) as Updated<G>;
  }

  async hint({ at, against, signal }: { at?: number; against?: border.Level; signal?: Signal } = {}): Promise<Hint<G>> {
    const request = {
      type: "hint", match: this.match.number, seat: this.seat, ...(at !== undefined && { at }), ...(against && { against }),
    } as const;
    return (await this.match.stoppable(request, "hint", signal)) as Hint<G>;
  }

  observations(from = 0): AsyncIterableIterator<Moment<G>> {
    return this.match.listen(this.seat, from);
  }
}
