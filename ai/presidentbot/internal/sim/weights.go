package sim

import _ "embed"

// The weights file contains the blocks of Strong, then the block of Fast. A block is a row of Hidden int8 values for each
// feature, then Kinds rows of Hidden little-endian int16 values.
//
//go:embed weights.bin
var weights string

const (
	// StrongBlocks is the size of Strong.
	StrongBlocks = 4
	// Logit is the difference between the scores of two moves if training chose one e times as often as the other.
	Logit = 25
	// OutputScale is the fixed-point factor of the output weights.
	OutputScale = Logit << shift
)

// Strong is Hard's policy. Fast imitates it with a quarter of the units, and is Expert's model of a Hard opponent.
var Strong, Fast = Decode(weights)

// Decode parses a weights file.
func Decode(data string) (strong, fast *Policy) {
	blocks := make([]Net, StrongBlocks+1)
	size := len(data) / len(blocks)
	for b := range blocks {
		blocks[b] = decodeBlock(data[b*size:][:size], 1)
	}
	return &Policy{blocks: blocks[:StrongBlocks], full: true}, &Policy{blocks: blocks[StrongBlocks:], full: true}
}

// decodeBlock reads a block whose first-layer weights have weightSize bytes each. The block may be older than the last
// features, whose weights are then zero: the trainer must be able to start before it has written theirs.
func decodeBlock(data string, weightSize int) (n Net) {
	const outputSize = 2
	outputsAt := len(data) - Kinds*Hidden*outputSize
	for feature := range min(outputsAt/(Hidden*weightSize), Width) {
		n.In[feature] = Pack(readRow(data, feature, weightSize))
	}
	for kind := range n.Out {
		n.Out[kind] = readRow(data[outputsAt:], kind, outputSize)
	}
	return n
}

// readRow reads a row of signed little-endian integers of one or two bytes.
func readRow(data string, index, size int) (row [Hidden]int16) {
	for i := range row {
		at := (index*Hidden + i) * size
		if size == 1 {
			row[i] = int16(int8(data[at]))
		} else {
			row[i] = int16(data[at]) | int16(data[at+1])<<8
		}
	}
	return row
}
