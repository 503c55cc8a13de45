//go:build !unix

package pane

// hasJobControl is false, because only Unix has SIGTSTP.
func hasJobControl() bool { return false }
