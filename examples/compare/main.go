// Command compare tests an engine in any language against this one. It starts the engine as a child process, and drives
// it through the test kits' Comparison over the protocol in README.md.
//
//	go run ./examples/compare -- node my-engine.js
//
// The exit status is 0 if the engines agree, 1 for a difference, and 2 for a mistake in the setup.
package main

// search.go runs a game's Comparison (president.go, core7.go), whose calls match.go turns into requests to a process. The
// result is an outcome, which report.go prints.

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"
)

type options struct {
	game      string
	cases     int
	seed      uint64
	ignore    []string
	checkFile string
	saved     savedReport // the contents of checkFile
	timeout   time.Duration
	command   []string
}

var games = map[string]func(*engine) (suite, error){"president": presidentSuite, "core7": core7Suite}

func main() {
	const hangUp = syscall.Signal(1) // SIGHUP, which WebAssembly does not define
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, hangUp)
	status := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}

// run runs the command and returns its exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	o, err := parseOptions(args, stderr)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	} else if err != nil {
		return 2
	}
	e := &engine{ctx: ctx, options: o}
	defer e.stop()
	var result outcome
	if s, err := e.setUp(); err != nil {
		result = outcome{err: err, processSummary: e.stop()}
	} else {
		result = search{engine: e, suite: s, progress: stderr}.find()
	}
	switch {
	case result.diff != nil:
		e.printDifference(result, stdout, stderr)
		return 1
	case ctx.Err() != nil:
		fmt.Fprintln(stderr, "compare: interrupted")
		return 2
	case result.err != nil:
		fmt.Fprintf(stderr, "%scompare: %v\n", result.stderr, result.err)
		return 2
	}
	e.printAgreement(result, stdout, stderr)
	return 0
}

// parseOptions parses the command line, and prints any error.
func parseOptions(args []string, stderr io.Writer) (options, error) {
	var o options
	flags := flag.NewFlagSet("compare", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() {
		fmt.Fprint(stderr, "Usage: compare [flags] -- COMMAND [ARGUMENT...]\n\nTest the engine that COMMAND starts.\n\n")
		flags.PrintDefaults()
	}
	flags.StringVar(&o.game, "game", "president", "`name` of the game: president or core7")
	flags.IntVar(&o.cases, "n", 100, "number of cases")
	flags.Uint64Var(&o.seed, "seed", 1, "random seed; the same flags give the same cases")
	flags.StringVar(&o.checkFile, "check", "", "check only the record in this `file`, such as a saved report, and minimize it again if it fails")
	flags.DurationVar(&o.timeout, "timeout", 10*time.Second, "time limit for each response, including the engine's start")
	flags.Func("ignore", "comma-separated error `codes` or clauses, such as leader_passes or P9, of illegal actions that the engine allows",
		func(list string) error {
			o.ignore = append(o.ignore, strings.Fields(strings.ReplaceAll(list, ",", " "))...)
			return nil
		})
	err := flags.Parse(args)
	o.command = flags.Args()
	return o, err
}

// setUp checks the options, starts the engine and returns the game's suite.
func (e *engine) setUp() (suite, error) {
	if e.checkFile != "" {
		saved, err := readReport(e.checkFile)
		if err != nil {
			return suite{}, err
		}
		e.saved, e.game = saved, cmp.Or(saved.game, e.game)
	}
	switch {
	case games[e.game] == nil:
		return suite{}, fmt.Errorf("unknown -game %q: want president or core7", e.game)
	case len(e.command) == 0:
		return suite{}, errors.New("missing the engine's command, as in: compare -- node my-engine.js")
	case e.timeout <= 0:
		return suite{}, fmt.Errorf("invalid -timeout %v: want a positive duration", e.timeout)
	}
	if err := e.greet(); err != nil {
		return suite{}, err
	}
	return games[e.game](e)
}

// reason is a game's Reason.
type reason[C fmt.Stringer] interface {
	~uint8
	Code() string
	Clause() C
}

// ignored returns the error codes that -ignore names, among those of a game's reasons and some others.
func ignored[R reason[C], C fmt.Stringer](names []string, otherCodes ...string) (map[string]bool, error) {
	ignore := map[string]bool{}
	for _, name := range names {
		codes := reasonCodes[R](name)
		if slices.Contains(otherCodes, name) {
			codes = append(codes, name)
		}
		if len(codes) == 0 {
			return nil, fmt.Errorf("unknown -ignore %q: want the code or clause of an illegal action", name)
		}
		for _, code := range codes {
			ignore[code] = true
		}
	}
	return ignore, nil
}

// reasonCodes returns the codes of the reasons that have the given code or clause.
func reasonCodes[R reason[C], C fmt.Stringer](name string) (codes []string) {
	undefined := R(0).Code()
	for r := range R(math.MaxUint8) {
		if r.Code() != undefined && (name == r.Code() || strings.EqualFold(name, r.Clause().String())) {
			codes = append(codes, r.Code())
		}
	}
	return codes
}
