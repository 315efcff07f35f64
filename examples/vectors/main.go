// Command vectors writes fresh test cases for an engine in another language, in the format of the conformance vectors
// that president/testdata/conformance/README.md describes.
//
//	go run ./examples/vectors -game president -rules 4x2+last,reenter -n 500 -seed 7 >cases.json
package main

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func main() {
	game := flag.String("game", "president", "`name` of the game: president or core7")
	rules := flag.String("rules", "", "`rules` of every case, such as 4x2+last,reenter or RGB,fewergrays; if unset, they vary")
	n := flag.Int("n", 100, "number of cases")
	seed := flag.Uint64("seed", 1, "random seed; the same flags give the same file")
	flag.Parse()
	file, err := generate(*game, *rules, *n, *seed)
	if flag.NArg() > 0 {
		err = fmt.Errorf("unexpected argument %q: the cases go to standard output", flag.Arg(0))
	}
	if err == nil {
		_, err = os.Stdout.Write(file)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "vectors:", err)
		os.Exit(1)
	}
}

func generate(game, rules string, n int, seed uint64) ([]byte, error) {
	pick := rand.New(rand.NewPCG(seed, 0)).IntN
	switch game {
	case "president":
		return vectors(presidenttest.Vectors, president.ParseRules, rules, n, pick)
	case "core7":
		return vectors(core7test.Vectors, core7.ParseRules, rules, n, pick)
	}
	return nil, fmt.Errorf("unknown -game %q: want president or core7", game)
}

// vectors returns n cases from a game's Vectors function, under the rules in text, or under varying rules if it is empty.
func vectors[R any](write func(int, func(R) R, func(int) int) ([]byte, error), parse func(string) (R, error), text string, n int, pick func(int) int) ([]byte, error) {
	if text == "" {
		return write(n, nil, pick)
	}
	rules, err := parse(text)
	if err != nil {
		return nil, fmt.Errorf("-rules %q: %w", text, err)
	}
	return write(n, func(R) R { return rules }, pick)
}
