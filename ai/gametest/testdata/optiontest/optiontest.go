// Package optiontest generates rules with the later options: those that the test kits never draw, because their seeded
// output was released before the option existed. It finds them by reflection, so a test that uses it covers a new field
// of Rules without being changed.
//
// Like rapidtest, it is for tests only and is not part of the API.
package optiontest

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/cardverse/rules/cards"
)

// drawnByKits lists the options that the released generators of each game draw. It never grows.
var drawnByKits = map[string][]string{
	"core7.Rules":     {"Cycle"},
	"president.Rules": {"Players", "Rounds", "Revolution", "Leader", "Opener", "Reenter", "Equal", "Enders", "Penalty", "Exchange"},
}

// maxValue is the largest value that is tried for an integer option.
const maxValue = 15

// Rules is a game's struct of options.
type Rules interface{ Validate() error }

// Draw returns r with random values of the later options. It does not call pick if the game has none.
func Draw[R Rules](r R, pick func(n int) int) R {
	list := Combinations(r)
	return list[cards.Pick(pick, len(list))]
}

// Combinations returns each of the given valid rules with every combination of values of the later options.
func Combinations[R Rules](list ...R) []R {
	rulesType := reflect.TypeFor[R]()
	for field := range rulesType.Fields() {
		if slices.Contains(drawnByKits[rulesType.String()], field.Name) {
			continue
		}
		var expanded []R
		for _, r := range list {
			expanded = append(expanded, withEachValue(r, field.Name)...)
		}
		list = expanded
	}
	return list
}

// withEachValue returns r with each valid value of an option, starting with the zero value.
func withEachValue[R Rules](r R, option string) (list []R) {
	field := reflect.ValueOf(&r).Elem().FieldByName(option)
	for _, value := range candidates(field, option) {
		field.Set(reflect.ValueOf(value).Convert(field.Type()))
		if r.Validate() == nil {
			list = append(list, r)
		}
	}
	return list
}

func candidates(field reflect.Value, option string) (values []any) {
	if field.Kind() == reflect.Bool {
		return []any{false, true}
	}
	if !field.CanInt() && !field.CanUint() {
		panic(fmt.Sprintf("Rules.%s is a %v, but optiontest and gametest.Options cover only bools and integers", option, field.Type()))
	}
	for n := range maxValue + 1 {
		values = append(values, n)
	}
	return values
}
