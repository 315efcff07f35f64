package core7_test

import (
	"encoding/json"
	"math/bits"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// These variables receive results, so that the compiler cannot eliminate a measured call.
var (
	sinkState  core7.State
	sinkView   core7.View
	sinkEvents []core7.Event
	sinkList   []core7.Action
	sinkText   []byte
)

// BenchmarkPlayout plays whole random matches. Each action costs AppendLegal, a random choice and Next.
func BenchmarkPlayout(b *testing.B) {
	b.ReportAllocs()
	random := rand.NewPCG(1, 2)
	start, _ := core7.New(core7.Default())
	var buf [120]core7.Action
	s, actions, matches := start, 0, 0
	for b.Loop() {
		for s = start; s.Phase() != core7.Over; actions++ {
			legal := s.AppendLegal(buf[:0], s.Pending().First())
			k, _ := bits.Mul64(random.Uint64(), uint64(len(legal)))
			s, _ = s.Next(legal[k])
		}
		matches++
	}
	sinkState = s
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(actions), "ns/action")
	b.ReportMetric(float64(actions)/float64(matches), "actions/match")
}

// BenchmarkReadmeLoop plays whole random matches as the README's program for President does: each action costs View,
// AppendLegal into a new slice, a random choice and Apply.
func BenchmarkReadmeLoop(b *testing.B) {
	b.ReportAllocs()
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for b.Loop() {
		s, _ := core7.New(core7.Default())
		for s.Phase() != core7.Over {
			legal := s.View(s.Pending().First()).AppendLegal(nil)
			s, sinkEvents, _ = s.Apply(legal[pick(len(legal))])
		}
		sinkState = s
	}
}

// benchStep is a state with a legal action.
type benchStep struct {
	state  core7.State
	action core7.Action
}

// randomSteps returns the steps of 100 random matches. They are shuffled to defeat branch prediction.
func randomSteps(b *testing.B) []benchStep {
	random := rand.New(rand.NewPCG(3, 4))
	var list []benchStep
	for range 100 {
		s, _ := core7.New(core7.Default())
		for s.Phase() != core7.Over {
			legal := s.AppendLegal(nil, s.Pending().First())
			a := legal[random.IntN(len(legal))]
			list = append(list, benchStep{s, a})
			s, _ = s.Next(a)
		}
	}
	random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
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
	sinkList = make([]core7.Action, 0, 120)
	for b.Loop() {
		m := &list[i%len(list)]
		sinkList = m.state.AppendLegal(sinkList[:0], m.action.Seat())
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
	views := make([]core7.View, len(list))
	for i, m := range list {
		views[i] = m.state.View(m.action.Seat())
	}
	pick := rand.New(rand.NewPCG(5, 6)).IntN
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
		sinkState, _ = core7.ParseState(texts[i%len(texts)])
		i++
	}
}

func BenchmarkParseMove(b *testing.B) {
	view, texts := newState(b).View(0), []string{"RRGGBBX", "4 red 3 gray", "red x4, gray x3"}
	for i := 0; b.Loop(); i++ {
		if _, err := view.ParseMove(texts[i%len(texts)]); err != nil {
			b.Fatal(err)
		}
	}
}

// randomRecord returns a match under the default rules.
func randomRecord() core7.Record {
	return core7test.Random(core7.Default(), rand.New(rand.NewPCG(1, 2)).IntN)
}

// BenchmarkUpdate measures an update at each point of a match, for a client that is one action behind and for one that
// is up to date.
func BenchmarkUpdate(b *testing.B) {
	record := randomRecord()
	var hosts []*core7.Host
	var cursors []string
	for n := range len(record.Actions) + 1 {
		host, err := core7.Record{Rules: record.Rules, Actions: record.Actions[:n]}.Host()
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
		Cycle string `json:"cycle"`
	} `json:"rules"`
	Actions []struct {
		Type  string   `json:"type"`
		Seat  int      `json:"seat"`
		Hand  []string `json:"hand,omitempty"`
		Color string   `json:"color,omitempty"`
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
