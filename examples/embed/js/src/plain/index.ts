// The entry point for require. The build writes the same exports for import, with a file per game that a bundler can drop.

export { EngineError } from "../error.js";
export { core7 } from "./core7.js";
export { president } from "./president.js";
