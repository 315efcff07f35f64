package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/journal"
)

// bench measures one or more server processes on a log in this process, with bots playing and spectators watching.
func bench(ctx context.Context, args []string) error {
	var l load
	flags := newFlags("bench [flags]", "Measure throughput, latency and memory use with bot-only tables on this machine.")
	flags.IntVar(&l.tables, "tables", 2000, "number of bot-only tables")
	flags.IntVar(&l.spectators, "watch", 200, "number of spectators")
	flags.DurationVar(&l.pause, "pause", 500*time.Millisecond, "delay before each bot action; 0 means none")
	flags.DurationVar(&l.duration, "for", 20*time.Second, "duration of each measurement")
	flags.Float64Var(&l.share, "share", 0, "CPU limit per server, as a fraction of a core; 0 means unlimited")
	flags.BoolVar(&l.fsync, "fsync", false, "flush each write to disk before acknowledging it")
	servers := flags.Int("servers", 1, "measure every cluster size from 1 to this number")
	if err := parse(flags, args); err != nil {
		return err
	}
	if l.tables < 1 || l.pause < 0 || l.pause > 10*time.Second || *servers < 1 || l.share < 0 {
		return errors.New("bench: -tables and -servers must be at least 1, -pause from 0 to 10s, and -share at least 0")
	}
	dir, err := os.MkdirTemp("", "cardverse-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	fmt.Printf("%d tables, %d spectators\n", l.tables, l.spectators)
	out := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(out, "servers\tentries/s\tlog only\tlatency p50\tp99\tp99.9\tKB/table\tbytes/entry")
	for n := 1; n <= *servers; n++ {
		m, err := l.measure(ctx, filepath.Join(dir, fmt.Sprint(n)), n)
		if ctx.Err() != nil { // the interrupt kills the servers, so any other error is only a symptom
			err = errors.New("bench: interrupted")
		}
		if err != nil {
			return errors.Join(err, out.Flush()) // the earlier measurements are valid
		}
		fmt.Fprintf(out, "%d\t%.0f\t%.0f\t%v\t%v\t%v\t%.0f\t%.0f\n", n, m.entryRate, m.logOnlyRate, m.latency(0.5), m.latency(0.99), m.latency(0.999), m.memory, m.size)
		if m.limitErr != nil {
			// The note is deferred so that it appears below the table, which out prints only when it is flushed.
			defer fmt.Println("The -share CPU limit was not applied, so these results do not show scaling:", m.limitErr)
			l.share = 0
		}
	}
	return out.Flush()
}

// measure starts a log and servers on it, and measures them.
func (l load) measure(ctx context.Context, dir string, servers int) (m measurement, err error) {
	_, stop, err := journal.Start(journal.Node{Name: "log", Dir: dir, Sync: l.fsync})
	if err != nil {
		return m, err
	}
	defer stop()
	address, err := journal.Client(dir)
	if err != nil {
		return m, err
	}
	logOnlyRate, err := logThroughput(ctx, address)
	if err != nil {
		return m, err
	}
	var processes fleet
	defer processes.stop()
	for i := range servers {
		if err := processes.start(ctx, fmt.Sprint("server", i+1), address, l.share); err != nil {
			return m, err
		}
	}
	m, err = l.run(ctx, processes, dir)
	m.logOnlyRate, m.limitErr = logOnlyRate, processes.limitErr
	return m, err
}

// logThroughput measures the raw throughput of the log, in messages per second.
func logThroughput(ctx context.Context, address string) (float64, error) {
	nc, err := nats.Connect(address)
	if err != nil {
		return 0, err
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		return 0, err
	}
	if _, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "BENCH", Subjects: []string{"bench.*"}}); err != nil {
		return 0, err
	}
	const duration = 3 * time.Second
	ctx, cancel := context.WithTimeout(ctx, duration)
	defer cancel()
	var writers sync.WaitGroup
	var n atomic.Int64
	for i := range 64 {
		writers.Go(func() {
			for entry := make([]byte, 300); ; n.Add(1) {
				if _, err := js.Publish(ctx, fmt.Sprint("bench.", i), entry); err != nil {
					return
				}
			}
		})
	}
	writers.Wait()
	return float64(n.Load()) / duration.Seconds(), js.DeleteStream(context.Background(), "BENCH")
}
