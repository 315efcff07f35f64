//go:build !(goexperiment.simd && amd64)

package main

var kernel = portable
