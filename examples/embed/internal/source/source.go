// Package source runs the go command on the sources of the running program, for programs that build others.
package source

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"sync"
)

// Go runs the go command in the running program's module, with env added to the environment, and returns its output. A
// program installed at a module version uses its sources in the module cache, downloading them again if needed. Any
// other program uses the current directory, so a clone builds its working tree.
func Go(env []string, args ...string) (string, error) {
	dir, err := installedModuleDir()
	if err != nil {
		return "", err
	}
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), env...)
	if dir != "" {
		cmd.Dir, cmd.Env = dir, append(cmd.Env, "GOWORK=off")
	}
	text, err := output(cmd)
	if err != nil && dir == "" && sourcesMissing() {
		err = missingSourcesError() // the go command's advice, go get, would change an unrelated module
	}
	return text, err
}

// repository is the import path prefix of all modules in this repository.
const repository = "github.com/cardverse/rules/"

// sourcesMissing reports whether the current directory is outside any module or workspace that provides this module.
// If the go command fails for another reason, such as a malformed go.mod, it reports false.
func sourcesMissing() bool {
	files, err := output(exec.Command("go", "env", "GOMOD", "GOWORK"))
	if err != nil {
		return false
	}
	mod, work, _ := strings.Cut(files, "\n")
	if mod == os.DevNull && (work == "" || work == "off") {
		return true
	}
	problem, err := output(exec.Command("go", "list", "-m", "-e", "-f", "{{.Error}}", repository+"examples/embed"))
	return err == nil && strings.Contains(problem, "not a known dependency")
}

// missingSourcesError returns the error for a program that was built from a working tree and runs outside it.
func missingSourcesError() error {
	remedy := "run it in the directory of its own sources"
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasPrefix(info.Path, repository) {
		remedy = "run it in " + strings.TrimPrefix(info.Path, repository) + " of the clone, " +
			"or install a copy that runs in any directory with `go install " + info.Path + "@latest`"
	}
	return errors.New("the engine's sources are not available from the current directory, where a program built from a " +
		"working tree looks for them: " + remedy)
}

// installedModuleDir returns the directory of the module from which the running program was installed, or "" if there is none.
var installedModuleDir = sync.OnceValues(func() (string, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return "", fmt.Errorf("the engine is built with the go command: install Go from https://go.dev/dl/ (%w)", err)
	}
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Sum == "" { // only modules from the module cache have a checksum
		return "", nil
	}
	cmd := exec.Command("go", "mod", "download", "-json", info.Main.Path+"@"+info.Main.Version)
	cmd.Dir, cmd.Env = os.TempDir(), append(os.Environ(), "GOWORK=off") // ignore the module of the current directory
	text, err := output(cmd)
	var module struct{ Dir, Error string }
	if json.Unmarshal([]byte(text), &module) == nil && module.Error != "" {
		err = errors.New(module.Error)
	}
	return module.Dir, err
})

// output runs a command and returns its standard output. An error includes its standard error.
func output(cmd *exec.Cmd) (string, error) {
	text, err := cmd.Output()
	if failed := new(exec.ExitError); errors.As(err, &failed) {
		err = fmt.Errorf("%v: %w\n%s", cmd, err, failed.Stderr)
	}
	return strings.TrimSpace(string(text)), err
}
