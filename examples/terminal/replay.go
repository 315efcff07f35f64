package main

import (
	"cmp"
	"context"
	"time"

	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/table"
)

// runReplay runs the replay command. An error in the record is shown at the step where it occurs, and again on exit.
func runReplay(ctx context.Context, c *console, args []string) error {
	var o options
	flags := o.flagSet(c, "replay")
	o.paceFlag(flags, time.Second)
	o.viewpointFlag(flags, "the `seat` to see the match from: 0 to 5 or spectator (default: show all hands)")
	round := flags.Int("round", 0, "start at the round with this `number`")
	files, err := o.parse(c, flags, args, 1)
	if err != nil {
		return err
	}
	m, loadErr := o.load(c, files[0])
	if m == nil {
		return loadErr
	}
	if int(o.seat) >= m.Players() {
		return usageErrorf("-seat %v: a match of %d players has seats 0 to %d", o.seat, m.Players(), m.Players()-1)
	}
	style := o.style(m, !c.interactive)
	game := board.New(m.Game(), style)
	v := newViewer(ctx, style, game, table.NewTape(m, game.Round, allViewpoints(m.Players())...), o.seat, !o.seatSet, o.pace)
	v.paused = true
	v.notes = notesOf(m)
	v.comments = commentsOf(m)
	if *round > 0 {
		v.jump(*round)
	}
	if loadErr != nil {
		v.recordErr = loadErr.Error()
	}
	if c.interactive {
		_, err = runProgram(ctx, c, v)
	} else {
		replayPlain(c, v)
	}
	return cmp.Or(err, loadErr)
}
