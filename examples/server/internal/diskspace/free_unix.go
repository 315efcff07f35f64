//go:build linux || darwin || freebsd

package diskspace

import "syscall"

func free(dir string) (bytes uint64, known bool) {
	var fs syscall.Statfs_t
	if syscall.Statfs(dir, &fs) != nil || fs.Blocks == 0 { // a file system without a size limit reports zeros
		return 0, false
	}
	return uint64(max(fs.Bavail, 0)) * uint64(fs.Bsize), true // Bavail can be negative on FreeBSD
}
