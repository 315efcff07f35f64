// Vite moves this module into its cache in development, without the files beside it.
const moved = /^(.*)\/\.vite\/deps[^/]*\//.exec(import.meta.url);

/** Returns the address of a file of the package, if it is not the usual one beside this module. */
export function elsewhere(file: string): string | undefined {
  return moved ? `${moved[1]}/cardverse-rules/${file}` : undefined;
}

/** Says what helps if a file is not there, either. */
export function explained(error: unknown): unknown {
  if (!moved) return error;
  return new Error('Vite cannot find the engine: set optimizeDeps: { exclude: ["cardverse-rules"] } in its configuration', { cause: error });
}
