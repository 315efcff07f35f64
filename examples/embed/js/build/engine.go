package build

import (
	"os"
	"path/filepath"
	"regexp"

	"github.com/cardverse/rules/examples/embed/internal/source"
)

// rules is the module of the games.
const rules = "github.com/cardverse/rules/"

// testedGo matches the releases of Go whose runtime tables have been edited and tested. Others get an unedited engine.
var testedGo = regexp.MustCompile(`^go1\.2[67]\b`)

// compile builds the engine for WebAssembly with a version of Go, makes it small, and appends a section with the ID.
func compile(out, game, version, id string) error {
	dir, err := os.MkdirTemp("", "cardverse") // at out, go build would take an edited engine for up to date
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "engine.wasm")
	args := []string{"build", "-tags", game, "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", path}
	for _, cold := range []string{"cards/wire", "cards/notation", "cards/compact", "cards/game", "cards/internal/...", "examples/..."} { // bots think elsewhere
		args = append(args, "-gcflags="+rules+cold+"=-l")
	}
	if _, err := source.Go([]string{"GOOS=js", "GOARCH=wasm"}, append(args, module+"/js/wasm")...); err != nil {
		return err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if testedGo.MatchString(version) {
		program = small(program)
	}
	const customSection, name = 0, "cardverse"
	program = append(program, customSection, byte(1+len(name)+len(id)), byte(len(name)))
	return os.WriteFile(out, append(program, name+id...), 0o644)
}
