package datadir

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// fileSystem returns the type of the file system that has a folder, like ext4, or "".
func fileSystem(dir string) string {
	var stat unix.Statx_t
	if err := unix.Statx(unix.AT_FDCWD, dir, 0, unix.STATX_MNT_ID, &stat); err != nil {
		return ""
	}
	// Each line is: ID PARENT MAJOR:MINOR ... - TYPE ..., see proc_pid_mountinfo(5).
	field, want := 0, fmt.Sprint(stat.Mnt_id)
	if stat.Mask&unix.STATX_MNT_ID == 0 { // before Linux 5.8
		field, want = 2, fmt.Sprintf("%d:%d", stat.Dev_major, stat.Dev_minor)
	}
	mounts, _ := os.ReadFile("/proc/self/mountinfo")
	for line := range strings.Lines(string(mounts)) {
		mount, about, _ := strings.Cut(line, " - ")
		if fields := strings.Fields(mount); len(fields) > field && fields[field] == want {
			name, _, _ := strings.Cut(about, " ")
			return name
		}
	}
	return ""
}
