package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/journal"
)

// backup copies the log of a server that runs into a file, or with restore one from a file to where there is none.
func backup(ctx context.Context, args []string, restore bool) (err error) {
	flags := newFlags("backup [flags] FILE", "Copy the event log of a running server to FILE. The backup contains every hand.")
	if restore {
		flags = newFlags("restore [flags] FILE", "Restore the backup in FILE into a new data directory or an external NATS cluster.")
	}
	var o options
	flags.StringVar(&o.data, "data", "data", "`directory` of the event log; restore needs a new one")
	flags.StringVar(&o.nats, "nats", "", "`URL` of an external NATS JetStream cluster")
	path := ""
	if n := len(args) - 1; n >= 0 && !strings.HasPrefix(args[n], "-") {
		path, args = args[n], args[:n]
	}
	if err := o.read(flags, args); err != nil {
		return err
	}
	if path == "" {
		return fmt.Errorf("missing file name (usage: %s)", flags.Name())
	}
	if restore {
		if _, err := os.Stat(filepath.Join(o.data, "jetstream")); err == nil && o.nats == "" {
			return fmt.Errorf("restore: %s already contains an event log; choose a new -data directory", o.data)
		}
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		defer file.Close()
		nc, stop, err := o.log(slog.New(slog.NewTextHandler(os.Stderr, nil)))
		if err != nil {
			return err
		}
		err = journal.Restore(ctx, nc, file)
		if stop(); err != nil && o.nats == "" {
			err = errors.Join(err, os.RemoveAll(filepath.Join(o.data, "jetstream"))) // a server would play on with half of it
		}
		return err
	}
	if o.nats == "" {
		if o.nats, err = journal.Client(o.data); err != nil {
			return err
		}
	}
	nc, err := nats.Connect(o.nats)
	if err != nil {
		return err
	}
	defer nc.Close()
	part := path + ".part" // whoever finds the file has all of it
	file, err := os.OpenFile(part, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	if err = errors.Join(journal.Backup(ctx, nc, file), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(part))
	}
	return os.Rename(part, path)
}
