package storage_test

import (
	"flag"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/stretchr/testify/require"
)

var samples = flag.String("samples", "", "write the values that round-trip to this `file`")

// equal compares all fields. Like most formats, it does not distinguish nil from empty slices.
func equal(a, b any) bool {
	return cmp.Equal(a, b, cmpopts.EquateEmpty(), cmp.Exporter(func(reflect.Type) bool { return true }))
}

// TestReleasedData loads everything that round-tripped in release dcb2cb0. The samples were written by this file,
// codecs_test.go and values_test.go, compiled against that release and run with -samples. Never rewrite them.
func TestReleasedData(t *testing.T) {
	values := releasedValues()
	if *samples != "" {
		writeSamples(t, values)
	}
	for line := range strings.Lines(string(must(os.ReadFile("testdata/dcb2cb0.txt")))) {
		words := strings.SplitN(strings.TrimSpace(line), " ", 3)
		t.Run(words[0]+"/"+words[1], func(t *testing.T) {
			c := codecs[slices.IndexFunc(codecs, func(c codec) bool { return c.name == words[1] })]
			want := field(values[words[0]], "")
			got := reflect.New(reflect.TypeOf(want))
			require.NoError(t, c.unmarshal([]byte(must(strconv.Unquote(words[2]))), got.Interface()))
			require.True(t, equal(want, got.Elem().Interface()), "got %v, want %v", got, want)
		})
	}
}

func writeSamples(t *testing.T, values map[string]any) {
	var lines []string
	for name, v := range values {
		for _, c := range codecs {
			if data, outcome := c.roundTrip(field(v, ""), equal); outcome == same {
				lines = append(lines, fmt.Sprintf("%s %s %+q\n", name, c.name, data))
			}
		}
	}
	slices.Sort(lines)
	require.NoError(t, os.WriteFile(*samples, []byte(strings.Join(lines, "")), 0o666))
}
