// Package diskspace measures the free space of a file system.
package diskspace

// Free returns the number of bytes that an unprivileged user can still write in a directory. It reports false if the
// operating system or the file system does not report it.
func Free(dir string) (bytes uint64, known bool) { return free(dir) }
