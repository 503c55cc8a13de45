package replay

import (
	"math"

	"raftscope/sm/catalog"
)

// The fates of a write's entry.
const (
	// FateApplied: the FSM of a node has applied it, or restored a snapshot that includes it.
	FateApplied = "applied"
	// FateCommitted: it is committed, but no FSM has applied it yet.
	FateCommitted = "committed"
	// FateTruncated: it was stored on some node, and raft has removed it from all logs.
	FateTruncated = "truncated"
	// FateOverwritten: it was stored on some node, and is gone without a truncation. A store
	// wrote other entries in its place, or a user rewrote the files.
	FateOverwritten = "overwritten"
	// FateReplaced: it was stored on some node, and was replaced by the snapshot of a leader
	// that does not have it, or by a user's backup.
	FateReplaced = "replaced"
	// FateNeverStored: it was never stored on any node, and never will be.
	FateNeverStored = "never stored"
	// FateLost: a node still has it, but a committed entry conflicts with it, at its index or a
	// lower one. See View.CommittedInstead. Or only nodes have it that a recovery left out. See View.LostInRecovery.
	FateLost = "lost"
	// FateUndecided: it is neither committed nor lost. It can be safe already, if no node without it can win an election.
	FateUndecided = "undecided"
	// FateUnknown: the recordings of real servers do not show what became of it.
	FateUnknown = "not recorded"
)

// Outcome says what the client of a write was told, and what happened to its entry.
type Outcome struct {
	Answered bool     // the call has ended
	Never    bool     // raft has shut down without answering the call, so its caller blocks forever
	Told     string   // "ok" or raft's error, empty if the client has no answer
	Result   string   // what the command returned
	Stored   string   // what the answer says about the entry: never, unknown or yes
	Fate     string   // one of the Fate constants, empty for calls without an entry, such as reads
	Entry    *Machine // on the node that took the call, nil if there is none
}

// IsGone reports whether the entry was stored, but can no longer be committed.
func (o Outcome) IsGone() bool {
	switch o.Fate {
	case FateLost, FateTruncated, FateOverwritten, FateReplaced:
		return true
	}
	return false
}

// Outcome returns the outcome of a client's call so far. It is zero if the call was not made yet.
func (v View) Outcome(exec *Machine) Outcome {
	if m := v.Of(exec); m.Known() {
		return v.outcome(m)
	}
	return Outcome{}
}

// Writer returns the write that created an entry, or the zero view. The entry can come from the
// files of another run. A write of this run can have the same ordinal then, but is not its writer.
func (v View) Writer(entry *Machine) MachineView {
	m := v.Of(entry)
	if !m.Known() || m.key == nil {
		return MachineView{}
	}
	if m.model() == catalog.DqliteEntry {
		return m.dqliteWriter()
	}
	if m.isFSMApply() {
		return v.Writer(m.applyHop().from)
	}
	ordinal := m.asWritten().Number(catalog.AttrExec)
	exec := v.client(ordinal)
	if ordinal == 0 || ordinal > math.MaxInt32 || !exec.Known() {
		return MachineView{}
	}
	if _, own := exec.entryOf(); own != nil && own.key != nil && (own.key.Position != m.key.Position || !own.same(entry)) {
		return MachineView{}
	}
	return exec
}

// entryOf returns the request to raft that a client's call made, and the entry on the node that
// took it. Each can be missing.
func (m MachineView) entryOf() (apply MachineView, entry *Machine) {
	apply = m.effect(catalog.Apply, catalog.WaitsFor)
	if apply.Known() {
		return apply, apply.effect(catalog.Entry, "").Machine
	}
	if m.model() == catalog.ConfigChange {
		return apply, m.effect(catalog.Entry, "").Machine
	}
	return apply, nil
}

func (v View) outcome(exec MachineView) Outcome {
	if catalog.IsDqliteExec(exec.model()) {
		return dqliteOutcome(exec)
	}
	o := Outcome{Told: exec.Text(catalog.AttrTold), Result: exec.Text(catalog.AttrResult), Stored: exec.Text(catalog.AttrStored)}
	o.Answered = o.Told != "" || exec.final(exec.State())
	o.Never = exec.Abandoned() && exec.Life() == 0 && !v.t.Records().UnseenClients // a crash answers the embedded cluster's clients
	//raftscope:covers userRequestKind
	//raftscope:except proposingKind: their entries have a fate
	if kind := exec.model(); kind == catalog.Read || kind == catalog.Transfer || kind == catalog.UserRestore {
		return o
	}
	apply, entry := exec.entryOf()
	if !apply.Known() && exec.Number(catalog.AttrServed) > 0 { // a handler has not called Apply, so it may be a read
		return o
	}
	o.Fate, o.Entry = FateUndecided, entry
	switch {
	case o.Entry != nil:
		if o.Entry.key != nil {
			o.Fate = v.fate(o.Entry)
		}
	case exec.Interrupted(), o.Told == catalog.ToldOK && apply.Known() && apply.Abandoned(): // a handler need not wait for its entry
		o.Fate = FateUnknown
	case !exec.Open() && !apply.isOpen():
		o.Fate = FateNeverStored
	}
	return o
}
