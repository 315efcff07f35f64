// Exhaustive switches. None has a default, so a new variant is an error: the function could return undefined.

import type { core7, president } from "cardverse-rules";

export function core7Result(result: core7.Result): unknown[] {
  switch (result.by) {
    case "C10":
    case "C11":
    case "C13":
    case "C14":
    case "C15":
      return [result.winner, result.wins];
    case "C16":
      return [result.wins];
  }
}

export function core7Observation(event: core7.Observation): unknown[] {
  switch (event.type) {
    case "chosen":
      return [event.seat, event.hand];
    case "locked":
      return [event.seat, event.color];
    case "revealed":
      return [event.round, event.played, event.winner];
    case "discarded":
      return [event.seat, event.color];
    case "ended":
      return [event.result];
  }
}

export function presidentResult(result: president.Result): unknown[] {
  switch (result.by) {
    case "P21":
      return [result.places, result.roles, result.points, result.standings];
  }
}

export function presidentObservation(event: president.Observation): unknown[] {
  switch (event.type) {
    case "dealt":
      return [event.seat, event.cards, event.count];
    case "gave":
      return [event.seat, event.to, event.cards, event.count];
    case "returned":
      return [event.seat, event.to, event.cards, event.count];
    case "began":
      return [event.seat, event.round];
    case "played":
      return [event.seat, event.cards, event.count];
    case "passed":
      return [event.seat];
    case "revolution":
      return [event.seat, event.reversed];
    case "went_out":
      return [event.seat, event.place];
    case "trick_ended":
      return [event.seat, event.to, event.cards, event.count];
    case "round_ended":
      return [event.round, event.places];
    case "ended":
      return [event.result];
    case "skipped":
      return [event.seat];
  }
}
