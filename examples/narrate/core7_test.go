package narrate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
)

var names = []string{"Ann", "Ben"}

func revealedObservation(number int, first, second core7.Color, winner cards.Seat) core7.Observation {
	return core7.Observation{
		Kind: core7.Revealed, Seat: cards.Nobody, Number: number,
		Round: core7.Round{Played: [core7.NumSeats]core7.Color{first, second}, Winner: winner},
	}
}

func endedObservation(winner cards.Seat, by core7.Clause) core7.Observation {
	return core7.Observation{Kind: core7.Ended, Seat: cards.Nobody, Result: core7.Result{Winner: winner, By: by}}
}

func TestCore7Sentences(t *testing.T) {
	hand := core7.HandOf(core7.Gray, core7.Red, core7.Red, core7.Blue, core7.Blue, core7.Blue, core7.Green)
	for _, c := range []struct {
		name        string
		observation core7.Observation
		en, thai    string
	}{
		{"another seat's choice", core7.Observation{Kind: core7.Chosen, Seat: 1},
			"Ben chooses seven cards in secret.",
			"Ben เลือกการ์ดลับครบ 7 ใบแล้ว"},
		{"the viewer's choice", core7.Observation{Kind: core7.Chosen, Seat: 0, Hand: hand},
			"Ann chooses a hand: 2 red, 1 green, 3 blue, 1 gray.",
			"Ann เลือกการ์ดดังนี้: สีแดง 2 ใบ สีเขียว 1 ใบ สีฟ้า 3 ใบ สีเทา 1 ใบ"},
		{"another seat's lock", core7.Observation{Kind: core7.Locked, Seat: 1},
			"Ben locks a card.",
			"Ben ล็อกการ์ดลับ 1 ใบ"},
		{"the viewer's lock", core7.Observation{Kind: core7.Locked, Seat: 0, Color: core7.Gray},
			"Ann locks a gray card.",
			"Ann ล็อกการ์ดสีเทา"},
		{"a round for seat 0", revealedObservation(1, core7.Red, core7.Green, 0),
			"Round 1: Ann plays red, Ben plays green; red beats green, and Ann wins the round.",
			"รอบที่ 1: Ann ลงสีแดง ส่วน Ben ลงสีเขียว — สีแดงชนะสีเขียว Ann ชนะรอบนี้"},
		{"a round for seat 1, the other cycle", revealedObservation(7, core7.Red, core7.Green, 1),
			"Round 7: Ann plays red, Ben plays green; green beats red, and Ben wins the round.",
			"รอบที่ 7: Ann ลงสีแดง ส่วน Ben ลงสีเขียว — สีเขียวชนะสีแดง Ben ชนะรอบนี้"},
		{"a tie of one color", revealedObservation(2, core7.Blue, core7.Blue, cards.Nobody),
			"Round 2: Ann and Ben both play blue, a tie.",
			"รอบที่ 2: Ann และ Ben ลงสีฟ้าเหมือนกัน — เสมอ"},
		{"a tie of grays", revealedObservation(2, core7.Gray, core7.Gray, cards.Nobody),
			"Round 2: Ann and Ben both play gray, a tie.",
			"รอบที่ 2: Ann และ Ben ลงสีเทาเหมือนกัน — เสมอ"},
		{"a tie by gray", revealedObservation(3, core7.Blue, core7.Gray, cards.Nobody),
			"Round 3: Ann plays blue, Ben plays gray; gray makes it a tie.",
			"รอบที่ 3: Ann ลงสีฟ้า ส่วน Ben ลงสีเทา — มีสีเทา จึงเสมอ"},
		{"a discard", core7.Observation{Kind: core7.Discarded, Seat: 1, Color: core7.Green},
			"Ben also discards a green card.",
			"Ben ทิ้งการ์ดสีเขียวเพิ่มอีก 1 ใบ"},
		{"three wins", endedObservation(1, core7.C10),
			"Ben wins the match with three Round Wins.",
			"Ben ชนะ Match เพราะชนะครบ 3 รอบ"},
		{"no cards left", endedObservation(1, core7.C11),
			"Ben wins the match: Ann has no cards left, and Ben still has some.",
			"Ben ชนะ Match เพราะ Ann ไม่มีการ์ดเหลือ ส่วน Ben ยังมี"},
		{"the final round", endedObservation(0, core7.C13),
			"Ann wins the match: both hands are empty, and Ann won the final round.",
			"Ann ชนะ Match เพราะหมดมือพร้อมกัน และ Ann ชนะรอบสุดท้ายตามวงสี"},
		{"Final Gray", endedObservation(0, core7.C14),
			"Ann wins the match by Final Gray: when both are on their last card, gray loses to any other color.",
			"Ann ชนะ Match ด้วยกฎ Final Gray: เมื่อเป็นใบสุดท้ายของทั้งคู่ สีเทาแพ้ทุกสีที่ไม่ใช่เทา"},
		{"fewer grays", endedObservation(1, core7.C15),
			"Ben wins the match: every round was a tie, and Ben chose fewer grays.",
			"Ben ชนะ Match เพราะเสมอกันทุกรอบ และ Ben เลือกการ์ดสีเทาน้อยกว่า"},
		{"the latest round with a winner", core7.Observation{Kind: core7.Ended, Result: core7.Result{Winner: 1, By: core7.C15, Wins: [2]int{1, 1}}},
			"Ben wins the match: both last cards were the same color, and Ben won the latest round that was not a tie.",
			"Ben ชนะ Match เพราะหมดมือพร้อมกันโดยรอบสุดท้ายเป็นสีเดียวกัน และเมื่อย้อนดูประวัติ Ben ชนะรอบล่าสุดที่ไม่เสมอ"},
		{"a draw", endedObservation(cards.Nobody, core7.C16),
			"The match is a draw: every round was a tie.",
			"Match นี้จบลงด้วยผลเสมอ เพราะเสมอกันทุกรอบ"},

		{"no event", core7.Observation{Seat: 0, Color: core7.Red},
			"Something happens at the table.", "มีบางอย่างเกิดขึ้นในเกม"},
		{"an unknown event", core7.Observation{Kind: 99}, "Something happens at the table.", "มีบางอย่างเกิดขึ้นในเกม"},
		{"a lock with an invalid color", core7.Observation{Kind: core7.Locked, Seat: 1, Color: 77},
			"Ben locks a card.", "Ben ล็อกการ์ดลับ 1 ใบ"},
		{"a discard without a color", core7.Observation{Kind: core7.Discarded, Seat: 5},
			"Player 5 discards one more card.", "ผู้เล่น 5 ทิ้งการ์ดเพิ่มอีก 1 ใบ"},
		{"a lock without a seat", core7.Observation{Kind: core7.Locked, Seat: cards.Nobody},
			"Somebody locks a card.", "ใครคนหนึ่ง ล็อกการ์ดลับ 1 ใบ"},
		{"a round with an invalid color", revealedObservation(4, 0, core7.Red, 0), "Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a round won by seat 2", revealedObservation(4, core7.Blue, core7.Red, 2),
			"Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a round won by a negative seat", revealedObservation(4, core7.Blue, core7.Red, -128),
			"Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a tie between different colors", revealedObservation(4, core7.Blue, core7.Red, cards.Nobody),
			"Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a round that gray won", revealedObservation(4, core7.Gray, core7.Red, 0),
			"Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a round won by the same color", revealedObservation(4, core7.Red, core7.Red, 0),
			"Round 4 is revealed.", "รอบที่ 4: เปิดการ์ดพร้อมกันแล้ว"},
		{"a result without a clause", endedObservation(0, 0), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a result by a clause that ends nothing", endedObservation(0, core7.C9), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a result by an unknown clause", endedObservation(0, 250), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a draw with a winner", endedObservation(0, core7.C16), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a draw won by seat 7", endedObservation(7, core7.C16), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a win without a winner", endedObservation(cards.Nobody, core7.C10), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a win by seat 2", endedObservation(2, core7.C10), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
		{"a win by a negative seat", endedObservation(-128, core7.C11), "The match has ended.", "Match สิ้นสุดลงแล้ว"},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.en, narrate.English.Core7(c.observation, names...))
			require.Equal(t, c.thai, narrate.Thai.Core7(c.observation, names...))
		})
	}
}

func TestColor(t *testing.T) {
	for i, want := range [][2]string{
		{"no color", "ไม่มีสี"}, {"red", "สีแดง"}, {"green", "สีเขียว"}, {"blue", "สีฟ้า"}, {"gray", "สีเทา"}, {"no color", "ไม่มีสี"},
	} {
		require.Equal(t, want, [2]string{narrate.English.Color(core7.Color(i)), narrate.Thai.Color(core7.Color(i))})
	}
	for c := core7.Red; c <= core7.Gray; c++ {
		require.Equal(t, c.String(), narrate.English.Color(c), "English names match the engine's")
	}
	require.Equal(t, "no color", narrate.English.Color(255))
}

func TestCore7Hand(t *testing.T) {
	require.Equal(t, "no cards", narrate.English.Core7Hand(core7.Hand{}))
	require.Equal(t, "ไม่มีการ์ด", narrate.Thai.Core7Hand(core7.Hand{}))
	require.Equal(t, "1 green, 2 gray", narrate.English.Core7Hand(core7.HandOf(core7.Gray, core7.Green, core7.Gray)))
	require.Equal(t, "สีเขียว 1 ใบ สีเทา 2 ใบ", narrate.Thai.Core7Hand(core7.HandOf(core7.Gray, core7.Green, core7.Gray)))
}

// In whole matches, each seat's narration and the spectator's name a card exactly when it is visible to them.
func TestCore7HidesSecrets(t *testing.T) { rapid.Check(t, checkCore7Narration) }

func FuzzCore7HidesSecrets(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(checkCore7Narration)) }

func checkCore7Narration(t *rapid.T) {
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	state, err := core7.New(core7.Default())
	require.NoError(t, err)
	for state.Pending() != 0 {
		seats := state.Pending()
		seat := seats.First()
		if seats.Len() == 2 && pick(2) == 1 {
			seat = 1
		}
		legal := state.AppendLegal(nil, seat)
		var events []core7.Event
		state, events, err = state.Apply(legal[pick(len(legal))])
		require.NoError(t, err)
		for _, e := range events {
			for _, l := range narrate.Languages() {
				for viewer := cards.Spectator; viewer <= 1; viewer++ {
					sentence := l.Core7(e.For(viewer), names...)
					require.NotContains(t, sentence, "{")
					hidden := (e.Kind() == core7.Chosen || e.Kind() == core7.Locked) && viewer != e.Seat()
					namesColor := false
					for c := core7.Red; c <= core7.Gray; c++ {
						namesColor = namesColor || strings.Contains(sentence, l.Color(c))
					}
					switch e.Kind() {
					case core7.Chosen, core7.Locked:
						require.Equal(t, !hidden, namesColor, sentence)
						require.Contains(t, sentence, names[e.Seat()])
					case core7.Revealed:
						require.Contains(t, sentence, l.Color(e.For(viewer).Round.Played[0]))
						require.Contains(t, sentence, l.Color(e.For(viewer).Round.Played[1]))
					case core7.Discarded:
						require.Contains(t, sentence, l.Color(e.Color()))
					case core7.Ended:
						require.Equal(t, l.Core7Result(e.Result(), names...), sentence)
						require.NotContains(t, sentence, e.Result().By.String(), "players see no clause numbers")
					}
				}
			}
		}
	}
	_, over := state.Result()
	require.True(t, over)
}

// Values that the engine never produces still give a complete sentence.
func TestCore7ArbitraryValues(t *testing.T) { rapid.Check(t, checkArbitraryCore7) }

func FuzzCore7ArbitraryValues(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(checkArbitraryCore7))
}

func checkArbitraryCore7(t *rapid.T) {
	drawByte := func(label string) uint8 { return uint8(rapid.IntRange(0, 255).Draw(t, label)) }
	seat := func(label string) cards.Seat { return cards.Seat(rapid.Int8().Draw(t, label)) }
	o := core7.Observation{
		Kind:   core7.EventKind(rapid.IntRange(0, 7).Draw(t, "kind")),
		Seat:   seat("seat"),
		Color:  core7.Color(drawByte("color")),
		Number: rapid.Int().Draw(t, "number"),
		Round: core7.Round{
			Played: [core7.NumSeats]core7.Color{core7.Color(drawByte("first")), core7.Color(drawByte("second"))},
			Winner: seat("winner"), Discarded: core7.Color(drawByte("discarded")),
		},
		Result: core7.Result{Winner: seat("match winner"), By: core7.Clause(drawByte("by"))},
	}
	l := narrate.Language(drawByte("language"))
	sentence := l.Core7(o)
	require.NotEmpty(t, sentence)
	require.NotContains(t, sentence, "{")
	require.NotEmpty(t, l.Core7Reason(core7.Reason(drawByte("reason"))))
	require.NotEmpty(t, l.Color(o.Color))
}
