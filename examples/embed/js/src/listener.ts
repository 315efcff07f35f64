/** Somebody who hears of all that a seat observes. */
export class Listener<T extends { readonly number: number }> {
  private readonly news: T[] = [];
  /** How many of the news have been yielded. The others can still be undone. */
  private taken = 0;
  private end: { readonly error?: unknown } | undefined;
  private wake = () => {};
  private last = Promise.resolve();
  /** There is something that it has not taken yet. */
  busy = true;

  /** Fetch returns what is new since the last time, the number at which it starts, and whether that was all. */
  constructor(private readonly fetch: () => Promise<{ readonly from: number; readonly news: readonly T[]; readonly over: boolean }>) {}

  /** Fetches what is new. It never fails: who takes the news gets the error. */
  tell(): Promise<void> {
    return (this.last = this.last.then(async () => {
      if (this.end && !this.hasQueued()) return;
      try {
        const ended = this.end !== undefined; // then the fetch only looks for an undo
        const { from, news, over } = await this.fetch();
        this.dropUndone(from);
        if (ended) return;
        for (const one of news) this.news.push(one);
        if (over) this.close();
      } catch (error) {
        this.end ??= { error };
      }
      if (this.hasQueued() || this.end) this.rouse();
    }));
  }

  private hasQueued(): boolean {
    return this.taken < this.news.length;
  }

  /** Drops the queued news from a number on. A fetch starts among them only after an undo. */
  private dropUndone(from: number): void {
    while (this.hasQueued() && this.news[this.news.length - 1]!.number >= from) this.news.pop();
  }

  /** Nothing more will come. */
  close(): void {
    this.end ??= {};
    this.rouse();
  }

  private rouse(): void {
    this.busy = true;
    this.wake();
  }

  async *take(): AsyncGenerator<T, void, void> {
    try {
      for (;;) {
        while (this.hasQueued()) yield this.news[this.taken++]!;
        this.news.length = 0;
        this.taken = 0;
        if (this.end) break;
        this.busy = false;
        await new Promise<void>((resolve) => (this.wake = resolve));
      }
      if ("error" in this.end) throw this.end.error;
    } finally {
      this.busy = false;
    }
  }
}
