package rapidtest

import (
	"fmt"
	"reflect"
	"strings"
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
	return fmt.Sprintf("%s: got %+v, want %+v", subject, got, want)
}

// differingFields describes the exported fields in which two structs differ, if they are too large to compare by eye.
func differingFields(want, got reflect.Value) (list []string) {
	const maxSmallFields = 4
	if want.Kind() != reflect.Struct || want.NumField() <= maxSmallFields {
		return nil
	}
	for field, wanted := range want.Fields() {
		if actual := got.FieldByIndex(field.Index); field.IsExported() && !wanted.Equal(actual) {
			list = append(list, fmt.Sprintf("%s is %v, want %v", field.Name, actual, wanted))
		}
	}
	return list
}
