package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// part is a range of deals for one worker. Its result is deterministic.
type part struct {
	Levels []ai.Level `json:"levels"`
	Rounds int        `json:"rounds"`
	Seed   uint64     `json:"seed"`
	First  int        `json:"first"`
	Deals  int        `json:"deals"`
}

// match returns the match to repeat.
func (p part) match() (match.Match, error) {
	rules := president.Default(len(p.Levels))
	rules.Rounds = p.Rounds
	return match.NewPresident(rules)
}

func (p part) play(ctx context.Context) (arena.Report, error) {
	m, err := p.match()
	if err != nil {
		return arena.Report{}, err
	}
	return match.League{Levels: p.Levels, First: p.First, Deals: p.Deals, Seed: p.Seed}.Play(ctx, m)
}

// split divides a run into parts.
func (p part) split(deals int) (parts [][]byte, err error) {
	for first := 0; first < deals; first += p.Deals {
		next := p
		next.First, next.Deals = first, min(p.Deals, deals-first)
		text, err := json.Marshal(next)
		if err != nil {
			return nil, err
		}
		parts = append(parts, text)
	}
	return parts, nil
}

// league plays a President league through a work queue. A failed worker's part is redelivered, but not counted twice.
func league(ctx context.Context, args []string) error {
	flags := newFlags("league [flags]", "Run a President league between bots. With -nats, workers on other machines share the deals.")
	var o options
	flags.StringVar(&o.nats, "nats", "", "`URL` of the NATS server that holds the work queue; if unset, run locally")
	flags.StringVar(&o.data, "data", "", "`directory` of the embedded work queue")
	work := flags.Bool("work", false, "run as a worker for a league started elsewhere; requires -nats")
	name := flags.String("run", "league", "`name` of the run, shared by the coordinator and its workers")
	levels := flags.String("levels", "easy,normal,hard,hard", "comma-separated bot `levels`, one per seat")
	p := part{}
	deals := flags.Int("deals", 1000, "number of deals")
	flags.IntVar(&p.Deals, "part", 50, "deals per batch of work")
	flags.IntVar(&p.Rounds, "rounds", 1, "rounds per match")
	flags.Uint64Var(&p.Seed, "seed", 1, "random seed for the deals")
	if err := o.read(flags, args); err != nil {
		return err
	}
	for text := range strings.SplitSeq(*levels, ",") {
		level, err := ai.ParseLevel(text)
		if err != nil {
			return fmt.Errorf("%q: %w", text, err)
		}
		p.Levels = append(p.Levels, level)
	}
	if *deals < 1 || p.Deals < 1 || *name == "" || strings.ContainsAny(*name, ".*>/\\ \t\r\n\f") || !utf8.ValidString(*name) {
		return errors.New("league: -deals and -part must be at least 1, and -run must be a name without spaces or any of .*>/\\")
	}
	if *work && o.nats == "" {
		return errors.New("league: -work requires the coordinator's -nats URL")
	}
	m, err := p.match()
	if err != nil { // validate before queueing
		return err
	}
	queue := queueName(*name, m.Game().BotRevision())
	if excess := len("LEAGUE-"+queue+"-RESULTS") - server.JSMaxNameLen; excess > 0 {
		return fmt.Errorf("league: -run has %d bytes, want at most %d", len(*name), len(*name)-excess)
	}
	if o.data == "" {
		dir, err := os.MkdirTemp("", "cardverse-league-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		o.data = dir
	}
	nc, stop, err := o.connectLog(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	if err != nil {
		return err
	}
	defer stop()
	q, err := openQueue(ctx, nc, queue)
	if err != nil {
		return err
	}
	if *work {
		return q.work(ctx)
	}
	parts, err := p.split(*deals)
	if err != nil {
		return err
	}
	if err := q.enqueue(ctx, parts); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() { cancel(q.work(ctx)) }() // a failed part ends the wait for results
	report, err := q.collect(ctx, parts, func(r arena.Report) { fmt.Fprintf(os.Stderr, "\r%d of %d deals  %s   ", r.Deals, *deals, standing(r)) })
	fmt.Fprintln(os.Stderr)
	if err != nil {
		return err
	}
	if report.Shuffled {
		fmt.Fprintln(os.Stderr, "the seats were shuffled for each deal")
	}
	fmt.Println(standing(report))
	return nil
}

// standing returns the mean points of each level with its interval.
func standing(r arena.Report) string {
	var texts []string
	for i, line := range r.Lines {
		mean, width := r.Mean(i)
		interval := "?" // a single deal gives no interval
		if !math.IsInf(width, 1) {
			interval = fmt.Sprintf("%.3f", width)
		}
		texts = append(texts, fmt.Sprintf("%s %.3f ±%s", line.Name, mean, interval))
	}
	return strings.Join(texts, "  ")
}

// queueName returns the name of a run's queue. It includes the bots' revision, because results of different revisions
// cannot be merged. Workers of v1.7 and earlier do not shuffle the seats, so the name differs from their RUN-bots-N.
// It is no longer than theirs, to fit every -run that they accepted.
func queueName(run string, bots int) string { return fmt.Sprintf("%s-shuf-%d", run, bots) }

// queue holds the pending parts and the results of a run.
type queue struct {
	js      jetstream.JetStream
	name    string
	parts   jetstream.Consumer
	results jetstream.Stream
}

func openQueue(ctx context.Context, nc *nats.Conn, name string) (*queue, error) {
	js, err := jetstream.New(nc)
	if err != nil {
		return nil, err
	}
	q := &queue{js: js, name: name}
	return q, q.open(ctx)
}

func (q *queue) open(ctx context.Context) (err error) {
	if _, err = q.js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{
		Name: "LEAGUE-" + q.name, Subjects: []string{"league." + q.name + ".part.*"}, Retention: jetstream.WorkQueuePolicy,
	}); err != nil {
		return err
	}
	if q.parts, err = q.js.CreateOrUpdateConsumer(ctx, "LEAGUE-"+q.name, jetstream.ConsumerConfig{
		Durable: "workers", AckPolicy: jetstream.AckExplicitPolicy, AckWait: 30 * time.Second, // long enough to survive a brief outage
	}); err != nil {
		return err
	}
	q.results, err = q.js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{
		Name: "LEAGUE-" + q.name + "-RESULTS", Subjects: []string{"league." + q.name + ".result.*"}, MaxMsgsPerSubject: 1,
	})
	return err
}

// retry repeats an operation during outages, until it has a definite result or ctx ends.
func retry(ctx context.Context, try func(context.Context) error) error {
	for wait := 100 * time.Millisecond; ; wait = min(2*wait, 2*time.Second) {
		attemptCtx, cancel := context.WithTimeout(ctx, 5*time.Second)
		err := try(attemptCtx)
		cancel()
		var apiErr *jetstream.APIError
		if err == nil || errors.As(err, &apiErr) && apiErr.Code < 500 {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(wait):
		}
	}
}

// subject returns the subject of a part or its result, which depends on the part's contents.
func (q *queue) subject(kind string, part []byte) string {
	return fmt.Sprintf("league.%s.%s.%x", q.name, kind, sha256.Sum256(part))
}

// enqueue queues the parts that are neither pending nor done, so that an interrupted run can resume.
func (q *queue) enqueue(ctx context.Context, parts [][]byte) error {
	return retry(ctx, func(ctx context.Context) error {
		results, err := q.results.Info(ctx, jetstream.WithSubjectFilter(">"))
		if err != nil {
			return err
		}
		stream, err := q.js.Stream(ctx, "LEAGUE-"+q.name)
		if err != nil {
			return err
		}
		waiting, err := stream.Info(ctx, jetstream.WithSubjectFilter(">"))
		if err != nil {
			return err
		}
		for _, part := range parts {
			subject := q.subject("part", part)
			if results.State.Subjects[q.subject("result", part)]+waiting.State.Subjects[subject] > 0 {
				continue
			}
			if _, err := q.js.Publish(ctx, subject, part); err != nil {
				return err
			}
		}
		return nil
	})
}

// work plays parts until ctx ends.
func (q *queue) work(ctx context.Context) error {
	for ctx.Err() == nil {
		var batch jetstream.MessageBatch
		if err := retry(ctx, func(context.Context) (err error) {
			batch, err = q.parts.Fetch(1, jetstream.FetchMaxWait(time.Second))
			return err
		}); err != nil {
			return err
		}
		for msg := range batch.Messages() {
			if err := q.play(ctx, msg); err != nil {
				return errors.Join(err, msg.Nak()) // redeliver it at once
			}
		}
		if batch.Error() != nil { // the log is unavailable
			if err := retry(ctx, q.open); err != nil {
				return err
			}
		}
	}
	return nil
}

func (q *queue) play(ctx context.Context, msg jetstream.Msg) error {
	var p part
	if err := json.Unmarshal(msg.Data(), &p); err != nil {
		return err
	}
	if found, err := q.result(ctx, msg.Data()); err != nil {
		return err
	} else if found != nil { // a redelivery
		return msg.Ack()
	}
	done := make(chan bool)
	defer close(done)
	go func() { // extend the acknowledgement deadline
		for {
			select {
			case <-done:
				return
			case <-time.After(3 * time.Second):
				_ = msg.InProgress()
			}
		}
	}()
	report, err := p.play(ctx)
	if err != nil {
		return err
	}
	text, err := json.Marshal(report)
	if err != nil {
		return err
	}
	if err := retry(ctx, func(ctx context.Context) error {
		_, err := q.js.Publish(ctx, q.subject("result", msg.Data()), text)
		return err
	}); err != nil {
		return err
	}
	return msg.Ack()
}

// result returns a part's result, or nil.
func (q *queue) result(ctx context.Context, part []byte) (text []byte, err error) {
	err = retry(ctx, func(ctx context.Context) error {
		msg, err := q.results.GetLastMsgForSubject(ctx, q.subject("result", part))
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil
		}
		if err == nil {
			text = msg.Data
		}
		return err
	})
	return text, err
}

// collect merges the results in deal order, so that the sum is bit-identical to that of a single process.
func (q *queue) collect(ctx context.Context, parts [][]byte, progress func(arena.Report)) (sum arena.Report, err error) {
	reports := make([]arena.Report, len(parts))
	for {
		sum = arena.Report{}
		finished := 0
		for i, part := range parts {
			if reports[i].Deals == 0 {
				text, err := q.result(ctx, part)
				if err != nil {
					return sum, err
				}
				if text == nil {
					continue
				}
				if err := json.Unmarshal(text, &reports[i]); err != nil {
					return sum, err
				}
			}
			finished++
			if sum.Deals == 0 {
				sum = reports[i]
			} else if sum, err = arena.Merge(sum, reports[i]); err != nil {
				return sum, err
			}
		}
		progress(sum)
		if finished == len(parts) {
			return sum, nil
		}
		select {
		case <-ctx.Done():
			return sum, context.Cause(ctx)
		case <-time.After(500 * time.Millisecond):
		}
	}
}
