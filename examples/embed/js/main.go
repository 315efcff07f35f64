// Command js builds the npm package for JavaScript and TypeScript. It needs only Go.
//
//	go run ./js -out cardverse-rules.tgz
//	go run ./js -out cardverse-rules.tgz -game president    # one game only, which is smaller
//	go run ./js -out DIR                                    # a folder
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"

	"github.com/cardverse/rules/examples/embed/js/build"
)

func main() {
	out := flag.String("out", "", "output `path`: a .tgz file or a directory")
	game := flag.String("game", "", "include only this game, `core7|president`, for a smaller package")
	flag.Parse()
	err := errors.New("missing -out: give an output path such as cardverse-rules.tgz")
	if *out != "" {
		err = build.Package(*out, *game)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "js:", err)
		os.Exit(1)
	}
}
