//go:build !linux && !darwin && !freebsd && !windows

package diskspace

func free(string) (bytes uint64, known bool) { return 0, false }
