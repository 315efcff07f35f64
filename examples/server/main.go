// Command server hosts online matches of CORE7 and President for people and bots. It serves an HTTP API and the web
// client, and stores tables in an event log on NATS JetStream, which is embedded by default.
//
//	go run .                     # one server, with its log in ./data
//	go run . -nodes 3            # three servers with a replicated log, on this machine
//	go run . -nats nats://...    # use an external NATS cluster
//	go run . verify FILE         # check the published record of a match
//	go run . bench               # measure throughput and latency
//	go run . league              # run a bot league on any number of machines
//	go run . backup FILE         # back up the log of a running or stopped server
//	go run . restore FILE        # restore a backup
//	go run . remove NAME         # remove a lost node from its cluster
//	go run . page DIR            # build the web client, for machines without Go
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/cardverse/rules/examples/internal/clientdir"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/server/table"
	"github.com/cardverse/rules/examples/web/page"
)

const overview = `Serve CORE7 and President over HTTP.

Other commands (each accepts -h):
  server verify FILE     check the published record of a match
  server bench           measure throughput and latency
  server league          run a bot league on one or more machines
  server backup FILE     back up the event log of a running or stopped server
  server restore FILE    restore a backup
  server remove NAME     remove a lost node from its cluster
  server page DIR        build the web client`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1:]); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "server:", narrate.Printable(err.Error())) // the error may quote a file name with control characters
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) > 0 {
		switch args[0] {
		case "verify":
			return verify(args[1:])
		case "bench":
			return bench(ctx, args[1:])
		case "league":
			return league(ctx, args[1:])
		case "page":
			return buildPage(args[1:])
		case "remove":
			return remove(ctx, args[1:])
		case "backup", "restore":
			return backup(ctx, args[1:], args[0] == "restore")
		}
	}
	var o options
	flags := newFlags("[flags]", overview)
	o.define(flags)
	if err := o.read(flags, args); err != nil {
		return err
	}
	if o.version {
		fmt.Println(version())
		return nil
	}
	if err := o.check(); err != nil {
		return err
	}
	if o.nodes > 1 {
		return cluster(ctx, o)
	}
	return limitShutdown(ctx, func() error { return serve(ctx, o, nil) })
}

// version returns the version of the program and those of the rules that it knows.
func version() string {
	text := "server (unknown version)"
	if info, ok := debug.ReadBuildInfo(); ok {
		text = "server " + info.Main.Version + " " + info.GoVersion
	}
	for _, g := range table.Games {
		text += ", " + g.Name() + " " + strings.Join(g.Revisions(), " ")
	}
	return text
}

// newFlags returns a flag set whose help starts with the command's synopsis and description.
func newFlags(synopsis, description string) *flag.FlagSet {
	flags := flag.NewFlagSet("server "+synopsis, flag.ContinueOnError)
	flags.Usage = func() {
		fmt.Fprintf(flags.Output(), "Usage: %s\n\n%s\n\n", flags.Name(), description)
		flags.PrintDefaults()
	}
	return flags
}

// parseFlags parses args. It prints the usage only for -h, because the list of flags would bury an error message.
func parseFlags(flags *flag.FlagSet, args []string) error {
	flags.SetOutput(io.Discard)
	err := flags.Parse(args)
	if errors.Is(err, flag.ErrHelp) {
		flags.SetOutput(os.Stdout)
		flags.Usage()
	} else if err != nil {
		i := len(args) - flags.NArg() // the flag package consumes the offending argument, unless its syntax is bad
		if !strings.HasPrefix(err.Error(), "bad flag syntax") {
			i--
		}
		return withoutSecret(err, args, i)
	}
	return err
}

var secretArgument = regexp.MustCompile(`^-+(secret|nats)|@|://`)

// withoutSecret returns err, which quotes args[i], or another error if that argument may be part of a secret. The shell
// splits an unquoted secret at its spaces, so the two preceding arguments count too.
func withoutSecret(err error, args []string, i int) error {
	if slices.ContainsFunc(args[max(0, i-2):i+1], secretArgument.MatchString) {
		return fmt.Errorf("invalid argument %d, which is not shown because it may contain a secret: "+
			"quote values that have spaces, and run server -h for the commands and flags", i+1)
	}
	return err
}

// parse parses the command line of a command without positional arguments.
func parse(flags *flag.FlagSet, args []string) error {
	err := parseFlags(flags, args)
	if err == nil && flags.NArg() > 0 {
		err = fmt.Errorf("unexpected argument %q: run server -h for the commands and flags", flags.Arg(0))
		return withoutSecret(err, args, len(args)-flags.NArg())
	}
	return err
}

// parsePath parses the command line of a command that takes one path, and returns the path.
func parsePath(flags *flag.FlagSet, args []string) (string, error) {
	if err := parseFlags(flags, args); err != nil {
		return "", err
	}
	if flags.NArg() != 1 {
		return "", fmt.Errorf("got %d arguments, want 1 (usage: %s)", flags.NArg(), flags.Name())
	}
	return flags.Arg(0), nil
}

func buildPage(args []string) error {
	flags := newFlags("page DIR", "Build the web client into DIR. If DIR already contains index.html, print a warning and build nothing.\n"+
		"Serve it with -page DIR on a machine without Go.")
	dir, err := parsePath(flags, args)
	if err != nil {
		return err
	}
	// Building nothing is not an error, because deployment scripts rely on the exit status 0.
	switch {
	case dir == "" || dir == "none":
		warn("built nothing: -page could not serve a directory named %q; choose another name", dir)
	case hasClient(dir):
		warn("built nothing: %s already contains index.html, which may be from another version; build into a new directory", dir)
	default:
		if err := clientdir.Check(dir); err != nil {
			return err
		}
		return page.Build(dir, clientAPI)
	}
	return nil
}
