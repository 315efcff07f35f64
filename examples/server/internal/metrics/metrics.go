// Package metrics defines the Prometheus metrics of package house. None depends on hidden cards.
package metrics

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

// The help text describes each metric.
var (
	Entries = promauto.NewCounterVec(prometheus.CounterOpts{
		Name: "cardverse_entries_total", Help: "Event log entries read by this server, by type.",
	}, []string{"type"})
	Conflicts = promauto.NewCounter(prometheus.CounterOpts{
		Name: "cardverse_conflicts_total", Help: "Appends rejected because of a write conflict.",
	})
	Malformed = promauto.NewCounter(prometheus.CounterOpts{
		Name: "cardverse_malformed_messages_total", Help: "Messages on the presence subject that were ignored.",
	})
	Tables = promauto.NewGauge(prometheus.GaugeOpts{Name: "cardverse_tables", Help: "Tables loaded on this server."})
	People = promauto.NewGauge(prometheus.GaugeOpts{Name: "cardverse_people", Help: "People present at a table, across all servers."})
	Frozen = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "cardverse_frozen_tables", Help: "Tables whose log cannot be replayed under this server's rules.",
	})
	ActSeconds = promauto.NewHistogram(prometheus.HistogramOpts{
		Name: "cardverse_act_seconds", Help: "Time to commit a person's action to the event log.",
		Buckets: []float64{0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5},
	})
)
