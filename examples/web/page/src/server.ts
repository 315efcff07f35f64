// A client of the server of examples/server, whose openapi.json describes what is said here. It needs nothing of the page:
// copy it for a program of your own.

import type { Game, Games, border } from "cardverse-rules";

export type Rules = Games[Game]["rules"];
export type Action = Games[Game]["action"];

/** How a table is opened. */
export interface Options {
  readonly game: Game;
  readonly rules: Rules;
  readonly level?: border.Level;
  /** Seconds that a person has for a decision; 0 for no limit. */
  readonly limit?: number;
  /** Milliseconds before a bot acts. */
  readonly pause?: number;
  readonly public?: boolean;
  readonly publish?: boolean;
}

/** By its result, as a loss because the person left, or not at all. */
export type Count = "result" | "loss" | "nothing";

/** Who sits on a seat. Servers of the first release do not tell what can be missing here. */
export interface Guest {
  readonly name: string;
  readonly person: boolean;
  /** False for a person for whom a bot plays. */
  readonly here: boolean;
  /** The person has a stream open, or had one a moment ago. */
  readonly connected?: boolean;
  /** A bot makes the next decision of the seat. */
  readonly bot?: boolean;
  /** Seconds that the person has left for a decision; 0 if nobody has to hurry there. */
  readonly left?: number;
  /** How many actions of the match the person has made; a bot has made the others of the seat. */
  readonly acted?: number;
  /** How the match so far counts for the person. */
  readonly counts?: Count;
}

/** A table as a seat may know it, and what the seat has observed since it looked last. */
export interface Look {
  readonly type: "table";
  readonly table: string;
  readonly options: Required<Options>;
  readonly seats: readonly Guest[];
  readonly seat: number;
  readonly state: "waiting" | "playing" | "over";
  readonly match: number;
  /** When the last thing happened, in milliseconds since 1970. */
  readonly at: number;
  /** Seconds before a bot plays for whoever is to act; 0 if nobody has to hurry. */
  readonly left: number;
  /** In an event, the milliseconds since its stream was requested. Servers of release v1.2 and earlier omit it. */
  readonly elapsed?: number;
  /** Why nobody can act at the table, where that is so. */
  readonly frozen?: string;
  /** The seat's sequence number, or -1 with a spectator's view until a seat that was vacated in the lobby is reclaimed. */
  readonly made: number;
  readonly observed: number;
  readonly view?: Games[Game]["view"];
  readonly from: number;
  readonly observations: readonly Games[Game]["observation"][];
  readonly sentences: readonly string[];
  /** What binds the server to the hands of each round: see genuine. */
  readonly commitments: readonly string[];
}

export interface Seated {
  readonly type: "seated";
  readonly table: string;
  readonly seat: number;
  /** Opens the seat. Keep it: it is shown only this once. */
  readonly token: string;
}

/** A match that is over, with the hands of all rounds. */
export interface Published {
  readonly record: border.Written["record"];
  readonly deals: readonly { readonly commitment: string; readonly salt: string }[];
  /** Who played each seat. Absent if a server of release v1.2 or earlier published the match. */
  readonly seats?: readonly {
    readonly person: boolean;
    /** The number of the record's actions before the person took the seat. */
    readonly joined: number;
    readonly away: boolean;
    readonly counts: Count;
    /** The indexes of the record's actions that a bot made for the seat. */
    readonly botActions: readonly number[];
  }[];
}

/** Reports whether the hands of a match are those to which the server had bound itself before each round. */
export async function genuine({ record, deals }: Published, commitments: readonly string[]): Promise<boolean> {
  if (record.start || record.tags.termination) return false; // no commitment covers these, and a server publishes neither
  const hands = record.actions.filter(({ type }) => type === "deal").map((deal) => `${JSON.stringify(deal)}\n`);
  const players = hands.length / deals.length;
  const found = await Promise.all(deals.map(async ({ salt }, round) => {
    const text = `${salt}\n${hands.slice(round * players, (round + 1) * players).join("")}`;
    const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
    return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, "0")).join("");
  }));
  return found.join() === commitments.join();
}

/** Why the engine does not carry out an action. */
export type Refusal = border.Refused["refusal"];

/** What a server says that cannot do something for another reason. */
export class ServerError extends Error {
  constructor(readonly status: number, readonly code: string, message: string) {
    super(message);
  }
}

/** A request got no complete response. */
export class NetworkError extends Error {
  /** The request timed out or was canceled, so it may still be on its way. */
  readonly aborted: boolean;

  constructor(cause: unknown) {
    super("no response from the server", { cause });
    this.aborted = cause instanceof DOMException;
  }
}

function throwNetworkError(cause: unknown): never {
  throw new NetworkError(cause);
}

/** How long an answer may take, in milliseconds. */
const patience = 10_000;
/** How long a stream may be silent. A server gives a sign of life every 15 seconds. */
const silence = 20_000;
/** The first timeout for a stream's response to begin, the amount by which each timeout raises it, and its maximum. */
const connectTimeouts = { first: 5000, step: 5000, max: 40_000 };

/** Returns a controller that also aborts when one of the signals does. AbortSignal.any would need iOS 17.4. */
function linkedController(...signals: (AbortSignal | undefined)[]): AbortController {
  const controller = new AbortController();
  for (const signal of signals) {
    if (signal?.aborted) controller.abort(signal.reason);
    else signal?.addEventListener("abort", () => controller.abort(signal.reason), { signal: controller.signal });
  }
  return controller;
}

/** Milliseconds before each retry. Together they outlast a failover of the server's event log. */
const backoff = [1000, 2000, 4000, 8000];

/** Returns 128 random bits. Unlike crypto.randomUUID, this also works on plain HTTP. */
function newKey(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

export class Server {
  /** The seat requests that have not succeeded or been rejected yet. */
  private readonly unresolved = new Map<string, { key: string; body: unknown }>();
  /** The timeout for a stream's response to begin. It never shrinks, because a slow link would time out at every reconnection. */
  private connectTimeout = connectTimeouts.first;

  /** Base is the address of the API, as in https://example.org/api/. */
  constructor(readonly base: string) {}

  private async ask<T>(method: string, path: string, token?: string, body?: unknown, signal?: AbortSignal, key?: string): Promise<T> {
    const late = AbortSignal.timeout(patience);
    const response = await fetch(this.base + path, {
      method, ...(body !== undefined && { body: JSON.stringify(body) }),
      headers: { ...(token && { Authorization: `Bearer ${token}` }), ...(key && { "Idempotency-Key": `"${key}"` }) },
      signal: linkedController(signal, late).signal, keepalive: method === "DELETE", // also when the page closes
    }).catch(throwNetworkError);
    const text = await response.text().catch(throwNetworkError);
    let answer: { type?: string; code?: string; message?: string } = {};
    try {
      answer = JSON.parse(text) as typeof answer;
    } catch {
      // It comes from something between here and the server.
      if (response.ok) throw new ServerError(502, "", "invalid response from the server");
    }
    if (!response.ok && answer.type !== "refused") throw new ServerError(response.status, answer.code ?? "", answer.message ?? response.statusText);
    return answer as T;
  }

  /** Posts a request, and retries it with the same idempotency key until its outcome is known or stop is aborted. */
  private async post<T>(path: string, token: string | undefined, body: unknown, onRetry?: () => void, stop?: AbortSignal): Promise<T> {
    // Asking for any seat of a table again continues the first request, whereas starting again may mean the next match.
    const opens = path === "tables";
    const name = opens ? JSON.stringify(body) : path;
    const request = this.unresolved.get(name) ?? { key: newKey(), body };
    if (!token) this.unresolved.set(name, request);
    for (let attempt = 0; ; attempt++) {
      try {
        const response = await this.ask<T>("POST", path, token, request.body, undefined, request.key);
        this.unresolved.delete(name);
        return response;
      } catch (error) {
        const rejected = error instanceof ServerError && error.status < 500 && error.status !== 429;
        if (rejected) this.unresolved.delete(name);
        // The key selects the shard, and another one may have room.
        if (opens && error instanceof ServerError && error.code === "log_full") request.key = newKey();
        if (rejected || attempt === backoff.length || stop?.aborted) throw error;
        onRetry?.();
        await new Promise((resolve) => setTimeout(resolve, backoff[attempt]));
        if (stop?.aborted) throw error;
      }
    }
  }

  /** The public tables that wait for people. */
  async lobby(): Promise<readonly Look[]> {
    return (await this.ask<{ tables: readonly Look[] }>("GET", "tables")).tables;
  }

  /** Opens a table. Whoever opens it sits on seat 0. */
  open(options: Options, name: string, onRetry?: () => void): Promise<Seated> {
    return this.post("tables", undefined, { ...options, name }, onRetry);
  }

  sit(table: string, name: string, seat?: number, onRetry?: () => void, stop?: AbortSignal): Promise<Seated> {
    return this.post(`tables/${table}/seats`, undefined, { name, seat }, onRetry, stop);
  }

  /** A table as it is now. */
  look(table: string, token?: string): Promise<Look> {
    return this.ask("GET", `tables/${table}`, token);
  }

  /** Lets a bot play until the person is back. Before the first match, the seat is free again. */
  leave(table: string, token: string): Promise<void> {
    return this.ask("DELETE", `tables/${table}/seats`, token);
  }

  /** Lets the person play again from the next decision on. Servers of the first release know this from whoever opens a stream. */
  back(table: string, token: string): Promise<void> {
    return this.ask("PUT", `tables/${table}/seats`, token);
  }

  /** Starts a match, or another one when it is over. */
  start(table: string, token: string, onRetry?: () => void, stop?: AbortSignal): Promise<void> {
    return this.post(`tables/${table}/matches`, token, undefined, onRetry, stop);
  }

  /** Acts. What has no answer can be sent again: it counts once. */
  act(table: string, token: string, match: number, made: number, action: Action, signal?: AbortSignal): Promise<{ readonly type: "acted" } | Refusal> {
    return this.ask("POST", `tables/${table}/actions`, token, { match, made, action }, signal);
  }

  /** The record of a match that is over, if the table publishes records. */
  record(table: string, match: number): Promise<Published> {
    return this.ask("GET", `tables/${table}/matches/${match}`);
  }

  /**
   * Whatever happens at a table, until the connection breaks off or is dead. Last is the ID of the message where it goes on.
   * Whoever only watches lets a bot go on that plays for the seat.
   * The timers of a look count from sent, by the local clock. That is long ago if the page was frozen or the network stalled.
   */
  async *events(table: string, { token, last = "", language = "en", watch = false, signal }: {
    readonly token?: string | undefined; readonly last?: string; readonly language?: border.Language; readonly watch?: boolean; readonly signal?: AbortSignal;
  } = {}): AsyncGenerator<{ readonly id: string; readonly look: Look; readonly sent: number }> {
    const end = linkedController(signal);
    const requested = Date.now();
    let connected = false;
    let deadline = requested + this.connectTimeout;
    // Polling the clock lets a machine that has slept notice at once.
    const listening = setInterval(() => {
      if (Date.now() < deadline) return;
      if (!connected) this.connectTimeout = Math.min(this.connectTimeout + connectTimeouts.step, connectTimeouts.max);
      end.abort();
    }, 1000);
    try {
      const response = await fetch(`${this.base}tables/${table}/events?language=${language}${watch ? "&watch=true" : ""}`, {
        signal: end.signal, headers: { "Last-Event-ID": last, ...(token && { Authorization: `Bearer ${token}` }) },
      });
      if (!response.ok || !response.body) throw new ServerError(response.status, "", response.statusText);
      connected = true;
      deadline = Date.now() + silence;
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      let text = "";
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        deadline = Date.now() + silence;
        text += part.value;
        for (let end; (end = text.indexOf("\n\n")) >= 0; text = text.slice(end + 2)) {
          const [, id, data] = /^id: (.*)\ndata: (.*)$/.exec(text.slice(0, end)) ?? [];
          if (!data) continue; // a heartbeat
          const look = JSON.parse(data) as Look;
          yield { id: id!, look, sent: Math.min(Date.now(), requested + (look.elapsed ?? Infinity)) };
        }
      }
    } finally {
      clearInterval(listening);
      end.abort();
    }
  }
}
