package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/table"
	"github.com/cardverse/rules/president"
)

const (
	core7Record     = "testdata/core7.txt"
	presidentRecord = "testdata/president.txt"
)

// openReplay returns a paused viewer for a record, with all hands shown.
func openReplay(t *testing.T, path string, lang narrate.Language) *viewer {
	t.Helper()
	o := &options{lang: lang}
	m, err := load(path, lang)
	require.NoError(t, err)
	style := o.style(m, false)
	game := board.New(m.Game(), style)
	v := newViewer(t.Context(), style, game, table.NewTape(m, game.Round, allViewpoints(m.Players())...), cards.Spectator, true, time.Millisecond)
	v.paused = true
	return v
}

func TestReplay_President(t *testing.T) {
	for _, lang := range narrate.Languages() {
		v := openReplay(t, presidentRecord, lang)
		d := drive(t, v, v.style.Pen, 80, 24)
		for range v.tape.End() + 1 {
			d.keys("x", "x", "right") // each step is drawn with and without its rules
		}
		for _, viewpoint := range []string{"s", "0", "1", "2", "3", "o"} {
			d.keys(viewpoint, "x")
			require.Contains(t, d.text(), "P21:")
			require.Contains(t, d.lines[23], v.words().KeysReplay[1], "the key bar is always visible")
			d.keys("x")
		}
		require.True(t, v.atEnd())
		d.keys("g", "2", "enter")
		require.Equal(t, 2, v.tape.Round(v.tape.At()))
		require.Equal(t, 1, v.tape.Round(v.tape.At()-1))
		d.keys("[")
		require.Equal(t, 1, v.tape.Round(v.tape.At()))
		d.keys("]")
		require.Equal(t, 2, v.tape.Round(v.tape.At()))
		d.keys("end", "x")
		require.Contains(t, d.text(), "P21:")
		d.keys("x")

		// Viewpoints: a seat sees its own hand, a spectator sees none, and open mode shows all.
		d.keys("g", "2", "backspace", "2", "enter", "right")
		hand := func(seat int) string {
			return v.style.Lang.PresidentCards(v.tape.View(seat + 1).(president.View).Hand())
		}
		require.Contains(t, d.text(), hand(1))
		require.Contains(t, d.text(), hand(0))
		require.Contains(t, strings.Join(v.narrateStep(v.tape.At()), " "), hand(1), "open mode narrates the dealt cards")
		d.keys("1")
		require.NotContains(t, d.text(), hand(0))
		require.Contains(t, d.text(), lang.Player(1))
		d.keys("s")
		require.NotContains(t, d.text(), hand(1))
		d.keys("tab", "tab")
		require.Equal(t, cards.Seat(1), v.view().Seat())
		d.keys("o")
		require.Contains(t, d.text(), hand(1))
	}
}

func TestReplay_Core7(t *testing.T) {
	for _, lang := range narrate.Languages() {
		v := openReplay(t, core7Record, lang)
		d := drive(t, v, v.style.Pen, 80, 24)
		for range v.tape.End() + 1 {
			d.keys("x", "x", "right")
		}
		result, _ := v.view().(core7.View).Result()
		require.Equal(t, core7.C15, result.By)
		d.keys("x")
		require.Contains(t, d.text(), "C15:", "the result is explained by its clause")
		d.keys("x", "home", "space") // start automatic playback
		d.until("the end", func() bool { return v.atEnd() && v.paused })
		require.Contains(t, d.text(), v.words().Over)
	}
}

// TestWatch follows a live match, pauses it, steps back and resumes.
func TestWatch(t *testing.T) {
	o := parseOptions(t, narrate.Thai, "-game", core7Game)
	require.NoError(t, o.check(false))
	m, err := o.start(cards.Nobody)
	require.NoError(t, err)
	style := o.style(m, false)
	game := board.New(m.Game(), style)
	tape := table.NewTape(m, game.Round, allViewpoints(2)...)
	served := table.Serve(t.Context(), m, o.bots, o.source(m).IntN, func() {})
	v := newViewer(served.Context(), style, game, tape, o.seat, false, o.pace)
	v.steps = served.Steps()
	d := drive(t, v, v.style.Pen, 80, 24)
	d.until("some steps", func() bool { return v.tape.End() > 3 })
	d.keys("left")
	require.True(t, v.paused)
	require.Contains(t, d.text(), v.words().Paused)
	at := v.tape.At()
	d.keys("right")
	require.Equal(t, at+1, v.tape.At())
	d.keys("+", "-", "-", "-")
	require.Equal(t, 240*time.Millisecond, v.pace)
	v.pace = 0
	d.keys("space")
	d.until("the end", func() bool { return v.tableClosed })
	require.Zero(t, board.Pending(v.view()))
	require.NoError(t, served.Stop())
	require.Len(t, m.Actions(), v.tape.End())
	d.keys("q")
	d.until("quit", func() bool { return d.quit })
}

// TestResume checks that the resume prompt exits on y, n or q and ignores an unbound key.
func TestResume(t *testing.T) {
	for _, key := range []string{"y", "n", "q"} {
		q := &question{text: "ask", choices: "y n q"}
		d := drive(t, q, q.pen, 80, 24)
		require.Contains(t, d.text(), "ask")
		d.keys("z")
		require.False(t, d.quit)
		d.keys(key)
		d.until("an answer", func() bool { return d.quit })
		require.Equal(t, key, q.answer)
	}
}

// Commands run concurrently, so two requests could deliver their steps in either order.
func TestWatch_RequestsOneStepAtATime(t *testing.T) {
	o := parseOptions(t, narrate.English)
	require.NoError(t, o.check(false))
	m, err := o.start(cards.Nobody)
	require.NoError(t, err)
	style := o.style(m, false)
	game := board.New(m.Game(), style)
	tape := table.NewTape(m, game.Round, allViewpoints(m.Players())...)
	served := table.Serve(t.Context(), m, levelsOf(style.Kinds), o.source(m).IntN, func() {})
	v := newViewer(served.Context(), style, game, tape, o.seat, false, o.pace)
	v.steps = served.Steps()
	v.width, v.height = 80, 24

	request := v.Init()
	v.key("space")
	for !v.tableClosed {
		require.NotNil(t, request)
		require.Nil(t, v.key("right"), "stepping while a request is pending")
		timer := v.key("space")
		_, second := v.Update(timer())
		require.Nil(t, second, "resuming while a request is pending")
		v.key("space")
		v.Update(request())
		request = v.key("right")
	}
	require.NoError(t, served.Stop())
	require.Equal(t, m.Look(cards.Spectator).View(), v.view())
}
