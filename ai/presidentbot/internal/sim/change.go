package sim

// Change is the difference that a move makes to a position's features.
type Change struct {
	// Override is a score that overrides the network, or 0; see certain.go. If it is set, the features may be incomplete.
	Override int

	list       [maxChangeFeatures]Feature // the removed features, then the added ones
	removed, n int
}

// Removed returns the features that the move removes.
func (c *Change) Removed() []Feature { return c.list[:c.removed] }

// Added returns the features that the move adds.
func (c *Change) Added() []Feature { return c.list[c.removed:c.n] }

func (c *Change) add(f Feature) {
	c.list[c.n] = f
	c.n++
}

// remove must not be called after add.
func (c *Change) remove(f Feature) {
	c.add(f)
	c.removed++
}

// outlook describes the acting seat after a move.
type outlook struct {
	hand      Counts
	groups    groupCounts
	winsTrick bool // no opponent can beat the set played
}

// Change sets c to the effect of m. If [Encoder.Flips] reports true for m, flip both the encoder and m first. A pass
// with no set to beat evaluates the hand alone.
func (enc *Encoder) Change(m Move, c *Change) {
	c.removed = 0
	c.n = 0
	c.Override = 0
	after := outlook{hand: enc.hand - m.cards(), groups: enc.groups}
	switch {
	case m.IsPass():
		enc.addPass(c)
	case after.hand == 0:
		c.Override = enc.goingOutScore()
		return
	default:
		after.groups = enc.takeFromGroup(m, c)
		after.winsTrick = enc.addPlay(m, c)
	}
	if after.winsTrick && enc.isSureToGoOut(after) {
		c.Override = sureWinScore(after.hand)
		return
	}
	c.add(planFeature(after.winsTrick, after.groups.beatable, after.groups.unbeatable))
	c.add(handSizeFeature(enc.handSize - int(m.N)))
	if enc.canReverse(after.hand) {
		c.add(canReverseFeature)
	}
	if enc.full {
		enc.addFullMove(m, after.hand, c)
	}
}

// addPass adds the features of a pass.
func (enc *Encoder) addPass(c *Change) {
	if enc.top.N == 0 {
		return
	}
	c.add(passBeatersFeature(enc.top.N, enc.beaters(enc.top.Rank, enc.top.N)))
	c.add(passFollowersFeature(enc.ownerSize, enc.followers.Len()))
	c.add(ownerFeature(enc.ownerOrder, enc.ownerSize))
}

// takeFromGroup removes the group from which a set is played, and adds what is left of it. It returns the groups of the
// remaining hand.
func (enc *Encoder) takeFromGroup(set Move, c *Change) groupCounts {
	held := enc.hand.Of(set.Rank)
	beaters := enc.groupBeaters(set.Rank, held)
	c.remove(groupBeatersFeature(held, beaters))
	c.remove(groupRankFeature(set.Rank, held))
	groups := enc.groups.without(beaters)
	if left := held - set.N; left > 0 {
		beaters = enc.groupBeaters(set.Rank, left)
		c.add(groupBeatersFeature(left, beaters))
		c.add(groupRankFeature(set.Rank, left))
		groups = groups.with(beaters)
	}
	return groups
}

// addPlay adds the features of the set played, and reports whether that is certain to win the trick.
func (enc *Encoder) addPlay(set Move, c *Change) (winsTrick bool) {
	followers := enc.followersBySize[set.N]
	if set == enc.top { // H3
		followers = followers.Except(enc.skipped)
	}
	beaters := 0
	if followers != 0 && !enc.endsTrick(set.Rank) {
		beaters = enc.beaters(set.Rank, set.N)
	}
	c.add(playBeatersFeature(set.N, beaters))
	c.add(playRankFeature(set))
	c.add(playFollowersFeature(followers.Len(), beaters))
	c.add(dangerFeature(set.N, enc.shortestFollower, beaters > 0))
	return beaters == 0
}

// canReverse reports whether a hand has a set that reverses the order.
func (enc *Encoder) canReverse(hand Counts) bool { return enc.revolution && hand.atLeast(maxSet) != 0 } // P13

// addFullMove adds the features of a move that the Baseline lacks. rest is the hand after the move.
func (enc *Encoder) addFullMove(m Move, rest Counts, c *Change) {
	switch {
	case m.IsPass():
		if enc.house.Reenter {
			c.add(reenterPassFeature)
		}
	case enc.endsTrick(m.Rank):
		c.add(endsTrickFeature)
	case m == enc.top && enc.skipped != 0:
		c.add(skipsFeature)
	}
	if enc.house.equalFollows() && !m.IsPass() && enc.unseen.Of(m.Rank) >= m.N {
		c.add(matchableFeature)
	}
	if enc.house.Penalty { // H5
		safe := enc.safeCards(rest)
		c.add(riskFeature((rest - safe).ranks().numRanks(), safe.ranks().numRanks()))
		if enc.leavesOnlyPenaltyCards(rest) {
			c.Override = onlyPenaltyCardsScore
		}
	}
}
