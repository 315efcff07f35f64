package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// An ending is an endgame with two of three seats left: the player, on seat 0, and Ann, on seat 1. All other cards have been played, so
// each can count what the other holds. Suits never matter (P2).
type ending struct {
	mine, anns string // ranks from low to high, as in 8TV
	top        string // what Ann has played; empty if the player is to lead
}

const ranks = "3456789TVDRA2"

// setOf returns cards of these ranks that are not taken, and takes them.
func setOf(text string, taken *cards.Set) (set cards.Set, err error) {
	for _, sign := range text {
		free := cards.Deck.OfRank(cards.Three+cards.Rank(max(strings.IndexRune(ranks, sign), 0))) &^ *taken
		if free == 0 || !strings.ContainsRune(ranks, sign) {
			return 0, fmt.Errorf("parse cards %q: want ranks from %s, at most four of each per puzzle", text, ranks)
		}
		set, *taken = set.With(free.Lowest()), taken.With(free.Lowest())
	}
	return set, nil
}

// state returns the ending as a position of a match.
func (e ending) state() (president.State, error) {
	var taken cards.Set
	mine, err1 := setOf(e.mine, &taken)
	anns, err2 := setOf(e.anns, &taken)
	top, err3 := setOf(e.top, &taken)
	if err := errors.Join(err1, err2, err3); err != nil {
		return president.State{}, err
	}
	p := presidenttest.Position{Rules: president.Default(3), Hands: []cards.Set{mine, anns, 0}, Top: top}
	if top != 0 {
		p.Owner = 1
	}
	return p.State()
}

// String writes the ending as in 8TV/7TR, or 889/5662/4.
func (e ending) String() string {
	return strings.TrimSuffix(e.mine+"/"+e.anns+"/"+e.top, "/")
}

// parse reads a line of the file.
func parse(line string) (e ending, lines []string, err error) {
	words := strings.Fields(line)
	if len(words) < 3 {
		return e, nil, fmt.Errorf("parse puzzle %q: want a position and at least two continuations", line)
	}
	hands := append(strings.Split(words[0], "/"), "", "")
	return ending{hands[0], hands[1], hands[2]}, words[1:], nil
}

// shape is the same for endings that differ only in how far apart ranks are.
func (e ending) shape() string {
	text := e.String()
	var used []string
	for _, rank := range strings.Split(ranks, "") {
		if strings.Contains(text, rank) {
			used = append(used, rank)
		}
	}
	for i, rank := range used {
		text = strings.ReplaceAll(text, rank, string(rune('a'+i)))
	}
	return text
}

// sign writes an action by its ranks, and a pass as -.
func sign(a president.Action) string {
	if a.Kind() == president.KindPass {
		return "-"
	}
	var text strings.Builder
	for card := range a.Cards().All() {
		text.WriteByte(ranks[card.Rank()-cards.Three])
	}
	return text.String()
}

// worth is the outcome of an endgame under optimal play.
type worth struct {
	wins  bool // whether the seat whose turn it is goes out first
	moves int  // until then: the winner hurries, the loser does not
	work  int  // positions searched to prove the outcome
}

// better reports whether the seat whose turn it is prefers a.
func (a worth) better(b worth) bool {
	switch {
	case a.wins != b.wins:
		return a.wins
	case a.wins:
		return a.moves < b.moves || a.moves == b.moves && a.work < b.work
	}
	return a.moves > b.moves
}

// solver memoizes solved positions.
type solver map[president.State]worth

func (s solver) value(st president.State) worth {
	if w, ok := s[st]; ok {
		return w
	}
	_, all := s.choices(st)
	w := all[0]
	if !w.wins { // proving a loss requires searching every move
		w.work = 0
		for _, other := range all {
			w.work += other.work
		}
	}
	w.work++
	s[st] = w
	return w
}

// choices returns the current seat's moves and their outcomes, best first.
func (s solver) choices(st president.State) ([]president.Action, []worth) {
	list := st.AppendDistinct(nil, st.Turn())
	worths := map[president.Action]worth{}
	for _, a := range list {
		worths[a] = s.after(st, a)
	}
	slices.SortStableFunc(list, func(a, b president.Action) int {
		switch {
		case worths[a].better(worths[b]):
			return -1
		case worths[b].better(worths[a]):
			return 1
		}
		return 0
	})
	sorted := make([]worth, len(list))
	for i, a := range list {
		sorted[i] = worths[a]
	}
	return list, sorted
}

func (s solver) after(st president.State, a president.Action) worth {
	next, err := st.Next(a)
	if err != nil {
		panic(err) // it was listed as legal
	}
	if next.Phase() == president.Over {
		return worth{next.Hand(st.Turn()) == 0, 1, 1}
	}
	w := s.value(next)
	return worth{!w.wins, w.moves + 1, w.work}
}

// line formats the optimal continuation from a. The seats always alternate, because a pass returns the lead.
func (s solver) line(st president.State, a president.Action) string {
	text := sign(a)
	for st, _ = st.Next(a); st.Phase() != president.Over; st, _ = st.Next(a) {
		list, _ := s.choices(st)
		a = list[0]
		text += "." + sign(a)
	}
	return text
}

// solve returns the continuation of each move, best first, and the search effort. It returns no lines if the endgame
// is unsuitable as a puzzle.
func (e ending) solve() (lines []string, work int) {
	st, err := e.state()
	if err != nil || len(st.AppendDistinct(nil, 0)) < 3 {
		return nil, 0
	}
	if !sole(st) {
		return nil, 0
	}
	s := solver{}
	list, worths := s.choices(st)
	if !worths[0].wins || worths[1].wins || worths[0].moves < 5 {
		return nil, 0
	}
	tempting := false // whether Ann must find the only answer to a wrong choice
	for i, a := range list {
		work += worths[i].work
		lines = append(lines, s.line(st, a))
		if i > 0 {
			next, _ := st.Next(a)
			_, replies := s.choices(next)
			tempting = tempting || len(replies) > 1 && !replies[1].wins
		}
	}
	if !tempting || !strings.ContainsAny(opposite(lines[0]), ranks) {
		return nil, 0
	}
	return lines, work
}

// sole reports whether exactly one choice wins. It rejects most endgames faster than a full search.
func sole(st president.State) bool {
	known := map[president.State]bool{}
	var wins func(st president.State) bool
	after := func(st president.State, a president.Action) bool {
		next, _ := st.Next(a)
		if next.Phase() == president.Over {
			return next.Hand(st.Turn()) == 0
		}
		return !wins(next)
	}
	wins = func(st president.State) bool {
		won, ok := known[st]
		if !ok {
			won = slices.ContainsFunc(st.AppendDistinct(nil, st.Turn()), func(a president.Action) bool { return after(st, a) })
			known[st] = won
		}
		return won
	}
	n := 0
	for _, a := range st.AppendDistinct(nil, st.Turn()) {
		if after(st, a) {
			n++
		}
		if n > 1 {
			return false
		}
	}
	return n == 1
}

// opposite returns the opponent's moves in a line.
func opposite(line string) (moves string) {
	for i, move := range strings.Split(line, ".") {
		if i%2 == 1 {
			moves += move
		}
	}
	return moves
}

// kind classifies the winning move: whether it leads, how many cards it has, whether it leaves some of their rank,
// and whether it is obvious because it is the lowest or the highest.
func (e ending) kind(lines []string) (name string, plain bool) {
	right, _, _ := strings.Cut(lines[0], ".")
	place := func(line string) int { // by rank, of one rank the most cards first
		set, _, _ := strings.Cut(line, ".")
		return 5*strings.Index(ranks, set[:1]) - len(set)
	}
	plain = true
	for _, line := range lines[1:] {
		plain = plain && (line[0] == '-' || place(line) > place(right))
	}
	plain = plain || strings.HasSuffix(e.mine, right[:1])
	return fmt.Sprint(e.top == "", len(right), len(right) < strings.Count(e.mine, right[:1]), plain, right == "-"), plain
}
