package datadir

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// lostFile lists what backups have reported as unreadable, one item per line. Every later backup finds the same items,
// so without the list, an operator could not accept a loss by deleting the marker.
const lostFile = "lost"

// Damage returns the first finding in a data directory's Damaged marker, or "" if there is no marker.
func Damage(path string) string {
	text, err := os.ReadFile(filepath.Join(path, Damaged))
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	finding, _, _ := strings.Cut(string(text), "\n")
	return cmp.Or(finding, "it has the file "+Damaged)
}

// MarkDamaged adds a finding to the Damaged marker.
func MarkDamaged(path, finding string) error {
	return appendLine(filepath.Join(path, Damaged), finding)
}

// HasReportedLoss reports whether a backup has found unreadable entries in a data directory.
func HasReportedLoss(path string) bool { return (&Dir{Path: path}).has(lostFile) }

// ReportLoss adds a finding to the Damaged marker, unless all lost items were reported before. isNew is valid even after
// an error.
func ReportLoss(path, finding string, lost []string) (isNew bool, err error) {
	list := filepath.Join(path, lostFile)
	text, _ := os.ReadFile(list) // without the list, every item is new
	reported := map[string]bool{}
	for item := range strings.SplitSeq(string(text), "\n") {
		reported[item] = true
	}
	lost = slices.DeleteFunc(slices.Clone(lost), func(item string) bool { return reported[item] })
	if len(lost) == 0 {
		return false, nil
	}
	// The marker comes first, because a listed loss without a marker counts as accepted.
	if err := MarkDamaged(path, finding+"; the file "+lostFile+" lists them"); err != nil {
		return true, err
	}
	return true, appendLine(list, strings.Join(lost, "\n"))
}

// appendLine appends to a file and flushes it. A new file is readable by all who can enter the directory, because backups
// often run as another user than the server.
func appendLine(path, line string) error {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = file.WriteString(line + "\n")
	return errors.Join(err, file.Sync(), file.Close())
}

// ForgetDamage deletes the marker and the list of losses, once the store that they describe is gone.
func ForgetDamage(path string) error {
	return errors.Join(os.RemoveAll(filepath.Join(path, lostFile)), os.RemoveAll(filepath.Join(path, Damaged)))
}
