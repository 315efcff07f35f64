package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/president"
)

// record is the content of a -json file: a report and the settings that must match for merging.
type record struct {
	settings
	Parts []part `json:"parts"`
	arena.Report
}

// settings identifies the game, rules and bot levels.
type settings struct {
	Game   string          `json:"game"`
	Levels []ai.Level      `json:"levels"`         // one for each seat
	Rules  president.Rules `json:"rules,omitzero"` // President only
}

// part identifies the deals that were played.
type part struct {
	Seed  uint64 `json:"seed"`
	From  int    `json:"from"`
	Deals int    `json:"deals"`
}

// overlaps reports whether two parts have a deal in common. It subtracts, because From+Deals can overflow.
func (p part) overlaps(other part) bool {
	return p.Seed == other.Seed && p.From-other.From < other.Deals && other.From-p.From < p.Deals
}

func (c settings) check() error {
	switch n := len(c.Levels); {
	case c.Game != "president" && c.Game != "core7":
		return fmt.Errorf("unknown game %q: want president or core7", c.Game)
	case c.Game == "core7" && n != 2:
		return fmt.Errorf("got %d levels: core7 is for 2 players", n)
	case c.Game == "president" && (n < 3 || n > 6):
		return fmt.Errorf("got %d levels: president is for 3 to 6 players", n)
	case c.Game == "president" && (c.Rules.Players != n || c.Rules.Validate() != nil):
		return fmt.Errorf("%d rounds: want 1 to 1000", c.Rules.Rounds)
	}
	return nil
}

// dependsOnOrder reports whether the levels kept their listed order, although others were possible. Only releases up to
// v1.7 played that way. Two seats, or one level against equals, have no other order.
func (r record) dependsOnOrder() bool {
	seats, maxSeats := map[ai.Level]int{}, 0
	for _, level := range r.Levels {
		seats[level]++
		maxSeats = max(maxSeats, seats[level])
	}
	return !r.Shuffled && maxSeats < len(r.Levels)-1
}

// merge combines report files.
func merge(paths []string) (all record, err error) {
	for i, path := range paths {
		one, err := read(path)
		if err == nil && i > 0 {
			one, err = all.merge(one)
		}
		if err != nil {
			return all, fmt.Errorf("%s: %w", path, err)
		}
		all = one
	}
	return all, nil
}

// read reads a report file and validates the fields that the report depends on.
func read(path string) (r record, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return r, errors.Unwrap(err) // without the path
	}
	if err := json.Unmarshal(data, &r); err != nil {
		return r, err
	}
	field := missingField(r, data)
	// An invalid setting is reported before a missing field, but check would mistake missing rules for zero rounds.
	if err := r.check(); err != nil && field != "rules" {
		return r, err
	}
	if field != "" {
		return r, errors.New(field + " is missing")
	}
	var names []string
	for _, level := range r.Levels {
		if !slices.Contains(names, level.String()) {
			names = append(names, level.String())
		}
	}
	n, deals := len(names), 0
	for _, p := range r.Parts {
		deals += p.Deals
	}
	consistent := r.Deals > 0 && r.Deals == deals && len(r.Lines) == n
	for i, l := range r.Lines {
		consistent = consistent && l.Name == names[i] && l.Seats > 0 && len(l.Places) > 0 && len(l.Places) <= len(r.Levels) &&
			len(l.Beaten) == n && len(l.Met) == n && len(l.Products) == n
	}
	if !consistent {
		return r, errors.New("incomplete or inconsistent -json report")
	}
	return r, nil
}

// missingField returns the first required field absent from data, such as lines[0].points, by comparing data with r's
// encoding.
func missingField(r record, data []byte) string {
	if r.Game == "president" && r.Rules == (president.Rules{}) {
		return "rules"
	}
	written, _ := json.Marshal(r) // cannot fail for a decoded record
	file := wire.Document(data)
	file.Agree(written, "parts", "seed", "from", "deals", "matches", "lines",
		"name", "seats", "points", "places", "beaten", "met", "decisions", "took", "products")
	var parseErr *cards.ParseError
	if errors.As(wire.Locate(file.Err(), data), &parseErr) && parseErr.Code == cards.CodeMissing {
		return parseErr.Member
	}
	return ""
}

// merge returns the combination of two records. It fails if their settings differ or their deals overlap.
func (r record) merge(o record) (record, error) {
	if r.Game != o.Game || r.Rules != o.Rules || !slices.Equal(r.Levels, o.Levels) {
		return r, errors.New("cannot merge: game, rules or levels differ from the earlier files; list the levels in the same order")
	}
	if r.BotRevision != o.BotRevision {
		return r, fmt.Errorf("cannot merge: bot revision is %d, but the earlier files have revision %d", o.BotRevision, r.BotRevision)
	}
	if r.Shuffled != o.Shuffled {
		return r, errors.New("cannot merge shuffled seats with the fixed order of v1.7 or earlier, whose results depend on that order: " +
			"play those deals again")
	}
	for _, a := range r.Parts {
		for _, b := range o.Parts {
			if a.overlaps(b) {
				return r, fmt.Errorf("cannot merge: deal %d of seed %d is in an earlier file too", max(a.From, b.From), a.Seed)
			}
		}
	}
	report, err := arena.Merge(r.Report, o.Report)
	return record{r.settings, slices.Concat(r.Parts, o.Parts), report}, err
}
