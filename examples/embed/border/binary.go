package border

// This file carries the binary form of a record in JSON strings, as base64url without padding.

import (
	"encoding"
	"encoding/base64"
	"strings"

	"github.com/cardverse/rules/cards/compact"
	"github.com/cardverse/rules/examples/match"
)

func encodeBinary(record match.Record) (string, error) {
	marshaler, ok := record.(encoding.BinaryMarshaler)
	if !ok {
		return "", missingCapabilityError("Record.MarshalBinary")
	}
	data, err := marshaler.MarshalBinary()
	return base64.RawURLEncoding.EncodeToString(data), err
}

// decodeBinary decodes text and reports whether the result begins like a binary record. Notation and JSON are never valid
// base64url, since they contain brackets or braces.
func decodeBinary(text string) ([]byte, bool) {
	data, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(strings.TrimSpace(text), "="))
	return data, err == nil && compact.GameOf(data) != ""
}
