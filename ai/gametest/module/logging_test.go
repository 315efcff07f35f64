package module_test

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// TestLogging_DocumentedLimits checks that hidden cards reach a log in exactly the ways that the doc comments name.
func TestLogging_DocumentedLimits(t *testing.T) {
	unexported := []string{"unexported field as text"}
	want := map[string][]string{
		"State": unexported, "Event": unexported, "Step": unexported, "Host": nil,
		"Record": {"unexported field as text", "field as JSON", "slice as JSON", "map as JSON"},
	}
	for game, afterOneHand := range map[string]func(*testing.T, int) map[string]any{"core7": core7Secrets, "president": presidentSecrets} {
		one, other := afterOneHand(t, 1), afterOneHand(t, 2)
		for kind := range want {
			var leaks []string
			otherLogs := logs(other[kind])
			for way, text := range logs(one[kind]) {
				if text != otherLogs[way] {
					leaks = append(leaks, way)
				}
			}
			assert.ElementsMatch(t, want[kind], leaks, "%s.%s", game, kind)
		}
	}
}

// core7Secrets returns the types that contain hidden cards, after seat 0 has chosen one of its possible hands.
func core7Secrets(t *testing.T, hand int) (values map[string]any) {
	host, err := core7.NewHost(core7.Default())
	require.NoError(t, err)
	_, err = host.Apply(host.View(0).AppendLegal(nil)[hand])
	require.NoError(t, err)
	record := core7.RecordOf(host)
	for step := range record.Replay() {
		values = map[string]any{"State": step.State, "Event": step.Events[0], "Step": step, "Host": *host, "Record": record}
	}
	return values
}

// presidentSecrets is like core7Secrets, after the first hand of a deal.
func presidentSecrets(t *testing.T, hand int) (values map[string]any) {
	host, err := president.NewHost(president.Default(4))
	require.NoError(t, err)
	_, err = host.Apply(host.State().Shuffled(rand.New(rand.NewPCG(uint64(hand), 0)).IntN)[0])
	require.NoError(t, err)
	record := president.RecordOf(host)
	for step := range record.Replay() {
		values = map[string]any{"State": step.State, "Event": step.Events[0], "Step": step, "Host": *host, "Record": record}
	}
	return values
}

var timeOrAddress = regexp.MustCompile(`time=\S+|"time":"[^"]+"|0x[0-9a-f]+`)

// logs returns the output for a value in each container: as text from fmt and slog, and as JSON from slog.
func logs(x any) map[string]string {
	outputs := map[string]string{}
	for name, container := range map[string]any{
		"alone": x, "field": struct{ X any }{x}, "unexported field": struct{ x any }{x}, "slice": []any{x}, "map": map[int]any{0: x},
	} {
		var text, json strings.Builder
		fmt.Fprintln(&text, container)
		slog.New(slog.NewTextHandler(&text, nil)).Info("", "value", container)
		slog.New(slog.NewJSONHandler(&json, nil)).Info("", "value", container)
		outputs[name+" as text"] = timeOrAddress.ReplaceAllString(text.String(), "")
		outputs[name+" as JSON"] = timeOrAddress.ReplaceAllString(json.String(), "")
	}
	return outputs
}
