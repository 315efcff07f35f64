package gametest

import (
	"fmt"
	"os"
	"strings"
)

// Golden asserts that file contains exactly text. If update is set, usually by a test flag, it writes the file instead.
func Golden(t T, file, text string, update bool) {
	t.Helper()
	data, err := os.ReadFile(file)
	switch {
	case update:
		err = os.WriteFile(file, []byte(text), 0o644)
	case err == nil && string(data) != text:
		err = fmt.Errorf("%s has changed; if intended, rerun with -update.\n%s", file, difference(string(data), text))
	}
	if err != nil {
		t.Fatalf("%v", err)
	}
}

// difference shows the first line in which two texts differ. A long line is trimmed to the area of the difference.
func difference(old, now string) string {
	at := 0
	for at < len(old) && at < len(now) && old[at] == now[at] {
		at++
	}
	near := func(text string) string {
		from := max(strings.LastIndexByte(text[:at], '\n')+1, at-80)
		line, _, _ := strings.Cut(text[from:], "\n")
		return line[:min(len(line), 160)]
	}
	return fmt.Sprintf("line %d was: %s\n it is now: %s", 1+strings.Count(old[:at], "\n"), near(old), near(now))
}
