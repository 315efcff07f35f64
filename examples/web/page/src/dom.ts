// Elements are made anew from what is known, and patched into those that are there. So focus, scrolling and running
// animations stay, and nothing is drawn in two ways.

export type Child = Node | string | number | false | null | undefined | readonly Child[];

export interface Props {
  /** Which element of before this is, among its siblings. */
  readonly key?: string;
  readonly class?: string;
  /** Custom properties of the style, as in { "--columns": 9 }. */
  readonly vars?: Readonly<Record<string, string | number>>;
  readonly onclick?: (event: MouseEvent) => void;
  readonly onkeydown?: (event: KeyboardEvent) => void;
  readonly onchange?: (event: Event) => void;
  readonly oninput?: (event: Event) => void;
  readonly onsubmit?: (event: Event) => void;
  readonly onpointerdown?: (event: PointerEvent) => void;
  readonly onpointermove?: (event: PointerEvent) => void;
  readonly onpointerup?: (event: PointerEvent) => void;
  readonly onpointercancel?: (event: PointerEvent) => void;
  readonly [attribute: string]: unknown;
}

const handlers = ["onclick", "onkeydown", "onchange", "oninput", "onsubmit", "onpointerdown", "onpointermove", "onpointerup", "onpointercancel"] as const;
const keys = new WeakMap<Node, string>();

/** Makes an element. Texts are set as text. An attribute that is false or undefined is left out, but one of ARIA can be false. */
export function h<K extends keyof HTMLElementTagNameMap>(tag: K, props?: Props | null, ...children: Child[]): HTMLElementTagNameMap[K] {
  return fill(document.createElement(tag), props, children);
}

/** Makes an element of SVG. */
export function svg(tag: string, props?: Props | null, ...children: Child[]): SVGElement {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), props, children);
}

function fill<E extends HTMLElement | SVGElement>(element: E, props: Props | null | undefined, children: Child[]): E {
  for (const [name, value] of Object.entries(props ?? {})) {
    if (value === undefined || value === null || (value === false && !name.startsWith("aria-"))) continue;
    if (name === "key") keys.set(element, value as string);
    else if (name === "vars") {
      for (const [property, v] of Object.entries(value as object)) element.style.setProperty(property, String(v));
    } else if (name.startsWith("on")) (element as unknown as Record<string, unknown>)[name] = value;
    else element.setAttribute(name, value === true && !name.startsWith("aria-") ? "" : String(value));
  }
  append(element, children);
  return element;
}

function append(element: Element, children: readonly Child[]): void {
  for (const child of children) {
    if (Array.isArray(child)) append(element, child);
    else if (child instanceof Node) element.append(child);
    else if (typeof child === "string" || typeof child === "number") element.append(String(child));
  }
}

/** Makes the children of an element those that are given, and keeps of the old ones what it can. */
export function show(element: Element, ...children: Child[]): void {
  const next = document.createElement("div");
  append(next, children);
  patchChildren(element, next);
}

function patchChildren(old: Element, next: Element): void {
  // What is gone goes first, so that the others stay where they are: one that moves loses the focus, and is told again.
  const wanted = new Set([...next.childNodes].map((child) => keys.get(child)));
  const known = new Map<string, ChildNode>();
  for (const child of [...old.childNodes]) {
    const key = keys.get(child);
    if (key === undefined) continue;
    if (wanted.has(key)) known.set(key, child);
    else child.remove();
  }
  let place: ChildNode | null = old.firstChild;
  for (const child of [...next.childNodes]) {
    const key = keys.get(child);
    const same = key === undefined ? place : (known.get(key) ?? null);
    if (same && same.nodeName === child.nodeName && keys.get(same) === key) {
      if (same === place) place = place.nextSibling;
      else old.insertBefore(same, place);
      patch(same, child);
    } else {
      old.insertBefore(child, place);
    }
  }
  while (place) {
    const gone: ChildNode = place;
    place = place.nextSibling;
    gone.remove();
  }
}

function patch(old: Node, next: Node): void {
  if (!(old instanceof Element) || !(next instanceof Element)) {
    if (old.nodeValue !== next.nodeValue) old.nodeValue = next.nodeValue;
    return;
  }
  if (old instanceof HTMLInputElement && next instanceof HTMLInputElement) {
    // What somebody has entered stays until something else is to be shown.
    if (old.defaultChecked !== next.defaultChecked) old.checked = next.defaultChecked;
    if (old.defaultValue !== next.defaultValue) old.value = next.defaultValue;
  }
  if (old instanceof HTMLOptionElement && next instanceof HTMLOptionElement && old.defaultSelected !== next.defaultSelected) {
    old.selected = next.defaultSelected; // an option that the user has chosen ignores its attribute
  }
  for (const { name } of [...old.attributes]) {
    if (!next.hasAttribute(name) && !(name === "open" && old instanceof HTMLDetailsElement)) old.removeAttribute(name); // what is open stays open
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) === value) continue;
    // A policy that forbids styles in the page's text lets scripts set them.
    if (name === "style") (old as HTMLElement).style.cssText = (next as HTMLElement).style.cssText;
    else old.setAttribute(name, value);
  }
  for (const name of handlers) (old as HTMLElement)[name] = (next as HTMLElement)[name] as never;
  patchChildren(old, next);
}

/** Saves a text as a file. */
export function download(name: string, text: string): void {
  const url = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  h("a", { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 1000);
}
