package compact_test

import (
	"encoding/binary"
	"encoding/hex"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// golden contains the records of TestGolden in version 1. Stored data depends on these bytes: never update them.
var golden = [...]string{
	"f801010306fe0302145a6fc3ab0011641165010f11370c01ac020201002b636f7265372f312052424720525252474742582f2d202d2f2d202d010111630118303a6c6f636b3d520392893e369612",
	"f8020104183478322d6c61737401be01f5f7dd8054c7675f06c0ede0496f739c50cafc3b5b11ac20d5d4f4fd873c8c105041ae4f09d736c44e29500b41bb44a29d35a0db4db0c7efcf58",
}

func goldenBytes(i int) []byte {
	data, _ := hex.DecodeString(golden[i])
	return data
}

func withChecksum(body []byte) []byte {
	return binary.LittleEndian.AppendUint32(slices.Clone(body), crc32.ChecksumIEEE(body))
}

func TestGolden(t *testing.T) {
	core7Record, err := core7.ParseRecord(`[Game "core7/1"] [Revision "1.0.0"] [Rules "RBG"] [Seat0 "Zoë"] [Seat1 ""]
		[Date "d"] [Event "e"] [Seed "7"] [Status "timeout 1"] [Start-Counters "300 1 0"]
		[Start-Position "core7/1 RBG RRRGGBX/- -/- -"] 1:choose=RGGBBXX 1:lock=G [Comment "c"] 0:lock=B 0:lock=R`)
	require.NoError(t, err)
	calls := 0
	match := presidenttest.Random(president.Rules{Players: 4, Rounds: 2}, func(n int) int { calls++; return calls * calls % 101 % n })
	for i, data := range [][]byte{roundTrip(t, core7Record), roundTrip(t, match)} {
		require.Equal(t, golden[i], hex.EncodeToString(data))
		require.Equal(t, withChecksum(data[:len(data)-4]), data)
	}
	data, err := core7Record.AppendBinary([]byte("x"))
	require.NoError(t, err)
	require.Equal(t, "x"+string(goldenBytes(0)), string(data))

	var fromText core7.Record
	require.NoError(t, fromText.UnmarshalBinary([]byte(core7Record.Notation())))
	require.Equal(t, core7Record, fromText)
}

func TestRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		core7Record := core7test.Match(core7.Default(), pick)
		roundTrip(t, core7Record)
		core7Record.Actions[0], core7Record.Actions[1] = core7Record.Actions[1], core7Record.Actions[0]
		roundTrip(t, core7Record)

		r := presidenttest.Match(optiontest.Draw(presidenttest.Rules(pick), pick), pick)
		r.Tags.Event = rapid.String().Draw(t, "event")
		roundTrip(t, r)
		n := rapid.IntRange(0, len(r.Actions)-1).Draw(t, "start")
		start, err := president.Record{Rules: r.Rules, Actions: r.Actions[:n]}.State()
		require.NoError(t, err)
		r.Start, r.Actions = start, r.Actions[n:]
		roundTrip(t, r)
		r.Actions[pick(len(r.Actions))] = president.Play(5, 0)
		roundTrip(t, r)
	})
}

func TestDamageIsDetected(t *testing.T) {
	data := goldenBytes(1)
	var r president.Record
	for bit := range 8 * len(data) {
		flipped := slices.Clone(data)
		flipped[bit/8] ^= 1 << (bit % 8)
		require.IsType(t, &cards.ParseError{}, r.UnmarshalBinary(flipped))
		require.IsType(t, &cards.ParseError{}, r.UnmarshalBinary(data[:bit/8]))
	}
	require.Error(t, r.UnmarshalBinary(append(data, 0)))
	require.Zero(t, r)
}

func TestErrors(t *testing.T) {
	for body, want := range map[string]string{
		"\x02\x01\x04\x08\x00\x00\x00":             "wrong game",
		"\x01\x02":                                 "version 2",
		"\x01\x01\x119\x05\x00\x00\x00":            "revision",
		"\x01\x01\x03\x05\x80\x04":                 "too large",
		"\x01\x01\x03\x05\x02\xff\xff\x03":         "ends too early",
		"\x01\x01\x03\x05\x02\x01\x00\x00\x00":     "one player name per seat",
		"\x01\x01\x03\x05\x00\xff\xff\xff\xff\x7f": "too large",
		"\x01\x01\x03\x05\x00\x00\x00\x00":         "malformed",
		"\x01\x01\x03\x05\x00\x10\x00":             "malformed",
	} {
		require.ErrorContains(t, new(core7.Record).UnmarshalBinary(withChecksum([]byte("\xf8"+body))), want)
	}
	_, err := core7.Record{Actions: []core7.Action{{}}}.MarshalBinary()
	require.Error(t, err)
	_, err = core7.ParseRecord(string(goldenBytes(0)))
	require.ErrorContains(t, err, "looks like a binary record")
}

func FuzzUnmarshalBinary(f *testing.F) {
	for i := range golden {
		data := goldenBytes(i)
		f.Add(data)
		f.Add(data[:max(len(data)-4, 0)])
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		for _, data := range [][]byte{body, withChecksum(body)} {
			checkDecoding[core7.Record](t, data)
			checkDecoding[president.Record](t, data)
		}
	})
}

func checkDecoding[R record, P pointer[R]](t *testing.T, data []byte) {
	var r R
	if err := P(&r).UnmarshalBinary(data); err != nil {
		require.IsType(t, &cards.ParseError{}, err)
		return
	}
	roundTrip[R, P](t, r)
}
