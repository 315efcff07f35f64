package rapidtest

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Mismatch describes two unequal values in the game's notation, or in full if that does not show the difference. The
// subject of the message is the words in what.
func Mismatch(want, got any, what ...any) string {
	subject := strings.TrimSpace(fmt.Sprintln(what...))
	if fmt.Sprintf("%+v", want) == fmt.Sprintf("%+v", got) {
		return fmt.Sprintf("%s: got %#v, want %#v", subject, got, want)
	}
	if fields := differingFields(reflect.ValueOf(want), reflect.ValueOf(got)); len(fields) > 0 {
		return subject + ": " + strings.Join(fields, "; ")
	}
	return fmt.Sprintf("%s: got %+v, want %+v", subject, got, want) + differingCards(want, got)
}

// differingFields describes the exported fields in which two structs differ, if they are too large to compare by eye.
func differingFields(want, got reflect.Value) (list []string) {
	const maxSmallFields = 4
	if want.Kind() != reflect.Struct || want.NumField() <= maxSmallFields {
		return nil
	}
	for field, wanted := range want.Fields() {
		if actual := got.FieldByIndex(field.Index); field.IsExported() && !wanted.Equal(actual) {
			list = append(list, difference(field.Name, wanted, actual))
		}
	}
	return list
}

// difference describes two unequal values of a field. For arrays, it describes the first element that differs.
func difference(name string, want, got reflect.Value) string {
	if want.Kind() == reflect.Array {
		for i := range want.Len() {
			if !want.Index(i).Equal(got.Index(i)) {
				return difference(fmt.Sprintf("%s[%d]", name, i), want.Index(i), got.Index(i))
			}
		}
	}
	return fmt.Sprintf("%s is %v, want %v", name, got, want) + differingCards(want.Interface(), got.Interface())
}

// differingCards names the cards in which two overlapping sets differ. For other values, it returns "".
func differingCards(want, got any) string {
	a, _ := want.(cards.Set)
	b, _ := got.(cards.Set)
	if a&b == 0 {
		return ""
	}
	return fmt.Sprintf(" (they differ in %v)", a^b)
}
