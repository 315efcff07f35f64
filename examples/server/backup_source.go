package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/dirlock"
	"github.com/cardverse/rules/examples/server/internal/fsync"
	"github.com/cardverse/rules/examples/server/journal"
)

// backupSource is the log that a backup reads.
type backupSource struct {
	nc       *nats.Conn
	close    func()
	data     string    // the data directory that the operator named; "" for an external log
	damage   string    // what is known to be wrong with the log, or ""
	lastDrop time.Time // when the log last dropped a partial entry; zero if no drop is known
}

// openSource connects to an external log or a running node, or else starts a copy of the stopped node in scratch.
func openSource(o options, scratch string) (*backupSource, error) {
	if o.nats != "" {
		nc, err := connectExternal(o.nats)
		if err != nil {
			return nil, err
		}
		return &backupSource{nc: nc, close: nc.Close}, nil
	}
	if nc, err := connect(o.data); err == nil {
		return &backupSource{nc: nc, close: nc.Close, data: o.data, damage: datadir.Damage(o.data), lastDrop: datadir.LastDrop(o.data)}, nil
	}
	nc, stop, err := openStopped(o.data, scratch)
	if err != nil {
		return nil, errors.New(strings.ReplaceAll(err.Error(), scratch, o.data)) // name the operator's files, not their copies
	}
	return &backupSource{nc: nc, close: stop, data: o.data, damage: datadir.Damage(scratch), lastDrop: datadir.LastDrop(scratch)}, nil
}

// backUp writes the log to an existing file and flushes it. Unreadable messages are no error, but set s.damage.
func (s *backupSource) backUp(ctx context.Context, path string) error {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	err = journal.Backup(ctx, s.nc, file)
	if loss, ok := errors.AsType[*backupfile.LossError](err); ok {
		s.recordLoss(loss)
		err = nil
	}
	return errors.Join(err, file.Close(), fsync.Tree(path))
}

// recordLoss sets s.damage and marks the data directory, unless the operator has accepted this loss.
func (s *backupSource) recordLoss(loss *backupfile.LossError) {
	if s.data == "" || loss.Node != "" { // the damaged files are elsewhere
		s.damage = loss.Error()
		return
	}
	isNew, err := datadir.ReportLoss(s.data, loss.Error(), loss.Lost)
	if err != nil {
		warn("cannot mark the data directory as damaged: %v", err)
	}
	if isNew || datadir.Damage(s.data) != "" { // a concurrent backup may just have reported the loss
		s.damage = loss.Error()
	}
}

// connect connects to the embedded log of the server that is running in a directory.
func connect(data string) (*nats.Conn, error) {
	url, err := journal.Client(data)
	if err != nil {
		return nil, err
	}
	nc, err := nats.Connect(url, nats.NoReconnect()) // the token is valid only for this node, so do not fail over
	if err != nil {
		return nil, fmt.Errorf("no server is running with data directory %s: %w", data, err)
	}
	return nc, nil
}

// openStopped copies a stopped node's log to a new directory, and starts it there as a single node.
func openStopped(data, scratch string) (nc *nats.Conn, stop func(), err error) {
	if _, err := os.Stat(data); err != nil {
		return nil, nil, fmt.Errorf("no server is running with data directory %s: %w", data, err)
	}
	unlock, err := dirlock.Share(data)
	if errors.Is(err, fs.ErrPermission) {
		return nil, nil, err
	} else if err != nil {
		return nil, nil, fmt.Errorf("%w, but the URL of its event log is missing or unreachable: if the disk is full, free some space; "+
			"if that server is still waiting for its peers, stop it first", err)
	}
	defer unlock()
	dir, err := datadir.Open(data)
	if err == nil {
		err = dir.CopyAlone(scratch)
	}
	if err != nil {
		return nil, nil, err
	}
	if dir.Cluster != "" {
		warn("this is one node's replica, last written at %s; it lacks whatever the cluster accepted without it", dir.Modified().Format(time.RFC3339))
	}
	return journal.Start(journal.Node{Dir: scratch, Log: slog.New(slog.NewTextHandler(os.Stderr, nil))})
}
