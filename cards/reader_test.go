package cards_test

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// reader parses a game's records in text or JSON. A document consists of head, actions separated by sep, and tail.
type reader struct {
	name                    string
	read                    func(document []byte) error
	head, action, sep, tail string
	maxActions              int
}

func readers() []reader {
	const tags = `"tags":{"players":[],"date":"","event":"","finished":false,"extra":[]}`
	core7Rules, presidentRules := core7.Default(), president.Rules{Players: 6, Rounds: president.MaxRounds}
	return []reader{
		{
			"core7 text", func(text []byte) error { _, err := core7.ParseRecord(string(text)); return err },
			"[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n\n", "0:lock=R", "\n", "\n", core7Rules.MaxActions(),
		}, {
			"core7 JSON", new(core7.Record).UnmarshalJSON,
			`{"v":1,"game":"core7","revision":"1.0.0",` + tags + `,"rules":{"cycle":"red-green-blue"},"actions":[`,
			`{"type":"lock","seat":0,"color":"red"}`, `,`, `]}`, core7Rules.MaxActions(),
		}, {
			"president text", func(text []byte) error { _, err := president.ParseRecord(string(text)); return err },
			"[Game \"president/1\"]\n[Revision \"1.1.0\"]\n[Rules \"" + presidentRules.String() + "\"]\n\n", "0:play=5c5d", "\n", "\n", presidentRules.MaxActions(),
		}, {
			"president JSON", new(president.Record).UnmarshalJSON,
			`{"v":1,"game":"president","revision":"1.1.0",` + tags +
				`,"rules":{"players":6,"rounds":1000,"revolution":false,"leader":"last"},"actions":[`,
			`{"type":"play","seat":0,"cards":["5c","5d"]}`, `,`, `]}`, presidentRules.MaxActions(),
		},
	}
}

func (r reader) document(actions int) []byte {
	return []byte(r.head + strings.Repeat(r.action+r.sep, actions-1) + r.action + r.tail)
}

// A record may have at most MaxActions actions. The first extra one is rejected at its own offset.
func TestReadersLimitActions(t *testing.T) {
	for _, r := range readers() {
		longest := r.document(r.maxActions)
		require.NoError(t, r.read(longest), r.name)
		p := asParseError(t, r.read(r.document(r.maxActions+1)))
		require.Equal(t, cards.CodeRange, p.Code, r.name)
		require.Equal(t, len(longest)-len(r.tail)+len(r.sep), p.Offset, r.name)
	}
}

// BenchmarkReaders parses the longest valid record and invalid documents of about a megabyte. It reports the bytes
// allocated per byte of input.
func BenchmarkReaders(b *testing.B) {
	for _, r := range readers() {
		const size = 1 << 20
		var unknownFields strings.Builder
		for i := 0; unknownFields.Len() < size; i++ {
			fmt.Fprintf(&unknownFields, `"m%d":0,`, i)
		}
		for _, input := range []struct {
			name     string
			document []byte
		}{
			{"longest", r.document(r.maxActions)},
			{"too many actions", r.document(max(r.maxActions+1, size/len(r.action)))},
			{"unknown fields", []byte(`{` + unknownFields.String() + `"v":1}`)},
			{"space", bytes.Repeat([]byte(" "), size)},
		} {
			b.Run(r.name+"/"+input.name, func(b *testing.B) {
				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				for b.Loop() {
					_ = r.read(input.document)
				}
				runtime.ReadMemStats(&after)
				b.ReportMetric(float64(after.TotalAlloc-before.TotalAlloc)/float64(b.N)/float64(len(input.document)), "allocated/byte")
			})
		}
	}
}
