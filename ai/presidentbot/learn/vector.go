package main

import "math"

// vector is one row of weights or one layer of activations.
type vector [64]float32

// term is a nonzero input: the row of weights that it selects, and its value.
type term struct {
	row   int32
	value float32
}

// kernels are the inner loops. The explicit conversions forbid fused multiply-add, so that all versions round alike.
type kernels struct {
	// gather sets dst to base plus the weighted rows.
	gather func(dst, base *vector, rows []vector, terms []term)
	// scatter adds a multiple of src to each row.
	scatter func(rows []vector, terms []term, src *vector)
	// gate sets dst to scale*src where mask is positive, and to zero elsewhere.
	gate func(dst, mask, src *vector, scale float32)
	dot  func(a, b *vector) float32
	// adam updates a row from the gradients of the two workers, and clears them.
	adam func(weights, mean, square, a, b *vector, rate, keep float32)
}

// Adam's parameters. The rates are the weights of a new gradient in the moving averages.
const meanRate, squareRate, epsilon = 0.1, 0.002, 1e-6

var portable = kernels{
	gather: func(dst, base *vector, rows []vector, terms []term) {
		for i := 0; i < len(dst); i += 4 {
			a, b, c, d := base[i], base[i+1], base[i+2], base[i+3]
			for _, t := range terms {
				row := (*[4]float32)(rows[t.row][i:])
				a, b = a+float32(t.value*row[0]), b+float32(t.value*row[1])
				c, d = c+float32(t.value*row[2]), d+float32(t.value*row[3])
			}
			dst[i], dst[i+1], dst[i+2], dst[i+3] = a, b, c, d
		}
	},
	scatter: func(rows []vector, terms []term, src *vector) {
		for _, t := range terms {
			row := &rows[t.row]
			for i, x := range src {
				row[i] += float32(t.value * x)
			}
		}
	},
	gate: func(dst, mask, src *vector, scale float32) {
		for i, x := range src {
			x *= scale
			if mask[i] <= 0 {
				x = 0
			}
			dst[i] = x
		}
	},
	dot: func(a, b *vector) float32 {
		var lanes [8]float32
		for i := range a {
			lanes[i%8] += float32(a[i] * b[i])
		}
		return sum(&lanes)
	},
	adam: func(weights, mean, square, a, b *vector, rate, keep float32) {
		for i := range weights {
			g := a[i] + b[i] + tiny
			mean[i] += float32(meanRate * (g - mean[i]))
			square[i] += float32(squareRate * (float32(g*g) - square[i]))
			weights[i] = float32(keep*weights[i]) + float32(rate*mean[i])/(float32(math.Sqrt(float64(square[i])))+epsilon)
		}
		*a, *b = vector{}, vector{}
	},
}

// tiny keeps the averages of unused weights from decaying into subnormal numbers, which are slow.
const tiny = 1e-15

func sum(x *[8]float32) float32 {
	return (x[0] + x[1]) + (x[2] + x[3]) + ((x[4] + x[5]) + (x[6] + x[7]))
}
