package grammar

import (
	"errors"
	"reflect"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// NodeStatus is the state of a node that decides which commands are possible. The engine gets it from
// the node, and the cockpit from the events.
type NodeStatus struct {
	Name     string
	Up       bool // raft is running
	Queue    bool // raft is not running, but a disk-queue is open
	Stopping bool // it is shutting down, or its queue is closing
	Frozen   bool
	Paused   bool   // it is frozen fully
	Role     string // as the node itself sees it, like catalog.Follower; empty if that is not known
	Held     string // a held disk operation, unless it is held by a freeze
	Snapshot bool   // it is taking a snapshot for a command
	Full     bool   // its disk is full
	NoSync   bool   // its disk does not sync
	Lost     bool   // some entry is unreadable

	// According to the leader's newest configuration.
	Leads     bool
	Suffrage  string // voter, nonvoter, or empty if it is not a member
	OnlyVoter bool
	Moved     bool   // it has another address by now
	Members   string // all members, for error messages
}

// VoterWord is the Suffrage of a voter.
const VoterWord = "voter"

// NodeOf returns the one node whose own state decides whether a command is possible, or "". See NodeStatus.Refuses.
func NodeOf(c Command) string {
	if c, ok := c.(CorruptRaft); ok { // the other form of its verb is a fault rule
		return c.Node
	}
	if node := fieldOf(reflect.ValueOf(c), "Node"); node.IsValid() && VerbOf(c).onNode {
		return node.String()
	}
	return ""
}

// Refuses returns an error if the node's state makes a command impossible. The error says why.
func (n NodeStatus) Refuses(c Command) error {
	type reason struct {
		holds  bool
		text   string
		advice string // may be empty
	}
	var all []reason
	down, stopping := reason{!n.Up, "NODE is not running", ""}, reason{n.Stopping, "NODE is stopping", ""}
	queue := reason{n.Queue && !n.Stopping, "the queue of NODE is open", "Close it first: disk-queue NODE close"}
	running := reason{n.Up && !n.Stopping, "NODE is running", "Stop or crash it first"}
	outside := reason{n.Suffrage == "", "NODE is not a member", "The members are " + n.Members}
	//raftscope:covers faultCommand repairCommand
	//raftscope:except Cut Bandwidth Fault Timeouts Heal Release Clear: the state of no node makes them impossible
	switch c := c.(type) {
	case Stop:
		all = []reason{{c.Abrupt && n.Held != "", n.Held + " is held, so NODE cannot stop", "Release it first, or crash the node"},
			{n.Up && n.Stopping, "NODE is already stopping", ""}, {!n.Up, "NODE is not running", "To start it, type: restart NODE"}}
	case Crash:
		all = []reason{{!n.Up && !n.Queue && !(c.Power && n.NoSync), "NODE is not running", "To start it, type: restart NODE"}}
	case Restart, Start:
		all = []reason{queue, {n.Up && !n.Stopping, "NODE is already running", ""}}
	case Forge, Address:
		all = []reason{running, queue}
	case Recover:
		all = []reason{running, queue, {n.Full, "the disk of NODE is full, and a recovery writes a snapshot", ""}}
	case Freeze:
		all = []reason{down, stopping, {n.Frozen, "NODE is already frozen", ""}}
	case Thaw:
		all = []reason{{!n.Frozen, "NODE is not frozen", ""}}
	case Snapshot:
		all = []reason{down, stopping, {n.Snapshot, "NODE is already taking a snapshot", ""}}
	case Elect:
		all = []reason{down}
	case Timeout:
		all = []reason{down, stopping, {n.Paused, "NODE is paused, so it does not react to its timers", "To let it continue, type: thaw NODE"},
			{n.Role == catalog.Leader, "NODE leads, so it has no timer that starts an election", "To make it step down, type: cut NODE"},
			{n.Role == catalog.Follower && c.Election, "NODE is a follower, and only a candidate has an election timer", "To make it one, type: timeout NODE"},
			{n.Role == catalog.Candidate && !c.Election, "NODE is already a candidate", "To make it try again, type: timeout NODE " + electionTimerWord}}
	case CorruptRaft:
		lacksIt := c.Variable.Spec().OfLeader && n.Role != "" && n.Role != catalog.Leader
		all = []reason{down, stopping, {lacksIt, "NODE is a " + n.Role + ", and only a leader has " + c.Field().String(), ""}}
	case Truncate:
		all = []reason{down, {n.Frozen, "NODE is frozen", "Thaw it first"}}
	case Disk:
		all = []reason{{c.State == DiskFull && n.Full, "the disk of NODE is already full", "To change which writes fail, first type: disk NODE heal full"},
			{c.State == DiskNoSync && n.NoSync, "the disk of NODE has already stopped syncing", "To change flush=, first type: disk NODE heal nosync"},
			{c.Only == DiskNoSync && !n.NoSync, "the disk of NODE already syncs", ""},
			{c.State == DiskHeal && !n.Full && !n.Lost && !n.NoSync, "the disk of NODE has no faults to heal", ""}}
	case Transfer:
		if c.Node != "" {
			all = []reason{{n.Leads, "NODE is already the leader", ""}, outside}
		}
	case Change:
		lastVoter := reason{(c.Verb == Demote || c.Verb == Remove) && n.OnlyVoter, "NODE is the last voter, and the cluster needs one", ""}
		if c.Anyway {
			all = []reason{lastVoter}
			break
		}
		if c.Verb == AddVoter || c.Verb == AddNonvoter {
			all = []reason{{n.Suffrage != "" && !n.Moved, "NODE is already a " + n.Suffrage, ""}}
			break
		}
		all = []reason{outside, {c.Verb == Promote && n.Suffrage == VoterWord, "NODE is already a voter", ""},
			{c.Verb == Demote && n.Suffrage != VoterWord, "NODE has no vote", ""}, lastVoter}
	}
	for _, r := range all {
		if !r.holds {
			continue
		}

		err := errors.New(strings.ReplaceAll(r.text, "NODE", n.Name))
		if r.advice == "" {
			return err
		}
		return human.Advise(err, "%s", strings.ReplaceAll(r.advice, "NODE", n.Name))
	}
	return nil
}
