// The build resolves port/ to examples/port, whose modules have no types of their own.

interface PortState {
  readonly rules: object;
  readonly round?: number;
}

interface PortAction {
  readonly type: string;
  readonly seat: number;
}

/** The functions that both games of the port export. */
interface Port {
  parseRules(text: string): object;
  rulesText(rules: object): string;
  start(rules: object): PortState;
  parseState(text: string): PortState;
  notation(state: PortState): string;
  seats(rules: object): number[];
  pending(state: PortState): number[];
  legal(state: PortState, seat: number): PortAction[];
  plays(state: PortState, seat: number): PortAction[];
  /** Returns the code of the reason against an action, or "". */
  check(state: PortState, action: PortAction): string;
  checkView(view: object, action: PortAction): string;
  apply(state: PortState, action: PortAction): { state: PortState; events: object[] };
  view(state: PortState, seat: number): object;
  /** Returns a new object, whose fields may be shared. */
  observe(event: object, seat: number): object;
  result(state: PortState): object | null;
}

declare module "port/president.mjs" {
  export const { parseRules, rulesText, start, parseState, notation, seats, pending, legal, plays, check, checkView, apply, view, observe, result }: Port;
  export function sorted(cards: string[]): string[];
  export function shuffled(state: PortState, pick: (n: number) => number): PortAction[];
}

declare module "port/core7.mjs" {
  export const { parseRules, rulesText, start, parseState, notation, seats, pending, legal, plays, check, checkView, apply, view, observe, result }: Port;
  export function sorted(cards: string[]): string[];
}
