package sim

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Feature is the number of one of the network's binary inputs, which describe the position after a move.
//
// The features form consecutive blocks. Each block has a function that numbers its features, and a constant for its end,
// where the next block starts. The weights files have a row for each feature, so never move or resize a block.
//
// To add a feature:
//
//  1. Append a block after the last one, and make its end the new Width.
//  2. Add it in one of three methods of Encoder, none of which the Baseline runs: addFullMove if it depends on the move
//     or on the hand, addFullUnseen if it depends on the unseen cards or the rank order, and otherwise addFullPosition.
//  3. Raise that method's limit below, by the number of new features that can be active at once.
//  4. Train again, as ai/README.md describes. Until then the new feature has weights of zero, and changes no decision.
type Feature uint16

// Width is the number of features.
const Width = riskEnd

// The most features that each method of Encoder can list at once.
const (
	initLimit         = maxOpponents + 2             // the opponents, the revolution and the kind of position
	cardsLimit        = 3 * numRanks                 // for each rank, its unseen cards and two for its group in hand
	fullPositionLimit = 4 + 1 + president.MaxPlayers // the house rules, the number of players and the roles
	fullUnseenLimit   = numRanks + 1                 // the ranks that end the trick, and their unseen cards
	changeLimit       = 4 + 4 + 3                    // the group before and after, the set played and the remaining hand
	fullMoveLimit     = 3                            // two effects and the risk

	maxPositionFeatures = initLimit + cardsLimit + fullPositionLimit + fullUnseenLimit
	maxChangeFeatures   = changeLimit + fullMoveLimit
)

// Dimensions that several blocks share. The beaters of a set are the ranks whose unseen cards can beat it.
const (
	numRanks       = cards.NumRanks
	maxOpponents   = president.MaxPlayers - 1
	beaterCounts   = 13               // 0 to 12
	followerCounts = maxOpponents + 1 // 0 to 5
)

// byRank numbers the sets by size, then rank.
func byRank(rank, n uint8) int { return int(n-1)*numRanks + int(rank) - 1 }

// byBeaters numbers the sets by size, then number of beaters.
func byBeaters(n uint8, beaters int) int { return int(n-1)*beaterCounts + beaters }

// bit numbers the values of a condition.
func bit(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// The position.

const groupBeatersEnd = maxSet * beaterCounts

// groupBeatersFeature describes a group in hand by its size and its beaters.
func groupBeatersFeature(n uint8, beaters int) Feature { return Feature(byBeaters(n, beaters)) }

const groupRankEnd = groupBeatersEnd + maxSet*numRanks

// groupRankFeature describes a group in hand by its size and its rank.
func groupRankFeature(rank, n uint8) Feature { return groupBeatersEnd + Feature(byRank(rank, n)) }

const unseenEnd = groupRankEnd + maxSet*numRanks

// unseenFeature describes the unseen cards of a rank.
func unseenFeature(rank, n uint8) Feature { return groupRankEnd + Feature(byRank(rank, n)) }

const (
	opponentSizes = 12 // 1 to 12 or more
	opponentEnd   = unseenEnd + maxOpponents*2*opponentSizes
)

// opponentFeature describes an opponent. Its order is 0 if it is the next to act, and so on.
func opponentFeature(order int, passed bool, handSize uint8) Feature {
	return unseenEnd + Feature((order*2+bit(passed))*opponentSizes+min(int(handSize), opponentSizes)-1)
}

const (
	sizeClasses  = 3 // hands of up to 4 cards, up to 8, and more
	stages       = 2 * sizeClasses
	exchangeKind = (president.MaxPlayers - 1) * stages
	// Kinds is the number of kinds of positions, each of which has its own output weights. The exchange is one kind.
	Kinds   = exchangeKind + 1
	kindEnd = opponentEnd + Kinds
)

// kindOf returns the kind of a position during play. Kinds differ by the seats left in the round (2 to 6), the size
// class of the acting hand, and whether an opponent has three cards or fewer.
func kindOf(activeSeats int, handSize, shortestOpponent uint8) int {
	sizeClass := bit(handSize > 4) + bit(handSize > 8)
	return (activeSeats-2)*stages + bit(shortestOpponent <= 3)*sizeClasses + sizeClass
}

// kindFeature describes the kind of position.
func kindFeature(kind int) Feature { return opponentEnd + Feature(kind) }

const (
	// revolutionFeature means that sets of four reverse the order.
	revolutionFeature = kindEnd
	revolutionEnd     = revolutionFeature + 1
)

// A play.

const playBeatersEnd = revolutionEnd + maxSet*beaterCounts

// playBeatersFeature describes the set played by its size and its beaters.
func playBeatersFeature(n uint8, beaters int) Feature {
	return revolutionEnd + Feature(byBeaters(n, beaters))
}

const playRankEnd = playBeatersEnd + maxSet*numRanks

// playRankFeature describes the set played by its size and its rank.
func playRankFeature(set Move) Feature { return playBeatersEnd + Feature(byRank(set.Rank, set.N)) }

const playFollowersEnd = playRankEnd + followerCounts*beaterCounts

// playFollowersFeature describes the set played by the number of seats that can follow it, and its beaters.
func playFollowersFeature(followers, beaters int) Feature {
	return playRankEnd + Feature(followers*beaterCounts+beaters)
}

const (
	dangerSizes = 5 // 1 to 5 or more
	dangerEnd   = playFollowersEnd + maxSet*dangerSizes*2
)

// dangerFeature describes the risk that a seat goes out on the set played: its size, the smallest hand that may follow,
// and whether it can be beaten.
func dangerFeature(n, shortestFollower uint8, beatable bool) Feature {
	return playFollowersEnd + Feature((int(n-1)*dangerSizes+min(int(shortestFollower), dangerSizes)-1)*2+bit(beatable))
}

// A pass.

const passBeatersEnd = dangerEnd + maxSet*beaterCounts

// passBeatersFeature describes the set to beat by its size and its beaters.
func passBeatersFeature(n uint8, beaters int) Feature {
	return dangerEnd + Feature(byBeaters(n, beaters))
}

const (
	passOwnerSizes   = 5 // 0 to 4 or more
	passFollowersEnd = passBeatersEnd + passOwnerSizes*followerCounts
)

// passFollowersFeature describes the hand size of the set's owner, and the number of seats that may still follow.
func passFollowersFeature(ownerSize uint8, followers int) Feature {
	return passBeatersEnd + Feature(min(int(ownerSize), passOwnerSizes-1)*followerCounts+followers)
}

const (
	ownerSizes = 6 // 0 to 5 or more
	ownerEnd   = passFollowersEnd + maxOpponents*ownerSizes
)

// ownerFeature describes the set's owner by its order, as in opponentFeature, and its hand size.
func ownerFeature(order int, handSize uint8) Feature {
	return passFollowersEnd + Feature(order*ownerSizes+min(int(handSize), ownerSizes-1))
}

// The hand that remains after a move.

const (
	beatableCounts   = 8 // 0 to 7 or more
	unbeatableCounts = 4 // 0 to 3 or more
	planEnd          = ownerEnd + 2*beatableCounts*unbeatableCounts
)

// planFeature describes whether the move is certain to win the trick, and how many groups can be beaten or not.
func planFeature(winsTrick bool, beatable, unbeatable int) Feature {
	row := bit(winsTrick)*beatableCounts + min(beatable, beatableCounts-1)
	return ownerEnd + Feature(row*unbeatableCounts+min(unbeatable, unbeatableCounts-1))
}

const (
	handSizes   = 18 // 0 to 17 or more
	handSizeEnd = planEnd + handSizes
)

// handSizeFeature describes the number of cards.
func handSizeFeature(size int) Feature { return planEnd + Feature(min(size, handSizes-1)) }

const (
	// canReverseFeature means that the hand has a four of a kind, which would reverse the order.
	canReverseFeature = handSizeEnd
	canReverseEnd     = canReverseFeature + 1
)

// The Baseline has none of the remaining features. First come those of the position.

// The house rules that are on.
const (
	reenterFeature = canReverseEnd + iota
	penaltyFeature
	equalAnswersFeature
	equalSkipsFeature
	rulesEnd
)

const playersEnd = rulesEnd + president.MaxPlayers - president.MinPlayers + 1

// playersFeature describes the number of seats at the table.
func playersFeature(players uint8) Feature { return rulesEnd + Feature(players-president.MinPlayers) }

const (
	numRoles = 5
	roleEnd  = playersEnd + president.MaxPlayers*numRoles
)

// roleFeature describes the role in the exchange of a seat that holds cards. Its order is 0 for the acting seat.
func roleFeature(order int, role president.Role) Feature {
	return playersEnd + Feature(order*numRoles+int(role)-1)
}

const enderEnd = roleEnd + numRanks

// enderFeature describes a rank that ends the trick (H4).
func enderFeature(rank uint8) Feature { return roleEnd + Feature(rank-1) }

const (
	unseenEnderCounts = 5 // 0 to 4 or more
	unseenEndersEnd   = enderEnd + unseenEnderCounts
)

// unseenEndersFeature describes the number of unseen cards that end the trick.
func unseenEndersFeature(n int) Feature { return enderEnd + Feature(min(n, unseenEnderCounts-1)) }

// The effects of a move under house rules.
const (
	endsTrickFeature   = unseenEndersEnd + iota // H4
	skipsFeature                                // H3
	matchableFeature                            // H3: an equal set can follow
	reenterPassFeature                          // H2: a pass that allows re-entry
	effectsEnd
)

const (
	penaltyRankCounts = 4 // 0 to 3 or more
	safeRankCounts    = 5 // 0 to 4 or more
	riskEnd           = effectsEnd + penaltyRankCounts*safeRankCounts
)

// riskFeature describes how many ranks of the remaining hand are penalized as a last play (H5), and how many are safe.
func riskFeature(penaltyRanks, safeRanks int) Feature {
	return effectsEnd + Feature(min(penaltyRanks, penaltyRankCounts-1)*safeRankCounts+min(safeRanks, safeRankCounts-1))
}
