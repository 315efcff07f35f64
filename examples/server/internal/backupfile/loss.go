package backupfile

import "fmt"

// LossError reports that a backup omits messages that could not be read from the event log. The backup has everything else, and
// can be restored.
type LossError struct {
	Lost []string // for each affected table or document, its stream and subject, as in "KEPT record.ID.1"
	Node string   // the server with the damaged replica, if that is not the one that was asked for the backup
}

// Error returns the extent of the loss, with an example.
func (e *LossError) Error() string {
	text := fmt.Sprintf("%d of its tables and records cannot be read, such as %s", len(e.Lost), e.Lost[0])
	if e.Node != "" {
		text += " on the node " + e.Node
	}
	return text
}
