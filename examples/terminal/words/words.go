// Package words holds the terminal's interface text in English and Thai. Narration, rule text and the reasons for
// rejecting an action come from package narrate. The wording may change between releases.
package words

import (
	"strings"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
)

// Rule is a short summary of a rule, with the clauses that state it in full.
type Rule struct {
	Clauses string // as in "P8 P9"
	Text    string
}

// Words holds the interface text of one language. A string that contains % is a fmt format; the field's comment lists
// its arguments.
type Words struct {
	Short [core7.NumColors + 1]string // abbreviated color names
	Kinds map[string]string           // the names of seat kinds: each level, and "person"
	Sizes string                      // the terminal is too small: required columns and lines, actual columns and lines

	// The table.
	Round, RoundOf       string // number; number, total
	Wins                 string
	Card1, CardN         string // a number of cards
	Locked, LockedCard   string // the latter with a color
	Chosen               string
	Played, Discarded    string
	Hand, Empty          string
	Tie                  string // legend of the color cycle
	Low, High, Reversed  string
	OnTable, By, NoTrick string // By: name
	Passed, Skipped      string
	Points               string // number
	Place                string // number

	// Playing.
	YourTurn, Wait, Over  string // Wait: name
	Restored              string
	Comment               string // action number, text
	Choose, Lock, Discard string // CORE7 prompts
	ChooseN               string // number of cards chosen, out of seven
	Return                string // number of cards, recipient
	RoundOver             string
	MustPass              string
	EnterDoes             string // action in words
	Refused               string // sentence, clause
	DoPass                string
	DoPlay, DoReturn      string // cards
	DoLock, DoDiscard     string // color
	DoChoose              string // hand
	Clause                string // clause, rule

	// Hints and review of earlier steps.
	Thinking           string
	HintPresident      string
	HintCore7          string
	HintEasy, HintHard string
	Step               string // number, total
	Jump               string // the typed text
	HintNone           string
	Back               string // step, total
	Speed              string // duration
	Paused             string
	Open, Spect        string
	Eyes               string // name
	Interrupted        string

	// Key bars, as alternating keys and descriptions.
	KeysPresident, KeysReturn, KeysCore7, KeysChoose, KeysBack, KeysWatch, KeysReplay, KeysHelp, KeysOver, KeysWait []string

	// Help.
	HelpTitle  string
	HelpKeys   [][2]string
	RulesTitle string

	// RulesPresident summarizes the official rules for four players and two rounds.
	//
	// Deprecated: Use [narrate.Language.PresidentRules], which follows the rules in force.
	RulesPresident []Rule
	// RulesCore7 summarizes the default rules.
	//
	// Deprecated: Use [narrate.Language.Core7Rules], which follows the rules in force.
	RulesCore7 []Rule
	// Lead and Follow are President's prompts under the official rules.
	//
	// Deprecated: Use the topics "lead" and "follow" of [narrate.Language.PresidentRules].
	Lead, Follow string

	// Saving.
	Resume    string // file, round
	SetAside  string // file
	Taken     string // file, alternative file
	Saved     string // file
	Finished  string // file
	YesNo     string
	PlainHelp string
	PlainPick string
	PlainMany string // number of CORE7 hands, an example

	// League and analyse.
	Deals      string // deals, matches
	Shuffled   string
	Mean       string
	Speedline  string
	Before     string
	Partly     string // deals played, total
	RoundShort string
	Decisions  string
	Cost       string
	Best       string
	Agreed     string
	Worst      string
	PerMove    string
	MeansP     string
	MeansC     string // bot level

	HintMore    string // number of choices that do not fit
	ResumeFlags string // the flags that a resumed match ignores
}

// In returns the text for a language, or English if it is unknown. The result is shared and must not be modified.
func In(l narrate.Language) *Words {
	if l == narrate.Thai {
		return &thai
	}
	return &english
}

// Find returns the first rule that cites a clause, such as "P8", and whether there is one.
func Find(rules []Rule, clause string) (Rule, bool) {
	for _, r := range rules {
		for c := range strings.FieldsSeq(r.Clauses) {
			if c == clause {
				return r, true
			}
		}
	}
	return Rule{}, false
}
