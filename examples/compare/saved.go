package main

import (
	"bytes"
	"encoding/binary"
	"os"
	"slices"
	"strings"
	"unicode/utf16"
)

// These lines structure a saved report. Released versions have written them, so they are a file format.
const (
	unreliableLine = "This report may not reproduce: the engine is flaky, or keeps state from one match to the next."
	recordHeading  = "The difference is at the end of this record:"
	goRunTrailer   = "exit status 1" // go run adds it to standard error
)

// savedReport is the file that -check names.
type savedReport struct {
	game       string // empty if the record names no known game
	record     string
	unreliable bool
}

// readReport reads a report, or a file with only a record.
func readReport(file string) (savedReport, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return savedReport{}, err
	}
	var lines []string
	for line := range strings.Lines(decodeText(data)) {
		lines = append(lines, strings.TrimSpace(line))
	}
	start := slices.Index(lines, recordHeading) + 1
	head, record := lines[:start], lines[start:]
	if end := slices.Index(record, goRunTrailer); end >= 0 {
		record = record[:end]
	}
	saved := savedReport{record: strings.Join(record, "\n") + "\n", unreliable: slices.Contains(head, unreliableLine)}
	for name := range games {
		if strings.Contains(saved.record, `[Game "`+name+"/") {
			saved.game = name
		}
	}
	return saved, nil
}

// decodeText returns the text of a file without its byte order mark. Windows PowerShell writes redirected output as UTF-16.
// A file that ends within a code unit is returned unchanged, for the parser to reject.
func decodeText(data []byte) string {
	for mark, order := range map[string]binary.ByteOrder{"\xff\xfe": binary.LittleEndian, "\xfe\xff": binary.BigEndian} {
		if rest, ok := bytes.CutPrefix(data, []byte(mark)); ok && len(rest)%2 == 0 {
			units := make([]uint16, len(rest)/2)
			for i := range units {
				units[i] = order.Uint16(rest[2*i:])
			}
			return string(utf16.Decode(units))
		}
	}
	return strings.TrimPrefix(string(data), "\ufeff")
}
