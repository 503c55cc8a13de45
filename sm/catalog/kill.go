package catalog

import (
	"regexp"

	"raftscope/sm"
)

// killText matches how Go words the end of a process by a signal, how its runtime reports one, and a kill on Windows. Release 1.0.0
// also sent SIGQUIT if it took a pause for a hang. If the hang was real, the next command shows it again.
var killText = regexp.MustCompile(`^(signal: |SIG[A-Z]+: |exit status \d+$)`)

// IsKill reports whether an event says that another program has ended the cluster's process. It is the last one of its run, and no
// command gives it again. The command run records it, and so did the cockpit up to release 1.0.0.
func IsKill(e sm.Event) bool {
	return e.Type == sm.Log && e.Key == "PANIC" && e.Node == "" && killText.MatchString(e.Text)
}
