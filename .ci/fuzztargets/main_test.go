package main

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestFindTargets(t *testing.T) {
	file := &fstest.MapFile{Data: []byte(`package p
func FuzzReal(f *testing.F) {}
func Fuzzy() {}
func (r receiver) FuzzMethod(f *testing.F) {}
/*
func FuzzInComment(f *testing.F) {}
*/
const source = ` + "`\nfunc FuzzInString(f *testing.F) {}\n`")}
	targets, err := findTargets(fstest.MapFS{
		"a/p_test.go": file, "a/b/p_test.go": file,
		"a/p.go": file, "a/testdata/p_test.go": file, "node_modules/p_test.go": file,
	})
	require.NoError(t, err)
	require.Equal(t, []string{"a FuzzReal", "a/b FuzzReal"}, targets)
}

func TestFindTargets_SyntaxError(t *testing.T) {
	_, err := findTargets(fstest.MapFS{"a/p_test.go": {Data: []byte("package p\nfunc Fuzz(")}})
	require.ErrorContains(t, err, "a/p_test.go:2")
}
