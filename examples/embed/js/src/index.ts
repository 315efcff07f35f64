import type { Engine, StartOptions } from "../package/index.js";
import { RemoteEngine } from "./engine.js";
import { EngineError } from "./error.js";
import { load } from "./load.js";
import { connect, serve } from "./port.js";
import { startWorker } from "./thread.js";

export { reducer } from "./reducer.js";
export { EngineError, connect, serve };

export async function start({ worker, wasm, language }: StartOptions = {}): Promise<Engine> {
  if (worker) {
    const { port, ...ending } = await startWorker(wasm);
    return connect(port, { ...ending, ...(language && { language }) });
  }
  const { call, close } = await load(wasm);
  return new RemoteEngine(call, close, language);
}
