package sim

import "github.com/cardverse/rules/president"

// InitForPolicy sets s to the input of a Policy: the features of [Round.Encoder], plus the house rules and roles.
func (enc *Encoder) InitForPolicy(r *Round) { enc.init(r, true) }

func (enc *Encoder) addIf(condition bool, feature int) {
	if condition {
		enc.features[enc.n] = Feature(feature)
		enc.n++
	}
}

func (enc *Encoder) addRules(r *Round) {
	enc.reenter = r.House.Reenter
	enc.addIf(enc.reenter, rulesAt)
	enc.addIf(enc.penalty, rulesAt+1)
	enc.addIf(r.House.Equal == president.EqualAnswers, rulesAt+2)
	enc.addIf(r.House.Equal == president.EqualSkips, rulesAt+3)
	enc.addIf(true, playersAt+int(r.Players)-president.MinPlayers)
	for i, seat, left := 0, r.Turn, r.Active; left != 0 && r.Roles[seat] != 0; i++ {
		enc.addIf(true, roleAt+5*i+int(r.Roles[seat])-1)
		left &^= 1 << seat
		seat = next(r.Active, seat)
	}
	if r.House.Equal == president.EqualSkips && enc.follow != 0 { // H3
		enc.skipped = 1 << next(enc.follow, r.Turn)
	}
}

func (enc *Encoder) addEnders() { // H4
	for left := enc.enders & lanes; left != 0; left &= left - 1 {
		enc.addIf(true, enderAt+int(left.lowest())-1)
	}
	enc.addIf(true, threatAt+min((enc.unseen&enc.enders).Len(), 4))
}

// canFinish reports whether a hand with at most one beatable rank can end on a rank without a penalty (H5).
func (enc *Encoder) canFinish(hand Counts) bool {
	if k := hand.Of(13); enc.full && k > 0 && enc.enders.Of(13) == 0 && enc.beaters(13, k) > 0 { // H3: it would have to be last
		return false
	}
	return hand&^enc.penaltyRanks() != 0
}

func (enc *Encoder) addEffects(m Move, c *Change) {
	switch {
	case m.N == 0:
		if enc.reenter {
			c.add(effectAt + 3)
		}
	case enc.enders.Of(m.Rank) != 0:
		c.add(effectAt)
	case m == enc.top && enc.skipped != 0:
		c.add(effectAt + 1)
	}
	if enc.equal != 0 && m.N != 0 && enc.unseen.Of(m.Rank) >= m.N {
		c.add(effectAt + 2)
	}
	if enc.penalty { // H5
		rest := (enc.hand - rankCounts(m.Rank, m.N)).atLeast(1)
		safe := (rest &^ enc.penaltyRanks()).numRanks()
		c.add(riskAt + 5*min(rest.numRanks()-safe, 3) + min(safe, 4))
		if safe == 0 && enc.hand&^enc.penaltyRanks() != 0 { // only penalty cards would be left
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
