package sim

import "github.com/cardverse/rules/president"

// InitForPolicy sets s to the input of a Policy: the features of [Round.Encoder], plus the house rules and roles.
func (s *Encoder) InitForPolicy(r *Round) { s.init(r, true) }

func (s *Encoder) addIf(condition bool, feature int) {
	if condition {
		s.features[s.n] = Feature(feature)
		s.n++
	}
}

func (s *Encoder) addRules(r *Round) {
	s.reenter = r.House.Reenter
	s.addIf(s.reenter, rulesAt)
	s.addIf(s.penalty, rulesAt+1)
	s.addIf(r.House.Equal == president.EqualAnswers, rulesAt+2)
	s.addIf(r.House.Equal == president.EqualSkips, rulesAt+3)
	s.addIf(true, playersAt+int(r.Players)-president.MinPlayers)
	for i, seat, left := 0, r.Turn, r.Active; left != 0 && r.Roles[seat] != 0; i++ {
		s.addIf(true, roleAt+5*i+int(r.Roles[seat])-1)
		left &^= 1 << seat
		seat = next(r.Active, seat)
	}
	if r.House.Equal == president.EqualSkips && s.follow != 0 { // H3
		s.skipped = 1 << next(s.follow, r.Turn)
	}
}

func (s *Encoder) addEnders() { // H4
	for left := s.enders & lanes; left != 0; left &= left - 1 {
		s.addIf(true, enderAt+int(left.lowest())-1)
	}
	s.addIf(true, threatAt+min((s.unseen&s.enders).Len(), 4))
}

// canFinish reports whether a hand with at most one beatable rank can end on a rank without a penalty (H5).
func (s *Encoder) canFinish(hand Counts) bool {
	if k := hand.Of(13); s.full && k > 0 && s.enders.Of(13) == 0 && s.beaters(13, k) > 0 { // H3: it would have to be last
		return false
	}
	return hand&^s.penaltyRanks() != 0
}

func (s *Encoder) addEffects(m Move, c *Change) {
	switch {
	case m.N == 0:
		if s.reenter {
			c.add(effectAt + 3)
		}
	case s.enders.Of(m.Rank) != 0:
		c.add(effectAt)
	case m == s.top && s.skipped != 0:
		c.add(effectAt + 1)
	}
	if s.equal != 0 && m.N != 0 && s.unseen.Of(m.Rank) >= m.N {
		c.add(effectAt + 2)
	}
	if s.penalty { // H5
		rest := (s.hand - rankCounts(m.Rank, m.N)).atLeast(1)
		safe := (rest &^ s.penaltyRanks()).numRanks()
		c.add(riskAt + 5*min(rest.numRanks()-safe, 3) + min(safe, 4))
		if safe == 0 && s.hand&^s.penaltyRanks() != 0 { // only penalty cards would be left
			c.Certain = -Certain / 4
		}
	}
}

// Reply classifies the best way for a hand to follow a set: 0 for none, 1 by breaking a larger set, 2 with a whole rank
// and 3 by going out. Only the critic uses it, in training.
func (r *Round) Reply(hand Counts, top Move) int {
	if r.House.Equal != president.EqualNever { // H3
		top.Rank--
	}
	switch can := hand.atLeast(top.N).above(top.Rank); {
	case can == 0:
		return 0
	case can&^hand.moreThan(top.N) == 0:
		return 1
	case hand.Len() > int(top.N):
		return 2
	}
	return 3
}
