package sim

import _ "embed"

// The baseline file contains one block as in the weights file, except that all its values are int16.
//
//go:embed baseline.bin
var baselineWeights string

// Baseline is a small network that chooses returns in the exchange. It is also a fixed opponent in training and
// measurement, so it must never change.
var Baseline, _ = decodeBlock(baselineWeights, 2)
