package president_test

import (
	"errors"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Play a whole match, from the shuffle to the result. Each player picks its first legal action.
func Example() {
	match, err := president.New(president.Default(4))
	if err != nil {
		log.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 2)) // to deal to people, use an unpredictable source such as rand.IntN
	for match.Phase() != president.Over {
		choices := match.Shuffled(random.IntN) // the deal actions, if a deal is due
		if seat := match.Pending().First(); seat != cards.Chance {
			choices = match.View(seat).AppendDistinct(nil) // a View is enough to list the legal actions
		}
		next, events, err := match.Apply(choices[0])
		if err != nil {
			log.Fatal(err)
		}
		for _, event := range events {
			if event.Kind() != president.Played && event.Kind() != president.Passed {
				fmt.Println(event.For(cards.Spectator))
			}
		}
		match = next
	}
	result, _ := match.Result()
	fmt.Println("president is seat", result.Places.At(1), "and ass is seat", result.Places.At(result.Players))
	// Output:
	// 0:dealt(13)
	// 1:dealt(13)
	// 2:dealt(13)
	// 3:dealt(13)
	// 0:began=1
	// 2:trick_ended>2
	// 0:trick_ended>0
	// 0:trick_ended>0
	// 1:trick_ended>1
	// 3:trick_ended>3
	// 0:trick_ended>0
	// 0:trick_ended>0
	// 0:went_out=1
	// 0:trick_ended>1
	// 2:trick_ended>2
	// 3:trick_ended>3
	// 3:trick_ended>3
	// 3:went_out=2
	// 3:trick_ended>1
	// 2:trick_ended>2
	// 2:went_out=3
	// round_ended=0321
	// ended
	// president is seat 0 and ass is seat 1
}

func ExampleState_Apply() {
	match, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	for _, action := range match.Shuffled(nil) { // the same hands every time; to deal to people, pass rand.IntN
		if match, err = match.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	leader := match.Turn()

	// A leader cannot pass: the action is rejected, and the state is unchanged.
	same, events, err := match.Apply(president.Pass(leader))
	fmt.Println(same == match, events, errors.Is(err, president.ErrLeadPass))
	fmt.Println(err)

	// The leader plays its lowest card, and the others pass.
	action := president.Play(leader, cards.SetOf(match.Hand(leader).Lowest()))
	for {
		if match, events, err = match.Apply(action); err != nil {
			log.Fatal(err)
		}
		fmt.Println(events)
		if top, _ := match.Top(); top == 0 { // the trick has ended
			break
		}
		action = president.Pass(match.Turn())
	}
	fmt.Println("seat", match.Turn(), "leads")
	// Output:
	// true [] true
	// president: the leader of a trick cannot pass (0:pass), P7; to act: 0
	// [0:played=3d]
	// [1:passed]
	// [2:passed 0:trick_ended>0]
	// seat 0 leads
}

func ExampleState_View() {
	match, err := president.ParseState("president/1 3x1+last 1:playing 4c9cRc/10dAd/6h7h " +
		"3c3d3h3s4d4h4s5c5d5h5s6c6d6s7c/7d7s8c8d8h8s9d9h9s10c10h10sVcVdVh/VsDcDdDhDsRdRhRsAcAhAs2c2d2h2s - 0 - n - - 0/0/0 -")
	if err != nil {
		log.Fatal(err)
	}
	if match, err = match.Next(president.Play(0, cards.SetOf(cards.CardOf(cards.Nine, cards.Clubs)))); err != nil {
		log.Fatal(err)
	}

	// Seat 1 sees its own hand, the cards played, and the size of each other hand.
	view := match.View(1)
	top, owner := view.Top()
	fmt.Println("my hand", view.Hand(), "- to beat", top, "of seat", owner)
	fmt.Println("seat 0 has", view.Count(0), "cards, seat 2 has", view.Count(2), "- of", view.Unseen())
	for action := range view.Legal() {
		fmt.Println("I may", action)
	}

	// Nobody else sees that hand.
	spectator := match.View(cards.Spectator)
	fmt.Println("a spectator sees", spectator.Hand(), "and", spectator.Count(1), "cards")
	// Output:
	// my hand 10d Ad - to beat 9c of seat 0
	// seat 0 has 2 cards, seat 2 has 2 - of 4c 6h 7h Rc
	// I may 1:play=10d
	// I may 1:play=Ad
	// I may 1:pass
	// a spectator sees - and 2 cards
}

// Deal the next round fairly, from any random source.
func ExampleState_Shuffled() {
	match, err := president.New(president.Default(5))
	if err != nil {
		log.Fatal(err)
	}
	random := rand.New(rand.NewPCG(7, 7)) // to deal to people, use an unpredictable source such as rand.IntN
	for _, action := range match.Shuffled(random.IntN) {
		fmt.Println(action.By(), "deals", action)
		if match, err = match.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(match.Phase(), "by seat", match.Turn())
	// Output:
	// chance deals 0:deal=3d4h5d6s7c9sVhDhRhAdAs
	// chance deals 1:deal=3s4c5h6c8c8h10d10h10sAcAh
	// chance deals 2:deal=3h4d7d8s9dVdVsDcRs2h
	// chance deals 3:deal=6d7h8d9h10cVcDsRcRd2c
	// chance deals 4:deal=3c4s5c5s6h7s9cDd2d2s
	// playing by seat 0
}

// Sample determinizations of a view to estimate how often the next player can follow each play.
func ExampleView_Sample() {
	match, err := president.ParseState("president/1 3x1+last 1:playing 4c9cRc/10dAd/6h7h " +
		"3c3d3h3s4d4h4s5c5d5h5s6c6d6s7c/7d7s8c8d8h8s9d9h9s10c10h10sVcVdVh/VsDcDdDhDsRdRhRsAcAhAs2c2d2h2s - 0 - n - - 0/0/0 -")
	if err != nil {
		log.Fatal(err)
	}
	view := match.View(match.Turn())

	pick := rand.New(rand.NewPCG(1, 2)).IntN
	const samples = 100_000
	followed := map[president.Action]int{}
	for range samples {
		sample := view.Sample(pick)
		for action := range view.Legal() {
			next, err := sample.Next(action)
			if err != nil {
				log.Fatal(err)
			}
			if top, _ := next.Top(); top != 0 && len(next.AppendDistinct(nil, next.Turn())) > 1 { // more than a pass
				followed[action]++
			}
		}
	}
	for action := range view.Legal() {
		fmt.Printf("after %v, the next player can follow in %.0f%% of the samples\n", action, 100*float64(followed[action])/samples)
	}
	// Output:
	// after 0:play=4c, the next player can follow in 100% of the samples
	// after 0:play=9c, the next player can follow in 83% of the samples
	// after 0:play=Rc, the next player can follow in 50% of the samples
}

// The rules and the actions are enough to reconstruct a match.
func ExampleRecord_Replay() {
	record := president.Record{
		Tags:  president.Tags{Players: []string{"Ann", "Bo", "Cy"}},
		Rules: president.Default(3),
	}
	match, err := president.New(record.Rules)
	if err != nil {
		log.Fatal(err)
	}
	record.Actions = match.Shuffled(nil) // the same hands every time
	record.Actions = append(record.Actions,
		president.Play(0, cards.SetOf(cards.CardOf(cards.Three, cards.Diamonds))),
		president.Pass(1),
		president.Pass(1), // but it is seat 2's turn
	)
	for step, err := range record.Replay() {
		if err != nil {
			fmt.Println(err)
			break
		}
		fmt.Println(step.Index, step.Events)
	}

	// The record, redacted for seat 1.
	transcript, _ := record.For(1) // it ends before an illegal action, which was reported above
	fmt.Println(transcript.Observations)
	// Output:
	// 0 [0:dealt(18)]
	// 1 [1:dealt(17)]
	// 2 [2:dealt(17) 0:began=1]
	// 3 [0:played=3d]
	// 4 [1:passed]
	// action 5: president: that seat has passed in this trick (1:pass), P9; to act: 2
	// [0:dealt(18) 1:dealt=7s8c8d8h8s9c9d9h9s10c10d10h10sVcVdVhVs 2:dealt(17) 0:began=1 0:played=3d 1:passed]
}

func ExampleParseState() {
	const played = "3c3d3h3s4d4h4s5c5d5h5s6c6d6s7c/7d7s8c8d8h8s9d9h9s10c10h10sVcVdVh/VsDcDdDhDsRdRhRsAcAhAs2c2d2h2s"
	match, err := president.ParseState("president/1 3x1+last 1:playing 4c9cRc/10dAd/6h7h " + played + " - 0 - n - - 0/0/0 -")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(match.Hand(0), "-", match.Hand(1), "-", match.Hand(2), "- to act:", match.Pending())

	// Positions that violate the invariants of [State.Validate] are rejected. This one lacks two cards.
	_, err = president.ParseState("president/1 3x1+last 1:playing 4c/10dAd/6h7h " + played + " - 0 - n - - 0/0/0 -")
	fmt.Println(err)
	// Output:
	// 4c 9c Rc - 10d Ad - 6h 7h - to act: 0
	// line 1, column 1: invalid state: a seat's held and played cards do not add up to its deal (P3) (impossible_state)
}

// From the second round on, the lowest-placed seats give their best cards to the highest-placed, who return cards of
// their choice.
func Example_rounds() {
	rules := president.Default(4)
	rules.Rounds = 3
	match, err := president.New(rules)
	if err != nil {
		log.Fatal(err)
	}
	random := rand.New(rand.NewPCG(3, 4)) // to deal to people, use an unpredictable source such as rand.IntN
	for match.Phase() != president.Over {
		var action president.Action
		seat := match.Pending().First()
		switch match.Phase() {
		case president.Dealing:
			action = match.Shuffled(random.IntN)[0]
		case president.Returning: // in either order; this example returns the lowest cards
			action = match.View(seat).AppendDistinct(nil)[0]
		default:
			choices := match.View(seat).AppendDistinct(nil)
			action = choices[random.IntN(len(choices))]
		}
		next, events, err := match.Apply(action)
		if err != nil {
			log.Fatal(err)
		}
		for _, event := range events {
			switch event.Kind() {
			case president.Gave, president.Returned:
				fmt.Println(event.For(event.To()), "- the others see", event.For(cards.Spectator))
			case president.Began, president.RoundEnded:
				fmt.Println(event.For(cards.Spectator))
			}
		}
		match = next
	}
	result, _ := match.Result()
	for seat := range cards.Seat(result.Players) {
		fmt.Println(seat, result.Role(seat), "-", result.Points[seat], "points, standing", result.Standing(seat))
	}
	// Output:
	// 0:began=1
	// round_ended=1032
	// 2:gave=Ad2s>1 - the others see 2:gave(2)>1
	// 3:gave=2h>0 - the others see 3:gave(1)>0
	// 0:returned=4c>3 - the others see 0:returned(1)>3
	// 1:returned=3d3s>2 - the others see 1:returned(2)>2
	// 2:began=2
	// round_ended=1203
	// 3:gave=RsAd>1 - the others see 3:gave(2)>1
	// 0:gave=2c>2 - the others see 0:gave(1)>2
	// 1:returned=4c5h>3 - the others see 1:returned(2)>3
	// 2:returned=3h>0 - the others see 2:returned(1)>0
	// 3:began=3
	// round_ended=1023
	// 0 vice-president - 8 points, standing 2
	// 1 president - 12 points, standing 1
	// 2 vice-ass - 6 points, standing 3
	// 3 ass - 4 points, standing 4
}

// A Reason is an error with a readable message, a stable code for programs and translations, and the violated clause.
func ExampleReason() {
	match, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	err = match.Check(president.Pass(0))

	var reason president.Reason
	if errors.As(err, &reason) {
		fmt.Println(reason)
		fmt.Println(reason.Code(), reason.Clause())
	}
	fmt.Println(errors.Is(err, president.ErrDealing))
	// Output:
	// president: the chance seat must deal all hands first
	// still_dealing P3
	// true
}
