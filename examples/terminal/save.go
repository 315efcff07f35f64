package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cardverse/rules/examples/internal/ruleflags"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/records"
)

// checkSave applies the default seat and save file, and checks that the file is writable.
func (o *options) checkSave() error {
	if o.seatSet && o.seat < 0 {
		return usageErrorf("-seat spectator: play needs a player's seat; to spectate, see watch")
	}
	if !o.seatSet {
		o.seat = 0
	}
	if o.save == "" {
		dir, err := os.UserConfigDir()
		if err != nil {
			return usageErrorf("cannot find a directory for saved matches (%w): choose a file with -save", err)
		}
		o.save = filepath.Join(dir, "cardverse-rules", o.game+".txt")
		if err := os.MkdirAll(filepath.Dir(o.save), 0o700); err != nil {
			return usageErrorf("cannot create %s: %w: choose a file with -save", filepath.Dir(o.save), withoutPath(err))
		}
	}
	return checkFile(o.save)
}

// openSave locks the save file, or a numbered alternative if it is in use.
func (o *options) openSave(c *console) (*records.Play, error) {
	file, err := records.Open(resolveSymlinks(o.save))
	if errors.Is(err, records.ErrTaken) {
		if file, err = records.OpenFree(resolveSymlinks(o.save)); err == nil {
			o.printMessage(c, o.words().Taken, o.save, file.Path())
			o.save = file.Path()
		}
	}
	if err != nil {
		return nil, usageErrorf("%s cannot be written: %w", o.save, withoutPath(err))
	}
	return file, nil
}

// findSave loads the saved match, or returns nil if there is none. Any other content is an error, so that it is never
// overwritten.
func (o *options) findSave(c *console) (match.Match, error) {
	m, err := o.load(c, o.save)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil && !errors.Is(err, match.ErrCut):
		return nil, usageErrorf("cannot read the existing save file (choose another with -save): %w", err)
	case m.Game().Name() != o.game:
		return nil, usageErrorf("%s holds a match of %s: choose another file with -save, or -game %[2]s", o.save, m.Game().Name())
	}
	tags := m.Tags()
	people := strings.Count(strings.Join(kindsOf(tags, m.Players()), " "), person)
	if people != 1 || len(tags.Players) != m.Players() {
		return nil, usageErrorf("%s was not saved by the play command: choose another file with -save", o.save)
	}
	return m, nil
}

// setAside renames a saved match to a free name beside it.
func (o *options) setAside(c *console) error {
	path := resolveSymlinks(o.save)
	aside, err := records.OpenFree(path)
	if err != nil {
		return err
	}
	defer aside.Close()
	o.printMessage(c, o.words().SetAside, aside.Path())
	return os.Rename(path, aside.Path())
}

// errQuit reports that the player quit before the match started.
var errQuit = errors.New("quit")

// newMatchFlags returns the given flags that a resumed match does not use, because its record has those settings.
func (o *options) newMatchFlags() (flags []string) {
	for _, name := range slices.Concat([]string{"bots", "seat", "name"}, ruleflags.Core7Names, ruleflags.PresidentNames) {
		if o.givenFlags[name] {
			flags = append(flags, "-"+name)
		}
	}
	return flags
}

// askResume asks whether to resume the saved match. Enter means yes.
func askResume(ctx context.Context, c *console, o *options, round int) (bool, error) {
	text := fmt.Sprintf(o.words().Resume, narrate.Printable(o.save), max(round, 1))
	if flags := o.newMatchFlags(); len(flags) > 0 {
		text += " " + fmt.Sprintf(o.words().ResumeFlags, strings.Join(flags, ", "))
	}
	if !c.interactive {
		fmt.Fprintln(c.out, text)
		fmt.Fprintln(c.out, o.words().YesNo)
		answer, ok := c.line(ctx)
		if ok && answer == "" {
			return true, nil
		}
		switch strings.ToLower(latin(answer, o.lang)) {
		case "y":
			return true, nil
		case "n":
			return false, nil
		}
		if !ok {
			return false, usageErrorf("%s holds an unfinished match: answer y or n on standard input", o.save)
		}
		return false, errQuit
	}
	m, err := runProgram(ctx, c, &question{text: text, choices: o.words().YesNo, pen: o.pen(false)})
	if err != nil {
		return false, err
	}
	switch m.(*question).answer {
	case "y":
		return true, nil
	case "n":
		return false, nil
	}
	return false, errQuit
}
