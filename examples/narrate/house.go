package narrate

import (
	"slices"

	"github.com/cardverse/rules/president"
)

// HouseRule describes the house rule of clause c, H1 to H6. It returns "" if r follows the official rules on that point.
// [Language.PresidentRules] returns the complete rules in the same words.
func (l Language) HouseRule(r president.Rules, c president.Clause) string {
	t := &presidentRuleTables[l.orEnglish()]
	switch {
	case c == president.H1 && r.Opener != president.OpenerSeat0:
		return entry(t.opening, r.Opener, "")
	case c == president.H2 && r.Reenter:
		return t.passReenter
	case c == president.H3 && r.Equal != president.EqualNever:
		return entry(t.follow, r.Equal, "")
	case c == president.H4:
		return l.endersRule(r)
	case c == president.H5:
		return l.penaltyRule(r)
	case c == president.H6 && r.Exchange == president.ExchangeOne:
		return t.exchangeOne
	case c == president.H6 && r.Exchange == president.ExchangeNone:
		return t.exchangeNone
	}
	return ""
}

// MarkPenalty prepares o for [Language.President], which cannot tell from one observation whether a player was penalized
// for going out (H5). If o reports a penalized finish, MarkPenalty returns it with Cards set to the player's last set, and
// the sentence then explains the penalty. Otherwise it returns o unchanged. Use the result for narration only.
//
// Past holds the observations before o, oldest first. If it does not reach back to the round's Began, o is unchanged.
func MarkPenalty(past []president.Observation, o president.Observation) president.Observation {
	if o.Kind != president.WentOut || o.Number <= 1 {
		return o
	}
	// Places fill from the top, and penalties from the bottom. So o is a penalty exactly if the place above is still free.
	marked := o
	for _, before := range slices.Backward(past) {
		switch {
		case before.Kind == president.Played && marked.Cards == 0:
			marked.Cards = before.Cards
		case before.Kind == president.WentOut && before.Number == o.Number-1:
			return o
		case before.Kind == president.Began:
			return marked
		}
	}
	return o
}
