package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/journal"
)

// backup runs the backup or restore command.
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
		if err := restoreFile(ctx, o, path); err != nil {
			return fmt.Errorf("restore %s: %w", path, err)
		}
		return nil
	}
	if o.nats == "" {
		if _, err := os.Stat(filepath.Join(o.data, "damaged")); err == nil {
			if _, err := os.Stat(path); err == nil {
				return fmt.Errorf("backup: the event log is damaged, and %s may be the last good copy; choose another file", path)
			}
			fmt.Fprintln(os.Stderr, "server: warning: the event log is damaged, so this backup may lack data")
		}
		if o.nats, err = journal.Client(o.data); err != nil {
			return err
		}
	}
	nc, err := nats.Connect(o.nats)
	if err != nil {
		return err
	}
	defer nc.Close()
	part := path + ".part" // so that the final name always refers to a complete file
	file, err := os.OpenFile(part, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	if err = errors.Join(journal.Backup(ctx, nc, file), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(part))
	}
	return os.Rename(part, path)
}

// restoreFile restores a backup. An embedded log is staged in a subdirectory, so that no server ever opens a part of it.
func restoreFile(ctx context.Context, o options, path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	target := o.data
	if o.nats == "" {
		if _, err := os.Stat(filepath.Join(target, "jetstream")); err == nil {
			return fmt.Errorf("%s already contains an event log; choose a new -data directory", target)
		}
		if _, err := os.Stat(target); err != nil {
			defer os.Remove(target) // succeeds only if it stays empty
		}
		o.data = filepath.Join(target, "restore-"+rand.Text())
		defer os.RemoveAll(o.data)
	}
	nc, stop, err := o.log(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	if err != nil {
		return err
	}
	err = journal.Restore(ctx, nc, file)
	if stop(); err != nil || o.nats != "" {
		return err
	}
	staged, err := os.ReadDir(o.data)
	for _, entry := range staged {
		err = errors.Join(err, os.Rename(filepath.Join(o.data, entry.Name()), filepath.Join(target, entry.Name())))
	}
	return err
}
