//go:build unix

package pane

import "golang.org/x/sys/unix"

// hasJobControl reports whether SIGTSTP stops this process. The kernel discards that signal in an orphaned process group,
// where no member has a parent in another group of the same session.
func hasJobControl() bool {
	session, err := unix.Getsid(0)
	if err != nil {
		return false
	}
	group, err := unix.Getpgid(0)
	if err != nil {
		return false
	}
	parentSession, err := unix.Getsid(unix.Getppid())
	if err != nil {
		return false
	}

	// A shell gives each job a new group. The parent need not be that shell: it can be a script, or go run.
	isJob := group != session
	return isJob && parentSession == session
}
