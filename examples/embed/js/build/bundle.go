package build

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"

	"github.com/evanw/esbuild/pkg/api"
)

// bundle compiles the TypeScript to ES modules and to a CommonJS module.
func bundle(src, wasmExec, out, id string) error {
	modules := api.BuildOptions{
		EntryPoints: []string{filepath.Join(src, "index.ts"), filepath.Join(src, "worker.ts")},
		Outdir:      out, Bundle: true, Splitting: true, Write: true,
		Format: api.FormatESModule, Target: api.ES2022, Platform: api.PlatformNeutral,
		Plugins: []api.Plugin{glue(wasmExec)}, External: []string{"node:*"},
		ChunkNames: "engine", Charset: api.CharsetUTF8, Define: map[string]string{"BUILD": strconv.Quote(id)},
	}
	commonJS := modules
	commonJS.EntryPoints = modules.EntryPoints[:1]
	commonJS.OutExtension = map[string]string{".js": ".cjs"}
	commonJS.Format, commonJS.Splitting = api.FormatCommonJS, false
	commonJS.Supported = map[string]bool{"dynamic-import": false} // Jest does not support dynamic imports
	commonJS.Define = map[string]string{"import.meta.url": "address", "BUILD": strconv.Quote(id)}
	commonJS.Banner = map[string]string{"js": `const address = require("node:url").pathToFileURL(__filename).href;`}
	return errors.Join(buildErrors(api.Build(modules)), buildErrors(api.Build(commonJS)))
}

// bundlePlain compiles the plain JavaScript reducers, with the port that implements their rules. In the ES module build, each
// game is a separate file that imports the shared code.
func bundlePlain(src, port, out string) error {
	entry := func(input, output string) api.EntryPoint {
		return api.EntryPoint{InputPath: filepath.Join(src, input), OutputPath: output}
	}
	modules := api.BuildOptions{
		EntryPointsAdvanced: []api.EntryPoint{entry("plain/core7.ts", "plain-core7"), entry("plain/president.ts", "plain-president"), entry("error.ts", "plain-error")},
		Outdir:              out, Bundle: true, Splitting: true, Write: true, ChunkNames: "plain-[hash]", Charset: api.CharsetUTF8,
		Format: api.FormatESModule, Target: api.ES2020, Platform: api.PlatformNeutral, Alias: map[string]string{"port": port},
		MinifyWhitespace: true, // otherwise comments would contain local paths and change the hashes
	}
	commonJS := modules
	commonJS.EntryPointsAdvanced = []api.EntryPoint{entry("plain/index.ts", "plain")}
	commonJS.OutExtension = map[string]string{".js": ".cjs"}
	commonJS.Format, commonJS.Splitting = api.FormatCommonJS, false
	const index = `export { core7 } from "./plain-core7.js";
export { EngineError } from "./plain-error.js";
export { president } from "./plain-president.js";
`
	return errors.Join(buildErrors(api.Build(modules)), buildErrors(api.Build(commonJS)), os.WriteFile(filepath.Join(out, "plain.js"), []byte(index), 0o644))
}

func buildErrors(r api.BuildResult) error {
	var errs []error
	for _, text := range api.FormatMessages(r.Errors, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	return errors.Join(errs...)
}

// glue wraps Go's wasm_exec.js in a function. Unwrapped, it defines Node.js globals, which makes other packages mistake
// the browser for Node.js. The script prints the runtime's messages through one of them, fs. It takes the text encoding
// classes from the function's argument too, because they are not global everywhere.
func glue(wasmExec string) api.Plugin {
	return api.Plugin{Name: "glue", Setup: func(b api.PluginBuild) {
		b.OnResolve(api.OnResolveOptions{Filter: "^wasm_exec$"}, func(api.OnResolveArgs) (api.OnResolveResult, error) {
			return api.OnResolveResult{Path: wasmExec}, nil
		})
		b.OnLoad(api.OnLoadOptions{Filter: `wasm_exec\.js$`}, func(api.OnLoadArgs) (api.OnLoadResult, error) {
			script, err := os.ReadFile(wasmExec)
			text := "export function define(globalThis) {\nconst { TextEncoder, TextDecoder } = globalThis;\n" +
				string(script) + "\nconst fs = globalThis.fs;\nreturn globalThis.Go;\n}"
			return api.OnLoadResult{Contents: &text}, err
		})
	}}
}
