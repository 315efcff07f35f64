// The glue that comes with Go, as a function: see bundle.go of the package build.
declare module "wasm_exec" {
  /** Returns the class Go, for which that object is the global one. */
  export function define(globalThis: object): new () => {
    readonly importObject: WebAssembly.Imports;
    readonly exited?: boolean;
    run(instance: WebAssembly.Instance): Promise<void>;
  };
}
