import type { border } from "../package/index.js";

export class EngineError extends Error {
  override readonly name = "EngineError";
  readonly answer: border.Refused | border.Unreadable | border.Failed;

  constructor(answer: border.Refused | border.Unreadable | border.Failed) {
    super(answer.type === "refused" ? answer.sentence : answer.message);
    this.answer = answer;
  }
}
