// Package student provides the critical values of Student's t distribution, for 95% confidence intervals whose
// standard error is estimated from the sample.
package student

import "math"

// table contains the critical values for 1 to 10 degrees of freedom, where the series of Critical is least accurate.
var table = [...]float64{
	12.706204736, 4.302652730, 3.182446305, 2.776445105, 2.570581836,
	2.446911851, 2.364624252, 2.306004135, 2.262157163, 2.228138852,
}

// Critical returns the half-width of a 95% confidence interval in standard errors, for the mean of n independent
// values. It is infinite for fewer than two. The error is below 0.00001, and the result is the same on every machine.
func Critical(n int) float64 {
	degrees := n - 1
	switch {
	case n < 2:
		return math.Inf(1)
	case degrees <= len(table):
		return table[degrees-1]
	}
	// The Cornish-Fisher expansion around the normal quantile z (Abramowitz and Stegun, 26.7.5).
	const (
		z  = 1.959963984540054
		z2 = z * z
		g1 = z * (z2 + 1) / 4
		g2 = z * ((5*z2+16)*z2 + 3) / 96
		g3 = z * (((3*z2+19)*z2+17)*z2 - 15) / 384
		g4 = z * ((((79*z2+776)*z2+1482)*z2-1920)*z2 - 945) / 92160
	)
	v := float64(degrees)
	return z + (g1+(g2+(g3+g4/v)/v)/v)/v
}
