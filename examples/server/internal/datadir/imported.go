package datadir

import (
	"errors"
	"os"

	"github.com/cardverse/rules/examples/server/internal/fsync"
)

// importedFile contains the name of the cluster into which this node has imported the log.
const importedFile = "imported"

// MarkImported records that a cluster has a verified copy of the original, so that the node never imports it again.
func (d *Dir) MarkImported(cluster string) error {
	return errors.Join(os.WriteFile(d.file(importedFile), []byte(cluster), 0o600), fsync.Tree(d.file(importedFile)), fsync.Dir(d.Path))
}

// Imported reports whether MarkImported was called for a cluster.
func (d *Dir) Imported(cluster string) bool {
	text, _ := os.ReadFile(d.file(importedFile))
	return string(text) == cluster
}
