package main

import (
	"context"
	"io"
	"os/exec"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// The limit starts with the signal. A slow shutdown keeps its result, and a stuck one ends within 30 seconds.
func TestLimitShutdown(t *testing.T) {
	const untilSignal = time.Hour
	for runTime, want := range map[time.Duration]error{
		time.Minute: io.EOF, untilSignal + 20*time.Second: io.EOF, 2 * untilSignal: errShutdownStuck,
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), untilSignal)
			defer cancel()
			begun := time.Now()
			require.ErrorIs(t, limitShutdown(ctx, func() error {
				time.Sleep(runTime)
				return io.EOF
			}), want)
			require.Less(t, time.Since(begun), untilSignal+30*time.Second)
			time.Sleep(runTime) // synctest requires the abandoned goroutine to end
		})
	}
}

// Stopping a fleet needs no interrupt signal, which Windows cannot send. This child ignores it.
func TestFleet_Stop(t *testing.T) {
	child := command(t)
	child.Env = append(child.Env, ignoreInterrupt+"=1")
	ready, err := child.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, child.Start())
	_, err = ready.Read(make([]byte, 1))
	require.NoError(t, err)
	(&fleet{cmds: []*exec.Cmd{child}}).stop()
	require.False(t, child.ProcessState.Success(), "the child was not killed")
}
