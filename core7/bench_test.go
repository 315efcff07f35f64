package core7_test

import (
	"math/bits"
	"math/rand/v2"
	"testing"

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
	record := core7test.Random(core7.Default(), rand.New(rand.NewPCG(1, 2)).IntN)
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
