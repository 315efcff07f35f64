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
// its arguments in parentheses.
type Words struct {
	Short [core7.NumColors + 1]string // abbreviated color names
	Kinds map[string]string           // the names of seat kinds: each level, and "person"
	Sizes string                      // the terminal is too small (required columns and lines, actual columns and lines)

	// The table.
	Round, RoundOf       string // the current round (number), and with the match length (number, total)
	Wins                 string // label of CORE7's Round Wins
	Card1, CardN         string // a card count, singular and plural (number)
	Locked, LockedCard   string // a player has locked a hidden card, or a visible one (color)
	Chosen               string // a player has chosen a CORE7 hand
	Played, Discarded    string // labels of the moves played and the cards discarded
	Hand, Empty          string // label of a hand; placeholder for an empty hand
	Tie                  string // legend of the color cycle
	Low, High, Reversed  string // the two ends of the rank order; the notice of a revolution
	OnTable, By, NoTrick string // label of the set to beat; its owner (name); placeholder if there is no set
	Passed, Skipped      string // a player's status in the trick
	Points               string // a player's score (points)
	Place                string // a player's finishing place (number)

	// Playing.
	YourTurn, Wait, Over  string // status lines; Wait names the player to act (name)
	Restored              string // the record starts from a saved position
	Comment               string // a comment in a record (action number, text)
	Choose, Lock, Discard string // CORE7 prompts
	ChooseN               string // progress in choosing a hand (number of cards so far)
	Return                string // prompt for the exchange (number of cards, recipient)
	RoundOver             string
	MustPass              string
	EnterDoes             string // the action that Enter would submit (one of the Do texts)
	Refused               string // the reason for rejecting an action (sentence, clause)
	DoPass                string // action label
	DoPlay, DoReturn      string // action labels (cards)
	DoLock, DoDiscard     string // action labels (color)
	DoChoose              string // action label (hand)
	Clause                string // the rule that explains a step (clause, rule text)

	// Hints and review of earlier steps.
	Thinking           string // a hint is being computed
	HintPresident      string // title of a President hint
	HintCore7          string // title of a CORE7 hint
	HintEasy, HintHard string // column headings: expected value against a random opponent, and against Hard
	Step               string // position in watch and replay (step, total)
	Jump               string // prompt for a round number (the text typed so far)
	HintNone           string // no hint is available
	Back               string // position in the history during play (step, total)
	Speed              string // playback speed (duration of a step)
	Paused             string
	Open, Spect        string // viewpoint labels: all hands shown; spectator
	Eyes               string // viewpoint label of a player (name)
	Interrupted        string // the match stopped before its end

	// Key bars, as alternating keys and descriptions.
	KeysPresident, KeysReturn, KeysCore7, KeysChoose, KeysBack, KeysWatch, KeysReplay, KeysHelp, KeysOver, KeysWait []string

	// Help.
	HelpTitle  string
	HelpKeys   [][2]string // pairs of keys and their description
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
	Resume    string // asks whether to resume a saved match (file, round)
	SetAside  string // the earlier save file was renamed (new name)
	Taken     string // the save file is in use (file, alternative file)
	Saved     string // an unfinished match was saved (file)
	Finished  string // a finished match was saved (file)
	YesNo     string // the keys that answer Resume
	PlainHelp string // instructions for line mode, which is used without a terminal
	PlainPick string // input prompt in line mode
	PlainMany string // replaces the list of CORE7 hands in line mode (number of hands, an example)

	// League and analyse.
	Deals      string // title of the league table (deals, matches)
	Shuffled   string // the seating was shuffled for each deal
	Mean       string // column heading: mean points per match
	Speedline  string // column heading: decisions per second
	Before     string // title of the head-to-head table
	Partly     string // the league was interrupted (deals played, total)
	RoundShort string // column heading: round number
	Decisions  string // column heading: number of decisions
	Cost       string // column heading: expected value lost
	Best       string // column heading: Expert's choice
	Agreed     string // column heading: number of decisions that match Expert's
	Worst      string // column heading: costliest mistake
	PerMove    string // column heading: mean cost per decision
	MeansP     string // legend of a President analysis
	MeansC     string // legend of a CORE7 analysis (level of the assumed opponent)

	HintMore    string // ends a truncated hint (number of omitted choices)
	ResumeFlags string // follows Resume (the flags that a resumed match ignores)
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
