package replay

import (
	"math"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// noteClient follows the notes about clients in the background.
func (t *Timeline) noteClient(e *sm.Event, at uint32) {
	c, ok := catalog.ParseClient(e.Text)
	if _, done := catalog.ParseClientDone(e.Text); !ok && !done {
		return
	}
	change := -1
	if ok && c.Starts {
		change = 1
	}
	set(&t.running, at, max(0, lastValue(&t.running)+change))
}

// RunningClients returns how many clients in the background have neither stopped nor made all their calls.
func (v View) RunningClients() int { return stepAt(&v.t.running, v.n) }

// Clients returns the tallies of all clients in the background, by number.
func (v View) Clients() []ClientTally { return v.tally().Clients }

func (v View) tally() (t CallTally) {
	for _, kind := range catalog.CallKinds() {
		for _, m := range v.ByKind(kind) {
			if !v.RetryOf(m).Known() {
				t.Add(v.call(v.Of(m)))
			}
		}
	}
	return t
}

// Call returns a client's call, from its first attempt. The view must have that.
func (v View) Call(first *Machine) Call { return v.call(v.own(first)) }

func (v View) call(first MachineView) Call {
	c := Call{Order: first.BornEvent(), Client: first.client(), Write: first.model() != catalog.Read, Attempts: 1}
	last := first
	for next := last.retried(true); next.Known(); next = next.retried(true) {
		last, c.Attempts = next, c.Attempts+1
	}
	c.Status = last.status()
	if c.Attempts > 1 || c.Status != CallOK {
		for _, m := range v.doubtful(first) {
			c.Applied = append(c.Applied, m.Name())
		}
	}
	return c
}

// Status returns how an attempt stands. The view must have it.
func (v View) Status(attempt *Machine) CallStatus { return v.own(attempt).status() }

// status classifies an attempt of a client's call.
func (m MachineView) status() CallStatus {
	told := m.Text(catalog.AttrTold)
	if catalog.IsDqliteExec(m.model()) {
		told = dqliteOutcome(m).Told
	}

	switch {
	case told == catalog.ToldOK:
		return CallOK
	case m.Number(catalog.AttrRetry) > 0:
		return CallRetried
	case told != "":
		return CallFailed
	case m.Open():
		return CallOpen
	case m.Abandoned() && !m.Interrupted():
		return CallNever
	case m.Failed(): // its error is among the lost events
		return CallFailed
	}
	return CallUnseen
}

// Doubtful returns the writes that were applied more than once, and those that were applied
// although the client's last answer was an error. Each write is the list of its applied attempts.
func (v View) Doubtful() (twice, untold [][]*Machine) {
	for _, m := range v.ByKind(catalog.Exec) {
		if v.RetryOf(m).Known() {
			continue
		}
		if applied := v.doubtful(v.Of(m)); len(applied) > 1 {
			twice = append(twice, applied)
		} else if len(applied) == 1 {
			untold = append(untold, applied)
		}
	}
	return twice, untold
}

// doubtful returns the applied attempts of a write, if Doubtful lists it.
func (v View) doubtful(first MachineView) (applied []*Machine) {
	told := ""
	for try := first; try.Known(); try = try.retried(true) {
		o := v.outcome(try)
		told = o.Told
		if o.Fate == FateApplied {
			applied = append(applied, try.Machine)
		}
	}
	if len(applied) == 1 && (told == "" || told == catalog.ToldOK) {
		return nil
	}
	return applied
}

// willRetry counts a failed call whose client will retry.
func (t *Timeline) willRetry(m *Machine, key string, event uint32) {
	if key != catalog.AttrRetry || !catalog.IsCall(m.model()) || t.awaited[m] {
		return
	}
	t.awaited[m] = true
	set(&t.retrying, event, uint32(len(t.awaited)))
}

// noteRetry stops counting a call once its retry is linked to it.
func (t *Timeline) noteRetry(cause *Machine, role string, event uint32) {
	if role != catalog.RetriedAs || !t.awaited[cause] {
		return
	}
	delete(t.awaited, cause)
	set(&t.retrying, event, uint32(len(t.awaited)))
}

// unanswered returns how many calls have no answer or will be retried.
func (v View) unanswered() int {
	return v.countOpen(catalog.UserRequestKinds()) + int(stepAt(&v.t.retrying, v.n))
}

// RetryOf returns the failed call that this one retries, or the zero view.
func (v View) RetryOf(call *Machine) MachineView { return v.Of(call).retried(false) }

// RetriedAs returns the retry of this call, or the zero view.
func (v View) RetriedAs(call *Machine) MachineView { return v.Of(call).retried(true) }

func (m MachineView) retried(later bool) MachineView {
	if !m.Known() {
		return MachineView{}
	}
	for _, l := range m.links(later) {
		// A retry has a higher id than the call before it. The check keeps a damaged recording from
		// leading in a circle.
		if l.Role == catalog.RetriedAs && (l.Machine.id > m.id) == later && l.Machine.model() == m.model() {
			return MachineView{l.Machine, m.n}
		}
	}
	return MachineView{}
}

// Client returns the number of the background client that made the call, 0 if a command made it.
func (v View) Client(call *Machine) int { return v.Of(call).client() }

func (m MachineView) client() int {
	if !m.Known() {
		return 0
	}
	n, _ := m.Attr(catalog.AttrClient)
	return int(max(0, min(n.Num, math.MaxInt32)))
}

// IsCounted reports whether transcripts count the call instead of printing it. They do so for
// background clients, unless the call failed with an unknown outcome.
func (m MachineView) IsCounted(state string) bool {
	return m.client() > 0 && (state != catalog.Failed || m.Text(catalog.AttrStored) == catalog.StoredNever)
}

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
