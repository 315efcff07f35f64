// Package build builds the npm package. It is used by the js command and by programs that bundle the engine, such as
// the web client.
package build

import (
	"bytes"
	"errors"
	"fmt"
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
	if err := errors.Join(os.MkdirAll(out, 0o755), spare(out)); err != nil {
		return err
	}
	here, err := source.Go(nil, "list", "-f", "{{.Dir}}", module+"/js/build")
	if err != nil {
		return err
	}
	root, err := source.Go(nil, "env", "GOROOT")
	if err != nil {
		return err
	}
	js := filepath.Dir(here)
	return errors.Join(
		bundle(filepath.Join(js, "src"), filepath.Join(root, "lib/wasm/wasm_exec.js"), out),
		copyFiles(out, filepath.Join(js, "package"), "*.json", "*.md", "*.d.ts"),
		copyFiles(out, filepath.Join(js, "../python/licenses"), "LICENSE*"),
		compile(filepath.Join(out, "engine.wasm"), game),
	)
}

// spare returns an error if the package would replace the files of another project.
func spare(out string) error {
	own, _ := os.ReadFile(filepath.Join(out, "package.json"))
	if strings.Contains(string(own), `"name": "cardverse-rules"`) {
		return nil
	}
	for _, name := range []string{"package.json", "README.md"} {
		path := filepath.Join(out, name)
		if _, err := os.Stat(path); err == nil {
			return fmt.Errorf("%s belongs to another project: choose an empty output directory", path)
		}
	}
	return nil
}

// copyFiles copies the files whose names fit a pattern. Declarations are written once more, for require.
func copyFiles(to, from string, patterns ...string) (err error) {
	for _, pattern := range patterns {
		paths, fault := filepath.Glob(filepath.Join(from, pattern))
		err = errors.Join(err, fault)
		for _, path := range paths {
			name := filepath.Base(path)
			data, fault := os.ReadFile(path)
			err = errors.Join(err, fault, os.WriteFile(filepath.Join(to, name), data, 0o644))
			if name, typed := strings.CutSuffix(name, ".d.ts"); typed {
				data = bytes.ReplaceAll(data, []byte(`.js"`), []byte(`.cjs"`))
				err = errors.Join(err, os.WriteFile(filepath.Join(to, name+".d.cts"), data, 0o644))
			}
		}
	}
	return err
}
