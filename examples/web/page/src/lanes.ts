// Browsers open six connections to a server that has no HTTP/2, for all tabs together. If streams took all of them, nobody
// could play. So a few tabs have a stream that stays, and the others look in every second, which also shows that they are
// there. No tab depends on another one.

const most = 4;

/** Takes a connection for a stream until the end. Reports false if other tabs have all that there are. */
export async function takeLane(end: AbortSignal): Promise<boolean> {
  if (!navigator.locks) return true; // without TLS, nobody can tell
  for (let lane = 0; lane < most; lane++) {
    const taken = await new Promise<boolean>((tell) => {
      const keep = (lock: Lock | null): Promise<unknown> | undefined => {
        tell(lock !== null);
        return lock && !end.aborted ? new Promise((resolve) => end.addEventListener("abort", resolve)) : undefined;
      };
      navigator.locks.request(`cardverse stream ${lane}`, { ifAvailable: true }, keep).catch(() => tell(true));
    });
    if (taken) return true;
  }
  return false;
}
