// Readers of requests from the time when undo had only one shape.

import type { border } from "cardverse-rules";

export function undone(request: border.Request): number {
  return request.type === "undo" ? request.actions : 0;
}

export function describe(request: Extract<border.Request, { type: "undo" }>): string {
  const { match, actions } = request;
  return `match ${match}: undo ${actions.toFixed()}`;
}
