package main

import "math"

// standardErrors converts a mean difference over a number of deals to standard errors. width is the half-width of its
// 95% interval.
func standardErrors(mean, width float64, deals int) float64 {
	if mean == 0 || deals < 2 {
		return 0
	}
	return mean / width * criticalValue(deals)
}

// criticalValue returns the half-width of a 95% interval in standard errors. The arena does not export that factor,
// so this inverts confidence by bisection.
func criticalValue(deals int) float64 {
	low, high := 1.9, 13.0 // it is 12.7 for two deals, and falls toward 1.96
	for high-low > 1e-9 {
		middle := (low + high) / 2
		if confidence(middle, deals) < 0.975 {
			low = middle
		} else {
			high = middle
		}
	}
	return high
}

// maxDegrees limits the work of confidence. More degrees of freedom change its result by less than 0.00001.
const maxDegrees = 100_000

// confidence returns the one-sided confidence that a level is stronger than another, given its lead in standard errors
// over at least two deals. This is the distribution function of Student's t (Abramowitz and Stegun, 26.7.3 and 26.7.4).
func confidence(lead float64, deals int) float64 {
	degrees := min(deals-1, maxDegrees)
	angle := math.Atan(lead / math.Sqrt(float64(degrees)))
	sin, cos := math.Sincos(angle)
	sum, term := 0.0, 1.0
	for k := 2 + degrees%2; k <= degrees; k += 2 {
		sum += term
		term *= cos * cos * float64(k-1) / float64(k)
	}
	if degrees%2 == 0 {
		return 0.5 + sin*sum/2
	}
	return 0.5 + (angle+sin*cos*sum)/math.Pi
}
