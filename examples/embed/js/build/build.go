// Package build builds the npm package. It is used by the js command and by programs that bundle the engine, such as
// the web client.
package build

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	_ "github.com/cardverse/rules/cards" // makes importers depend on the root module, which the engine is built from
	"github.com/cardverse/rules/examples/embed/internal/source"
)

const module = "github.com/cardverse/rules/examples/embed"

// Package writes the npm package to out: a tarball if out ends in .tgz, otherwise a directory, which it creates. If
// game is "core7" or "president", only that game is included; if it is empty, both are.
//
// Package runs the go command. Unless the program was installed at a module version, the current directory must be in a
// module that requires this one.
func Package(out, game string) error {
	if game != "" && game != "core7" && game != "president" {
		return fmt.Errorf("unknown game %q: want core7 or president", game)
	}
	if strings.HasSuffix(out, ".tgz") {
		return pack(out, game)
	}
	if err := errors.Join(os.MkdirAll(out, 0o755), checkNoOverwrite(out)); err != nil {
		return err
	}
	dirs, err := source.Go(nil, "list", "-f", "{{.Dir}}", module+"/js/build", rootModulePrefix+"cards")
	if err != nil {
		return err
	}
	env, err := source.Go(nil, "env", "GOROOT", "GOVERSION")
	if err != nil {
		return err
	}
	buildDir, cardsDir, _ := strings.Cut(dirs, "\n")
	root, version, _ := strings.Cut(env, "\n")
	js, wasmExec := filepath.Dir(buildDir), filepath.Join(root, "lib/wasm/wasm_exec.js")
	id, err := buildID(wasmExec, filepath.Join(js, "src"), filepath.Join(js, "package"))
	return errors.Join(
		err,
		bundle(filepath.Join(js, "src"), wasmExec, out, id),
		bundlePlain(filepath.Join(js, "src"), filepath.Join(cardsDir, "../examples/port"), out),
		copyFiles(out, filepath.Join(js, "package"), "[^.]*.json", "[^.]*.md", "[^.]*.d.ts"),
		copyFiles(out, filepath.Join(js, "../python/licenses"), "LICENSE*"),
		compile(filepath.Join(out, "engine.wasm"), game, version, id),
	)
}

// buildID hashes the sources that engine.wasm must match: Go's glue script and the TypeScript files in dirs.
func buildID(wasmExec string, dirs ...string) (string, error) {
	text, err := os.ReadFile(wasmExec)
	for _, dir := range dirs {
		names, _ := fs.Glob(os.DirFS(dir), "[^.]*.ts")
		for _, name := range names {
			data, readErr := os.ReadFile(filepath.Join(dir, name))
			text = append(text, data...)
			err = errors.Join(err, readErr)
		}
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(text)), err
}

// licenseHash is the SHA-256 hash of the package's LICENSE, which is the same in every release. A phrase would not
// identify it, because a user's license may quote ours.
const licenseHash = "4d1fc0ef07ee0c9db98130dc2827d8357261f961f6dfddd35b47f87ad7647d49"

// checkNoOverwrite returns an error if the package would replace the files of another project.
func checkNoOverwrite(out string) error {
	read := func(name string) string {
		data, _ := os.ReadFile(filepath.Join(out, name))
		return string(data)
	}
	if strings.Contains(read("package.json"), `"name": "cardverse-rules"`) {
		return nil
	}
	// For static hosting, people remove the manifest from our output. The engine alone does not identify the rest,
	// because sites copy it next to their own bundle.
	isOurBuild := strings.Contains(read("engine.wasm"), "cardverse") && strings.Contains(read("index.js"), `"./engine.js"`)
	heading, _, _ := strings.Cut(read("README.md"), "\n")
	isOurReadme := heading == "# CORE7 and President for JavaScript" || heading == "# cardverse-rules" // the latter in v1
	guarded := []string{"package.json"}
	if !isOurBuild || !isOurReadme {
		guarded = append(guarded, "README.md")
	}
	isOurLicense := fmt.Sprintf("%x", sha256.Sum256([]byte(read("LICENSE")))) == licenseHash
	if !isOurBuild || !isOurLicense {
		guarded = append(guarded, "LICENSE")
	}
	if !isOurBuild {
		guarded = append(guarded, "index.js", "index.d.ts", "worker.js")
	}
	for _, name := range guarded {
		path := filepath.Join(out, name)
		if _, err := os.Stat(path); err == nil {
			return fmt.Errorf("%s belongs to another project: move it, or choose another directory", path)
		}
	}
	return nil
}

// copyFiles copies the files that match the patterns. Each .d.ts file is also written as .d.cts, for CommonJS.
func copyFiles(to, from string, patterns ...string) (err error) {
	for _, pattern := range patterns {
		names, _ := fs.Glob(os.DirFS(from), pattern) // from may contain glob metacharacters
		if len(names) == 0 {
			err = errors.Join(err, fmt.Errorf("%s contains no %s", from, pattern))
		}
		for _, name := range names {
			data, readErr := os.ReadFile(filepath.Join(from, name))
			err = errors.Join(err, readErr, os.WriteFile(filepath.Join(to, name), data, 0o644))
			if name, isDeclaration := strings.CutSuffix(name, ".d.ts"); isDeclaration {
				data = bytes.ReplaceAll(data, []byte(`.js"`), []byte(`.cjs"`))
				err = errors.Join(err, os.WriteFile(filepath.Join(to, name+".d.cts"), data, 0o644))
			}
		}
	}
	return err
}
