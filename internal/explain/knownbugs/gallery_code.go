package knownbugs

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"raftscope/internal/source"
	"raftscope/replay"
)

// FaultyCode is where a run comes closest to the faulty code of a finding: in the stack of an event, or in parked goroutines.
type FaultyCode struct {
	At    replay.View // the moment, at the end of an instant
	Node  string
	Event int          // a position in At. Its stack only counts if there are no Jobs
	Jobs  []source.Job // of the goroutines to look at, the most telling first
	Peer  string       // of those goroutines; "" for any

	Function string // that has the line at fault, as Frame.Name spells it
	Says     string // what that function does wrong, in a sentence or two

	line RaftSourceLine
}

// CulpritIn returns the culprit in a run of the finding's scenario. The step is that of StepIn.
func (e GalleryEntry) CulpritIn(s CockpitStep) (FaultyCode, error) {
	t := s.After.Timeline()
	filter, err := t.ParseFilter("node:" + e.site.node + " " + e.site.event)
	if err != nil {
		return FaultyCode{}, fmt.Errorf("the filter %q: %w", e.site.event, err)
	}
	function := e.site.function
	for i := s.After.Events() - 1; i >= 0; i-- {
		if filter.Event(t, i) {
			return FaultyCode{
				At: t.At(t.EndOfInstant(i)), Node: e.site.node, Event: i, Jobs: e.site.jobs, Peer: e.site.peer,
				Function: function, Says: function + " " + e.site.does, line: e.Source,
			}, nil
		}
	}
	return FaultyCode{}, fmt.Errorf("this run does not reach the fault in %s", function)
}

// FaultyCodeTrace is what the running program shows of a culprit.
type FaultyCodeTrace struct {
	Stack  source.Stack       // of the event, or of the first parked goroutine
	Parked []source.Goroutine // those with the culprit's jobs

	// Line is the line at fault if Exact is set. It need not be in Stack, because only raft's calls and waits leave a
	// stack. Without raft's source, or if this release has other code, Line is the nearest frame of Stack.
	Line  source.Frame
	Exact bool
}

// Trace looks into the run. It takes as long as a call of the target.
func (c FaultyCode) Trace(ctx context.Context, target source.Target) (t FaultyCodeTrace, err error) {
	if len(c.Jobs) == 0 {
		t.Stack, err = target.Stack(ctx, c.At, c.Event)
	} else if t.Parked, err = c.parked(ctx, target); err == nil {
		i := max(0, slices.IndexFunc(t.Parked, func(g source.Goroutine) bool { return slices.ContainsFunc(g.Stack, c.inFunction) }))
		t.Parked[0], t.Parked[i] = t.Parked[i], t.Parked[0]
		t.Stack = t.Parked[0].Stack
	}
	if err != nil {
		return FaultyCodeTrace{}, err
	}
	nearest := max(0, slices.IndexFunc(t.Stack, c.inFunction))
	t.Line, t.Exact = c.lineNear(t.Stack[nearest])
	return t, nil
}

func (c FaultyCode) inFunction(f source.Frame) bool { return f.Name() == c.Function }

func (c FaultyCode) parked(ctx context.Context, target source.Target) (found []source.Goroutine, err error) {
	node, err := target.Node(ctx, c.At, c.Node)
	for _, job := range c.Jobs {
		for _, g := range node.Goroutines {
			if g.Job == job && (c.Peer == "" || g.Peer == "" || g.Peer == c.Peer) {
				found = append(found, g)
			}
		}
	}
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("%s has no %s goroutine in this run", c.Node, c.Jobs[0])
	}
	return found, err
}

// lineNear searches the source of this build for the faulty code. If that fails, it returns the frame.
func (c FaultyCode) lineNear(frame source.Frame) (_ source.Frame, exact bool) {
	at := source.Frame{Function: source.RaftModule + ".(*Raft)." + c.Function, File: path.Join(path.Dir(frame.File), c.line.File), Line: 1}
	file, err := source.FileOf(at)
	if err != nil {
		return frame, false
	}
	inside := false
	for i, line := range file.Lines {
		if text := line.String(); strings.HasPrefix(text, "func ") {
			inside = strings.Contains(text, " "+c.Function+"(")
		} else if inside && strings.Contains(text, c.line.Code) {
			at.Line = i + 1
			return at, true
		}
	}
	return frame, false
}

// faultyCodeSite says how to find a [FaultyCode] in a finding's scenario.
type faultyCodeSite struct {
	node  string
	event string // a filter. The node's last such event up to the damage gives the moment
	jobs  []source.Job
	peer  string

	function string // at fault
	does     string // continues a sentence that begins with its name
}

var sites = map[string]faultyCodeSite{
	wrongCommit.Name: {
		node: "n3", event: "kind:entry state:committed", jobs: []source.Job{source.JobMain},
		function: "appendEntries", does: "commits up to the end of its own log, past the last entry of the request.",
	},
	emptyCommit.Name: {
		node: "n1", event: "kind:entry state:committed", jobs: []source.Job{source.JobMain},
		function: "appendEntries", does: "commits up to the end of its own log, although the request has no entries.",
	},
	staleEntries.Name: {
		node: "n5", event: `text:"Installed remote snapshot"`,
		function: "installSnapshot", does: "only compacts the log. That keeps conflicting entries below the snapshot.",
	},
	borrowedTerm.Name: {
		node: "n3", event: "kind:append type:born",
		function: "dispatchLogs", does: "gives the entry the current term, which a heartbeat has just raised.",
	},
	fallingTerm.Name: {
		node: "n3", event: "kind:meta type:born text:CurrentTerm",
		function: "setCurrentTerm", does: "stores any term, even while another goroutine stores a higher one.",
	},
	tornVote.Name: {
		node: "n1", event: "kind:meta type:born text:LastVoteTerm",
		function: "persistVote", does: "stores the term and the candidate in two writes. n1 crashes between them.",
	},
	phantomConfiguration.Name: {
		node: "n3", event: `text:"failed to commit logs"`,
		function: "appendConfigurationEntry", does: "adopts the configuration, although dispatchLogs could not store it.",
	},
	failedInstall.Name: {
		node: "n1", event: `type:log text:"failed to restore snapshot"`,
		function: "installSnapshot", does: "reports the error, and raft continues as if the data were unchanged.",
	},
	lostRestore.Name: {
		node: "n2", event: "kind:snapshot move:start>writing",
		function: "restoreUserSnapshot", does: "makes the backup durable before any other node has it.",
	},
	snapshotRace.Name: {
		node: "n1", event: `text:"snapshot complete up to"`,
		function: "takeSnapshot", does: "records its snapshot as the newest, although a newer one was installed meanwhile.",
	},
	lateSnapshot.Name: {
		node: "n1", event: `text:"Installed remote snapshot"`,
		function: "installSnapshot", does: "takes the index of the snapshot, although n1 has applied more than that.",
	},
	leaderOverwrites.Name: {
		node: "n1", event: "kind:append type:fail",
		function: "dispatchLogs", does: "assumes that a failed StoreLogs has stored nothing.",
	},
	leftoverEntries.Name: {
		node: "n3", event: "kind:truncate type:born",
		function: "appendEntries", does: "only deletes up to the last index that raft remembers. The store has more.",
	},
	emptiedLog.Name: {
		node: "n1", event: `text:"removing all old logs"`,
		function: "installSnapshot", does: "empties the log, even the entries after the snapshot.",
	},
	stuckFollower.Name: {
		node: "n3", event: `text:"failed to append to logs"`,
		function: "appendEntries", does: "returns, and still remembers the last entry from before the truncation.",
	},
	snapshotLoop.Name: {
		node: "n3", event: `text:"Installed remote snapshot"`,
		function: "installSnapshot", does: "only compacts the log. That keeps conflicting entries after the snapshot.",
	},
	stuckInstall.Name: {
		node: "n1", event: `text:"failed to get previous log"`,
		function: "appendEntries", does: "looks for the previous entry in the log, but only the snapshot has it.",
	},
	trailingZero.Name: {
		node: "n3", event: `text:"failed to get previous log: previous-index=4"`,
		function: "appendEntries", does: "looks for the previous entry in the log, but only the snapshot has it.",
	},
	stuckReplication.Name: {
		node: "n1", jobs: []source.Job{source.JobReplicate, source.JobHeartbeat}, peer: "n3",
		function: "pipelineDecode", does: "has returned at a refusal. Nobody reads the responses, so pipelineSend waits forever.",
	},
	stuckTransfer.Name: {
		node: "n1", jobs: []source.Job{source.JobTransfer},
		function: "leadershipTransfer", does: "sends on a full channel without watching stopCh, so the transfer never ends.",
	},
	hungDisk.Name: {
		node: "n3", jobs: []source.Job{source.JobMain, source.JobHeartbeat, source.JobCaller},
		function: "dispatchLogs", does: "waits for the disk without a timeout, while the heartbeats continue.",
	},
	lateAnswer.Name: {
		node: "n3", event: "kind:read state:verifying", jobs: []source.Job{source.JobHeartbeat, source.JobCaller},
		function: "heartbeat", does: "counts its response for every waiting VerifyLeader, even one that began after the request.",
	},
	nonvoterRead.Name: {
		node: "n3", event: "kind:read state:verifying", jobs: []source.Job{source.JobHeartbeat, source.JobCaller}, peer: "n4",
		function: "verifyLeader", does: "has asked every follower to confirm, even n4, which has no vote.",
	},
	unknownCandidate.Name: {
		node: "n3", event: `text:"rejecting pre-vote request since node is not in"`,
		function: "requestPreVote", does: "refuses a candidate that n3's outdated configuration lacks.",
	},
	stuckRemoval.Name: {
		node: "n1", event: `text:"not triggering a leader election"`,
		function: "runFollower", does: "only campaigns with a vote in the latest configuration, even if that is not committed.",
	},
	rememberedLeader.Name: {
		node: "n2", event: `text:"rejecting pre-vote request since we have a leader"`,
		function: "requestPreVote", does: "trusts the leader that n2 remembers, although n2 is a candidate itself.",
	},
	longLease.Name: {
		node: "n1", event: "kind:append-rpc type:attr text:pipelined", jobs: []source.Job{source.JobPipeline},
		function: "pipelineDecode", does: "counts each result as contact with the follower, even a timeout.",
	},
}
