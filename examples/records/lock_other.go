//go:build !windows && (!unix || solaris || illumos || aix)

package records

// lock is a no-op on platforms without supported file locking.
func lock(string) (unlock func(), err error) { return func() {}, nil }
