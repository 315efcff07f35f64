package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/cardverse/rules/examples/embed/internal/source"
)

// libraryNames returns the library's link-time and run-time file names, and the linker flag that sets the latter. Libraries
// with the same major version share a run-time name.
func libraryNames(system string) (linkName, runtimeName, flag string) {
	major, _, _ := strings.Cut(version(), ".")
	switch system {
	case "windows":
		return "cardverse.dll", "cardverse.dll", ""
	case "darwin":
		runtimeName = "libcardverse." + major + ".dylib"
		return "libcardverse.dylib", runtimeName, "-Wl,-install_name,@rpath/" + runtimeName
	}
	runtimeName = "libcardverse.so." + major
	return "libcardverse.so", runtimeName, "-Wl,-soname," + runtimeName
}

// compile builds the library in dir, creating it if needed.
func compile(dir string) error {
	if _, err := compiler(); err != nil {
		return err
	}
	dir, err := filepath.Abs(dir)
	if err == nil {
		err = os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return err
	}
	system, err := source.Go(nil, "env", "GOOS")
	if err != nil {
		return err
	}
	linkName, runtimeName, flag := libraryNames(system)
	flags := "-ldflags=-s -w"
	if flag != "" {
		flags += " -extldflags=" + flag
	}
	path := filepath.Join(dir, runtimeName)
	_, err = source.Go([]string{"CGO_ENABLED=1"}, "build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false",
		flags, "-o", path, "github.com/cardverse/rules/examples/embed/c/library")
	if err != nil {
		return err
	}
	if err := os.Remove(strings.TrimSuffix(path, filepath.Ext(path)) + ".h"); err != nil { // cardverse.h replaces the generated header
		return err
	}
	if linkName == runtimeName {
		return nil
	}
	link := filepath.Join(dir, linkName)
	if err := os.Remove(link); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Symlink(runtimeName, link)
}
