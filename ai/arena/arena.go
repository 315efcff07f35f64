package arena

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards/game"
)

// Entrant is a named bot factory. New returns a bot for one seat of one match
// and must be safe for concurrent use. The bot must take all its randomness
// from pick.
type Entrant[V, O, A any] struct {
	Name string
	New  func(pick func(n int) int) ai.Bot[V, O, A]
}

// Score is the result of a seat in one match.
type Score struct {
	Points int // as scored by the game
	Place  int // 1 for the best; equal seats share a place; 0 if the game has no places
}

// Arena configures a tournament. Its Deal and Score functions must be safe for
// concurrent use.
type Arena[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any] struct {
	// Start is the state from which every match is played.
	Start S
	// Deal returns the chance seat's next actions, as in [ai.Table]. It is nil for
	// a game without random events.
	Deal func(s S, pick func(n int) int) []A
	// Score returns a score for each seat at the end of a match.
	Score func(S) []Score
	// Seats has an entrant for each seat. Entrants with the same name are counted together.
	//
	// Rotation preserves their order, so each keeps its neighbors unless ShuffleSeats is set. The results then hold
	// for that order only. In President, a bot's neighbors can affect its score more than its own level does: two copies
	// of one bot score differently, and another order can reverse the ranking.
	Seats []Entrant[V, O, A]
	// ShuffleSeats draws a new order of the entrants for each deal, so that the results do not depend on the order of
	// Seats. Set it unless that order is part of the game, as it is with partners. It has no effect if there is only one
	// seating: with two seats, or if all entrants but one have the same name.
	ShuffleSeats bool
	// BotRevision is copied to the report.
	BotRevision int
	// First is the number of the first deal, and Deals the number of deals. The last deal number must fit an int.
	First, Deals int
	// Seed is the seed of all random streams. Zero is a seed like any other, so a
	// second run repeats the same deals unless Seed or First changes.
	Seed uint64
	// Workers is the number of deals played concurrently; 0 or less means one per processor.
	Workers int
	// Progress, if set, is called after each deal with the number of deals done, by one goroutine at a time.
	Progress func(done int)
}

var (
	// ErrArena is returned if Seats, Deals, Score or an entrant's New is unset, or
	// if the last deal number overflows an int.
	ErrArena = errors.New("arena: Run requires Seats with New set, Score, Deals >= 1 and deal numbers that fit an int")
	// ErrScore is returned if Score does not return one score per seat, or returns
	// a place greater than the number of seats.
	ErrScore = errors.New("arena: Score must return one score per seat, with Place at most the number of seats")
)

// Run plays all matches. If ctx is canceled, a bot fails or a callback panics,
// it returns the error and a valid report of the deals before the first
// unfinished one. To resume, add [Report.Deals] to First, run the remaining
// deals and [Merge] the reports.
//
// A bot or callback that calls [runtime.Goexit], as t.Fatal does, also ends the
// run at once, with an error that wraps [ai.ErrPanic].
func (a *Arena[S, V, A, E, O]) Run(ctx context.Context) (Report, error) {
	lacksNew := func(e Entrant[V, O, A]) bool { return e.New == nil }
	if a == nil || len(a.Seats) == 0 || a.Deals < 1 || a.Score == nil || slices.ContainsFunc(a.Seats, lacksNew) ||
		a.First > math.MaxInt-(a.Deals-1) {
		return Report{}, ErrArena
	}
	if ctx == nil {
		ctx = context.Background()
	}
	parent := ctx
	ctx, cancel := context.WithCancelCause(parent)
	defer cancel(nil)
	results := &collector{report: newReport(a.names()), first: a.First, early: map[int]Report{}, progress: a.progress}
	var mutex sync.Mutex // not in collector, because TestPackageState allows no lock in a library type
	collect := func(deal int, report Report) error {
		mutex.Lock()
		defer mutex.Unlock() // also if Progress exits the goroutine
		return results.add(deal, report)
	}
	next := make(chan int)
	var workers sync.WaitGroup
	count := a.Workers
	if count < 1 {
		count = runtime.GOMAXPROCS(0)
	}
	for range min(count, a.Deals) {
		workers.Go(func() {
			// This error remains unless work returns. As a package-level variable, it would link fmt into WebAssembly builds.
			err := fmt.Errorf("arena: %w: a bot or callback called runtime.Goexit, as t.Fatal does", ai.ErrPanic)
			defer func() {
				if err != nil {
					cancel(err)
				}
			}()
			err = a.work(ctx, next, collect)
		})
	}
	for n := 0; n < a.Deals && ctx.Err() == nil; n++ {
		select {
		case next <- a.First + n:
		case <-ctx.Done():
		}
	}
	close(next)
	workers.Wait()
	report := results.report
	report.BotRevision, report.Shuffled = a.BotRevision, a.shuffles()
	err := context.Cause(ctx)
	if report.Deals == a.Deals && err == context.Cause(parent) {
		return report, nil // ctx was not canceled, or only after the last deal
	}
	return report, err
}

// work plays deals until the channel is closed or one fails.
func (a *Arena[S, V, A, E, O]) work(ctx context.Context, deals <-chan int, collect func(deal int, report Report) error) error {
	for deal := range deals {
		report, err := a.deal(ctx, deal)
		if err != nil {
			return err
		}
		if err := collect(deal, report); err != nil {
			return err
		}
	}
	return nil
}

// collector merges the reports of single deals in the order of their numbers.
type collector struct {
	first    int // the number of the first deal
	progress func(done int) error

	report Report
	early  map[int]Report // the deals that finished before a predecessor
}

// add stores the report of a deal, and merges all that are now in order. It returns the first error of progress.
func (c *collector) add(deal int, report Report) (err error) {
	c.early[deal] = report
	for next := c.first + c.report.Deals; c.early[next].Deals > 0; next++ {
		c.report.add(c.early[next])
		delete(c.early, next)
		err = cmp.Or(err, c.progress(c.report.Deals))
	}
	return err
}

// shuffles reports whether ShuffleSeats has any effect.
func (a *Arena[S, V, A, E, O]) shuffles() bool {
	return a.ShuffleSeats && !hasOneSeating(a.seatNames())
}

// seatNames returns the name of each entrant in Seats.
func (a *Arena[S, V, A, E, O]) seatNames() []string {
	names := make([]string, len(a.Seats))
	for seat, e := range a.Seats {
		names[seat] = e.Name
	}
	return names
}

// names lists the names of the entrants in the order of their first seats.
func (a *Arena[S, V, A, E, O]) names() []string {
	var names []string
	for _, e := range a.Seats {
		if !slices.Contains(names, e.Name) {
			names = append(names, e.Name)
		}
	}
	return names
}

// recoverAsError converts a panic to an error, so that a worker cannot crash the
// program.
func recoverAsError(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("arena: %w: %v", ai.ErrPanic, p)
	}
}

func (a *Arena[S, V, A, E, O]) progress(done int) (err error) {
	defer recoverAsError(&err)
	if a.Progress != nil {
		a.Progress(done)
	}
	return nil
}

// deal plays one deal in all rotations: in rotation r, seat i is taken by entrant i+r of the deal's seating.
func (a *Arena[S, V, A, E, O]) deal(ctx context.Context, deal int) (report Report, err error) {
	defer recoverAsError(&err)
	n, names := len(a.Seats), a.names()
	seating := listedSeating(n)
	if a.shuffles() {
		seating = shuffledSeating(a.seatNames(), a.stream(deal, seatingStream))
	}
	report = newReport(names)
	for rotation := range n {
		bots := make([]ai.Bot[V, O, A], n)
		timed := make([]*timedBot[V, O, A], n)
		lineOf := make([]int, n) // the index of the report's line
		for seat := range n {
			entrant := a.Seats[seating[(seat+rotation)%n]]
			timed[seat] = &timedBot[V, O, A]{bot: entrant.New(a.stream(deal, firstBotStream+rotation*n+seat).IntN)}
			bots[seat] = timed[seat]
			lineOf[seat] = slices.Index(names, entrant.Name)
		}
		table := ai.Table[S, V, A, E, O]{Bots: bots}
		if a.Deal != nil {
			pick := a.stream(deal, dealingStream).IntN
			table.Deal = func(s S) []A { return a.Deal(s, pick) }
		}
		match := game.NewHost(a.Start, n)
		if err := table.Play(ctx, match); err != nil {
			return Report{}, err
		}
		scores := a.Score(match.State())
		if len(scores) != n || slices.ContainsFunc(scores, func(s Score) bool { return s.Place > n }) {
			return Report{}, ErrScore
		}
		report.addMatch(lineOf, scores)
		for seat, c := range timed {
			line := &report.Lines[lineOf[seat]]
			line.Decisions += c.decisions
			line.Took += c.took
		}
	}
	report.finishDeal()
	return report, nil
}

// The purposes of a deal's random streams. Changing a number changes the results of every seed.
const (
	seatingStream  = -1
	dealingStream  = 0 // every rotation starts it again, and so gets the same cards
	firstBotStream = 1 // each seat of each rotation has its own, from this one on
)

// stream returns one of a deal's random streams.
func (a *Arena[S, V, A, E, O]) stream(deal, purpose int) *rand.Rand {
	return rand.New(rand.NewPCG(mix(a.Seed^mix(uint64(deal))), mix(uint64(purpose)+a.Seed)))
}

// mix is the finalizer of SplitMix64 (Steele, Lea, Flood 2014). It decorrelates the streams of neighboring deals.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// timedBot counts the decisions of a bot and the time they take.
type timedBot[V, O, A any] struct {
	bot       ai.Bot[V, O, A]
	decisions int
	took      time.Duration
}

func (b *timedBot[V, O, A]) Choose(ctx context.Context, view V, past []O) (A, error) {
	start := time.Now()
	action, err := b.bot.Choose(ctx, view, past)
	b.took += time.Since(start)
	b.decisions++
	return action, err
}
