// What a press counts for. The table moves on while a finger is down, and buttons come and go under it: a press counts only
// for what there was to decide when it began. Cards are small on a phone: while a finger is on the hand, it shows which
// card it would take, can move on to another one, and takes it when it lifts.

import { h } from "./dom.js";

interface Press {
  /** What there was to decide when the finger came down, or the key. */
  readonly deciding: string;
  /** When that was, in milliseconds. A slow device handles it later. */
  readonly at: number;
}

let deciding = "";
const begun: { finger?: Press | undefined; key?: Press | undefined } = {};
let handled = -Infinity;
let lifted = -Infinity;
/** Where the finger touched the hand. Cleared when it moves farther than a tap does, or to another card. */
let origin: { readonly x: number; readonly y: number; readonly card: HTMLElement | undefined } | undefined;
let sliding = false;

/** Reports whether the click being handled ends a slide, which may select a card but never play it. */
export function slid(): boolean {
  return sliding;
}

/** Returns the shortcut for a key: its character, or on a non-Latin layout the character at that position on a US keyboard. */
export function shortcut({ key, code, shiftKey }: KeyboardEvent): string {
  if (/^[ -~]+$/.test(key)) return key.toUpperCase();
  return code === "Slash" && shiftKey ? "?" : code.replace(/^Key/, "");
}

/** Names what there is to decide now. */
export function decide(what: string): void {
  deciding = what;
}

/** Returns when the press began that is being handled. */
export function pressed(): number {
  return handled;
}

document.addEventListener("pointerdown", ({ timeStamp }) => (begun.finger = { deciding, at: timeStamp }), true);
document.addEventListener("keydown", ({ repeat, timeStamp }) => repeat || (begun.key = { deciding, at: timeStamp }), true);
document.addEventListener("keyup", () => setTimeout(() => (begun.key = undefined)), true); // after the click of a space

document.addEventListener("click", (event) => {
  const press = event.detail > 0 ? begun.finger : begun.key; // neither for what helps people who use no finger and no key
  const late = press !== undefined && press.deciding !== deciding;
  const again = event.isTrusted && event.timeStamp - lifted < 400; // the browser's click for a finger that has taken its card
  handled = press?.at ?? event.timeStamp;
  if (event.detail > 0) begun.finger = undefined;
  if (!(event.target instanceof Element) || !event.target.closest(again ? ".hand" : ".at-table") || !(late || again)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}, true);

/** Shows the card that a finger would take, above the finger. */
const lens = h("div", { class: "lens", "aria-hidden": "true" });

/** Finds the card below a finger, or the next one to it. */
function below({ currentTarget, clientX, clientY }: PointerEvent): HTMLElement | undefined {
  const cards = [...(currentTarget as HTMLElement).querySelectorAll<HTMLElement>("button")].map((card) => {
    const { left, right, top, bottom } = card.getBoundingClientRect();
    return { card, far: Math.hypot(Math.max(left - clientX, 0, clientX - right), Math.max(top - clientY, 0, clientY - bottom)) };
  });
  const [nearest] = cards.sort((a, b) => a.far - b.far);
  return nearest && nearest.far < 16 ? nearest.card : undefined;
}

function track(event: PointerEvent): void {
  const { type, clientX: x, clientY: y } = event;
  if (type === "pointerdown") origin = { x, y, card: below(event) };
  else if (origin && (Math.hypot(x - origin.x, y - origin.y) > 12 || below(event) !== origin.card)) origin = undefined;
}

function aim(event: PointerEvent): void {
  if (event.pointerType === "mouse" || !event.isPrimary) return;
  track(event);
  const card = begun.finger?.deciding === deciding && below(event);
  const face = card && card.querySelector(".face");
  if (!card || !face) return lens.remove();
  lens.className = card.matches(".cannot") ? "lens cannot" : "lens";
  lens.replaceChildren(face.cloneNode(true));
  if (!lens.isConnected) document.body.append(lens);
  const { left, top, width } = card.getBoundingClientRect();
  const room = document.documentElement.clientWidth - lens.offsetWidth;
  lens.style.transform = `translate(${Math.min(Math.max(left + width / 2 - lens.offsetWidth / 2, 0), room)}px, ${top - lens.offsetHeight - 16}px)`;
}

/** What the element that has the cards listens to. */
export const finger = {
  onpointerdown: aim,
  onpointermove: aim,
  onpointerup(event: PointerEvent): void {
    lens.remove();
    if (event.pointerType === "mouse" || !event.isPrimary) return;
    lifted = event.timeStamp;
    begun.key = begun.finger; // the click below is that of this press
    track(event);
    sliding = !origin;
    below(event)?.click();
    sliding = false;
    begun.key = undefined;
  },
  onpointercancel: () => lens.remove(),
};
