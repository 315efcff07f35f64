package ai

import (
	"encoding/xml"
	"errors"

	"github.com/cardverse/rules/cards"
)

// UnmarshalYAML returns an error if the data has a cause, since Err is an interface and cannot be restored.
func (e *BotError) UnmarshalYAML(decode func(any) error) error {
	var fields struct {
		Seat cards.Seat
		Err  *string
	}
	if err := decode(&fields); err != nil {
		return err
	}
	if fields.Err != nil {
		return errors.New("ai: cannot unmarshal the cause of a BotError")
	}
	*e = BotError{Seat: fields.Seat}
	return nil
}

// UnmarshalXML is like UnmarshalYAML.
func (e *BotError) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	return e.UnmarshalYAML(func(v any) error { return d.DecodeElement(v, &start) })
}
