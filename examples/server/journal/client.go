package journal

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/cardverse/rules/examples/server/internal/dirlock"
)

// clientFile is the file that contains the URL of a running node's log, including its access token.
const clientFile = "client"

// Client returns the URL of the embedded server that is running in a directory.
func Client(dir string) (string, error) {
	text, err := os.ReadFile(filepath.Join(dir, clientFile))
	switch address := strings.TrimSpace(string(text)); {
	case err != nil:
		return "", fmt.Errorf("no server is running with data directory %s: %w", dir, err)
	case address == "": // the NATS client would dial its default address, where another log may be
		return "", fmt.Errorf("%s is empty; the disk may have been full when the server started", filepath.Join(dir, clientFile))
	case dirlock.IsFree(dir): // the file is left from a crash, or was copied from a node that may still be running
		return "", errors.New("no server is running with data directory " + dir)
	default:
		return address, nil
	}
}

// writeClient writes the client file. A failure does not stop the node: the disk may be full, and maintain tries again.
func (e *embeddedNode) writeClient(ns *server.Server) {
	err := replaceFile(filepath.Join(e.Dir, clientFile), []byte("nats://"+e.config.Authorization+"@"+ns.Addr().String()+"\n"))
	if failedBefore := e.lacksClient.Swap(err != nil); err != nil && !failedBefore {
		e.Log.Warn("cannot write to the data directory; backups fail until there is space", "error", err)
	}
}

func (e *embeddedNode) removeClient() { _ = os.Remove(filepath.Join(e.Dir, clientFile)) }
