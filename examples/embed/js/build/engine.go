package build

import (
	"os"
	"path/filepath"

	"github.com/cardverse/rules/examples/embed/internal/source"
)

// rules is the module of the games.
const rules = "github.com/cardverse/rules/"

// compile builds the engine for WebAssembly, and makes it small.
func compile(out, game string) error {
	path, err := filepath.Abs(out)
	if err != nil {
		return err
	}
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
	return os.WriteFile(path, small(program), 0o644)
}
