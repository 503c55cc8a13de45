package replay

import (
	"fmt"
	"strings"
)

// refusals explains errors of hashicorp/raft, by the beginning of their text.
var refusals = []struct{ begins, means string }{
	{"nothing new to snapshot", "no entry has reached its state machine since the node started. No-ops never do"},
	{"leadership transfer in progress", "it takes no requests while it hands over its leadership"},
	{"leadership transfer timeout", "it still leads after ElectionTimeout"},
	{"replication failed", "sending to the other node failed or ended before it had the whole log"},
	{"failed to make TimeoutNow RPC", "the other node did not answer when it was told to start an election"},
	{"cannot find peer", "there is no other voter"},
	{"timed out enqueuing operation", "raft's main loop was busy for longer than the caller waited"},
	{"configuration changed since", "somebody else changed the members first"},
	{"append pipeline closed", "the sender stopped waiting for an answer"},
	{"connection closed", "an earlier message on this connection got no answer"},
	{"found duplicate address", "another member has this address in the configuration. Remove that one first"},
	{"snapshot restored while committing log", "a user restored a backup, which aborts all writes in flight"},
	{"cannot restore snapshot now", "a change of the members is not committed yet"},
	{"need at least one voter", "somebody must be left to vote"},
}

// Refusal explains an error of hashicorp/raft. It returns "" if the error is clear on its own.
func Refusal(err string) string {
	var needs, has uint64
	const notApplied = "cannot take snapshot now, wait until the configuration entry at %d has been applied (have applied %d)"
	if n, _ := fmt.Sscanf(err, notApplied, &needs, &has); n == 2 {
		return fmt.Sprintf("entry %d changes the members, and its state machine is only at entry %d", needs, has)
	}
	for _, r := range refusals {
		if strings.HasPrefix(err, r.begins) {
			return r.means
		}
	}
	return ""
}
