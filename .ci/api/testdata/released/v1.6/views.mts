// Code that searches the seats of a view, and that uses CORE7's revision 1.1.0.

import type { core7, president } from "cardverse-rules";
import type { core7 as plainCore7, president as plainPresident } from "cardverse-rules/plain";

export const mayAct = (view: core7.SearchableView | president.SearchableView): boolean => view.pending.includes(view.seat);

export function search(view: president.SearchableView, seat: number): (number | undefined)[] {
  const found = [view.passed.indexOf(seat), view.places.indexOf(seat, 1), view.previous.indexOf(view.seat)];
  if (view.phase === "playing") return [...found, view.worst?.indexOf(seat)];
  if (view.phase === "over") return [...found, view.result.places.indexOf(seat)];
  return found;
}

type Views = [core7.View, president.View];
type SearchableViews = [plainCore7.SearchableView, plainPresident.SearchableView];
export const toSearchable = (views: Views): SearchableViews => views;
export const fromSearchable = (views: SearchableViews): Views => views;
export const fromTranscript = (view: core7.TranscriptView): core7.SearchableView => ({ ...view, v: 1 });

export const noSeats: core7.SeatSearch & president.SeatSearch = { includes: () => false, indexOf: () => -1 };

export const withOption = (rules: core7.Rules, fewergrays: boolean): core7.Rules => ({ ...rules, fewergrays });
export const hasOption = (view: core7.View): boolean => view.rules.fewergrays ?? false;
export const upgrade = (record: core7.Record): core7.Record => ({ ...record, revision: "1.1.0", rules: withOption(record.rules, true) });
