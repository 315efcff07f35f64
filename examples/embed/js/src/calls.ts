import type { Engine, border } from "../package/index.js";

/** Makes the function call of an engine from one that sends. When the engine ends, whoever waits gets an error. */
export function calls(send: (request: border.Request, answer: (answer: border.Answer) => void, fail: (error: Error) => void) => void): {
  call: Engine["call"];
  end: (cause?: unknown) => void;
} {
  const waiting = new Set<(error: Error) => void>();
  let ended: Error | undefined;
  return {
    call: async (request) => {
      if (ended) throw ended;
      let fail = (_: Error) => {};
      try {
        return await new Promise<border.Answer>((resolve, reject) => {
          waiting.add((fail = reject));
          send(request, resolve, reject);
        });
      } finally {
        waiting.delete(fail);
      }
    },
    end: (cause) => {
      ended ??= new Error("the engine is closed", { cause });
      for (const fail of waiting) fail(ended);
    },
  };
}
