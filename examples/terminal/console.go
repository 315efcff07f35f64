package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/cardverse/rules/examples/terminal/paint"
)

// console holds the program's streams and environment.
type console struct {
	in          io.Reader
	out, err    io.Writer
	interactive bool // both in and out are a terminal
	errTerminal bool // err is a terminal
	env         func(string) string

	lines chan string // input lines; created by the first call of line
}

// line reads a line of input. It reports false at the end of input or when ctx is canceled.
func (c *console) line(ctx context.Context) (string, bool) {
	if c.lines == nil {
		lines := make(chan string)
		c.lines = lines
		go func() { // a read cannot be canceled, so an interrupt leaks this goroutine
			defer close(lines)
			for input := bufio.NewScanner(c.in); input.Scan(); {
				lines <- input.Text()
			}
		}()
	}
	select {
	case text, ok := <-c.lines:
		return strings.TrimSpace(text), ok
	case <-ctx.Done():
		return "", false
	}
}

// print prints lines without trailing spaces.
func (c *console) print(pen paint.Pen, lines ...string) {
	for _, line := range lines {
		fmt.Fprintln(c.out, pen.Finish(strings.TrimRight(line, " ")))
	}
}

// output is a writer that remembers its first error.
type output struct {
	to  io.Writer
	err error
}

func (o *output) Write(data []byte) (int, error) {
	n, err := o.to.Write(data)
	if o.err == nil {
		o.err = err
	}
	return n, err
}

// usageError reports an invalid command line.
type usageError struct{ error }

func usageErrorf(format string, values ...any) error {
	return &usageError{fmt.Errorf(format, values...)}
}

// errAlreadyReported signals a failure whose cause has already been printed.
var errAlreadyReported = errors.New("already reported")
