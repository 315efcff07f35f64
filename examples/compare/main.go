// Command compare tests an engine in any language against this one. It starts the engine as a child process, and drives
// it through the test kits' Comparison over the protocol in README.md.
//
//	go run ./examples/compare -- node my-engine.js
//
// The exit status is 0 if the engines agree, 1 for a difference, and 2 for a mistake in the setup.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/cardverse/rules/ai/gametest"
)

type options struct {
	game    string
	cases   int
	seed    uint64
	ignore  []string
	report  string // the file to check again
	timeout time.Duration
	command []string
}

// suite is a game's Comparison, connected to an engine.
type suite struct {
	run   func(cases int, pick func(n int) int) error
	check func(record string) error
	code  func(record, action string) string // the error code of an action at the end of a record, or ""
}

var games = map[string]func(*engine, options) (suite, error){"president": presidentSuite, "core7": core7Suite}

func main() {
	const hangUp = syscall.Signal(1) // SIGHUP, which WebAssembly does not define
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, hangUp)
	status := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(status)
}

// run runs the command and returns its exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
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
	flags.StringVar(&o.report, "check", "", "check only the record in this `file`, such as a saved report, and minimize it again if it fails")
	flags.DurationVar(&o.timeout, "timeout", 10*time.Second, "time limit for each response")
	flags.Func("ignore", "comma-separated error `codes` or clauses, such as leader_passes or P9, of illegal actions that the engine allows",
		func(list string) error {
			o.ignore = append(o.ignore, strings.Fields(strings.ReplaceAll(list, ",", " "))...)
			return nil
		})
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return 0
	} else if err != nil {
		return 2
	}
	o.command = flags.Args()
	e := &engine{ctx: ctx, options: o}
	defer e.stop()
	code, err := compare(e, o, stderr)
	diff, different := errors.AsType[*gametest.Difference](err)
	switch {
	case ctx.Err() != nil && e.found != "":
		fmt.Fprintln(stderr, "compare: interrupted while minimizing; -check shows the difference in the record that was printed")
		fmt.Fprint(stdout, e.found)
		return 1
	case ctx.Err() != nil:
		fmt.Fprintln(stderr, "compare: interrupted")
	case err == nil:
		fmt.Fprintf(stdout, "No difference in %s (%s).\n", strings.Join(append([]string{"legality"}, e.about.Reports...), ", "),
			cmp.Or(o.report, fmt.Sprintf("-n %d -seed %d", o.cases, o.seed)))
		return 0
	case different:
		if code != "" {
			fmt.Fprintf(stderr, "compare: if the engine allows this action on purpose, use -ignore %s\n", code)
		}
		fmt.Fprint(stdout, reword(e.lastLines+diff.Error()))
		return 1
	default:
		fmt.Fprintf(stderr, "%scompare: %v\n", e.lastLines, err)
	}
	return 2
}

// compare returns nil, a *gametest.Difference, or a mistake in the setup. If the engine accepted an illegal action, it
// also returns that action's error code.
func compare(e *engine, o options, progress io.Writer) (code string, err error) {
	switch {
	case games[o.game] == nil:
		return "", fmt.Errorf("unknown -game %q: want president or core7", o.game)
	case len(o.command) == 0:
		return "", errors.New("missing the engine's command, as in: compare -- node my-engine.js")
	case o.timeout <= 0:
		return "", fmt.Errorf("invalid -timeout %v: want a positive duration", o.timeout)
	}
	if err := e.greet(); err != nil {
		return "", err
	}
	s, err := games[o.game](e, o)
	if err == nil && o.report != "" {
		var text []byte
		if text, err = os.ReadFile(o.report); err == nil {
			err = s.check(recordIn(string(text)))
		}
	} else if err == nil {
		e.pipelined = true
		if err = s.run(o.cases, rand.New(rand.NewPCG(o.seed, 0)).IntN); err != nil {
			if diff, ok := errors.AsType[*gametest.Difference](err); ok && e.ctx.Err() == nil {
				e.found = diff.Record
				fmt.Fprintln(progress, "compare: found a difference; minimizing it")
			}
			e.stop()
			e.pipelined = false
			err = cmp.Or(s.run(o.cases, rand.New(rand.NewPCG(o.seed, 0)).IntN), err)
		}
	}
	if diff, ok := errors.AsType[*gametest.Difference](err); ok {
		e.stop()
		lines := e.lastLines
		// A saved report is checked in a fresh process, which has nothing left from other matches.
		diff.Unreliable = diff.Unreliable || diff.Field != "timeout" && s.check(diff.Record) == nil
		e.stop()
		if e.lastLines = lines; diff.Field == "Apply" {
			code = s.code(diff.Record, diff.Cause)
		}
	}
	return code, err
}

// newSuite returns the suite of a game with the given Comparison methods and parsers.
func newSuite[R interface{ State() (S, error) }, S interface{ Check(A) error }, A any](
	run func(int, func(int) int) error, check func(R) error, parseRecord func(string) (R, error), parseAction func(string) (A, error),
) suite {
	return suite{
		run: run,
		check: func(text string) error {
			r, err := parseRecord(text)
			if err != nil {
				return err
			}
			return check(r)
		},
		code: func(text, action string) string {
			r, _ := parseRecord(text)
			s, _ := r.State()
			a, err := parseAction(action)
			if reason, illegal := s.Check(a).(interface{ Code() string }); illegal && err == nil {
				return reason.Code()
			}
			return ""
		},
	}
}

// recordIn returns the record at the end of a report, or all of the text if it has only a record.
func recordIn(report string) string {
	if _, record, ok := strings.Cut(report, "at the end of this record:"); ok {
		return record
	}
	return report
}

// The engine's failures reach the Comparison as panics, and a repeated card as two invalid ones; see repeatedCard.
var ownPanic = regexp.MustCompile(`panic at (engine|process)\.go:\d+: `)

func reword(report string) string {
	return strings.ReplaceAll(ownPanic.ReplaceAllString(report, ""), "plus 2 invalid cards", "with its first card twice")
}

// reason is a game's Reason.
type reason[C fmt.Stringer] interface {
	~uint8
	Code() string
	Clause() C
}

// ignored returns the reasons that -ignore names. The reasons of a game are numbered from 1.
func ignored[R reason[C], C fmt.Stringer](names []string, other ...string) (map[R]bool, error) {
	set := map[R]bool{}
	for _, name := range names {
		known := slices.Contains(other, name)
		for r := R(1); r != 0; r++ {
			if r.Code() != R(0).Code() && (name == r.Code() || strings.EqualFold(name, r.Clause().String())) {
				set[r], known = true, true
			}
		}
		if !known {
			return nil, fmt.Errorf("unknown -ignore %q: want the code or clause of an illegal action", name)
		}
	}
	return set, nil
}
