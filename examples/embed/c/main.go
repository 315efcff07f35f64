// Command c builds the shared library for C and for any language with a C foreign function interface:
//
//	go run ./c -prefix ~/.local    # install the library, header and pkg-config file
//	go run ./c -out DIR            # write the library, header and a pip-installable Python package
//
// It needs Go and a C compiler, and honors DESTDIR, CC, GOOS and GOARCH. To cross-compile, build this command first and
// set the last three when you run it.
package main

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/cardverse/rules/examples/embed/internal/source"
	"github.com/cardverse/rules/examples/embed/python"
)

//go:embed cardverse.h
var header []byte

func main() {
	out := flag.String("out", "", "write the library, header and Python package to `directory`")
	prefix := flag.String("prefix", "", "install the library, header and pkg-config file under `directory`, such as ~/.local")
	libdir := flag.String("libdir", "lib", "library `directory` for -prefix, absolute or relative to it")
	flag.Parse()
	if err := buildAndInstall(*out, *prefix, *libdir); err != nil {
		fmt.Fprintln(os.Stderr, "c:", err)
		os.Exit(1)
	}
}

// buildAndInstall builds into out and installs under prefix. One of the two may be empty, which skips that step.
func buildAndInstall(out, prefix, libdir string) error {
	if out == "" && prefix == "" {
		return errors.New("no destination: use -prefix DIR to install, or -out DIR to build into one directory")
	}
	if out != "" { // first, so that nothing is installed if the directory is refused
		if err := build(out); err != nil {
			return err
		}
	}
	if prefix != "" {
		return install(prefix, libdir)
	}
	return nil
}

// build writes the library, its header and the Python package to the directory out.
func build(out string) error {
	if err := checkNoOverwrite(out); err != nil {
		return err
	}
	if err := compile(out); err != nil {
		return err
	}
	return errors.Join(os.WriteFile(filepath.Join(out, "cardverse.h"), header, 0o644), write(python.Files, out))
}

// ownProject matches the pyproject.toml of every release.
var ownProject = regexp.MustCompile(`(?m)^\[project\]\s+name = "cardverse"`)

// checkNoOverwrite returns an error if the Python package would replace the files of another project.
func checkNoOverwrite(out string) error {
	if manifest, err := os.ReadFile(filepath.Join(out, "pyproject.toml")); err == nil && ownProject.Match(manifest) {
		return nil
	}
	for _, name := range []string{"pyproject.toml", "README.md", "backend.py"} {
		path := filepath.Join(out, name)
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("%s belongs to another project: choose an empty output directory", path)
		}
	}
	return nil
}

// write copies files to the directory out, overwriting those of an earlier build.
func write(files fs.FS, out string) error {
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		path := filepath.Join(out, filepath.FromSlash(name))
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(path, 0o755)
		}
		data, err := fs.ReadFile(files, name)
		if err == nil {
			err = os.WriteFile(path, data, 0o644)
		}
		return err
	})
}

// compiler returns the C compiler that the go command will use.
func compiler() (string, error) {
	name, err := source.Go(nil, "env", "CC")
	if err != nil {
		return "", err
	}
	path, err := exec.LookPath(name)
	if err != nil { // CC may have arguments and quotes
		path, err = exec.LookPath(strings.Trim(regexp.MustCompile(`^("[^"]*"|'[^']*'|\S*)`).FindString(name), `"'`))
	}
	if err != nil {
		return "", fmt.Errorf("no C compiler found: install gcc or clang, or set CC (%w)", err)
	}
	return path, nil
}
