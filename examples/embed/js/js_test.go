package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/embed/internal/checktest"
	"github.com/cardverse/rules/examples/embed/js/build"
)

// presidentResult matches the last sentence of a President match.
const presidentResult = `(wins the match|tie for first place) with \d+ points`

// run runs a program in dir and returns its combined output.
func run(t *testing.T, dir, input, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
	text, err := cmd.CombinedOutput()
	require.NoError(t, err, "%v\n%s", cmd, text)
	return string(text)
}

// requirePrograms skips the test if a program is not installed. In CI it fails the test instead.
func requirePrograms(t *testing.T, programs ...string) {
	for _, name := range programs {
		if _, err := exec.LookPath(name); err != nil {
			if os.Getenv("CI") != "" {
				t.Fatalf("%s is missing", name)
			}
			t.Skipf("%s is missing", name)
		}
	}
}

// TestPackage installs the package in a new project as a user would, then type-checks and runs programs against it.
func TestPackage(t *testing.T) {
	requirePrograms(t, "node", "npm")
	dir := newProject(t)
	node := func(args ...string) string { return run(t, dir, "", "node", args...) }
	tsc := func(args ...string) { node(append([]string{"node_modules/typescript/bin/tsc"}, args...)...) }
	programs := readmePrograms(t)
	for i, program := range programs {
		write(t, dir, fmt.Sprintf("readme%d.mts", i), program)
	}

	t.Run("sources", func(t *testing.T) {
		sources, err := filepath.Abs("test/tsconfig.json")
		require.NoError(t, err)
		tsc("-p", sources, "--typeRoots", filepath.Join(dir, "node_modules/@types"))
	})
	t.Run("types", func(t *testing.T) { // as ESM and CommonJS, with Node.js and bundler module resolution
		source, err := os.ReadFile("test/types.ts")
		require.NoError(t, err)
		write(t, dir, "types.mts", string(source))
		write(t, dir, "types.cts", string(source))
		strict := []string{"--noEmit", "--strict", "--exactOptionalPropertyTypes", "--lib", "es2022", "--typeRoots", "none", "--module"}
		tsc(append(strict, "node16", "types.mts", "types.cts")...)
		tsc(append(strict, "esnext", "--moduleResolution", "bundler", "types.ts")...)
	})
	t.Run("browser bundle", func(t *testing.T) { // Node.js modules are unavailable, and a worker is a classic script
		pkg := filepath.Join(dir, "node_modules/cardverse-rules")
		result := api.Build(api.BuildOptions{
			EntryPoints: []string{filepath.Join(pkg, "index.js"), filepath.Join(pkg, "worker.js")},
			Outdir:      t.TempDir(), Bundle: true, Platform: api.PlatformBrowser, Format: api.FormatIIFE,
		})
		require.Empty(t, result.Errors)
	})
	t.Run("use", func(t *testing.T) {
		tsc("-p", "use.json", "--outDir", dir)
		require.Contains(t, node("use.mjs"), "all is well")
	})
	t.Run("alone", func(t *testing.T) { node("alone.mjs") })
	t.Run("undo", func(t *testing.T) { node("undo.mjs") })
	t.Run("ports", func(t *testing.T) { node("ports.mjs") })
	t.Run("check", func(t *testing.T) { t.Log(node("check.mjs", checktest.WriteFile(t))) })
	t.Run("loading", func(t *testing.T) { node("loading.mjs") })
	t.Run("plain", func(t *testing.T) { testPlainBundle(t, dir) })
	t.Run("runtimes", func(t *testing.T) { testRuntimes(t, dir) })
	for _, runtime := range [][]string{{"bun"}, {"deno", "run", "--allow-read"}} {
		t.Run(runtime[0], func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute) // if this test fails, the process never exits
			defer cancel()
			cmd := exec.CommandContext(ctx, filepath.Join(dir, "node_modules/.bin", runtime[0]), append(runtime[1:], "exit.mjs")...)
			cmd.Dir = dir
			cmd.WaitDelay = time.Second
			cmd.Env = append(os.Environ(), "DENO_NO_UPDATE_CHECK=1")
			text, err := cmd.CombinedOutput()
			require.NoError(t, err, "%s", text)
			require.Equal(t, "nobody\nnobody\n", string(text))
		})
	}
	t.Run("React", func(t *testing.T) {
		text, err := os.ReadFile("package/README.md")
		require.NoError(t, err)
		source := regexp.MustCompile("(?s)```tsx\n(.*?)```").FindSubmatch(text)[1]
		write(t, dir, "Game.mjs", string(api.Transform(string(source), api.TransformOptions{Loader: api.LoaderTSX, JSX: api.JSXAutomatic}).Code))
		write(t, dir, "Game.tsx", string(source))
		tsc("--noEmit", "--strict", "--skipLibCheck", "--jsx", "react-jsx", "--module", "nodenext", "Game.tsx")
		node("react.mjs")
	})
	t.Run("online client", func(t *testing.T) {
		text, err := os.ReadFile("package/README.md")
		require.NoError(t, err)
		write(t, dir, "hand.mts", string(regexp.MustCompile("(?s)```ts\n(.*?)```").FindSubmatch(text)[1]))
		tsc("--strict", "--typeRoots", "none", "--module", "nodenext", "hand.mts")
		node("client.mjs")
	})
	t.Run("licences", func(t *testing.T) {
		for _, name := range []string{"LICENSE", "LICENSE-Go"} {
			require.FileExists(t, filepath.Join(dir, "node_modules/cardverse-rules", name))
		}
	})
	t.Run("Jest", func(t *testing.T) { node("node_modules/jest/bin/jest.js") })
	t.Run("Vite", func(t *testing.T) {
		requirePrograms(t, "chromium")
		node("vite.mjs")
	})
	for _, game := range []string{"core7", "president"} {
		t.Run(game+" vectors", func(t *testing.T) {
			vectors, err := filepath.Abs("../../../" + game + "/testdata/conformance")
			require.NoError(t, err)
			t.Log(node("vectors.mjs", vectors), node("reducer.mjs", game, vectors), node("--expose-gc", "differential.mjs", game, vectors))
		})
	}
	t.Run("README", func(t *testing.T) {
		for _, program := range programs[:2] { // the comment after each console.log is its output
			want := ""
			for _, line := range regexp.MustCompile(`console\.log.* // (.*\n)`).FindAllStringSubmatch(program, -1) {
				want += line[1]
			}
			write(t, dir, "play.mjs", program)
			require.Equal(t, want, node("play.mjs"))
		}
		write(t, dir, "table.mjs", programs[2])
		playInteractiveExample(t, dir)
		run(t, dir, "1\n", "node", "table.mjs") // input ends in the middle of the match
	})
	t.Run("speed", func(t *testing.T) {
		measured, record, _ := strings.Cut(node("speed.mjs"), "[Game")
		begin := time.Now()
		native, actions := playExpertMatch(t)
		t.Logf("\n%sExpert in native code: %d ms", measured, time.Since(begin).Milliseconds()/int64(actions))
		require.Equal(t, native, "[Game"+strings.TrimSuffix(record, "\n"))
	})
}

// newProject creates an npm project with the package, the test files and their dependencies, and returns its directory.
func newProject(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, build.Package(filepath.Join(dir, "cardverse-rules.tgz"), ""))
	files, err := filepath.Glob("test/[^.]*.*")
	require.NoError(t, err)
	for _, path := range files {
		data, err := os.ReadFile(path)
		require.NoError(t, err)
		write(t, dir, filepath.Base(path), string(data))
	}
	run(t, dir, "", "npm", "install", "--no-audit", "--no-fund", "./cardverse-rules.tgz")
	return dir
}

func write(t *testing.T, dir, name, text string) {
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
}

// readmePrograms returns the JavaScript examples in the package's README.
func readmePrograms(t *testing.T) (programs []string) {
	text, err := os.ReadFile("package/README.md")
	require.NoError(t, err)
	for _, program := range regexp.MustCompile("(?s)```js\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
		programs = append(programs, program[1])
	}
	require.Len(t, programs, 3)
	return programs
}

// playInteractiveExample plays the README's interactive example, waiting for each prompt before it types. The program
// must exit when the match ends, even though its standard input is still open.
func playInteractiveExample(t *testing.T, dir string) {
	cmd := exec.Command("node", "table.mjs")
	cmd.Dir = dir
	stdin, err := cmd.StdinPipe()
	require.NoError(t, err)
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(t, cmd.Start())
	var printed []string
	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		printed = append(printed, lines.Text())
		if strings.HasPrefix(lines.Text(), "1: ") {
			fmt.Fprintln(stdin, "1")
		}
	}
	require.NoError(t, cmd.Wait())
	require.Regexp(t, presidentResult, printed[len(printed)-1])
	// All events are printed before the player's hand, so only the choices follow it.
	for i, line := range printed {
		if strings.HasPrefix(line, "Your cards: ") {
			require.Empty(t, printed[i-1])
			require.Regexp(t, `^1: `, printed[i+1])
		}
	}
}

// playExpertMatch plays the match of speed.mjs and returns its record and the number of its actions.
func playExpertMatch(t *testing.T) (record string, actions int) {
	b := border.New(border.President())
	var response struct {
		Actions int
		Text    string
	}
	for _, request := range []string{
		`{"v":1,"type":"open","game":"president","seats":["expert","expert","expert","expert"],"seed":"1"}`,
		`{"v":1,"type":"run","match":1}`, `{"v":1,"type":"record","match":1}`,
	} {
		require.NoError(t, json.Unmarshal(b.Call(t.Context(), []byte(request)), &response))
	}
	return response.Text, response.Actions
}

// TestPackage_Crash builds an engine whose CORE7 panics on an action of seat 0, and exits on one of seat 1.
func TestPackage_Crash(t *testing.T) {
	requirePrograms(t, "node")
	path, err := filepath.Abs("../../../core7/apply.go")
	require.NoError(t, err)
	source, err := os.ReadFile(path)
	require.NoError(t, err)
	const function = "AppendApply(dst []Event, a Action) (State, []Event, error) {"
	require.Contains(t, string(source), function)
	dir := t.TempDir()
	write(t, dir, "apply.go", strings.NewReplacer(
		"package core7\n", "package core7\nimport \"syscall\"\n",
		function, function+`if a.By() == 0 { panic("planted") }; syscall.Exit(2)`,
	).Replace(string(source)))
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{path: filepath.Join(dir, "apply.go")}})
	require.NoError(t, err)
	write(t, dir, "overlay.json", string(overlay))
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" '-overlay="+filepath.Join(dir, "overlay.json")+"'")
	require.NoError(t, build.Package(filepath.Join(dir, "node_modules/cardverse-rules"), "core7"))

	script, err := os.ReadFile("test/crash.mjs")
	require.NoError(t, err)
	run(t, dir, string(script), "node", "--input-type=module")
}

// TestPackage_OneGame checks that builds are reproducible and that omitting a game makes the engine smaller.
func TestPackage_OneGame(t *testing.T) {
	require.ErrorContains(t, build.Package(t.TempDir(), "chess"), "unknown game")
	for _, name := range []string{"package.json", "README.md", "LICENSE", "index.js", "index.d.ts", "worker.js"} {
		userFile := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(userFile, []byte(`{"name": "mine", "dependencies": {"cardverse-rules": "file:cardverse"}}`), 0o644))
		require.ErrorContains(t, build.Package(filepath.Dir(userFile), ""), userFile+" belongs to another project")
	}
	for engine, index := range map[string]string{"another engine": `import "./engine.js"`, "a copy of cardverse": "a site's bundle"} {
		site := t.TempDir()
		write(t, site, "engine.wasm", engine)
		write(t, site, "index.js", index)
		require.ErrorContains(t, build.Package(site, ""), "index.js belongs to another project")
	}

	// The files that are removed before the second build, as for static hosting.
	removed := map[string][]string{"core7": {"package.json", "README.md"}, "president": {"package.json"}}
	sizes := map[string]int{}
	for _, game := range []string{"", "core7", "president"} {
		pkg := t.TempDir()
		require.NoError(t, build.Package(pkg, game))
		engine, err := os.ReadFile(filepath.Join(pkg, "engine.wasm"))
		require.NoError(t, err)
		for _, name := range removed[game] {
			path := filepath.Join(pkg, name)
			write(t, pkg, name, "This project uses cardverse-rules.")
			require.ErrorContains(t, build.Package(pkg, game), path+" belongs to another project")
			require.NoError(t, os.Remove(path))
		}
		if removed[game] != nil { // a user's license is refused even if it quotes ours
			license := filepath.Join(pkg, "LICENSE")
			ours, err := os.ReadFile(license)
			require.NoError(t, err)
			write(t, pkg, "LICENSE", string(ours)+"All other files are mine.")
			require.ErrorContains(t, build.Package(pkg, game), license+" belongs to another project")
			write(t, pkg, "LICENSE", string(ours))
		}
		require.NoError(t, build.Package(pkg, game))
		rebuilt, err := os.ReadFile(filepath.Join(pkg, "engine.wasm"))
		require.NoError(t, err)
		require.True(t, bytes.Equal(engine, rebuilt), "a second build in the same directory differs")
		require.False(t, bytes.Contains(engine, []byte("(BADINDEX)")), "package fmt is linked, which adds about 5% to the engine")
		sizes[game] = gzippedSize(t, engine)
	}
	require.Less(t, sizes[""], 1_270_000, "build/layout.go may not support this Go version, or something large is linked")
	require.Less(t, sizes["core7"], sizes[""])
	require.Less(t, sizes["president"], sizes[""])
}
