package house

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// What a server counts. No number tells anything about cards.
var (
	entries = promauto.NewCounterVec(prometheus.CounterOpts{
		Name: "cardverse_entries_total", Help: "Event log entries read by this server, by type.",
	}, []string{"type"})
	conflicts = promauto.NewCounter(prometheus.CounterOpts{
		Name: "cardverse_conflicts_total", Help: "Appends rejected because of a write conflict.",
	})
)

var (
	known = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "cardverse_tables", Help: "Tables loaded on this server.",
	})
	present = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "cardverse_people", Help: "People present at a table, across all servers.",
	})
)

var frozen = promauto.NewGauge(prometheus.GaugeOpts{
	Name: "cardverse_frozen_tables", Help: "Tables whose log cannot be replayed under this server's rules.",
})

var latency = promauto.NewHistogram(prometheus.HistogramOpts{
	Name: "cardverse_act_seconds", Help: "Time to commit a person's action to the event log.",
	Buckets: []float64{0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5},
})
