package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// npmPackage is the directory of the TypeScript declarations and JSON Schemas.
const npmPackage = "examples/embed/js/package"

// pythonPackage is the directory of the Python package.
const pythonPackage = "examples/embed/python/cardverse"

// javascript lists the entry points and declarations of the npm package.
func javascript(root string) ([]string, error) {
	return script("node", "javascript.mjs", filepath.Join(root, npmPackage))
}

// python lists the public names and parameters of the Python package.
func python(root string) ([]string, error) {
	return script(cmp.Or(os.Getenv("PYTHON"), "python3"), "python.py", filepath.Join(root, pythonPackage))
}

// script returns the lines printed by a script next to this file. Each language is read with its own parser.
func script(interpreter, name, dir string) ([]string, error) {
	_, file, _, _ := runtime.Caller(0)
	cmd := exec.Command(interpreter, filepath.Join(filepath.Dir(file), name), dir)
	out, err := cmd.Output()
	if err != nil {
		return nil, withStderr(cmd, err)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n"), nil
}

var (
	cComment   = regexp.MustCompile(`(?s)/\*.*?\*/|//[^\n]*`)
	cMacro     = regexp.MustCompile(`(?m)^#define (\w+) +\S`)
	cStruct    = regexp.MustCompile(`typedef struct \w* ?\{([^}]*)\} (\w+);`)
	cFunction  = regexp.MustCompile(`(?m)^(\w[\w *]*[ *])(\w+)(\([^)]*\));`)
	cParameter = regexp.MustCompile(`(?: |(\*))\w+([,)])`)
)

// header lists the macros, structs and functions of the C header. A struct is a single fact: the caller allocates it, so
// even a new field at its end breaks the ABI.
func header(root string) ([]string, error) {
	data, err := os.ReadFile(filepath.Join(root, "examples/embed/c/cardverse.h"))
	if err != nil {
		return nil, err
	}
	code := cComment.ReplaceAllString(string(data), "")
	oneLine := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	var list lines
	for _, m := range cMacro.FindAllStringSubmatch(code, -1) {
		list.add(m[1], "macro")
	}
	for _, m := range cStruct.FindAllStringSubmatch(code, -1) {
		list.add(m[2], "struct %s", oneLine(m[1]))
	}
	for _, m := range cFunction.FindAllStringSubmatch(code, -1) {
		list.add(m[2], "%s%s", m[1], cParameter.ReplaceAllString(oneLine(m[3]), "$1$2"))
	}
	return list, nil
}
