package presidenttest

// This file contains the ways in which the seats of a biased round choose their actions.

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// preference reports whether a player favors an action.
type preference func(s president.State, a president.Action) bool

// strategies lists each seat's preferences, highest priority first.
type strategies [president.MaxPlayers][]preference

// filter filters list by each of the seat's preferences in turn, skipping any that no remaining action satisfies.
func (bySeat *strategies) filter(s president.State, seat cards.Seat, list []president.Action) []president.Action {
	for _, prefers := range bySeat[seat] {
		var kept []president.Action
		for _, a := range list {
			if prefers(s, a) {
				kept = append(kept, a)
			}
		}
		if len(kept) > 0 {
			list = kept
		}
	}
	return list
}

// The preferences that make up strategies.

func preferPass(_ president.State, a president.Action) bool { return a.Kind() != president.KindPlay }

func preferPlay(_ president.State, a president.Action) bool { return a.Kind() != president.KindPass }

func preferFours(_ president.State, a president.Action) bool { return a.Cards().Len() == 4 }

func preferSets(_ president.State, a president.Action) bool {
	return a.Kind() == president.KindPlay && a.Cards().Len() > 1
}

func preferSingles(_ president.State, a president.Action) bool { return a.Cards().Len() == 1 }

// preferWholeRank favors playing all cards of a rank at once.
func preferWholeRank(s president.State, a president.Action) bool {
	return a.Kind() == president.KindPlay && a.Cards() == s.Hand(a.Seat()).OfRank(a.Cards().Lowest().Rank())
}

func preferGoingOut(s president.State, a president.Action) bool { return a.Cards() == s.Hand(a.Seat()) }

// preferKeepingFours favors keeping every four of a kind until the last play.
func preferKeepingFours(s president.State, a president.Action) bool {
	hand := s.Hand(a.Seat())
	for card := range a.Cards().All() {
		if a.Cards() != hand && hand.OfRank(card.Rank()).Len() == 4 {
			return false
		}
	}
	return true
}

func preferLowSuits(s president.State, a president.Action) bool {
	return slices.Contains(s.AppendDistinct(nil, a.Seat()), a)
}

// preferReturningGift favors returning exactly the cards received.
func preferReturningGift(s president.State, a president.Action) bool {
	return a.Kind() == president.KindReturn && a.Cards() == s.View(a.Seat()).Got()
}

// strategyList lists the strategies used in biased rounds.
var strategyList = [...][]preference{
	{},
	{preferLowSuits},
	{preferPass},
	{preferPlay, preferLowSuits},
	{preferFours},
	{preferFours, preferSets, preferPlay},
	{preferKeepingFours},
	{preferKeepingFours, preferGoingOut, preferPlay},
	{preferGoingOut, preferSets},
	{preferWholeRank, preferSingles, preferPlay},
}

// pickStrategies picks a strategy for each player.
func (g *game) pickStrategies() (bySeat strategies) {
	for seat := range g.rules.Players {
		bySeat[seat] = oneOf(g.pick, strategyList[:]...)
		if cards.Pick(g.pick, 3) == 0 {
			bySeat[seat] = append(slices.Clone(bySeat[seat]), preferReturningGift)
		}
	}
	return bySeat
}
