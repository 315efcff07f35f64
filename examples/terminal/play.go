package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/table"
)

// runPlay runs the play command.
func runPlay(ctx context.Context, c *console, args []string) error {
	var o options
	flags := o.flagSet(c, "play")
	o.matchFlags(flags, "hard")
	o.paceFlag(flags, 700*time.Millisecond)
	o.viewpointFlag(flags, "your `seat` (default 0)")
	flags.StringVar(&o.name, "name", "", "your `name` at the table (default: Player and your seat number)")
	flags.StringVar(&o.save, "save", "", "save the match in `file` (default: one per game in the user configuration directory)")
	if _, err := o.parse(c, flags, args, 0); err != nil {
		return err
	}
	if err := o.check(true); err != nil {
		return err
	}
	if err := o.checkSave(); err != nil {
		return err
	}
	file, err := o.openSave(c)
	if err != nil {
		return err
	}
	defer file.Close()
	m, err := o.findSave(c)
	if err != nil {
		return err
	}
	if m != nil {
		resume := false
		if m.Pending() != 0 {
			round := board.New(m.Game(), nil).Round(m.Look(cards.Spectator).View())
			if resume, err = askResume(ctx, c, &o, round); err != nil {
				return err
			}
		}
		if !resume {
			if tags := m.Tags(); tags.Termination.Cause != "" {
				o.printMessage(c, "%s", o.lang.Termination(tags.Termination, tags.Players...))
			}
			if err := o.setAside(c); err != nil {
				return err
			}
			m = nil
		}
	}
	if m == nil {
		if m, err = o.start(o.seat); err != nil {
			return err
		}
	}
	return o.play(ctx, c, m, file)
}

// play continues m with a human player, saving it after every action.
func (o *options) play(ctx context.Context, c *console, m match.Match, file *records.Play) error {
	style := o.style(m, !c.interactive)
	game, seat := board.New(m.Game(), style), cards.Seat(slices.Index(style.Kinds, person))
	me := m.Look(seat)
	tape := table.NewTape(m, game.Round, seat)
	notes := notesOf(m)
	t := table.Serve(ctx, m, levelsOf(style.Kinds), o.source(m).IntN, func() {
		_ = file.Save(m.Record()) // the final save retries and reports errors
	})
	p := newPlayer(style, game, me, tape, t, o.pace)
	p.notes = notes
	var err error
	if c.interactive {
		_, err = runProgram(ctx, c, p)
	} else {
		playPlain(ctx, c, p)
	}
	if playErr := t.Stop(); playErr != nil && !errors.Is(playErr, context.Canceled) && err == nil {
		err = playErr
	}
	if len(m.Actions()) == 0 {
		return err
	}
	if saveErr := file.Save(m.Record()); saveErr != nil {
		fmt.Fprintf(c.err, "terminal: the match cannot be saved in %s: %v; this is its record:\n", o.save, withoutPath(saveErr))
		fmt.Fprintf(c.out, "%s", m.Record().Notation())
		return errAlreadyReported
	}
	message := o.words().Saved
	if m.Pending() == 0 {
		message = o.words().Finished
	}
	o.printMessage(c, message, o.save)
	return err
}
