// Package ruleflags defines the command-line flags that select the rules, for the quickstart and the terminal.
// It also parses their -seat flag.
package ruleflags

import (
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// The names of each game's flags.
var (
	Core7Names     = []string{"cycle", "fewergrays"}
	PresidentNames = []string{
		"players", "rounds", "revolution", "leader", "opener", "reenter", "equal", "enders", "penalty", "exchange",
	}
)

// Set is a program's flag set.
type Set struct {
	*flag.FlagSet
	Separator string // see [ParseChoice]
}

// DefineCore7 defines the flags that set r, whose current values are the defaults.
func (flags Set) DefineCore7(r *core7.Rules) {
	defineChoice(flags, &r.Cycle, "cycle",
		"CORE7: the color cycle, in which each color beats the next: `red-green-blue|red-blue-green`",
		core7.RedGreenBlue, core7.RedBlueGreen)
	flags.BoolVar(&r.FewerGrays, "fewergrays", r.FewerGrays,
		"CORE7: a match that would be a draw goes to the player who chose fewer grays")
}

// DefinePresident defines the flags that set r, whose current values are the defaults.
func (flags Set) DefinePresident(r *president.Rules) {
	flags.IntVar(&r.Players, "players", r.Players, "President: play with `N` players, 3 to 6")
	flags.IntVar(&r.Rounds, "rounds", r.Rounds, "President: play `N` rounds, 1 to 1000")
	flags.BoolVar(&r.Revolution, "revolution", r.Revolution,
		"President: four of a kind reverses the order; -revolution=false turns it off")
	defineChoice(flags, &r.Leader, "leader",
		"President: who leads from the second round on: `last|president|seat0`",
		president.LeaderLast, president.LeaderPresident, president.LeaderSeat0)
	defineChoice(flags, &r.Opener, "opener",
		"President: who opens the match: `seat0|3c`; 3c is the holder of the 3 of clubs",
		president.OpenerSeat0, president.OpenerThree)
	flags.BoolVar(&r.Reenter, "reenter", r.Reenter, "President: a player who passed may play again after the next set")
	defineChoice(flags, &r.Equal, "equal",
		"President: following with an equal rank: `never|answers|skips`; answers allows it, skips also skips the next player",
		president.EqualNever, president.EqualAnswers, president.EqualSkips)
	defineRanks(flags, &r.Enders, "enders",
		"President: comma-separated `ranks` that end the trick at once, such as 8,2; V, D, R are jack, queen, king (default: none)")
	flags.BoolVar(&r.Penalty, "penalty", r.Penalty,
		"President: going out on the highest rank, or on one of -enders, takes the worst free place")
	defineChoice(flags, &r.Exchange, "exchange",
		"President: cards exchanged between first and last place: `two|one|none`",
		president.ExchangeTwo, president.ExchangeOne, president.ExchangeNone)
}

// defineChoice defines a flag whose value is the name of one of the choices.
func defineChoice[T fmt.Stringer](flags Set, value *T, name, usage string, choices ...T) {
	flags.Func(name, fmt.Sprintf("%s (default %v)", usage, *value), func(text string) (err error) {
		*value, err = ParseChoice(text, flags.Separator, choices...)
		return err
	})
}

// ParseChoice returns the choice whose name is text. The error lists the choices, with "or" before the last and the
// separator between the others.
func ParseChoice[T fmt.Stringer](text, separator string, choices ...T) (none T, err error) {
	var names []string
	for _, choice := range choices {
		if text == choice.String() {
			return choice, nil
		}
		names = append(names, choice.String())
	}
	last := len(names) - 1
	return none, fmt.Errorf("want %s or %s", strings.Join(names[:last], separator), names[last])
}

func defineRanks(flags Set, value *cards.Ranks, name, usage string) {
	flags.Func(name, usage, func(text string) error {
		ranks, err := cards.ParseRanks(text)
		if err != nil {
			return errors.New("want comma-separated ranks, such as 8,2")
		}
		*value = ranks
		return nil
	})
}

// CheckGame returns an error if game is "core7" or "president", and one of the given flags belongs to the other.
func CheckGame(game string, given map[string]bool) error {
	var other string
	var names []string
	switch game {
	case "core7":
		other, names = "President", PresidentNames
	case "president":
		other, names = "CORE7", Core7Names
	}
	for _, name := range names {
		if given[name] {
			return fmt.Errorf("-%s is a rule of %s and cannot be used with -game %s", name, other, game)
		}
	}
	return nil
}

// CheckPresident is like r.Validate, but its error names the flag to correct.
func CheckPresident(r president.Rules) error {
	err := r.Validate()
	switch {
	case errors.Is(err, president.ErrPlayers):
		return fmt.Errorf("-players %d: want 3 to 6 players", r.Players)
	case errors.Is(err, president.ErrRounds):
		return fmt.Errorf("-rounds %d: want 1 to 1000 rounds", r.Rounds)
	}
	return err
}

// ParseViewer parses the value of -seat.
func ParseViewer(text string) (cards.Seat, error) {
	for seat := cards.Spectator; seat < president.MaxPlayers; seat++ {
		if text == seat.String() {
			return seat, nil
		}
	}
	return 0, errors.New("want 0 to 5 or spectator")
}
