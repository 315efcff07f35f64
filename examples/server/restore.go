package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/dirlock"
	"github.com/cardverse/rules/examples/server/internal/fsync"
	"github.com/cardverse/rules/examples/server/journal"
)

// restoreFile restores a backup. An embedded log is staged in a subdirectory, so that no server ever opens a part of it.
func restoreFile(ctx context.Context, o options, path string) (err error) {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	target := o.data
	if o.nats == "" {
		_, statErr := os.Stat(target)
		created := statErr != nil // Lock creates a missing directory

		unlock, lockErr := dirlock.Lock(target) // a server that started meanwhile would create an empty log
		if lockErr != nil {
			return lockErr
		}
		defer func() {
			unlock()
			if err != nil && created { // a failed restore removes the directory only if it created it
				_, _ = os.Remove(filepath.Join(target, dirlock.File)), os.Remove(target)
			}
		}()
		if _, err := os.Stat(filepath.Join(target, datadir.Store)); err == nil {
			return fmt.Errorf("%s already contains an event log; choose a new -data directory", target)
		}
		interrupted, _ := fs.Glob(os.DirFS(target), datadir.Staging+"*/"+dirlock.File)
		for _, lock := range interrupted {
			// An interrupted restore's directory keeps a server from starting here, so delete it only after this restore succeeds.
			defer func() {
				if err == nil {
					err = os.RemoveAll(filepath.Join(target, filepath.Dir(lock)))
				}
			}()
		}
		o.data = filepath.Join(target, datadir.Staging+rand.Text())
		defer os.RemoveAll(o.data)
	}
	// NATS caches the blocks that it has just written. By default, the heap could grow to twice their size before a collection.
	defer debug.SetGCPercent(debug.SetGCPercent(30))
	nc, stop, err := o.connectLog(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	if err != nil {
		return err
	}
	err = journal.Restore(ctx, nc, file)
	if err == nil && o.nats != "" {
		reportReplicas(ctx, nc)
	}
	stop()
	if err != nil || o.nats != "" {
		return err
	}
	if err := errors.Join(datadir.RemoveDeletedStreams(o.data), datadir.MarkRestored(o.data), fsync.Tree(o.data)); err != nil {
		return err
	}
	return moveLog(o.data, target)
}

// reportReplicas prints the number of replicas of a restored log, which depends on the servers that were running.
func reportReplicas(ctx context.Context, nc *nats.Conn) {
	js, _ := jetstream.New(nc) // fails only for invalid options
	if s, err := js.Stream(ctx, "TABLES"); err == nil {
		fmt.Println("Restored. Replicas of each stream:", s.CachedInfo().Config.Replicas)
	}
}

// moveLog moves a data directory's files. The store moves last, so that after a failure the restore can be repeated.
func moveLog(from, to string) error {
	move := func(name string) error { return os.Rename(filepath.Join(from, name), filepath.Join(to, name)) }
	entries, err := os.ReadDir(from)
	for _, entry := range entries {
		if entry.Name() != datadir.Store && entry.Name() != dirlock.File {
			err = errors.Join(err, move(entry.Name()))
		}
	}
	if err = errors.Join(err, datadir.ForgetDamage(to)); err != nil {
		return err
	}
	if err = fsync.Dir(to); err == nil {
		err = move(datadir.Store)
	}
	if err != nil {
		return err
	}
	return flushWithAncestors(to) // the restore may have created any of them
}

// flushWithAncestors flushes dir and every directory above it in its path.
func flushWithAncestors(dir string) error {
	for {
		if err := fsync.Dir(dir); err != nil {
			return err
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return nil
		}
		dir = parent
	}
}
