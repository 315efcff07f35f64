// Protection against a double tap on a button that removes part of the page, so that other controls come under the finger.
// This module listens on the document, and cancels such a second tap.

/** The longest pause within a double tap, in milliseconds. */
const maxPause = 500;
/** The greatest distance between two taps at the same place, in CSS pixels. */
const maxDistance = 32;
/** The controls that can move. Those of the notice respond to the first tap, so a tap over there is deliberate. */
const controls = "#page :is(button, label, summary, input, select, textarea)";

/** The guarded tap and, if it can move controls, the position of each at that time. */
let first: { readonly tap: MouseEvent; readonly tops?: ReadonlyMap<Element, number> } | undefined;
/** When the current tap began. A slow device handles its click later. A screen reader's press may have no pointer events. */
let pointerDownAt: number | undefined;

function topOf(element: Element): number {
  return Math.round(element.getBoundingClientRect().top);
}

/** Returns a click handler that calls remove, after which a quick second tap cannot activate a control that has moved. */
export function guardDoubleTap(remove: () => void): (tap: MouseEvent) => void {
  return (tap) => {
    first = { tap, tops: new Map([...document.querySelectorAll(controls)].map((control) => [control, topOf(control)])) };
    remove();
  };
}

/** Like guardDoubleTap, for a button that closes an overlay: a quick second tap cannot activate the control that it covered. */
export function guardTapThrough(close: () => void): (tap: MouseEvent) => void {
  return (tap) => {
    first = { tap };
    close();
  };
}

/** Reports whether an event belongs to a tap that was aimed at the page as it was before the guarded tap. */
function isStray({ detail, target, clientX, clientY, timeStamp }: MouseEvent): boolean {
  const fromKeyboard = detail === 0;
  const beganAt = pointerDownAt ?? timeStamp;
  if (!first || fromKeyboard || beganAt - first.tap.timeStamp >= maxPause) return false;
  if (Math.hypot(clientX - first.tap.clientX, clientY - first.tap.clientY) <= maxDistance) return true;
  const control = target instanceof Element && target.closest(controls);
  if (!first.tops || !control) return false;
  return first.tops.get(control) !== topOf(control);
}

function cancelIfStray(event: MouseEvent): void {
  if (!isStray(event)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

document.addEventListener("pointerdown", ({ button, isPrimary, timeStamp }) => {
  const canClick = button === 0 && isPrimary; // unlike the right button or a second finger
  pointerDownAt = canClick ? timeStamp : undefined;
}, true);
document.addEventListener("mousedown", cancelIfStray, true); // opens a select, and focuses a text field
document.addEventListener("click", (event) => {
  cancelIfStray(event);
  pointerDownAt = undefined;
}, true);
document.addEventListener("pointercancel", () => {
  pointerDownAt = undefined; // a swipe has no click
}, true);
