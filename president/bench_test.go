package president_test

import (
	"encoding/json"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// These variables receive results, so that the compiler cannot eliminate a measured call.
var (
	sinkState  president.State
	sinkView   president.View
	sinkEvents []president.Event
	sinkList   []president.Action
	sinkText   []byte
)

// fastPick returns a seeded pick function that is cheap enough not to distort a benchmark.
func fastPick(seed uint64) func(n int) int {
	random := rand.NewPCG(seed, 2)
	return func(n int) int {
		k, _ := bits.Mul64(random.Uint64(), uint64(n))
		return int(k)
	}
}

// afterRandomDeal returns the state after dealing the next round.
func afterRandomDeal(s president.State, pick func(n int) int) president.State {
	for _, a := range s.Shuffled(pick) {
		s, _ = s.Next(a)
	}
	return s
}

// BenchmarkPlayout plays random rounds from pre-dealt hands. Each action costs AppendDistinct, a random choice and
// Next.
func BenchmarkPlayout(b *testing.B) {
	for _, players := range []int{3, 4, 6} {
		b.Run(fmt.Sprint("players=", players), func(b *testing.B) {
			b.ReportAllocs()
			pick := fastPick(1)
			start, _ := president.New(president.Default(players))
			var deals [256]president.State
			for i := range deals {
				deals[i] = afterRandomDeal(start, pick)
			}
			var buf [200]president.Action
			s, actions, matches := start, 0, 0
			for b.Loop() {
				for s = deals[matches%len(deals)]; s.Phase() != president.Over; actions++ {
					legal := s.AppendDistinct(buf[:0], s.Turn())
					s, _ = s.Next(legal[pick(len(legal))])
				}
				matches++
			}
			sinkState = s
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(actions), "ns/action")
			b.ReportMetric(float64(actions)/float64(matches), "actions/match")
		})
	}
}

// BenchmarkMatch plays whole random matches of one round, shuffle and deal included.
func BenchmarkMatch(b *testing.B) {
	for _, players := range []int{3, 4, 6} {
		b.Run(fmt.Sprint("players=", players), func(b *testing.B) {
			b.ReportAllocs()
			pick := fastPick(1)
			start, _ := president.New(president.Default(players))
			var buf [200]president.Action
			for b.Loop() {
				s := afterRandomDeal(start, pick)
				for s.Phase() != president.Over {
					legal := s.AppendDistinct(buf[:0], s.Turn())
					s, _ = s.Next(legal[pick(len(legal))])
				}
				sinkState = s
			}
		})
	}
}

// BenchmarkReadmeLoop plays whole random matches with four seats as the README's program does: each action of a player
// costs View, AppendLegal into a new slice, a random choice and Apply.
func BenchmarkReadmeLoop(b *testing.B) {
	b.ReportAllocs()
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	nextAction := func(s president.State) president.Action {
		if s.Phase() == president.Dealing {
			return s.Shuffled(pick)[0]
		}
		legal := s.View(s.Pending().First()).AppendLegal(nil)
		return legal[pick(len(legal))]
	}
	for b.Loop() {
		s, _ := president.New(president.Default(4))
		for s.Phase() != president.Over {
			s, sinkEvents, _ = s.Apply(nextAction(s))
		}
		sinkState = s
	}
}

// benchStep is a state with a legal action.
type benchStep struct {
	state  president.State
	action president.Action
}

// randomSteps returns the players' steps in 100 random matches with four seats and two rounds. They are
// shuffled to defeat branch prediction.
func randomSteps(b *testing.B) []benchStep {
	pick := fastPick(3)
	rules := president.Default(4)
	rules.Rounds = 2
	var list []benchStep
	for range 100 {
		s, _ := president.New(rules)
		for s.Phase() != president.Over {
			if s.Phase() == president.Dealing {
				s = afterRandomDeal(s, pick)
				continue
			}
			legal := s.AppendDistinct(nil, s.Pending().First())
			a := legal[pick(len(legal))]
			list = append(list, benchStep{s, a})
			s, _ = s.Next(a)
		}
	}
	rand.New(rand.NewPCG(3, 4)).Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	b.ReportAllocs()
	return list
}

func BenchmarkNext(b *testing.B) {
	list, i := randomSteps(b), 0
	for b.Loop() {
		m := &list[i%len(list)]
		sinkState, _ = m.state.Next(m.action)
		i++
	}
}

func BenchmarkAppendApply(b *testing.B) {
	list, i := randomSteps(b), 0
	for b.Loop() {
		m := &list[i%len(list)]
		sinkState, sinkEvents, _ = m.state.AppendApply(sinkEvents[:0], m.action)
		i++
	}
}

func BenchmarkRecordHost(b *testing.B) {
	record := randomRecord()
	b.ReportAllocs()
	for b.Loop() {
		if _, err := record.Host(); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkApply(b *testing.B) {
	list, i := randomSteps(b), 0
	for b.Loop() {
		m := &list[i%len(list)]
		sinkState, sinkEvents, _ = m.state.Apply(m.action)
		i++
	}
}

func BenchmarkLegal(b *testing.B) {
	list, i := randomSteps(b), 0
	sinkList = make([]president.Action, 0, 200)
	for b.Loop() {
		m := &list[i%len(list)]
		sinkList = m.state.AppendLegal(sinkList[:0], m.action.Seat())
		i++
	}
}

func BenchmarkDistinct(b *testing.B) {
	list, i := randomSteps(b), 0
	sinkList = make([]president.Action, 0, 200)
	for b.Loop() {
		m := &list[i%len(list)]
		sinkList = m.state.AppendDistinct(sinkList[:0], m.action.Seat())
		i++
	}
}

func BenchmarkView(b *testing.B) {
	list, i := randomSteps(b), 0
	for b.Loop() {
		m := &list[i%len(list)]
		sinkView = m.state.View(m.action.Seat())
		i++
	}
}

func BenchmarkWriteView(b *testing.B) {
	list, i := randomSteps(b), 0
	for b.Loop() {
		m := &list[i%len(list)]
		sinkText, _ = m.state.View(m.action.Seat()).MarshalJSON()
		i++
	}
}

func BenchmarkReadView(b *testing.B) {
	list, i := randomSteps(b), 0
	texts := make([][]byte, len(list))
	for i, m := range list {
		texts[i], _ = m.state.View(m.action.Seat()).MarshalJSON()
	}
	for b.Loop() {
		_ = sinkView.UnmarshalJSON(texts[i%len(texts)])
		i++
	}
}

func BenchmarkSample(b *testing.B) {
	list, i := randomSteps(b), 0
	views := make([]president.View, len(list))
	for i, m := range list {
		views[i] = m.state.View(m.action.Seat())
	}
	pick := fastPick(5)
	for b.Loop() {
		sinkState = views[i%len(views)].Sample(pick)
		i++
	}
}

func BenchmarkParseState(b *testing.B) {
	list, i := randomSteps(b), 0
	texts := make([]string, len(list))
	for i, m := range list {
		texts[i] = m.state.Notation()
	}
	for b.Loop() {
		sinkState, _ = president.ParseState(texts[i%len(texts)])
		i++
	}
}

func BenchmarkParseMove(b *testing.B) {
	view, texts := leadingWith(b, "5c 5d Jc Jd Kc").View(0), []string{"k", "5 5", "5c 5d", "two jacks"}
	for i := 0; b.Loop(); i++ {
		if _, err := view.ParseMove(texts[i%len(texts)]); err != nil {
			b.Fatal(err)
		}
	}
}

// randomRecord returns a match under the default rules.
func randomRecord() president.Record {
	return presidenttest.Random(president.Default(4), rand.New(rand.NewPCG(1, 2)).IntN)
}

// BenchmarkUpdate measures an update at each point of a match, for a client that is one action behind and for one that
// is up to date.
func BenchmarkUpdate(b *testing.B) {
	record := randomRecord()
	var hosts []*president.Host
	var cursors []string
	for n := range len(record.Actions) + 1 {
		host, err := president.Record{Rules: record.Rules, Actions: record.Actions[:n]}.Host()
		require.NoError(b, err)
		hosts = append(hosts, host)
		cursors = append(cursors, host.Update(0, "").Cursor)
	}
	for behind, name := range []string{"nothing new", "one action"} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				n := 1 + i%len(record.Actions)
				hosts[n].Update(0, cursors[n-behind])
			}
		})
	}
}

// plainRecord has the JSON of a Record without any methods, as a baseline for encoding/json.
type plainRecord struct {
	V        int    `json:"v"`
	Game     string `json:"game"`
	Revision string `json:"revision"`
	Tags     struct {
		Players  []string `json:"players"`
		Date     string   `json:"date"`
		Event    string   `json:"event"`
		Finished bool     `json:"finished"`
		Extra    []string `json:"extra"`
	} `json:"tags"`
	Rules struct {
		Players    int    `json:"players"`
		Rounds     int    `json:"rounds"`
		Revolution bool   `json:"revolution"`
		Leader     string `json:"leader"`
	} `json:"rules"`
	Actions []struct {
		Type  string   `json:"type"`
		Seat  int      `json:"seat"`
		Cards []string `json:"cards,omitempty"`
	} `json:"actions"`
}

func BenchmarkWriteRecord(b *testing.B) {
	record := randomRecord()
	var plain plainRecord
	require.NoError(b, json.Unmarshal([]byte(marshalJSON(b, record)), &plain))
	require.Equal(b, marshalJSON(b, record), marshalJSON(b, plain))
	for _, form := range []struct {
		name    string
		marshal func() ([]byte, error)
	}{
		{"MarshalText", record.MarshalText},
		{"MarshalBinary", record.MarshalBinary},
		{"MarshalJSON", record.MarshalJSON},
		{"json.Marshal", func() ([]byte, error) { return json.Marshal(&record) }},
		{"plain struct", func() ([]byte, error) { return json.Marshal(&plain) }},
	} {
		b.Run(form.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := form.marshal(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
