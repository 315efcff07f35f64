//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly)

package dirlock

func lock(string) (unlock func(), err error) { return func() {}, nil }
