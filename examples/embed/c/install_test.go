package main

import (
	"debug/elf"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/internal/source"
)

// TestInstall installs the library and runs the README's commands. Programs must run from any directory, find the library
// after it has moved, and tolerate signals.
func TestInstall(t *testing.T) {
	cc, err := compiler()
	if err != nil {
		skipMissingPrerequisite(t, err.Error())
	}
	if _, err := exec.LookPath("pkg-config"); err != nil {
		skipMissingPrerequisite(t, "pkg-config is missing")
	}
	if runtime.GOOS != "linux" {
		t.Skip("requires Linux, because it inspects ELF files")
	}
	home, dir := t.TempDir(), t.TempDir()
	prefix := filepath.Join(home, ".local")
	require.NoError(t, install(prefix, "lib"))
	t.Setenv("PKG_CONFIG_PATH", filepath.Join(prefix, "lib/pkgconfig"))
	require.Equal(t, version()+"\n", run(t, dir, "", "pkg-config", "--modversion", "cardverse"))

	readme, err := os.ReadFile("../README.md")
	require.NoError(t, err)
	command := regexp.MustCompile(`(?m)^    (cc .*)$`).FindSubmatch(readme)
	program := regexp.MustCompile("(?s)```c\n(.*?)```").FindSubmatch(readme)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "play.c"), program[1], 0o644))
	run(t, dir, "", "sh", "-c", string(command[1]))
	require.Regexp(t, presidentResult, run(t, "/", "", filepath.Join(dir, "play")))

	signals, err := filepath.Abs("test/signals.c")
	require.NoError(t, err)
	run(t, dir, "", "sh", "-c", cc+" -pthread "+signals+" $(pkg-config --cflags --libs cardverse) -o signals")
	require.Equal(t, "1000 signals\n", run(t, "/", "", filepath.Join(dir, "signals")))

	moved := filepath.Join(home, "moved")
	run(t, dir, "", cc, "play.c", "-I", filepath.Join(prefix, "include"), filepath.Join(prefix, "lib/libcardverse.so"), "-Wl,-rpath,"+moved, "-o", "play")
	require.NoError(t, os.Rename(filepath.Join(prefix, "lib"), moved))
	require.Regexp(t, presidentResult, run(t, "/", "", filepath.Join(dir, "play")))
	for file, tag := range map[string]elf.DynTag{filepath.Join(moved, "libcardverse.so"): elf.DT_SONAME, filepath.Join(dir, "play"): elf.DT_NEEDED} {
		binary, err := elf.Open(file)
		require.NoError(t, err)
		names, err := binary.DynString(tag)
		require.NoError(t, errors.Join(err, binary.Close()))
		require.Contains(t, names, "libcardverse.so.1")
	}
}

// TestInstall_Staged installs with DESTDIR and a custom library directory, as a distribution's packager does.
func TestInstall_Staged(t *testing.T) {
	cc, err := compiler()
	if err != nil {
		skipMissingPrerequisite(t, err.Error())
	}
	stage, prefix := t.TempDir(), filepath.Join(t.TempDir(), "usr")
	t.Setenv("DESTDIR", stage)
	t.Setenv("CC", cc+" -O2")
	require.NoError(t, install(prefix, "lib/triplet"))
	require.NoDirExists(t, prefix)
	t.Setenv("PKG_CONFIG_PATH", filepath.Join(stage, prefix, "lib/triplet/pkgconfig"))
	library, _, _ := libraryNames(runtime.GOOS)
	for file, variable := range map[string]string{
		library: "libdir", "include/cardverse.h": "prefix", "share/licenses/cardverse/LICENSE": "prefix", "share/licenses/cardverse/LICENSE-Go": "prefix",
	} {
		require.FileExists(t, filepath.Join(strings.TrimSpace(run(t, stage, "", "pkg-config", "--variable", variable, "cardverse")), file))
	}
}

// fakeGo is a go command whose build writes its arguments to the output file, so that no cross-compiler is needed.
const fakeGo = `#!/bin/sh
[ "$1" = build ] || exec "$REAL_GO" "$@"
arguments=$*
while [ "$1" != -o ]; do shift; done
echo "$arguments" >"$2"
: >"${2%.*}.h"
`

// TestInstall_Target checks that the library is named for GOOS, not for the system that builds it.
func TestInstall_Target(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("requires a POSIX shell")
	}
	realGo, err := exec.LookPath("go")
	require.NoError(t, err)
	bin := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(bin, "go"), []byte(fakeGo), 0o755))
	t.Setenv("REAL_GO", realGo)
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("CC", "true")
	for system, want := range map[string]struct {
		files []string
		flags string
	}{
		"windows": {[]string{"cardverse.dll"}, "-s -w -o"},
		"darwin":  {[]string{"libcardverse.1.dylib", "libcardverse.dylib"}, "-install_name,@rpath/libcardverse.1.dylib -o"},
		"linux":   {[]string{"libcardverse.so", "libcardverse.so.1"}, "-soname,libcardverse.so.1 -o"},
	} {
		t.Setenv("GOOS", system)
		prefix := t.TempDir()
		require.NoError(t, install(prefix, "lib"))
		lib := os.DirFS(filepath.Join(prefix, "lib"))
		files, err := fs.Glob(lib, "*cardverse*")
		require.NoError(t, err)
		require.Equal(t, want.files, files)
		for _, file := range files {
			arguments, err := fs.ReadFile(lib, file)
			require.NoError(t, err)
			require.Contains(t, string(arguments), want.flags)
		}
	}
}

// All packages have the same version and ship current copies of the licences.
func TestMetadata(t *testing.T) {
	read := func(path string) string {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		return string(text)
	}
	require.Contains(t, read("../python/pyproject.toml"), `version = "`+version()+`"`)
	require.Contains(t, read("../js/package/package.json"), `"version": "`+version()+`"`)
	require.Contains(t, read("../python/pyproject.toml"), `license = "MIT AND BSD-3-Clause"`)
	require.Contains(t, read("../js/package/package.json"), `"license": "MIT AND BSD-3-Clause"`)
	require.Equal(t, read("../../../LICENSE"), read("../python/licenses/LICENSE"))
	root, err := source.Go(nil, "env", "GOROOT")
	require.NoError(t, err)
	if _, err := os.Stat(filepath.Join(root, "LICENSE")); err != nil {
		skipMissingPrerequisite(t, "this Go installation has no LICENSE file")
	}
	require.Equal(t, read(filepath.Join(root, "LICENSE")), read("../python/licenses/LICENSE-Go"))
}
