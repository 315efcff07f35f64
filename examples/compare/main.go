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
	game       string
	cases      int
	seed       uint64
	ignore     []string
	report     string // the file to check again
	record     string // the record in that file
	unreliable bool   // that file warns that it may not reproduce
	timeout    time.Duration
	command    []string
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
	s, err := e.setUp()
	if err == nil {
		err = s.find(e, stderr)
	}
	diff, different := errors.AsType[*gametest.Difference](err)
	switch {
	case different:
		if code := s.code(diff); code != "" {
			fmt.Fprintf(stderr, "compare: if the engine allows this action on purpose, use -ignore %s\n", code)
		}
		fmt.Fprint(stdout, e.lastLines+describeMarks.Replace(ownPanic.ReplaceAllString(diff.Error(), "")))
		return 1
	case ctx.Err() != nil:
		fmt.Fprintln(stderr, "compare: interrupted")
	case err == nil:
		if e.unreliable {
			fmt.Fprintln(stderr, "compare: this record can pass without a fix; repeat the run that reported it")
		}
		fmt.Fprintf(stdout, "No difference in %s (%s).\n", strings.Join(append([]string{"legality"}, e.about.Reports...), ", "),
			cmp.Or(o.report, fmt.Sprintf("-n %d -seed %d", o.cases, o.seed)))
		return 0
	default:
		fmt.Fprintf(stderr, "%scompare: %v\n", e.lastLines, err)
	}
	return 2
}

// The engine's failures reach the Comparison as panics, whose location would only confuse.
var ownPanic = regexp.MustCompile(`panic at (engine|events|process)\.go:\d+: `)

// setUp checks the options, starts the engine and returns the game's suite.
func (e *engine) setUp() (suite, error) {
	if e.report != "" {
		if err := e.readReport(); err != nil {
			return suite{}, err
		}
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
	return games[e.game](e, e.options)
}

// readReport reads the record at the end of a report, or a file with only a record, and selects its game.
func (o *options) readReport() error {
	text, err := os.ReadFile(o.report)
	o.record = string(text)
	if head, record, isReport := strings.Cut(o.record, "at the end of this record:"); isReport {
		o.record, o.unreliable = record, strings.Contains(head, "may not reproduce")
	}
	for name := range games {
		if strings.Contains(o.record, `[Game "`+name+"/") {
			o.game = name
		}
	}
	return err
}

// reason is a game's Reason.
type reason[C fmt.Stringer] interface {
	~uint8
	Code() string
	Clause() C
}

// ignored returns the error codes that -ignore names. The reasons of a game are numbered from 1.
func ignored[R reason[C], C fmt.Stringer](names []string, otherCodes ...string) (map[string]bool, error) {
	codes := map[string]bool{}
	for _, name := range names {
		known := slices.Contains(otherCodes, name)
		codes[name] = known || codes[name]
		for r := R(1); r != 0; r++ {
			if r.Code() != R(0).Code() && (name == r.Code() || strings.EqualFold(name, r.Clause().String())) {
				codes[r.Code()], known = true, true
			}
		}
		if !known {
			return nil, fmt.Errorf("unknown -ignore %q: want the code or clause of an illegal action", name)
		}
	}
	return codes, nil
}
