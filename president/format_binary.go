package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/compact"
)

// AppendBinary appends the record to dst in the binary form of package [compact]. Like the text, it contains every
// hidden card. It accepts the same records as [Record.AppendText], including those with illegal actions.
func (r Record) AppendBinary(dst []byte) ([]byte, error) {
	if err := r.checkEncodable(); err != nil {
		return dst, err
	}
	h := compact.Header{Rules: r.Rules.String(), Tags: r.Tags, Comments: r.Comments}
	if r.Start != (State{}) {
		h.Start = r.Start.Notation()
	}
	start, _ := r.start() // checked by checkEncodable
	return binaryCodec().Append(dst, h, start, r.Actions), nil
}

// MarshalBinary returns the record in the binary form, for links and bulk storage. See [Record.AppendBinary].
func (r Record) MarshalBinary() ([]byte, error) { return r.AppendBinary(nil) }

// UnmarshalBinary reads a record in the binary form or as text. It detects truncated or corrupt binary data, but does
// not check whether the actions are legal: see [Record.Replay]. On failure it returns a *[ParseError] and leaves r
// unchanged.
func (r *Record) UnmarshalBinary(data []byte) error {
	if compact.GameOf(data) == "" {
		return r.UnmarshalText(data) // encoders that prefer this method may have stored the text
	}
	var parsed Record
	h, actions, err := binaryCodec().Parse(data, parsed.parseHeader)
	if err == nil {
		parsed.Tags = h.Tags
		parsed.Actions = actions
		parsed.Comments = h.Comments
		*r = parsed
	}
	return err
}

// parseHeader sets the rules and the start position.
func (r *Record) parseHeader(h compact.Header) (start State, seats, maxActions int, err error) {
	if r.Rules, err = ParseRules(h.Rules); err == nil && h.Start != "" {
		err = r.parseStart(h.Start)
	}
	if err == nil {
		start, err = r.start()
	}
	return start, r.Rules.Players, r.Rules.MaxActions(), err
}

func binaryCodec() compact.Codec[State, Action] {
	return compact.Codec[State, Action]{
		Game: gameName, Revisions: revisions, ParseAction: ParseAction,
		RevisionOf: func(s State) string { return s.Rules().Revision() },
		Undealt: func(s State) (cards.Set, int) {
			switch {
			case s.phase != Dealing:
				return 0, 0
			case s.dealt == 0: // the locations are still those of the previous round
				return cards.Deck, s.Rules().HandSize(0)
			}
			return s.locations.undealt(), s.Rules().HandSize(cards.Seat(s.dealt))
		},
		Deal: func(s State, hand cards.Set) Action { return Deal(cards.Seat(s.dealt), hand) },
		Hand: Action.Cards,
	}
}
