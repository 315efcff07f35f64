//go:build goexperiment.simd && amd64

package main

import (
	"simd/archsimd"
	"unsafe"
)

var kernel = func() kernels {
	if !archsimd.X86.AVX2() {
		return portable
	}
	return kernels{gatherAVX, scatterAVX, gateAVX, dotAVX, adamAVX}
}()

// registers reinterprets v, because archsimd's loads and stores have different names in Go 1.26 and 1.27.
func (v *vector) registers() *[8]archsimd.Float32x8 {
	return (*[8]archsimd.Float32x8)(unsafe.Pointer(v))
}

func (v *vector) load(i int) archsimd.Float32x8     { return v.registers()[i] }
func (v *vector) store(i int, x archsimd.Float32x8) { v.registers()[i] = x }

func gatherAVX(dst, base *vector, rows []vector, terms []term) {
	a, b, c, d := base.load(0), base.load(1), base.load(2), base.load(3)
	e, f, g, h := base.load(4), base.load(5), base.load(6), base.load(7)
	for _, t := range terms {
		r, x := &rows[t.row], archsimd.BroadcastFloat32x8(t.value)
		a, b, c, d = a.Add(x.Mul(r.load(0))), b.Add(x.Mul(r.load(1))), c.Add(x.Mul(r.load(2))), d.Add(x.Mul(r.load(3)))
		e, f, g, h = e.Add(x.Mul(r.load(4))), f.Add(x.Mul(r.load(5))), g.Add(x.Mul(r.load(6))), h.Add(x.Mul(r.load(7)))
	}
	dst.store(0, a)
	dst.store(1, b)
	dst.store(2, c)
	dst.store(3, d)
	dst.store(4, e)
	dst.store(5, f)
	dst.store(6, g)
	dst.store(7, h)
	archsimd.ClearAVXUpperBits()
}

func scatterAVX(rows []vector, terms []term, src *vector) {
	a, b, c, d := src.load(0), src.load(1), src.load(2), src.load(3)
	e, f, g, h := src.load(4), src.load(5), src.load(6), src.load(7)
	for _, t := range terms {
		r, x := &rows[t.row], archsimd.BroadcastFloat32x8(t.value)
		r.store(0, x.Mul(a).Add(r.load(0)))
		r.store(1, x.Mul(b).Add(r.load(1)))
		r.store(2, x.Mul(c).Add(r.load(2)))
		r.store(3, x.Mul(d).Add(r.load(3)))
		r.store(4, x.Mul(e).Add(r.load(4)))
		r.store(5, x.Mul(f).Add(r.load(5)))
		r.store(6, x.Mul(g).Add(r.load(6)))
		r.store(7, x.Mul(h).Add(r.load(7)))
	}
	archsimd.ClearAVXUpperBits()
}

func gateAVX(dst, mask, src *vector, scale float32) {
	var zero archsimd.Float32x8
	x := archsimd.BroadcastFloat32x8(scale)
	for i := range 8 {
		dst.store(i, x.Mul(src.load(i)).Masked(mask.load(i).Greater(zero)))
	}
	archsimd.ClearAVXUpperBits()
}

func dotAVX(a, b *vector) float32 {
	var lanes [8]float32
	var total archsimd.Float32x8
	for i := range 8 {
		total = total.Add(a.load(i).Mul(b.load(i)))
	}
	*(*archsimd.Float32x8)(unsafe.Pointer(&lanes)) = total
	archsimd.ClearAVXUpperBits()
	return sum(&lanes)
}

func adamAVX(weights, mean, square, a, b *vector, rate, keep float32) {
	all := archsimd.BroadcastFloat32x8
	for i := range 8 {
		g := a.load(i).Add(b.load(i)).Add(all(tiny))
		m, s := mean.load(i), square.load(i)
		m, s = m.Add(all(meanRate).Mul(g.Sub(m))), s.Add(all(squareRate).Mul(g.Mul(g).Sub(s)))
		weights.store(i, all(keep).Mul(weights.load(i)).Add(all(rate).Mul(m).Div(s.Sqrt().Add(all(epsilon)))))
		mean.store(i, m)
		square.store(i, s)
	}
	archsimd.ClearAVXUpperBits()
	*a, *b = vector{}, vector{}
}
