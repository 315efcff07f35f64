package sim

// Hidden is the number of hidden units of a Net.
const Hidden = 16

// Net is an integer neural network with one ReLU layer, which scores the position after a move. Each kind of position
// has its own output weights.
type Net struct {
	In  [Width]Lanes
	Out [Kinds][Hidden]int16
}

// Lanes holds a 16-bit value for each hidden unit, four per word. The values are packed as a sum (the first times 1,
// the next times 1<<16, and so on), so adding words adds each lane correctly even if some values are negative.
type Lanes struct{ A, B, C, D uint64 }

// Pack packs one value per hidden unit.
func Pack(list [Hidden]int16) Lanes {
	var words [Hidden / 4]uint64
	for i, x := range list {
		words[i/4] += uint64(int64(x)) << (i % 4 * 16)
	}
	return Lanes{words[0], words[1], words[2], words[3]}
}

// add adds the weights of features.
func (n *Net) add(l Lanes, features []Feature) Lanes {
	for _, f := range features {
		row := &n.In[f]
		l.A += row.A
		l.B += row.B
		l.C += row.C
		l.D += row.D
	}
	return l
}

// sub subtracts the weights of features.
func (n *Net) sub(l Lanes, features []Feature) Lanes {
	for _, f := range features {
		row := &n.In[f]
		l.A -= row.A
		l.B -= row.B
		l.C -= row.C
		l.D -= row.D
	}
	return l
}

// shift is the number of fractional bits in the output weights.
const shift = 10

// output computes the score from the hidden units, for a kind of position.
func (n *Net) output(l Lanes, kind int) int {
	out := &n.Out[kind]
	return (reluDot(l.A, (*[4]int16)(out[0:])) + reluDot(l.B, (*[4]int16)(out[4:])) +
		reluDot(l.C, (*[4]int16)(out[8:])) + reluDot(l.D, (*[4]int16)(out[12:]))) >> shift
}

// reluDot returns the weighted sum of a word's positive lanes. It is unrolled because a loop makes Hard 7% slower.
func reluDot(x uint64, out *[4]int16) int {
	const signs = 0x8000_8000_8000_8000
	x += signs // a lane's top bit is now set if it is not negative
	// keep is 0x7fff in those lanes and 0 in the negative ones, so it both removes the added bit and applies the ReLU.
	keep := ((x & signs) >> 15) * 0x7fff
	x &= keep
	return int(x&0x7fff)*int(out[0]) + int((x>>16)&0x7fff)*int(out[1]) + int((x>>32)&0x7fff)*int(out[2]) +
		int(x>>48)*int(out[3])
}
