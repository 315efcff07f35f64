// Quickstart plays matches and narrates them from one seat's viewpoint. The players choose at random unless -bots is
// given. To read the code, start with play.go and replay.go, which own the match and its hidden cards. demo.go passes
// one seat's match.Look to the game's screen (*screen.go), whose text is in *words.go.
//
//	go run ./examples/quickstart                                      a match of each game, with a seed that it prints
//	go run ./examples/quickstart -seed 7 -lang th                     the same matches every time, in Thai
//	go run ./examples/quickstart -seat 1                              from the viewpoint of seat 1
//	go run ./examples/quickstart -game core7 -seat spectator -matches 5
//	                                                                  five matches, as a spectator
//	go run ./examples/quickstart -game president -players 6 -rounds 3 -revolution=false -leader president
//	                                                                  President with other rules
//	go run ./examples/quickstart -game core7 -cycle red-blue-green    CORE7 with other rules
//	go run ./examples/quickstart -bots hard,expert,easy,normal        with a bot level for each seat
//	go run ./examples/quickstart -game president -record r.txt        writes the record, r.json in JSON
//	go run ./examples/quickstart -replay r.txt                        validates and narrates a record
//	go run ./examples/quickstart -replay r.txt -comments              with its comments, which may name hidden cards
//
// The exit code is 0 on success, 1 for an I/O error or an invalid record, and 2 for an invalid command line. An error
// is one line on standard error, always in English. Exit codes are stable; message text is for people and may change.
//
// Output is colored if it goes to a terminal, the variable NO_COLOR is empty or not set, and TERM is not dumb.
package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"unicode"

	"github.com/cardverse/rules/examples/match"
)

func main() { os.Exit(run(os.Args[1:], os.Stdout, os.Stderr)) }

const (
	exitOK    = 0
	exitFile  = 1
	exitUsage = 2
)

// run does the work of main and returns the exit code. args excludes the program name.
func run(args []string, stdout, stderr io.Writer) int {
	o, err := parseOptions(args, stdout)
	if errors.Is(err, flag.ErrHelp) {
		return exitOK
	}
	if err == nil {
		s := &screen{out: bufio.NewWriter(stdout), paint: palette(colorful(stdout)), lang: o.lang}
		if o.replay != "" {
			err = replay(s, o, stderr)
		} else {
			err = play(s, o)
		}
		if flushErr := s.out.Flush(); err == nil {
			err = flushErr
		}
	}
	if err == nil {
		return exitOK
	}
	fmt.Fprintln(stderr, "quickstart:", oneLine(err.Error()))
	var usageErr *usageError
	switch {
	case errors.As(err, &usageErr):
		return exitUsage
	case errors.Is(err, match.ErrCut): // only a warning: the truncated record was shown
		return exitOK
	}
	return exitFile
}

// oneLine escapes unprintable characters, so that an argument or file name cannot break the line or move the cursor.
func oneLine(text string) string {
	var line strings.Builder
	for _, r := range text {
		if unicode.IsPrint(r) {
			line.WriteRune(r)
		} else {
			line.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return line.String()
}
