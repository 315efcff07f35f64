package main

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

// Windows PowerShell redirects output as UTF-16, and other Windows programs add a byte order mark to UTF-8.
func TestReadReport_WindowsEncodings(t *testing.T) {
	for _, name := range []string{"v1.4/core7-colorless.txt", "v1.4/president-leak.txt"} {
		want, err := readReport(released + name)
		require.NoError(t, err)
		text := "\ufeff" + strings.ReplaceAll(string(must(os.ReadFile(released+name))), "\n", "\r\n")
		for encoding, data := range map[string][]byte{
			"UTF-8":    []byte(text),
			"UTF-16LE": must(binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(text)))),
			"UTF-16BE": must(binary.Append(nil, binary.BigEndian, utf16.Encode([]rune(text)))),
		} {
			file := filepath.Join(t.TempDir(), "report.txt")
			require.NoError(t, os.WriteFile(file, data, 0o600))
			got, err := readReport(file)
			require.NoError(t, err)
			require.True(t, want == got, "%s as %s", name, encoding)
		}
	}
}
