package build

import (
	"os"
	"path/filepath"

	"github.com/cardverse/rules/examples/embed/internal/source"
)

// rootModulePrefix is the import path prefix of the root module.
const rootModulePrefix = "github.com/cardverse/rules/"

// coldPackages are compiled without inlining, which makes them smaller. The bots' search does not use them.
var coldPackages = []string{
	"cards/wire", "cards/notation", "cards/compact", "cards/game", "cards/internal/...", "core7/internal/movetext",
	"president/internal/movetext", "examples/...",
}

// compile builds the WebAssembly engine, shrinks it if the Go version allows, and appends a custom section with the ID.
func compile(out, game, version, id string) error {
	dir, err := os.MkdirTemp("", "cardverse") // go build would treat an already shrunk file at out as up to date
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "engine.wasm")
	args := []string{"build", "-tags", game, "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", path}
	for _, cold := range coldPackages {
		args = append(args, "-gcflags="+rootModulePrefix+cold+"=-l")
	}
	if _, err := source.Go([]string{"GOOS=js", "GOARCH=wasm"}, append(args, module+"/js/wasm")...); err != nil {
		return err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if testedGo.MatchString(version) {
		program = shrinkModule(program)
	}
	const customSection, name = 0, "cardverse"
	program = append(program, customSection, byte(1+len(name)+len(id)), byte(len(name)))
	return os.WriteFile(out, append(program, name+id...), 0o644)
}
