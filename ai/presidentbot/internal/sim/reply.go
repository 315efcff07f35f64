package sim

// Reply classifies the best way for a hand to follow a set. Only the critic uses it, in training.
type Reply int

// The replies, from the weakest to the strongest.
const (
	NoReply     Reply = iota
	BreakingSet       // with part of a larger group
	WholeGroup        // with all cards of a rank
	GoingOut          // with the last cards
	NumReplies  int   = iota
)

// Reply returns the best way for a hand to follow a set.
func (r *Round) Reply(hand Counts, top Move) Reply {
	switch {
	case r.House.following(hand.atLeast(top.N), top.Rank) == 0:
		return NoReply
	case r.House.following(hand.exactly(top.N), top.Rank) == 0:
		return BreakingSet
	case hand.Len() > int(top.N):
		return WholeGroup
	}
	return GoingOut
}
