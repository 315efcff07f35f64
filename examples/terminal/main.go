// Command terminal is a terminal UI for President and CORE7. It plays against bots, replays and analyzes records, and
// measures bot strength. The README describes its commands and design.
//
//	go run . play -game president            play against bots; add -lang th for Thai
//	go run . watch -game core7 -speed fast   watch bots play each other
//	go run . replay match.txt                step through a record
//	go run . league -deals 200 -plot l.svg   measure bot strength
//	go run . analyse match.txt               evaluate each decision
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/charmbracelet/x/term"

	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// Exit codes.
const (
	exitOK     = 0
	exitFailed = 1 // invalid file, I/O error or interrupted run
	exitUsage  = 2 // invalid command line
)

// command is a subcommand, which parses its own flags.
type command struct {
	name, about string
	run         func(context.Context, *console, []string) error
}

func commands() []command {
	return []command{
		{"play", "play against bots", runPlay},
		{"watch", "watch bots play each other", runWatch},
		{"replay", "step through a record: replay FILE", runReplay},
		{"league", "measure bot strength over many matches", runLeague},
		{"analyse", "evaluate each decision in a record: analyse FILE", runAnalyse},
	}
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	context.AfterFunc(ctx, stop)   // a second signal kills the program, even if it is blocked
	signal.Ignore(syscall.SIGPIPE) // save the match even if the output pipe is closed
	c := &console{
		in: os.Stdin, out: os.Stdout, err: os.Stderr, env: os.Getenv,
		interactive: term.IsTerminal(os.Stdin.Fd()) && term.IsTerminal(os.Stdout.Fd()) && os.Getenv("TERM") != "dumb",
		errTerminal: term.IsTerminal(os.Stderr.Fd()),
	}
	if !c.interactive {
		c.out = &output{to: os.Stdout}
	}
	os.Exit(run(ctx, c, os.Args[1:]))
}

// run runs a subcommand and returns the exit code. It reports an error as one line on standard error.
func run(ctx context.Context, c *console, args []string) int {
	err := dispatch(ctx, c, args)
	if out, ok := c.out.(*output); ok && err == nil {
		err = out.err
	}
	printError := func(err error) { fmt.Fprintln(c.err, "terminal:", narrate.Printable(err.Error())) }
	var usageErr *usageError
	switch {
	case err == nil || errors.Is(err, flag.ErrHelp) || errors.Is(err, errQuit):
		return exitOK
	case errors.As(err, &usageErr):
		printError(err)
		return exitUsage
	case errors.Is(err, errAlreadyReported):
		return exitFailed
	case errors.Is(err, context.Canceled):
		err = errors.New("interrupted")
	}
	printError(err)
	if errors.Is(err, match.ErrCut) { // only a warning: the truncated record was shown
		return exitOK
	}
	return exitFailed
}

func dispatch(ctx context.Context, c *console, args []string) error {
	if len(args) == 0 {
		usage(c.err)
		return usageErrorf("missing command: want play, watch, replay, league or analyse")
	}
	switch args[0] {
	case "help", "-h", "-help", "--help":
		usage(c.out)
		return nil
	}
	for _, cmd := range commands() {
		if cmd.name == args[0] {
			return cmd.run(ctx, c, args[1:])
		}
	}
	return usageErrorf("unknown command %q: want play, watch, replay, league or analyse", args[0])
}

func usage(w io.Writer) {
	fmt.Fprintln(w, "Usage: terminal COMMAND [flags]\nRun terminal COMMAND -h for a command's flags.")
	for _, cmd := range commands() {
		fmt.Fprintf(w, "  %-8s %s\n", cmd.name, cmd.about)
	}
}
