// The page's end of the engine, which runs in worker.ts.

import { type Engine, EngineError, type Game, type Match, type border, connect } from "cardverse-rules";
import { fileOf } from "./files.js";
import type { Opening } from "./home.js";
import type { Kept, Waiting } from "./matches.js";
import type { Result } from "./results.js";
import type { News, OwnAnswer, OwnRequest, Removal } from "./worker.js";

export interface PageEngine extends Engine {
  /** Leaves the match that is being played as it stands, and lists those that wait, the newest first. */
  rest(): Promise<readonly Waiting[]>;
  /** Begins a match that is kept until it is over. */
  begin(id: string, match: Opening, names: readonly string[]): Promise<Match>;
  /** Goes on with a match, if it is still there. */
  take(id: string): Promise<{ readonly match: Match; readonly kept: Kept } | undefined>;
  /** Removes an unfinished match, and returns how, or undefined if it was already gone. */
  forget(id: string): Promise<Removal | undefined>;
  /** Restores a match that was deleted or resigned. */
  restore(id: string): Promise<void>;
  /** Reports whether the last decision of the person can be undone. */
  undoable(match: Match): Promise<boolean>;
  /** Undoes it. The match goes on as another one. */
  undo(match: Match): Promise<Match | undefined>;
  /** Returns the rules of a game as text in the current language. */
  ruleTexts(game: Game, rules: border.RulesRequest["rules"]): Promise<readonly border.RuleText[]>;
  /** How matches ended. */
  results(): Promise<readonly Result[]>;
  /** Adds results of another browser. Those that are there stay. */
  addResults(results: readonly Result[]): Promise<void>;
  /** Deletes all results, and returns them. */
  clearResults(): Promise<readonly Result[]>;
}

/** Starts the engine. It can be asked at once, and answers when it is there. */
export function startEngine(hear: (news: News) => void): PageEngine {
  const worker = new Worker(fileOf("worker.js"), { type: "module" });
  worker.addEventListener("message", ({ data }: MessageEvent<News>) => hear(data));
  worker.addEventListener("error", (event) => hear({ failed: event.message || "cannot load the worker" })); // a 404 has no message
  const engine = connect(worker);
  const ask = async (request: OwnRequest) => {
    const answer = (await engine.call(request as never)) as unknown as OwnAnswer | border.Failed;
    if (answer.type === "failed") throw new EngineError(answer);
    return answer;
  };
  const taken = (answer: OwnAnswer) => (answer.type === "taken" ? { match: engine.match(answer.match), kept: answer.kept } : undefined);
  return Object.assign(engine, {
    close: () => worker.terminate(), // pending requests never settle, so nothing reports an error
    async rest() {
      const answer = await ask({ type: "rest" });
      return answer.type === "waiting" ? answer.list : [];
    },
    begin: async (id: string, opening: Opening, names: readonly string[]) => taken(await ask({ type: "begin", id, ...opening, names }))!.match,
    take: async (id: string) => taken(await ask({ type: "take", id })),
    async forget(id: string) {
      const answer = await ask({ type: "forget", id });
      return answer.type === "removed" ? answer.removal : undefined;
    },
    async restore(id: string) {
      await ask({ type: "restore", id });
    },
    undoable: async ({ number }: Match) => (await ask({ type: "undo", match: number, really: false })).type === "undoable",
    undo: async ({ number }: Match) => taken(await ask({ type: "undo", match: number, really: true }))?.match,
    async ruleTexts(game: Game, rules: border.RulesRequest["rules"]) {
      const answer = await engine.call({ v: 1, type: "rules", game, ...(rules && { rules }), language: engine.language });
      if (answer.type !== "rules") throw new Error(`loading the rules of ${game}: ${answer.type}`);
      return answer.rules;
    },
    async results() {
      const answer = await ask({ type: "results" });
      return answer.type === "results" ? answer.results : [];
    },
    async addResults(results: readonly Result[]) {
      await ask({ type: "add results", results });
    },
    async clearResults() {
      const answer = await ask({ type: "clear results" });
      return answer.type === "results" ? answer.results : [];
    },
  });
}
