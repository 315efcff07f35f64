package api

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

var (
	requestSeconds = promauto.NewHistogramVec(prometheus.HistogramOpts{
		Name: "cardverse_request_seconds", Help: "HTTP request latency by route, excluding event streams.",
		Buckets: []float64{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5},
	}, []string{"route"})
	errorResponses = promauto.NewCounterVec(prometheus.CounterOpts{
		Name: "cardverse_refusals_total", Help: "Error responses by code; errors from the rules engine have the code game.",
	}, []string{"code"})
	streams = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "cardverse_streams", Help: "Open event streams on this server.",
	})
)
