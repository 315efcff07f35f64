package presidentbot

import (
	"context"
	"flag"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/ai/presidentbot/internal/strangers"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

var (
	deals      = flag.Int("deals", 0, "deals to measure the strength of the levels by, each played once by every seat")
	one        = flag.String("one", "hard", "the player that is measured: a level, the name of a held-out opponent, or baseline")
	rest       = flag.String("rest", "normal", "all others: the same, or strangers, peers or heldout in rotation")
	seats      = flag.Int("seats", 4, "players")
	rounds     = flag.Int("rounds", 1, "rounds of a match")
	revolution = flag.Bool("revolution", true, "whether four of a kind reverse the order")
	house      = flag.String("house", "", "house rules, as in reenter,enders=82")
	worlds     = flag.Int("worlds", DefaultBudget().Worlds, "maximum determinizations per Expert decision")
	dealSeed   = flag.Uint64("seed", 1, "random seed for the deals")
	each       = flag.Bool("each", false, "log the points of each deal, for a paired comparison")
	onlySeat   = flag.Int("seat", -1, "measure from this seat only, instead of from every seat")
)

// TestStrength checks on seeded deals that Normal beats Easy, and that Hard beats Normal and the baseline. With -deals
// it instead measures one player against others; see ai/README.md. The flags for the rules apply to both.
func TestStrength(t *testing.T) {
	rules := president.Default(*seats)
	rules.Rounds, rules.Revolution = *rounds, *revolution
	if *house != "" {
		var err error
		rules, err = president.ParseRules(rules.String() + "," + *house)
		require.NoError(t, err)
	}
	if *deals == 0 {
		checkRanking(t, rules)
		if *house == "" {
			rules.Penalty = true
			checkRanking(t, rules)
		}
		return
	}
	start := time.Now()
	from := everySeat(rules.Players)
	if *onlySeat >= 0 {
		require.Less(t, *onlySeat, len(from), "-seat")
		from = []cards.Seat{from[*onlySeat]}
	}
	m := measure(t, rules, *one, *rest, *deals, from)
	t.Logf("%s against %s, %d seats, %d rounds, %d deals: %.3f ±%.3f; %v, %d decisions of %v, longest %v, %.1f%% not as Hard",
		*one, *rest, *seats, *rounds, *deals, m.mean, m.half, time.Since(start).Round(time.Second), m.decisions,
		(m.spent / time.Duration(max(m.decisions, 1))).Round(100*time.Nanosecond), m.longest.Round(time.Millisecond),
		100*float64(m.unlikeHard)/float64(max(m.decisions, 1)))
	for _, seat := range from {
		total := m.bySeat[seat]
		t.Logf("from seat %d: %.3f points, wins %.1f%%", seat, float64(total.points)/float64(*deals), 100*float64(total.wins)/float64(*deals))
	}
}

func checkRanking(t *testing.T, rules president.Rules) {
	fairShare := float64(rules.Rounds*(rules.Players+1)) / 2
	for _, pair := range [][2]string{{"normal", "easy"}, {"hard", "normal"}, {"hard", "baseline"}} {
		m := measure(t, rules, pair[0], pair[1], 200, everySeat(rules.Players))
		t.Logf("%v, %s against %s: %.3f ±%.3f", rules, pair[0], pair[1], m.mean, m.half)
		require.Greater(t, m.mean-m.half, fairShare, "%v, %s against %s", rules, pair[0], pair[1])
	}
}

func everySeat(players int) []cards.Seat {
	return []cards.Seat{0, 1, 2, 3, 4, 5}[:players]
}

// seatTotal sums the measured player's matches in one seat. A tie for first place counts as a win.
type seatTotal struct{ points, wins int }

type measurement struct {
	mean, half float64
	bySeat     [president.MaxPlayers]seatTotal
	decisions  int
	unlikeHard int // decisions that differ from Hard's
	spent      time.Duration
	longest    time.Duration
}

// newPlayer returns the named player for a deal. The groups strangers, peers and heldout rotate through their members
// by deal. The baseline plays by sim.Baseline.
func newPlayer(t testing.TB, name string, deal int, pick func(int) int) Player {
	if level, err := ai.ParseLevel(name); err == nil {
		bot, err := NewWith(level, pick, Budget{Worlds: *worlds, Nodes: DefaultBudget().Nodes})
		require.NoError(t, err)
		return bot
	}
	all := strangers.Population
	i := slices.IndexFunc(all, func(p strangers.Player) bool { return p.Name == name })
	switch name {
	case "strangers":
		i = deal % len(all)
	case "heldout":
		all, i = strangers.HeldOut, deal%len(strangers.HeldOut)
	case "peers":
		i = deal % len(strangers.Peers)
	}
	require.True(t, i >= 0 || name == "baseline", "unknown player %s", name)
	return Func(func(_ context.Context, view president.View, _ []president.Observation) (president.Action, error) {
		r := sim.FromView(view)
		switch {
		case view.Phase() == president.Returning && name == "baseline":
			return president.Return(view.Seat(), chooseReturn(ai.Hard, view)), nil
		case view.Phase() == president.Returning:
			return president.Return(view.Seat(), chooseReturn(ai.Normal, view)), nil
		case name == "baseline":
			return r.Action(r.Baseline(), view.Seat(), view.Hand()), nil
		}
		return r.Action(all[i].Play(&r, pick), view.Seat(), view.Hand()), nil
	})
}

// measure plays each of n deals once per seat in from, with the player one in that seat and rest in all others. It
// returns one's mean points and the half-width of their 95% confidence interval over deals.
func measure(t testing.TB, rules president.Rules, one, rest string, n int, from []cards.Seat) (m measurement) {
	hard, err := New(ai.Hard, nil)
	require.NoError(t, err)
	var sum, squares float64
	for deal := range n {
		points := 0.0
		for _, seat := range from {
			shuffle := rand.New(rand.NewPCG(*dealSeed, uint64(deal))).IntN
			pick := rand.New(rand.NewPCG(*dealSeed+1, uint64(deal))).IntN
			var bots [president.MaxPlayers]Player
			for i := range bots {
				bots[i] = newPlayer(t, rest, deal, pick)
			}
			bots[seat] = newPlayer(t, one, deal, pick)
			match, err := president.NewHost(rules)
			require.NoError(t, err)
			for match.Pending() != 0 {
				s := match.State()
				turn := match.Pending().First()
				if turn == cards.Chance {
					_, err = match.Apply(s.Shuffled(shuffle)...)
					require.NoError(t, err)
					continue
				}
				view, past := match.View(turn), match.Observations(turn, 0)
				begun := time.Now()
				a, err := bots[turn].Choose(context.Background(), view, past)
				require.NoError(t, err)
				if turn == seat && view.AppendDistinct(nil)[0].Kind() != president.KindPass {
					m.decisions++
					m.spent += time.Since(begun)
					m.longest = max(m.longest, time.Since(begun))
					if hardAction, _ := hard.Choose(context.Background(), view, nil); hardAction != a {
						m.unlikeHard++
					}
				}
				_, err = match.Apply(a)
				require.NoError(t, err)
			}
			final, _ := match.State().Result()
			points += float64(final.Points[seat]) / float64(len(from))
			m.bySeat[seat].points += final.Points[seat]
			if final.Standing(seat) == 1 {
				m.bySeat[seat].wins++
			}
		}
		if *each {
			t.Logf("deal %d: %g", deal, points)
		}
		sum += points
		squares += points * points
	}
	m.mean = sum / float64(n)
	m.half = 1.96 * math.Sqrt((squares/float64(n)-m.mean*m.mean)/float64(n))
	return m
}
