// What the browser keeps until the next visit. One that keeps nothing has it as long as the page is open.

/** Returns a name that nothing else has. */
export function newId(): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(2)), (n) => n.toString(36)).join(""); // a UUID can only be had with TLS
}

const held = new Map<string, string>();

/** Reports failed writes, to localStorage on the main thread and to IndexedDB in the worker. Each thread sets its own handler. */
export const writes = { onFailure: (): void => {} };

export function recall(name: string): string | undefined {
  try {
    return localStorage.getItem(name) ?? held.get(name);
  } catch {
    return held.get(name);
  }
}

export function remember(name: string, text: string): void {
  held.set(name, text);
  try {
    localStorage.setItem(name, text);
  } catch {
    writes.onFailure(); // blocked or full
  }
}

export function forget(name: string): void {
  held.delete(name);
  try {
    localStorage.removeItem(name);
  } catch {
    // Forbidden.
  }
}

/** Returns all names that begin so. */
export function kept(begin: string): string[] {
  let names = [...held.keys()];
  try {
    names = names.concat(Object.keys(localStorage));
  } catch {
    // Forbidden.
  }
  return [...new Set(names)].filter((name) => name.startsWith(begin));
}
