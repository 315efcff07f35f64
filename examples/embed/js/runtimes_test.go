package main

import (
	"bytes"
	"compress/gzip"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/require"
)

// bundleProgram bundles a program, with imports resolved in dir, and returns it as a minified ES module.
func bundleProgram(t *testing.T, dir, program string) string {
	result := api.Build(api.BuildOptions{
		Stdin:  &api.StdinOptions{Contents: program, ResolveDir: dir},
		Bundle: true, Format: api.FormatESModule, External: []string{"./engine.wasm", "node:*"},
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true,
	})
	require.Empty(t, result.Errors)
	return string(result.OutputFiles[0].Contents)
}

// gzippedSize returns the size of data at the best compression. The lower levels differ by several percent between Go
// versions.
func gzippedSize(t *testing.T, data []byte) int {
	var zipped bytes.Buffer
	zip, _ := gzip.NewWriterLevel(&zipped, gzip.BestCompression) // fails only for an invalid level
	_, err := zip.Write(data)
	require.NoError(t, errors.Join(err, zip.Close()))
	return zipped.Len()
}

// testPlainBundle checks the bundled plain reducers: their size, their use of globals and tree shaking of the unused game.
func testPlainBundle(t *testing.T, dir string) {
	both := bundleProgram(t, dir, `export * from "cardverse-rules/plain"`)
	require.LessOrEqual(t, gzippedSize(t, []byte(both)), 13_000)
	require.NotRegexp(t, `\b(WebAssembly|Buffer|process|structuredClone|Text(En|De)coder|window|document|eval|Function|await|import|require)\b`, both)
	for game, otherGameReason := range map[string]string{"president": "not_all_chosen", "core7": "leader_passes"} {
		one := bundleProgram(t, dir, `export { `+game+` } from "cardverse-rules/plain"`)
		require.Contains(t, both, otherGameReason)
		require.NotContains(t, one, otherGameReason)
		t.Logf("gzipped: %d bytes with %s, %d with both games", gzippedSize(t, []byte(one)), game, gzippedSize(t, []byte(both)))
	}
}

// testRuntimes plays the same matches where WebAssembly is missing, and where it cannot be compiled at run time.
func testRuntimes(t *testing.T, dir string) {
	const (
		transcript = `import { transcript } from "./transcript.js";`
		engine     = transcript + `import { reducer } from "cardverse-rules";`
		plain      = `import { core7, president } from "cardverse-rules/plain";`
		commonJS   = `import { createRequire } from "node:module";
			const { core7, president } = createRequire(import.meta.url)("cardverse-rules/plain");`
		report = `console.log(transcript(president, core7));`
	)
	write(t, dir, "want.mjs", engine+`const president = await reducer("president"), core7 = await reducer("core7");`+report)
	want := run(t, dir, "", "node", "want.mjs")
	require.Contains(t, want, `"type":"returned"`)
	for _, load := range []string{plain, commonJS} {
		write(t, dir, "jitless.mjs", transcript+load+`if (globalThis.WebAssembly) throw new Error("WebAssembly is on");`+report)
		require.Contains(t, run(t, dir, "", "node", "--jitless", "jitless.mjs"), want) // Node.js may print a warning too
	}

	wasm, err := os.ReadFile(filepath.Join(dir, "node_modules/cardverse-rules/engine.wasm"))
	require.NoError(t, err)
	write(t, dir, "engine.wasm", string(wasm))
	write(t, dir, "workerd.js", bundleProgram(t, dir, engine+plain+`import wasm from "./engine.wasm";
		const kept = {};
		async function test() {
			kept.president ??= await reducer("president", { wasm });
			kept.core7 ??= await reducer("core7", { wasm });
			console.log(transcript(kept.president, kept.core7));`+report+`
		}
		export default { test };
		export const secondRequest = { test };`))
	write(t, dir, "workerd.capnp", `using Workerd = import "/workerd/workerd.capnp";
		const config :Workerd.Config = (services = [(name = "main", worker = (compatibilityDate = "2026-01-01", modules = [
			(name = "workerd.js", esModule = embed "workerd.js"), (name = "engine.wasm", wasm = embed "engine.wasm")]))]);`)
	got := run(t, dir, "", filepath.Join(dir, "node_modules/.bin/workerd"), "test", "workerd.capnp")
	require.Equal(t, 4, bytes.Count([]byte(got), []byte(want)), "%.2000s", got) // two requests, each with both kinds of reducer
}
