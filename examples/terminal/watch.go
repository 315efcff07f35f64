package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/table"
)

// runWatch runs the watch command.
func runWatch(ctx context.Context, c *console, args []string) error {
	var o options
	flags := o.flagSet(c, "watch")
	o.matchFlags(flags, "hard")
	o.paceFlag(flags, time.Second)
	o.viewpointFlag(flags, "the `seat` to see the match from: 0 to 5 or spectator")
	open := flags.Bool("open", false, "show all hands")
	flags.StringVar(&o.save, "save", "", "write the record to a `file`, as JSON if its name ends in .json")
	if _, err := o.parse(c, flags, args, 0); err != nil {
		return err
	}
	if err := o.check(false); err != nil {
		return err
	}
	if err := checkFile(o.save); err != nil {
		return err
	}
	if o.save != "" {
		file, err := o.openSave(c)
		if err != nil {
			return err
		}
		defer file.Close()
	}
	m, err := o.start(cards.Nobody)
	if err != nil {
		return err
	}
	style := o.style(m, !c.interactive)
	game := board.New(m.Game(), style)
	tape := table.NewTape(m, game.Round, allViewpoints(m.Players())...)
	t := table.Serve(ctx, m, o.bots, o.source(m).IntN, func() {})
	v := newViewer(t.Context(), style, game, tape, o.seat, *open, o.pace)
	v.steps = t.Steps()
	if c.interactive {
		_, err = runProgram(ctx, c, v)
	} else {
		err = watchPlain(ctx, c, v)
	}
	if playErr := t.Stop(); playErr != nil && !errors.Is(playErr, context.Canceled) && err == nil {
		err = playErr
	}
	if o.save == "" {
		return err
	}
	if saveErr := records.Write(resolveSymlinks(o.save), m.Record()); saveErr != nil {
		return fmt.Errorf("%s: %w", o.save, withoutPath(saveErr))
	}
	return err
}
