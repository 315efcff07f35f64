package core7_test

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// The clause index in the README lists every clause in order, with a function that cites it and a test.
func TestDoc_ClauseIndex(t *testing.T) {
	gametest.Clauses(t, ".", "C", int(core7.C19), "C17", "C19")
	require.Equal(t, "-", (core7.C19 + 1).String(), "there is no other clause")
}

func readREADME(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("README.md")
	require.NoError(t, err)
	return string(text)
}

// The README states every clause.
func TestDoc_Clauses(t *testing.T) {
	readme := readREADME(t)
	for c := core7.Clause(1); c <= core7.C19; c++ {
		require.True(t, strings.Contains(readme, "**"+c.String()+"**"), "README.md lacks %v", c)
	}
}

// The worked example in the README produces the output and the position shown.
func TestDoc_WorkedExample(t *testing.T) {
	readme := readREADME(t)
	state, err := core7.New(core7.Default())
	require.NoError(t, err)
	var want, got []string
	for _, line := range regexp.MustCompile(`(?m)^(\S+) +-> (.*)$`).FindAllStringSubmatch(readme, -1) {
		action, err := core7.ParseAction(line[1])
		require.NoError(t, err)
		next, events, err := state.Apply(action)
		var output []string
		var reason core7.Reason
		if errors.As(err, &reason) {
			output = append(output, fmt.Sprintf("illegal: %s (%v)", reason.Code(), reason.Clause()))
		}
		for _, event := range events {
			output = append(output, event.For(cards.Spectator).String())
		}
		state, want, got = next, append(want, line[2]), append(got, strings.Join(output, " "))
	}
	require.Equal(t, want, got)
	require.True(t, strings.Contains(readme, state.Notation()+"\n"), "README.md lacks %s", state.Notation())
}

// The record in the README is valid and in canonical form.
func TestDoc_Record(t *testing.T) {
	_, text, _ := strings.Cut(readREADME(t), "```record\n")
	text, _, _ = strings.Cut(text, "```")
	record, err := core7.ParseRecord(text)
	require.NoError(t, err)
	require.NoError(t, record.Validate())
	require.Equal(t, text, record.Notation())
}
