package sim

// Policy chooses moves with a network that has one hidden layer.
type Policy struct {
	blocks []Net // parts of the layer, of Hidden units each, whose outputs add up
	full   bool  // it uses the features that the Baseline lacks
}

// Scores holds one score for each move of a decision. Only their differences matter.
type Scores = [len(Moves{})]int

// hiddenLayer contains the sums of a Policy's hidden units, by block.
type hiddenLayer [StrongBlocks]Lanes

// Play returns the move with the best score.
func (p *Policy) Play(r *Round) Move {
	var list Moves
	moves := list[:r.List(&list)]
	if len(moves) == 1 {
		return moves[0]
	}
	var scores Scores
	p.Score(r, moves, &scores)
	return moves[best(scores[:len(moves)])]
}

// Score scores the acting seat's moves, without reading other hands.
func (p *Policy) Score(r *Round, moves []Move, scores *Scores) {
	var enc Encoder
	enc.init(r, p.full)
	before := p.hidden(&enc)
	for i, m := range moves {
		if enc.Flips(m) {
			scores[i] = p.scoreAlone(new(enc.Flipped()), m.Flip())
		} else {
			scores[i] = p.score(&enc, m, &before)
		}
	}
}

// hidden returns the hidden layer of the position before the move.
func (p *Policy) hidden(enc *Encoder) (sums hiddenLayer) {
	for b := range p.blocks {
		sums[b] = p.blocks[b].add(Lanes{}, enc.Features())
	}
	return sums
}

// score returns the score of a move. It updates the hidden layer of the position, which is faster than computing a new one.
func (p *Policy) score(enc *Encoder, m Move, before *hiddenLayer) (score int) {
	var c Change
	enc.Change(m, &c)
	if c.Override != 0 {
		return c.Override
	}
	removed, added := c.Removed(), c.Added()
	for b := range p.blocks {
		net := &p.blocks[b]
		after := net.add(net.sub(before[b], removed), added)
		score += net.output(after, enc.Kind)
	}
	return score
}

// scoreAlone is like score, for a position in which no other move is scored.
func (p *Policy) scoreAlone(enc *Encoder, m Move) int { return p.score(enc, m, new(p.hidden(enc))) }

// best returns the index of the first highest score.
func best(scores []int) (index int) {
	for i, score := range scores {
		if score > scores[index] {
			index = i
		}
	}
	return index
}
