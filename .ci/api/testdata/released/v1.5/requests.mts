// A reader of requests, as in a proxy that logs them. A new shape of an existing type must have the fields that it reads.

import type { border } from "cardverse-rules";

export function fields(request: border.Request): unknown[] {
  switch (request.type) {
    case "about":
      return [];
    case "rules":
      return [request.game, request.rules];
    case "open":
      return [request.game, request.seats, request.rules, request.names, request.seed];
    case "resume":
      return [request.record, request.seats, request.seed];
    case "replay":
      return [request.record];
    case "view":
      return [request.match, request.seat, request.at];
    case "observations":
      return [request.match, request.seat, request.from, request.undos];
    case "update":
      return [request.match, request.seat, request.cursor, request.view];
    case "act":
      return [request.match, request.seat, request.made];
    case "undo":
      return [request.match];
    case "terminate":
      return [request.match, request.termination];
    case "run":
      return [request.match, request.most, request.task];
    case "hint":
      return [request.match, request.seat, request.at, request.against, request.task];
    case "check":
      return [request.view, request.action];
    case "record":
      return [request.match, request.binary];
    case "close":
      return [request.match];
    case "stop":
      return [request.task];
    case "create":
      return [request.game, request.rules];
    case "load":
      return [request.record, request.game, request.terminated];
    case "save":
      return [request.game, request.rules, request.actions, request.tags, request.binary];
    case "deal":
      return [request.game, request.state, request.seed];
    case "apply":
      return [request.game, request.state, request.action];
    case "status":
      return [request.game, request.state];
    case "actions":
      return [request.game, request.state, request.seat, request.distinct];
    case "look":
      return [request.game, request.state, request.seat];
    case "advance":
      return [request.game, request.view, request.observations];
    case "sample":
      return [request.game, request.view, request.seed];
    case "choose":
      return [request.game, request.view, request.level, request.seed];
    default:
      return [];
  }
}

export function undoByTo(request: border.UndoRequest | border.UndoToRequest): number {
  return "to" in request ? request.to : request.actions;
}

export function undoByActions(request: border.UndoRequest | border.UndoToRequest): number {
  return "actions" in request ? request.actions : request.to;
}
