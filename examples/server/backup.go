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

	"github.com/cardverse/rules/examples/server/internal/dirlock"
	"github.com/cardverse/rules/examples/server/journal"
)

// Names within a data directory.
const (
	storeDir   = "jetstream"
	damageFile = "damaged"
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
		if _, err := os.Stat(filepath.Join(o.data, damageFile)); err == nil {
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
func restoreFile(ctx context.Context, o options, path string) (err error) {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	target := o.data
	if o.nats == "" {
		_, missing := os.Stat(target)
		unlock, failed := dirlock.Lock(target) // a server that started meanwhile would create an empty log
		if failed != nil {
			return failed
		}
		defer unlock()
		if _, err := os.Stat(filepath.Join(target, storeDir)); err == nil {
			return fmt.Errorf("%s already contains an event log; choose a new -data directory", target)
		}
		defer func() {
			if err != nil && missing != nil {
				_, _ = os.Remove(filepath.Join(target, dirlock.File)), os.Remove(target)
			}
		}()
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
	return moveLog(o.data, target)
}

// moveLog moves a data directory's files. The store moves last, so that after a failure the restore can be repeated.
func moveLog(from, to string) error {
	move := func(name string) error { return os.Rename(filepath.Join(from, name), filepath.Join(to, name)) }
	entries, err := os.ReadDir(from)
	for _, entry := range entries {
		if entry.Name() != storeDir && entry.Name() != dirlock.File {
			err = errors.Join(err, move(entry.Name()))
		}
	}
	if err = errors.Join(err, os.RemoveAll(filepath.Join(to, damageFile))); err != nil { // it was about an earlier store
		return err
	}
	return move(storeDir)
}
