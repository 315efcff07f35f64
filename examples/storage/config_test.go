package storage_test

import (
	"strings"
	"testing"

	burntsushi "github.com/BurntSushi/toml"
	pelletier "github.com/pelletier/go-toml/v2"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func TestYAMLRules(t *testing.T) {
	for text, want := range map[string]string{
		`4x3-seat0,enders=8,2`:                       "4x3-seat0,enders=82",
		`{players: 4, rounds: 3}`:                    "4x3+last",
		`{players: 4, revolution: false}`:            "4x1-last",
		`{players: 4, enders: ["8", "2"]}`:           "4x1+last,enders=82",
		`{players: 4, enders: [10, J]}`:              "4x1+last,enders=10V",
		`{players: 4, enders: []}`:                   "4x1+last",
		`{<<: {players: 5}, enders: 8}`:              "5x1+last,enders=8",
		`{players: 3, exchange: one, reenter: true}`: "3x1+last,reenter,exchange=one",
	} {
		var rules president.Rules
		require.NoError(t, yaml.Unmarshal([]byte(text), &rules), text)
		require.Equal(t, want, rules.String())
	}

	rules := president.Rules{Players: 5, Rounds: 2}
	for _, text := range []string{`{exchange: 2}`, `{rounds: 2.5}`, `{players: 3, revolutoin: true}`, `{enders: [8, 8]}`, `{enders: {a: 8}}`, `[4]`} {
		require.Error(t, yaml.Unmarshal([]byte(text), &rules), text)
	}
	require.ErrorContains(t, yaml.Unmarshal([]byte(`{"b\e": 1, a: secret}`), &rules), `rules: ["a" "b\x1b"] `)
	require.NoError(t, yaml.Unmarshal([]byte(`rounds: 3`), &rules))
	require.Equal(t, "5x3-last", rules.String(), "errors and omitted fields change nothing")
}

// This is a limit that README.md lists, with its two remedies.
func TestYAMLCore7Rules(t *testing.T) {
	var rules core7.Rules
	require.NoError(t, yaml.Unmarshal([]byte(`fewerGrays: true`), &rules))
	require.False(t, rules.FewerGrays)

	strict := yaml.NewDecoder(strings.NewReader(`fewerGrays: true`))
	strict.KnownFields(true)
	require.ErrorContains(t, strict.Decode(&rules), "fewerGrays")

	for _, text := range []string{`fewergrays: true`, `RGB,fewergrays`} {
		var rules core7.Rules
		require.NoError(t, yaml.Unmarshal([]byte(text), &rules), text)
		require.True(t, rules.FewerGrays, text)
	}
}

func TestYAMLMappingIsNotIgnored(t *testing.T) {
	for _, v := range []any{
		new(president.Action), new(president.Places), new(president.View), new(president.State), new(president.Event),
		new(core7.Action), new(core7.Hand), new(core7.View), new(core7.State), new(core7.Event), new(core7.Host),
	} {
		require.Error(t, yaml.Unmarshal([]byte(`{type: pass, seat: 1}`), v), "%T", v)
	}
}

func TestTOMLNumbers(t *testing.T) {
	for text, misread := range map[string]string{"enders = 8": "4x1+last,enders=6", "exchange = 2": "4x1+last,exchange=none"} {
		_, err := rulesFromTOML([]byte(text))
		require.Error(t, err, text)

		rules := president.Default(4)
		require.Error(t, burntsushi.Unmarshal([]byte(text), &rules), text)

		// If the library starts to call UnmarshalText here, remove the warning from README.md.
		require.NoError(t, pelletier.Unmarshal([]byte(text), &rules))
		require.Equal(t, misread, rules.String())
	}
}
