package sim

import _ "embed"

// Policy is a network with one hidden layer, as blocks of Hidden units whose outputs add up.
type Policy []Net

// The weights file contains the blocks of Strong, then the block of Fast. A block is Width rows of Hidden int8 values,
// then Tables rows of Hidden little-endian int16 values.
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
func Decode(data string) (strong, fast Policy) {
	blocks := make(Policy, StrongBlocks+1)
	for b := range blocks {
		blocks[b], data = decodeBlock(data, 1)
	}
	return blocks[:StrongBlocks], blocks[StrongBlocks:]
}

// decodeBlock reads a block whose first-layer weights have size bytes each.
func decodeBlock(data string, size int) (n Net, rest string) {
	for i := range n.In {
		var row [Hidden]int16
		for j := range row {
			row[j], data = readInt(data, size)
		}
		n.In[i] = Pack(row)
	}
	for i := range Tables * Hidden {
		n.Out[i/Hidden][i%Hidden], data = readInt(data, 2)
	}
	return n, data
}

// readInt reads a signed little-endian integer of one or two bytes.
func readInt(data string, size int) (value int16, rest string) {
	if size == 1 {
		return int16(int8(data[0])), data[1:]
	}
	return int16(data[0]) | int16(data[1])<<8, data[2:]
}

// Scores holds one score for each move of a decision. Only their differences matter.
type Scores = [len(Moves{})]int

// Score scores the acting seat's moves, without reading other hands.
func (p Policy) Score(r *Round, moves []Move, scores *Scores) {
	var s Encoder
	s.InitForPolicy(r)
	before := p.hidden(&s)
	for i, m := range moves {
		if s.Flips(m) && r.Size[r.Turn] > 4 { // a last set counts in the order in which it is played (H5)
			flipped := s.Flipped()
			scores[i] = p.score(&flipped, Move{14 - m.Rank, 4}, new(p.hidden(&flipped)))
		} else {
			scores[i] = p.score(&s, m, &before)
		}
	}
}

func (p Policy) hidden(s *Encoder) (sums [StrongBlocks]Lanes) {
	for b := range p {
		sums[b] = p[b].add(Lanes{}, s.Features())
	}
	return sums
}

func (p Policy) score(s *Encoder, m Move, before *[StrongBlocks]Lanes) (score int) {
	var c Change
	if s.Change(m, &c); c.Certain != 0 {
		return c.Certain
	}
	for b := range p {
		n := &p[b]
		score += n.output(n.add(n.sub(before[b], c.Removed()), c.Added()), s.Table)
	}
	return score
}

// Play returns the move with the best score.
func (p Policy) Play(r *Round) Move {
	var list Moves
	n := r.List(&list)
	if n == 1 {
		return list[0]
	}
	var scores Scores
	p.Score(r, list[:n], &scores)
	return list[best(scores[:n])]
}

// best returns the index of the first highest score.
func best(scores []int) (index int) {
	for i, score := range scores {
		if score > scores[index] {
			index = i
		}
	}
	return index
}
