package main

import (
	"context"
	"fmt"
	"time"
)

// shutdownTimeout is less than TimeoutStopSec in cardverse.service, so that the server reports a stuck shutdown before
// systemd kills it.
const shutdownTimeout = 25 * time.Second

var errShutdownStuck = fmt.Errorf("shutdown did not finish within %v, probably because a full or failing disk has blocked "+
	"the event log; free disk space and start the server again, which recovers as after a crash", shutdownTimeout)

// limitShutdown returns the result of run, or errShutdownStuck if run is still running shutdownTimeout after ctx has ended.
// The caller must then exit.
func limitShutdown(ctx context.Context, run func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- run() }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-ended:
		return err
	case <-time.After(shutdownTimeout):
		return errShutdownStuck
	}
}
