package gametest_test

import (
	"encoding"
	"encoding/binary"
	"encoding/hex"
	"hash/crc32"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

func binaryOf(t *testing.T, record encoding.BinaryMarshaler) string {
	data, err := record.MarshalBinary()
	require.NoError(t, err)
	return hex.EncodeToString(data)
}

// literal encodes a string of the binary form without the dictionary.
func literal(text string) string {
	return string(binary.AppendUvarint(nil, uint64(16+len(text)))) + text
}

// withChecksum returns the hexadecimal digits of body and its checksum.
func withChecksum(body string) string {
	return hex.EncodeToString(binary.LittleEndian.AppendUint32([]byte(body), crc32.ChecksumIEEE([]byte(body))))
}

// binary adds inputs that the encoder does not write. over is a final position.
func (c *loadCases) binary(over string) {
	head := "\xf8" + literal(c.game) + "\x01" + literal(c.revision) + literal(c.rules.String())
	const noActions = "\x00\x00" // the count and the choices
	empty := head + "\x00" + noActions
	good := withChecksum(empty)
	c.add(cards.CodeSyntax, "truncated", "The checksum detects a missing byte.", "binary", good[:len(good)-2])
	c.add(cards.CodeSyntax, "appended byte", "The checksum must come last.", "binary", good+"00")
	c.add(cards.CodeSyntax, "flipped bit", "The checksum detects it.", "binary", good[:2*len(head)]+"01"+good[2*len(head)+2:])
	for _, v := range []struct {
		want            cards.Code
		name, why, body string
	}{
		{parses, "literal strings", "A string of the dictionary may be spelled out.", empty},
		{parses, "padded number", "A number need not be minimal.", head + "\x80\x00" + noActions},
		{cards.CodeRange, "overlong number", "A number has at most five bytes.", head + "\x80\x80\x80\x80\x80\x00" + noActions},
		{cards.CodeVersion, "another game", "The record names its game.", strings.Replace(empty, literal(c.game), literal("chess"), 1)},
		{cards.CodeVersion, "later version", "Only version 1 is known.", strings.Replace(empty, "\x01", "\x02", 1)},
		{cards.CodeVersion, "later revision", "The rules may differ.", strings.Replace(empty, c.revision, "9.0.0", 1)},
		{cards.CodeRange, "unknown section", "Bit 512 has no meaning.", head + "\x80\x04" + noActions},
		{cards.CodeEnd, "short string", "The date extends into the checksum.", head + "\x04\x14" + noActions},
		{cards.CodeRange, "oversized string", "Its length is 1 MiB and one byte.", head + "\x04\x91\x80\x40" + noActions},
		{cards.CodeSyntax, "invalid UTF-8", "Strings are text.", head + "\x04\x11\xff\x00" + noActions},
		{cards.CodeRange, "termination by an absent seat", "Tags are validated.", head + "\x10\x0b\x09" + noActions},
		{cards.CodeRange, "early end with a seat", "Its seat must be 0.", head + "\x10\x0e\x01" + noActions},
		{cards.CodeRange, "cancellation with a seat", "Its seat must be 0.", head + "\x10" + literal("canceled") + "\x01" + noActions},
		{cards.CodeState, "finished and terminated", "They exclude each other.", head + "\x11\x0b\x00" + noActions},
		{cards.CodeRange, "comment on an absent action", "Comments are validated.", head + "\x80\x01\x01\x00\x11a" + noActions},
		{cards.CodeRange, "too many actions", "The limit is the same in every format.", head + "\x00\xff\x7f\x00"},
		{cards.CodeSyntax, "missing choices", "Even no actions take one byte.", head + "\x00\x00"},
		{cards.CodeSyntax, "unused choices", "Every byte must be needed.", empty + "\x00"},
		{cards.CodeSyntax, "choice beyond the total", "It is in no interval.", head + "\x00\x01\xff\xff\xff\xff"},
		{cards.CodeSyntax, "choice after the end", "No action is legal.", head + "\x40" + literal(over) + "\x01\x00"},
	} {
		c.add(v.want, v.name, v.why, "binary", withChecksum(v.body))
	}
}
