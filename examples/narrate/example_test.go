package narrate_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// Narrate the public observations of two moves of President. The moves assume this deal and no house rules.
func ExampleLanguage_President() {
	match, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	for _, action := range match.Shuffled(nil) { // the same hands every time: seat 0 leads, and has all the fours
		if match, err = match.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	four := match.Hand(0).OfRank(cards.Four)
	for _, action := range []president.Action{president.Play(0, four), president.Pass(1)} {
		next, events, err := match.Apply(action)
		if err != nil {
			log.Fatal(err)
		}
		for _, event := range events {
			for _, language := range narrate.Languages() {
				fmt.Println(language.President(event.For(cards.Spectator), "Ann", "Bo", "Cy"))
			}
		}
		match = next
	}
	// Output:
	// Ann plays 4♣ 4♦ 4♥ 4♠.
	// Ann ลง 4♣ 4♦ 4♥ 4♠
	// Ann's four of a kind is a revolution: 2 is now lowest, 3 highest.
	// โฟร์การ์ดของ Ann คือการปฏิวัติ: จากนี้ 2 ต่ำสุดและ 3 สูงสุด
	// Bo passes.
	// Bo ผ่าน
}

// Explain a rejected action in the player's language.
func ExampleLanguage_Core7Reason() {
	for _, language := range narrate.Languages() {
		fmt.Println(language.Core7Reason(core7.ErrLocked))
	}
	// Output:
	// You have already locked a card and cannot change it.
	// ล็อกการ์ดไปแล้ว เปลี่ยนไม่ได้
}
