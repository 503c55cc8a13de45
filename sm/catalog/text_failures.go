package catalog

import (
	"net/netip"
	"regexp"
	"strings"

	"raftscope/sm"
)

// This file has the errors that clients are told and that messages fail with. Their texts are file format: see wordingTable.

// Failure is an error that raftscope knows, by the beginning of its text. Most are hashicorp/raft's.
type Failure string

// The failures that need more than their Meaning.
const (
	FailNotLeader        Failure = "node is not the leader"
	FailTransferring     Failure = "leadership transfer in progress"
	FailTransferTimeout  Failure = "leadership transfer timeout"
	FailEnqueueTimeout   Failure = "timed out enqueuing operation"
	FailPipelineClosed   Failure = "append pipeline closed"    // the pipeline broke on an earlier request
	FailConnectionClosed Failure = "connection closed"         // the sender closed the pipeline's connection
	FailNonMonotonic     Failure = "non-monotonic log entries" // raft-wal refuses a gap or an overwrite
)

const whileCommitting = " while committing log"

var failures = []struct {
	begins Failure
	means  string
}{
	{FailNotLeader, ""},
	{FailTransferring, "it takes no requests while it hands over its leadership"},
	{FailTransferTimeout, "it still leads after ElectionTimeout"},
	{FailEnqueueTimeout, "raft's main loop was busy for longer than the caller waited"},
	{FailPipelineClosed, "the sender stopped waiting for an answer"},
	{FailConnectionClosed, "an earlier message on this connection got no answer"},
	{FailNonMonotonic, "a monotonic store only takes the entry right after its last one"},
	{"nothing new to snapshot", "no entry has reached its FSM since the node started. No-ops never do"},
	{"replication failed", "sending to the other node failed or ended before it had the whole log"},
	{"failed to make TimeoutNow RPC", "the other node did not answer when it was told to start an election"},
	{"cannot find peer", "there is no other voter"},
	{"configuration changed since", "somebody else changed the members first"},
	{"found duplicate address", "another member has this address in the configuration. Remove that one first"},
	{"snapshot restored" + whileCommitting, "a user restored a backup, which aborts all writes in flight"},
	{"cannot restore snapshot now", "a change of the members is not committed yet"},
	{"need at least one voter", "somebody must be left to vote"},
}

// ParseFailure returns the known failure that an error begins with, or "".
func ParseFailure(err string) Failure {
	f, _ := findFailure(err)
	return f
}

func findFailure(err string) (f Failure, means string) {
	for _, f := range failures {
		if strings.HasPrefix(err, string(f.begins)) {
			return f.begins, f.means
		}
	}
	return "", ""
}

// Meaning explains an error. It returns "" if the error is unknown, or clear on its own.
func Meaning(err string) string {
	const notApplied = "cannot take snapshot now, wait until the configuration entry at {index} has been applied (have applied {last}){text}"
	if v, ok := scan(notApplied, err); ok {
		return v.fill("entry {index} changes the members, and its FSM is only at entry {last}")
	}
	_, means := findFailure(err)
	return means
}

// ShortError returns an error without the words that say nothing about it: "leadership lost".
func ShortError(err string) string { return strings.TrimSuffix(err, whileCommitting) }

// ShortReason returns the part of an error, a reason or a fault that says what happened, without the circumstances:
// "connection refused", "dropped", "pipeline closed".
func ShortReason(text string) string {
	for _, rest := range [...]string{": ", ", ", " while ", " after ", " by ", " ("} {
		text, _, _ = strings.Cut(text, rest)
	}
	return strings.TrimPrefix(strings.TrimPrefix(text, "dropped on a "), "append ")
}

// IsTimeout reports whether a message's error says that its sender gave up waiting, like "rpc timeout" or TCP's "i/o timeout".
func IsTimeout(err string) bool { return strings.Contains(err, "timeout") }

// DisconnectCause says why a connection failed. It is zero for all other errors.
type DisconnectCause uint8

// The causes of a Disconnect.
const (
	PeerUnknown   DisconnectCause = 1 + iota // no node has the address
	PeerDown                                 // it was down when the message arrived
	PeerRestarted                            // a pipeline led to an earlier life
	PeerWentDown                             // it went down while it had the request
	PeerReset                                // a fault of the user
)

var disconnects = wordingTable{
	PeerUnknown:   {"connection refused: " + NobodyAt + "{text}"},
	PeerDown:      {"connection refused: {text} is down", "connection refused"},
	PeerRestarted: {"connection reset: {text} has restarted"},
	PeerWentDown:  {"connection reset: {text} went down"},
	PeerReset:     {"connection reset by peer"},
}

// Disconnect is the error of a message whose connection failed.
type Disconnect struct {
	Cause DisconnectCause
	Peer  string // the node; for PeerUnknown, the address
}

// String returns the error, like "connection refused: n3 is down".
func (d Disconnect) String() string {
	return disconnects.format(uint8(d.Cause), holeValues{text: d.Peer})
}

// ParseDisconnect parses the result of String. It returns the zero Disconnect for other errors.
func ParseDisconnect(err string) Disconnect {
	if cause, v := disconnects.parse(err); cause != 0 {
		return Disconnect{DisconnectCause(cause), v.text}
	}
	return Disconnect{}
}

// IsLoopback reports whether an address, with or without a port, leads every sender to itself.
func IsLoopback(address string) bool {
	if at, err := netip.ParseAddrPort(address); err == nil {
		return at.Addr().IsLoopback()
	}
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.IsLoopback()
	}
	host, _, _ := strings.Cut(address, ":")
	return host == "localhost"
}

// NobodyAt is in the error of a message to an address that no node has. The address follows.
const NobodyAt = "nobody listens at "

// killText matches how Go words the end of a process by a signal, how its runtime reports one, and a kill on Windows. Release 1.0.0
// also sent SIGQUIT if it took a pause for a hang. If the hang was real, the next command shows it again.
var killText = regexp.MustCompile(`^(signal: |SIG[A-Z]+: |exit status \d+$)`)

// IsKill reports whether an event says that another program has ended the cluster's process. It is the last one of its run, and no
// command gives it again. The command run records it, and so did the cockpit up to release 1.0.0.
func IsKill(e sm.Event) bool {
	return e.Type == sm.Log && e.Key == "PANIC" && e.Node == "" && killText.MatchString(e.Text)
}
