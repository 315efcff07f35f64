// What the boards of both games have in common.

import type { Player, border } from "cardverse-rules";
import type { Child } from "./dom.js";
import type { Presence } from "./presence.js";
import type { Action, Moment, View } from "./source.js";
import type { Words } from "./words.js";

/** What there is to see. */
export interface Sight<V extends View = View> {
  readonly words: Words;
  readonly names: readonly string[];
  /** Who plays, by seat, where that is known. */
  readonly seats?: readonly Player[] | undefined;
  /** Who is there, by seat, where people come and go. */
  readonly people?: readonly Presence[] | undefined;
  readonly view: V;
  /** The rules in force as text; absent in a replay. */
  readonly ruleTexts?: readonly border.RuleText[];
  /** Everything that the seat has observed so far. */
  readonly past: readonly Moment[];
  /** What the player can do; nothing when looking back and for spectators. */
  readonly hands?: Hands | undefined;
  /** The cards that the player has played, until they are on the table. */
  readonly sent?: readonly string[] | undefined;
}

/** What the player of the seat does. */
export interface Hands {
  /** The cards that are picked up: as in 3c, or a color and which of its cards, as in "red 1". */
  readonly picked: readonly string[];
  pick(cards: readonly string[]): void;
  /** Picks a card up, or plays what is picked up if that card is among it. */
  tap(card: string): void;
  /** Says why something cannot be done. */
  say(text: string): void;
  /** Why a card cannot be played, as far as it is known. */
  readonly reasons: ReadonlyMap<string, string>;
}

/** A game as the page shows it. */
export interface Board<V extends View = View> {
  /** The players around the table, the viewer first. */
  seats(s: Sight<V>): Child[];
  /** The middle of the table. */
  middle(s: Sight<V>): Child;
  /** What the player is to do, in a sentence. */
  prompt(s: Sight<V>): string;
  /** The cards of the viewer. */
  hand(s: Sight<V>): Child;
  /** How many cards a hand has at most, from which their size follows. */
  most(view: V): number;
  /** The word on the button that plays what is picked up, and the same with the cards. */
  verb(s: Sight<V>): readonly [word: string, all: string];
  /** What the cards that are picked up do; nothing if some are missing. */
  deed(view: V, picked: readonly string[]): Action | undefined;
  /** The cards that are picked up after another one was tapped. */
  tapped(view: V, picked: readonly string[], card: string): readonly string[];
  /** Whether there is only one way to play a card. */
  sole(view: V, card: string): boolean;
  /** How the match ended. */
  result(s: Sight<V>): Child;
  /** An action in a few words. */
  label(words: Words, action: Action): string;
  /** The cards that an action takes up from the hand. */
  pick(action: Action): readonly string[];
  /** Cards that cannot be played now, each with an action to ask about. */
  doubts(view: V): ReadonlyMap<string, Action>;
}
