package catalog

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftscope/sm"
)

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

// passedAtOnce is the doc of a state that only takes time in a simulation.
const passedAtOnce = "On a real server, this state takes no time."

// serverDocs replace the docs that describe raftscope's own nodes. The key is a kind, or a kind and a state.
var serverDocs = map[string]string{
	"exec": "A client's write: one call of Raft.Apply. With the attribute inferred, the application did not report the call. " +
		"Then the write begins when the leader stores its entry, and its answer is derived from what raft does next.",
	"exec start":    "The application has a command for raft. " + passedAtOnce,
	"exec executed": "The command is ready for raft. " + passedAtOnce,
	"exec FAILED": "Raft reported an error. If the node was not the leader (ErrNotLeader), nothing was stored. " +
		"After other errors, the next leader may still commit the entry, if a node has it.",
	"entry APPLIED":          "The entry's change is in this node's data. Every node applies the same entries in the same order.",
	"append pending":         "The store has the entries. " + passedAtOnce,
	"truncate await-barrier": "The store has the range to delete. " + passedAtOnce,
	"node": "One life of a server, or a part of it that is recorded without a gap, with raft's role as its state (Raft.State). " +
		"Its disk survives a crash, its memory does not.",
	"node CRASHED": "The process ended without a shutdown. Its last moments are not recorded, so its disk may have more than you see.",
}

// onServers returns a kind with docs that are true for real servers.
func onServers(spec sm.KindSpec) sm.KindSpec {
	return withDocs(spec, func(key, usual string) string {
		if doc, ok := serverDocs[key]; ok {
			return doc
		}
		usual = strings.Replace(usual, rpcReal, " If the receiver did not record it, the next known state is the result of the call.", 1)
		return withoutSentences(usual, "simulated", "the store really")
	})
}

// WallSpecs is Specs for the embedded cluster on the wall clock. Its disks and state machines take real time.
func WallSpecs() []sm.KindSpec {
	specs := Specs()
	for i := range specs {
		specs[i] = withDocs(specs[i], func(_, usual string) string {
			return withoutSentences(usual, "takes is simulated", "took is simulated", "the store really")
		})
	}
	return specs
}

// withDocs returns a kind with other docs. doc gets the name of the kind, or that and the name of a state.
func withDocs(spec sm.KindSpec, doc func(key, usual string) string) sm.KindSpec {
	spec.Doc, spec.States = doc(spec.Name, spec.Doc), slices.Clone(spec.States)
	for i := range spec.States {
		s := &spec.States[i]
		s.Doc = doc(spec.Name+" "+s.Name, s.Doc)
	}
	return spec
}

// withoutSentences removes the sentences that have one of some phrases.
func withoutSentences(doc string, phrases ...string) string {
	kept := slices.DeleteFunc(strings.SplitAfter(doc, ". "), func(sentence string) bool {
		return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(sentence, p) })
	})
	return strings.TrimSpace(strings.Join(kept, ""))
}

// What a run that is joined from real servers says about their program. These are in recordings, so never change one.
const (
	AttrTest      = "test"       // flag of a node: a test has started it
	AttrTestEnded = "test-ended" // flag of a node: that test has failed or returned, and only cleans up
	AttrPanic     = "panic"      // of a node: a Panic

	// NoteApplyError is the key of a note whose number is the index of an entry. Its text is SaysReturned and the error. The write
	// of that entry has the error as its result. Real servers record no other results.
	NoteApplyError = "apply-error"
	SaysReturned   = "the state machine returned an error: "
)

// Panic is a panic on a real server.
type Panic struct {
	Method      string // like "FSM.Apply", or "raft"
	First, Last uint64 // the entries of that call, or zero
	Text        string // empty if it is not recorded
}

// String returns the value of AttrPanic, like "FSM.Apply panicked at entry 6: unknown command".
func (p Panic) String() string {
	text := p.Method + " panicked"
	if p.First < p.Last {
		text += fmt.Sprintf(" at entries %d..%d", p.First, p.Last)
	} else if p.First > 0 {
		text += fmt.Sprintf(" at entry %d", p.First)
	}

	if p.Text == "" {
		return text
	}
	return text + ": " + p.Text
}

var recordedPanic = regexp.MustCompile(`(?s)^([A-Za-z0-9.]+) panicked(?: at entr(?:y|ies) (\d+)(?:\.\.(\d+))?)?(?:: (.*))?$`)

// ParsePanic parses the result of String.
func ParsePanic(text string) (_ Panic, ok bool) {
	match := recordedPanic.FindStringSubmatch(text)
	if match == nil {
		return Panic{}, false
	}

	first, _ := strconv.ParseUint(match[2], 10, 64)
	last, _ := strconv.ParseUint(match[3], 10, 64)
	return Panic{Method: match[1], First: first, Last: max(first, last), Text: match[4]}, true
}

// The reasons of a real server's life whose recording has no orderly end.
const (
	EndsInDeath   = "the process ended without a shutdown, and its last moments are not recorded"
	EndsUnknown   = "its recording ends here"
	EndsInSilence = "its recording ends here, and it no longer answers"
	EndsDropped   = "the recorder dropped what follows, because its disk was slow or failed"
	EndsMissing   = "what follows is damaged, or in another file"
)

// EndsAbruptly reports whether the reason of a life is one of these. The server may have done more than its recording shows.
func EndsAbruptly(reason string) bool {
	return slices.Contains([]string{EndsInDeath, EndsUnknown, EndsInSilence, EndsDropped, EndsMissing}, reason)
}
