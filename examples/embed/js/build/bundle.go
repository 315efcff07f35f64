package build

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

// bundle compiles the TypeScript to ES modules and to a CommonJS module.
func bundle(src, exec, out string) error {
	modules := api.BuildOptions{
		EntryPoints: []string{filepath.Join(src, "index.ts"), filepath.Join(src, "worker.ts")},
		Outdir:      out, Bundle: true, Splitting: true, Write: true,
		Format: api.FormatESModule, Target: api.ES2022, Platform: api.PlatformNeutral,
		Plugins: []api.Plugin{glue(exec)}, External: []string{"node:*"},
		ChunkNames: "engine", Charset: api.CharsetUTF8,
	}
	required := modules
	required.EntryPoints, required.OutExtension = modules.EntryPoints[:1], map[string]string{".js": ".cjs"}
	required.Format, required.Splitting = api.FormatCommonJS, false
	required.Supported = map[string]bool{"dynamic-import": false} // Jest has none
	required.Define = map[string]string{"import.meta.url": "address"}
	required.Banner = map[string]string{"js": `const address = require("node:url").pathToFileURL(__filename).href;`}
	return errors.Join(result(api.Build(modules)), result(api.Build(required)))
}

func result(r api.BuildResult) error {
	var errs []error
	for _, text := range api.FormatMessages(r.Errors, api.FormatMessagesOptions{}) {
		errs = append(errs, errors.New(text))
	}
	return errors.Join(errs...)
}

// glue wraps Go's wasm_exec.js in a function. Unwrapped, it defines Node.js globals, which makes other packages mistake
// the browser for Node.js.
func glue(exec string) api.Plugin {
	return api.Plugin{Name: "glue", Setup: func(b api.PluginBuild) {
		b.OnResolve(api.OnResolveOptions{Filter: "^wasm_exec$"}, func(api.OnResolveArgs) (api.OnResolveResult, error) {
			return api.OnResolveResult{Path: exec}, nil
		})
		b.OnLoad(api.OnLoadOptions{Filter: `wasm_exec\.js$`}, func(api.OnLoadArgs) (api.OnLoadResult, error) {
			script, err := os.ReadFile(exec)
			text := "export function define(globalThis) {\n" + string(script) + "\nreturn globalThis.Go;\n}"
			return api.OnLoadResult{Contents: &text}, err
		})
	}}
}
