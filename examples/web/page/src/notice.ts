// The notice over the page: the latest message, and the warning that storage has failed.

import { type Child, h, show } from "./dom.js";
import { guardTapThrough } from "./doubletap.js";
import type { Words } from "./words.js";

/** A button of an alert. Pressing it also closes the alert. */
export interface Choice {
  readonly label: string;
  readonly press?: () => void;
}

/** Shows one message at a time. The storage warning is separate, so that it neither replaces an Undo nor is replaced unread. */
export class Notice {
  private message: () => Child = () => null;
  private warning: "unneeded" | "shown" | "closed" = "unneeded";

  constructor(
    private readonly element: Element,
    private readonly words: () => Words,
  ) {}

  /** Shows a line of text without buttons. */
  status(text: string): void {
    this.replace(() => text);
  }

  /** Shows a text until one of its buttons is pressed. */
  alert(text: string, ...choices: Choice[]): void {
    this.replace(() => drawAlert("message", text, choices, () => this.clear()));
  }

  /** Removes the message, but not the warning. */
  clear(): void {
    this.replace(() => null);
  }

  /** Calls a function that changes the screen, and keeps the message that this would remove. */
  keepDuring(change: () => void): void {
    const { message } = this;
    change();
    this.replace(message);
  }

  /** Warns that a write to storage has failed, once per page load. */
  warnUnsaved(): void {
    if (this.warning !== "unneeded") return;
    this.warning = "shown";
    this.draw();
  }

  /** Draws the message, and the warning in the current language. */
  draw(): void {
    const words = this.words();
    const closeWarning = (): void => {
      this.warning = "closed";
      this.draw();
    };
    show(this.element, this.message(), this.warning === "shown" && drawAlert("warning", words.unsaved, [{ label: words.close }], closeWarning));
  }

  private replace(message: () => Child): void {
    this.message = message;
    this.draw();
  }
}

function drawAlert(key: string, text: string, choices: readonly Choice[], close: () => void): Child {
  const buttons = choices.map(({ label, press }) => {
    const onclick = guardTapThrough(() => {
      close();
      press?.();
    });
    return [" ", h("button", { type: "button", onclick }, label)];
  });
  return h("p", { key, role: "alert" }, h("span", null, text), buttons);
}
