// Protection against a double tap on a button that removes part of the page, so that other controls move under the finger.

/** The longest pause within a double tap, in milliseconds. */
const maxPause = 500;
/** The greatest distance between two taps at the same place, in CSS pixels. */
const maxDistance = 32;
const controls = "button, label, summary, input, select, textarea";

/** The guarded tap, and the position of each control at that time. */
let first: { readonly tap: MouseEvent; readonly tops: ReadonlyMap<Element, number> } | undefined;
/** When the latest tap began. A slow device handles its click later. */
let pointerDownAt = 0;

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

/** Reports whether an event belongs to a tap that was aimed at the page as it was before the guarded tap. */
function isStray({ detail, target, clientX, clientY }: MouseEvent): boolean {
  const fromKeyboard = detail === 0;
  if (!first || fromKeyboard || pointerDownAt - first.tap.timeStamp >= maxPause) return false;
  const control = target instanceof Element && target.closest(controls);
  if (!control) return false;
  // The notice responds to the first tap, so only a tap at the same place reaches it by accident.
  if (control.closest("#notice")) return Math.hypot(clientX - first.tap.clientX, clientY - first.tap.clientY) <= maxDistance;
  return first.tops.get(control) !== topOf(control);
}

function cancelIfStray(event: MouseEvent): void {
  if (!isStray(event)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

document.addEventListener("pointerdown", ({ timeStamp }) => {
  pointerDownAt = timeStamp;
}, true);
document.addEventListener("mousedown", cancelIfStray, true); // opens a select, and focuses a text field
document.addEventListener("click", cancelIfStray, true);
