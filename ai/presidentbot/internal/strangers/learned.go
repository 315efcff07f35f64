package strangers

import (
	"math/bits"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
)

// The features of a learned player, for the position after a move. Each player has its own way to classify how hard a
// set is to beat, from class 0, the hardest, to 5.
const (
	groupsOffset         = 0                        // rank groups in hand: by size (1, 2, more) and class
	beatableGroupsOffset = groupsOffset + 3*6       // the number of groups not of class 0
	ownClassOffset       = beatableGroupsOffset + 6 // the player owns the set to beat: its class
	ownSizeOffset        = ownClassOffset + 6       // likewise: its size (1, 2, more)
	followersOffset      = ownSizeOffset + 3        // likewise, unless of class 0: how many seats may follow (1, 2, more)
	shortOpponentOffset  = followersOffset + 3      // likewise, if another seat has three cards or fewer: its class
	shortOwnerOffset     = shortOpponentOffset + 6  // the owner of the set to beat has three cards or fewer
	leadOffset           = shortOwnerOffset + 1     // the player leads next
	sureWinOffset        = leadOffset + 1           // the player wins the trick, and at most one group is not of class 0
	outOffset            = sureWinOffset + 1        // the player is out
	width                = outOffset + 1
)

// weights holds each feature's value in thousandths of a point, by hand size before the move: up to 4, up to 8, more.
type weights [3][width]int

func stage(r *sim.Round) int { return min(int(r.Size[r.Turn]-1)/4, 2) }

// learned returns the evaluation function of a learned player.
func learned(c class, w *weights) evaluator {
	return func(r *sim.Round, m sim.Move) int {
		sum := 0
		for i, x := range c.features(r, m) {
			sum += x * w[stage(r)][i]
		}
		return sum
	}
}

// class rates how hard a set is to beat with the unseen cards.
type class func(unseen sim.Counts, m sim.Move) int

// byRank classifies by rank alone, ignoring the cards played.
func byRank(_ sim.Counts, m sim.Move) int { return min(int(m.Flip().Rank)/2, 5) }

// byCards classifies by the share of unseen cards whose ranks can beat the set: none, up to 1/16, 3/16, 7/16, 15/16,
// all.
func byCards(unseen sim.Counts, m sim.Move) int {
	above := 0
	for rank := m.Rank + 1; rank <= cards.NumRanks; rank++ {
		if n := int(unseen.Of(rank)); n >= int(m.N) {
			above += n
		}
	}
	sixteenths := (above*16 + unseen.Len() - 1) / max(unseen.Len(), 1) // the share, rounded up
	// The bit length puts 0, 1, 2 to 3, 4 to 7, 8 to 15 and 16 in the classes 0 to 5.
	return bits.Len(uint(sixteenths))
}

// byChance classifies by the number of sets that can beat it; four unseen cards of a rank form six pairs.
func byChance(unseen sim.Counts, m sim.Move) int {
	choose := [5][5]int{1: {0, 1, 2, 3, 4}, 2: {2: 1, 3: 3, 4: 6}, 3: {3: 1, 4: 4}, 4: {4: 1}}
	sets := 0
	for rank := m.Rank + 1; rank <= cards.NumRanks; rank++ {
		sets += choose[m.N][unseen.Of(rank)]
	}
	return min(bits.Len(uint(sets)), 5)
}

// features returns the features after a move.
func (c class) features(r *sim.Round, m sim.Move) (x [width]int) {
	me, next := r.Turn, *r
	next.Do(m)
	hand := next.Hand[me]
	if hand == 0 {
		x[outOffset] = 1
		return x
	}
	unseen, open := next.Left-hand, 0
	for rank, n := range hand.Groups() {
		kind := c(unseen, sim.Move{Rank: rank, N: n})
		x[groupsOffset+int(min(n, 3)-1)*6+kind]++
		open += min(kind, 1)
	}
	x[beatableGroupsOffset+min(open, 5)] = 1
	won := next.IsLead() && next.Turn == me
	switch {
	case won:
		x[leadOffset] = 1
	case !next.IsLead() && next.Owner == me:
		kind := c(unseen, next.Top)
		x[ownClassOffset+kind] = 1
		x[ownSizeOffset+int(min(m.N, 3))-1] = 1
		opponents := next.Active.Without(me)
		won = kind == 0
		if !won {
			x[followersOffset+min(opponents.Except(next.Passed).Len(), 3)-1] = 1
		}
		for seat, size := range next.Size {
			if opponents.Has(uint8(seat)) && size <= 3 {
				x[shortOpponentOffset+kind] = 1
			}
		}
	case !next.IsLead() && next.Size[next.Owner] <= 3:
		x[shortOwnerOffset] = 1
	}
	if won && open <= 1 {
		x[sureWinOffset] = 1
	}
	return x
}
