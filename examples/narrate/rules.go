package narrate

// RuleText is one rule of a game, worded for players and for the options in force. [Language.PresidentRules] and
// [Language.Core7Rules] list the topics.
type RuleText struct {
	Topic  string // a stable key, the same in every language, as in "follow"
	Clause string // the clauses that state the rule in full, separated by spaces, as in "P8 H3"
	Text   string // one or two short sentences, for a help screen or a tip; the wording may change between releases
}
