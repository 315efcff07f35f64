package ruleflags

import (
	"flag"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func TestEveryOptionHasAFlag(t *testing.T) {
	checkFlags(t, core7.Default(), Set.DefineCore7, Core7Names)
	checkFlags(t, president.Default(4), Set.DefinePresident, PresidentNames)
}

// checkFlags checks that each option has a flag that sets it and is listed in names.
func checkFlags[R any](t *testing.T, defaults R, define func(Set, *R), names []string) {
	for option, want := range gametest.Options(defaults) {
		flags, got := Set{FlagSet: flag.NewFlagSet("", flag.ContinueOnError)}, defaults
		define(flags, &got)
		name, value := strings.ToLower(option), fmt.Sprint(reflect.ValueOf(want).FieldByName(option))
		require.NoError(t, flags.Set(name, value), "%T.%s needs a flag", want, option)
		require.Equal(t, want, got, "-%s=%s", name, value)
		require.Contains(t, names, name, "the flag is missing from its game's list")
	}
}
