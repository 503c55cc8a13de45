package catalog

import "raftscope/sm"

// This file has the kinds that a run has in addition if it is joined from the recordings of real servers. Only the machines of
// FSMApply belong to a node.

// Names of their attributes, and of their link. They also have AttrStart, AttrID, AttrAddress, AttrClockOf, AttrAhead and AttrMargin.
const (
	AttrWarning  = "warning"   // of the join: something that is wrong with the files; it is set once for each warning
	AttrFile     = "file"      // of a server: the path of a recording; it is set once for each file
	AttrDrift    = "drift-ppb" // how much faster its clock runs than the one it was compared with, in parts per billion
	AttrReceived = "received"  // how many requests with entries, snapshots or votes it received
	AttrUnlinked = "unlinked"  // how many of them are missing in the recordings of their senders
	AttrLost     = "lost"      // how many of its operations are missing
	Joins        = "joins"     // join; server

	AttrNoticesPauses = "notices-pauses" // flag of a server: its recorder sets AttrPaused
)

// NoteMark is the key of a note that the application or its recorder made, such as why the flight recorder wrote a file.
const NoteMark = "mark"

// SampledOut is the reason of a node that is UNSEEN because of sampling.
const SampledOut = "sampling left out what follows"

// Join is the first machine of a joined run.
var Join = sm.MustBuild(sm.KindSpec{
	Name: "join",
	Doc:  "The recordings of real servers, put on one clock. It has the date and time of time 0.",
	States: []sm.StateSpec{
		{Name: "JOINED", Flags: sm.Initial | sm.Final, Doc: "The run is joined from the recordings of real servers."},
	},
})

// The states of JoinedServer.
const (
	ServerRecorded sm.State = iota
	ServerMentioned
)

// JoinedServer is a server of a joined run. Its subject is its name in the run.
var JoinedServer = sm.MustBuild(sm.KindSpec{
	Name: "joined-server",
	Doc:  "A real server, with its files, the error of its clock, and what is missing from its recording.",
	States: []sm.StateSpec{
		ServerRecorded:  {Name: "RECORDED", Flags: sm.Initial | sm.Final, Doc: "At least one file has the calls of this server."},
		ServerMentioned: {Name: "MENTIONED", Flags: sm.Initial | sm.Final, Next: []string{"RECORDED"}, Doc: "The server only appears in the recordings of others."},
	},
})

// The states of FSMApply.
const (
	FSMApplyStart sm.State = iota
	FSMApplyRunning
	FSMApplyDone
)

// FSMApply is the apply of an entry that has no machine in its node's log. Its subject, label and attributes are like those of an Entry.
var FSMApply = sm.MustBuild(sm.KindSpec{
	Name: "fsm-apply",
	Doc: "A real server's FSM gets an entry that the recording does not show in its log. Usually, the server replays older entries after a restart. " +
		"Otherwise, the entry differs from the one that raft has stored at that index.",
	States: []sm.StateSpec{
		FSMApplyStart:   {Name: "start", Flags: sm.Initial, Next: []string{"applying"}, Doc: "Raft has read the entry (processLogs). " + passedAtOnce},
		FSMApplyRunning: {Name: "applying", Next: []string{"APPLIED"}, Doc: "The node is applying the entry to its FSM (runFSM calls FSM.Apply or ApplyBatch)."},
		FSMApplyDone:    {Name: "APPLIED", Flags: sm.Final, Doc: "The entry's change is in this node's data."},
	},
})

// JoinedSpecs returns the descriptions of the kinds of a joined run: those of Specs, and those above. No doc speaks of a simulation.
func JoinedSpecs() []sm.KindSpec {
	specs := Specs()
	for i := range specs {
		specs[i] = onServers(specs[i])
	}
	for _, k := range joined {
		specs = append(specs, k.Spec())
	}
	return specs
}
