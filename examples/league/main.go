// Command league measures the strength of the bot levels over many matches.
//
//	go run ./examples/league -deals 200 -levels random,easy,normal,hard
//	go run ./examples/league -deals 20 -levels easy,normal,hard,expert -json report.json
//	go run ./examples/league -game core7 -levels hard,easy
//
// Each deal is played once in every seat rotation, which cancels out the luck of the deal. President's seats are
// also shuffled for each deal, so the results do not depend on the order of -levels. Progress goes to standard error,
// and an interrupt prints the results so far. Expert takes tens of milliseconds per decision, so a deal with it takes
// seconds.
//
// With -sure the run stops early once adjacent levels in the ranking differ by at least three standard errors.
//
// With -json an [arena.Report] and the run's settings are also written to a file. Use it to split a long run across
// machines or to continue after an interrupt. Reports with the same bot revision and the same -levels merge exactly:
//
//	go run ./examples/league -deals 500 -json a.json
//	go run ./examples/league -from 500 -deals 500 -json b.json
//	go run ./examples/league -merge a.json b.json
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"strings"

	"github.com/cardverse/rules/examples/narrate"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	os.Exit(run(ctx, os.Args[1:], os.Stdout, os.Stderr))
}

// run does the work of main. It returns the exit code: 0 for a complete run, 1 if the run ended early or its output
// cannot be written, and 2 for a usage error.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	printError := func(err error) { fmt.Fprintln(stderr, "league:", narrate.Printable(oneLine.Replace(err.Error()))) }
	o, err := parse(args, stderr)
	switch {
	case errors.Is(err, flag.ErrHelp):
		return 0
	case err != nil:
		printError(err)
		return 2
	}
	if err := checkWritable(o.json); err != nil {
		printError(err)
		return 1
	}
	if o.merge != nil {
		r, err := merge(o.merge)
		if err == nil {
			err = write(r, o, stdout)
		}
		if err != nil {
			printError(err)
			return 1
		}
		if r.dependsOnOrder() {
			fmt.Fprintln(stderr, "league: warning: the seats were not shuffled, so this ranking holds only for the listed order of the levels")
		}
		return 0
	}
	// Progress updates one line on a terminal, and prints ten lines to a log.
	updates := 10
	format := "%d of %d deals\n"
	end := ""
	if isTerminal(stderr) {
		updates = 100
		format = "\r%d of %d deals"
		end = "\n"
	}
	progress := func(done int) {
		if done == o.Deals || done%max(o.Deals/updates, 1) == 0 {
			fmt.Fprintf(stderr, format, done, o.Deals)
		}
	}
	progress(0)
	report, err := o.run(ctx, progress)
	fmt.Fprint(stderr, end)
	if report.Deals > 0 {
		played := part{o.Seed, o.From, report.Deals}
		if err := write(record{o.settings, []part{played}, report}, o, stdout); err != nil {
			printError(err)
			return 1
		}
	}
	if err != nil {
		printError(fmt.Errorf("ended after %d of %d deals: %w", report.Deals, o.Deals, err))
		return 1
	}
	if report.Deals < o.Deals {
		fmt.Fprintf(stderr, "ranking is significant after %d of %d deals\n", report.Deals, o.Deals)
	}
	return 0
}

// oneLine escapes line breaks in arguments and file names.
var oneLine = strings.NewReplacer("\n", `\n`, "\r", `\r`)

// isTerminal reports whether w is a terminal or another character device.
func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// checkWritable checks that path, if set, is writable, so that a typo cannot waste a long run. It leaves the file system
// unchanged.
func checkWritable(path string) error {
	if path == "" {
		return nil
	}
	_, statErr := os.Lstat(path)
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o666)
	if err != nil {
		return err
	}
	if err := file.Close(); err != nil || !errors.Is(statErr, fs.ErrNotExist) {
		return err
	}
	return os.Remove(path)
}

// write writes a report in every requested format. The file comes first, so that it is saved even if stdout is closed.
func write(r record, o options, stdout io.Writer) error {
	if o.json != "" {
		data, err := json.Marshal(r)
		if err != nil {
			return err
		}
		if err := os.WriteFile(o.json, append(data, '\n'), 0o666); err != nil {
			return err
		}
	}
	if o.csv {
		return r.WriteCSV(stdout)
	}
	out := bufio.NewWriter(stdout) // keeps the first error
	printReport(out, r.settings, r.Report)
	return out.Flush()
}
