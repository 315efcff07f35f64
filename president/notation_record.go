package president

import "github.com/cardverse/rules/cards/notation"

// Notation returns the record as text: lines of tags, an empty line, then a line for each action. It holds every hidden
// card, so it is for trusted code only. [ParseRecord] reads it back, unless MarshalText returns an error.
func (r Record) Notation() string { return string(r.AppendNotation(nil)) }

// AppendNotation appends the notation of the record to dst.
func (r Record) AppendNotation(dst []byte) []byte {
	start := ""
	if r.Start != (State{}) {
		start = r.Start.Notation()
	}
	return notation.AppendRecord(dst, notationVersion, Revision, r.Rules.String(), start, r.Tags, r.Actions, r.Comments)
}

// AppendText is like AppendNotation but returns an error if the result could not be parsed back.
func (r Record) AppendText(dst []byte) ([]byte, error) {
	if err := r.checkEncodable(); err != nil {
		return dst, err
	}
	return r.AppendNotation(dst), nil
}

// checkEncodable returns an error if the encoded record could not be decoded again.
func (r Record) checkEncodable() error {
	if _, err := r.start(); err != nil {
		return err
	}
	if limit := r.Rules.MaxActions(); len(r.Actions) > limit {
		return notation.TooMany(0, limit)
	}
	for _, a := range r.Actions {
		if _, err := a.AppendText(nil); err != nil {
			return err
		}
	}
	if err := r.Comments.Validate(len(r.Actions)); err != nil {
		return err
	}
	return r.Tags.Validate(r.Rules.Players)
}

// MarshalText returns the record in notation, for XML, YAML and database text columns.
func (r Record) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRecord].
func (r *Record) UnmarshalText(text []byte) error {
	return notation.UnmarshalText(r, text, ParseRecord)
}

// ParseRecord reads a record in notation: its tags in any order, then its actions separated by whitespace. It stops at
// the first error and rejects more than [Rules.MaxActions] actions. It does not check whether the actions are legal:
// see [Record.Replay]. The error is a *[ParseError].
func ParseRecord(text string) (Record, error) {
	return notation.Read(text, notation.Record, parseRecord)
}

func parseRecord(text string) (r Record, err error) {
	rules := func(text string) (seats, maxActions int, err error) {
		r.Rules, err = parseRules(text)
		return r.Rules.Players, r.Rules.MaxActions(), err
	}
	r.Tags, r.Actions, r.Comments, err = notation.ReadRecord(text, notationVersion, revisions, rules, r.parseStart, parseAction)
	return r, err
}

// parseStart sets the start position of a record whose rules are known.
func (r *Record) parseStart(text string) (err error) {
	if r.Start, err = ParseState(text); err == nil {
		_, err = r.start()
	}
	return err
}
