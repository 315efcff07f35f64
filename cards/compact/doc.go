// Package compact implements the binary form of records. Applications use a game's Record.MarshalBinary and
// Record.UnmarshalBinary, and [GameOf] to choose the game. [Codec] is for authors of games.
//
// # Format
//
// A number is an unsigned LEB128 varint below 2^31. A string is a number n: below 16 it selects an entry of this list,
// and otherwise n-16 bytes of UTF-8 follow.
//
//	"" core7 president 1.0.0 1.1.0 RGB RBG 3x1+last 4x1+last 5x1+last 6x1+last resigned timeout abandoned early Seed
//
// A list is a number followed by that many elements. Version 1 of a record consists of:
//
//	marker    the byte 0xF8, which never occurs in UTF-8
//	game      string
//	version   number, 1
//	revision  string: the revision of the official rules
//	rules     string, in the game's notation
//	sections  number: a bit for each optional section, which follow in this order
//	  1       the match is finished; no data
//	  2       players: list of strings
//	  4       date and event: two strings
//	  8       custom tags: list of name and value strings
//	  16      termination: the cause as a string, the seat as a number
//	  32      prior counters: the number of observations, then a list of numbers of actions
//	  64      start position: string, in the game's notation
//	  128     comments: list of an action's index as a number and the text as a string
//	  256     the first illegal action and all after it: list of strings, in the game's notation
//	count     number of actions before the first illegal one
//	choices   those actions, range coded, up to the checksum
//	checksum  CRC-32 (IEEE) of all preceding bytes, little-endian
//
// Every version keeps the marker, game, version and checksum fields. The checksum detects accidents, not tampering.
//
// # Choices
//
// A choice is an interval [from, to) out of a total. A player's action is [i, i+1) out of n, where i is its index among
// the n legal actions of all pending seats, by ascending seat and then in the order of AppendLegal. A deal is a choice
// for each undealt card in ascending order: with k cards still to deal out of n remaining, [0, k) if the card is dealt
// and [k, n) if not.
//
// The encoder starts with low = 0 and width = 2^32. For each choice, it sets unit = floor(width/total), adds unit*from
// to low and sets width = unit*(to-from). Then, while width < 2^24, it multiplies low and width by 256. After m such
// multiplications in all, the output is ceil(low / 2^24) as m+1 big-endian bytes.
// The decoder pads them with zeros.
//
// A deal is one hand for the next seat, and all cards are undealt again at the start of each round. The limits and error
// codes of a decoder are in core7/testdata/conformance/extended/README.md.
package compact
