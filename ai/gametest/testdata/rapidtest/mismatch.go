package rapidtest

import (
	"fmt"
	"strings"
)

// Mismatch describes two unequal values in the game's notation, or in full if that does not show the difference. The
// subject of the message is the words in what.
func Mismatch(want, got any, what ...any) string {
	subject := strings.TrimSpace(fmt.Sprintln(what...))
	if fmt.Sprintf("%+v", want) == fmt.Sprintf("%+v", got) {
		return fmt.Sprintf("%s: got %#v, want %#v", subject, got, want)
	}
	return fmt.Sprintf("%s: got %+v, want %+v", subject, got, want)
}
