package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Limits of a DiskOperation. Thousands of writes can wait for one disk, and each takes a trace.
const (
	tracedMax = 64 // writes, and entries
	othersMax = 16 // other machines of each kind
)

// DiskOperation says what a disk operation carries, what it waited behind, and who waits or waited for it. It is the reverse of
// Path: a write waits for the operation if that is on its critical path, or blocks a follower that its majority needs.
//
// The zero value is empty, and Read fills it.
type DiskOperation struct {
	Entries    []*replay.Machine // see facts.DiskEntries
	EntryCount uint64

	Ahead  []facts.DiskWait
	Writes []facts.DiskWait // that wait or waited for it: those whose entries it stores, and then the others by age
	Others []facts.DiskWait // the same for everything but writes

	Untraced   int  // writes in flight during the operation that may have waited too
	OnlyOpen   bool // Writes and Untraced leave out the writes that have ended
	MoreOthers bool // Others has reached its limit
	Unloaded   bool // the timeline of a long run lacks some of the operation's time

	// OnlyCritical means that Writes has those whose critical path it is on. Real servers do not show whether the others needed it.
	OnlyCritical bool

	op        *replay.Machine
	v         replay.View
	earlier   []replay.MachineView // the writes in flight when it began
	isSettled bool                 // later events change nothing
}

// Read describes an operation at a moment. It reuses what is still true of its last result.
func (d *DiskOperation) Read(v replay.View, op replay.MachineView) {
	if d.op != op.Machine {
		d.earlier = facts.ViewBefore(v, op).Unfinished(catalog.Exec)
	} else if d.v == v || d.isSettled && v.Events() >= d.v.Events() {
		return
	}

	*d = DiskOperation{op: op.Machine, v: v, earlier: d.earlier, isSettled: !op.Open()}
	d.Entries, d.EntryCount = facts.DiskEntries(v, op, tracedMax)
	d.Unloaded = !v.Timeline().IsLoaded(op.BornEvent())
	if !v.Records().Raft { // a trace does not say what blocks anything
		return
	}

	d.Ahead = facts.DiskAhead(v, op)
	if blocking := facts.BlockingOperation(v, op); blocking.Known() {
		d.readWrites(blocking)
		d.readOthers(blocking)
	}
}

// Waiting counts the writes that still wait, and those of them for which another follower would do as well.
func (d *DiskOperation) Waiting() (all, either int) {
	for _, w := range d.Writes {
		if w.Lasts {
			all++
		}
		if w.Reason == facts.EitherVoter {
			either++
		}
	}
	return all, either
}

// HasAllWrites reports whether no other write can have waited.
func (d *DiskOperation) HasAllWrites() bool { return d.Untraced == 0 && !d.Unloaded && !d.OnlyCritical }

func (d *DiskOperation) readWrites(op replay.MachineView) {
	life := TimeSpan{From: op.Born(), To: min(facts.EndOf(d.v, op.Machine), d.v.Now())}
	t := pathTracer{v: d.v, explains: true}
	voter := blockedVoterOf(d.v, op)

	var behind []facts.DiskWait
	candidates := d.candidates(op, life)
	for _, write := range candidates {
		d.isSettled = d.isSettled && !d.v.Of(write).Open() // its critical path can still change

		wait, waits := t.waitForDisk(write, op, life)
		if need, ok := voter.waitOf(t.entry()); ok && facts.IsOpen(voter.then.Of(write)) {
			if !waits {
				wait = need
			}
			if need.Reason == facts.EitherVoter {
				wait.Reason = need.Reason
			}
			wait.Lasts = need.Lasts
			waits = true
		}

		wait.Machine = write
		switch {
		case !waits:
		case wait.Reason == facts.OwnEntry:
			d.Writes = append(d.Writes, wait)
		default:
			behind = append(behind, wait)
		}
	}
	d.Writes = append(d.Writes, behind...)
	d.OnlyCritical = !d.v.Records().Faults && 0 < len(d.Writes) && len(d.Writes) < len(candidates)
}

// candidates returns the writes to trace, the oldest first, and counts the others that were in flight during an operation.
// Those whose entries it stores are the first choice.
func (d *DiskOperation) candidates(op replay.MachineView, life TimeSpan) (writes []*replay.Machine) {
	add := func(write *replay.Machine) {
		if !slices.Contains(writes, write) {
			writes = append(writes, write)
		}
	}

	before := facts.ViewBefore(d.v, d.v.Of(d.op))
	later := d.v.ByKind(catalog.Exec)[len(before.ByKind(catalog.Exec)):]
	later = later[:facts.BornBy(later, life.To)]

	for _, entry := range d.Entries {
		if write := d.v.Writer(entry); facts.IsKind(op, catalog.Append) && facts.IsKind(write, catalog.Exec) && facts.IsOpen(before.Of(write.Machine)) {
			add(write.Machine)
		}
	}
	for i := 0; i < len(d.earlier) && len(writes) < tracedMax; i++ {
		add(d.earlier[i].Machine)
	}
	writes = append(writes, later[:min(len(later), tracedMax-len(writes))]...)
	d.Untraced = len(d.earlier) + len(later) - len(writes)

	// During a long operation, the first writes may have ended long ago. Then those in flight now matter more.
	hasEnded := func(write *replay.Machine) bool { return !d.v.Of(write).Open() }
	if d.Untraced > 0 && op.Open() && slices.ContainsFunc(writes, hasEnded) {
		writes = slices.DeleteFunc(writes, hasEnded)
		open := d.v.Unfinished(catalog.Exec)
		for i := 0; i < len(open) && len(writes) < tracedMax; i++ {
			add(open[i].Machine)
		}
		d.Untraced = len(open) - len(writes)
		d.OnlyOpen = true
	}

	slices.SortFunc(writes, func(a, b *replay.Machine) int { return a.BornEvent() - b.BornEvent() })
	return writes
}

func (d *DiskOperation) readOthers(op replay.MachineView) {
	others, isAll := facts.DiskBehind(d.v, op, othersMax)
	d.Others = others
	d.MoreOthers = !isAll
	if !op.Open() { // the requests below have no path, so only their present blocker is known
		return
	}

	for _, kind := range [...]*sm.Kind{catalog.Read, catalog.ConfigChange} {
		open := d.v.Unfinished(kind)
		d.MoreOthers = d.MoreOthers || len(open) > othersMax
		for _, request := range open[:min(len(open), othersMax)] {
			reason, waits := PendingRequest(d.v, request).reasonFor(d.v, op)
			if !waits {
				continue
			}
			if slices.Contains(d.Entries, d.v.Outcome(request.Machine).Entry) {
				reason = facts.OwnEntry
			}
			from := max(request.Born(), op.Born())
			d.Others = append(d.Others, facts.DiskWait{Machine: request.Machine, Reason: reason, From: from, To: d.v.Now(), Lasts: true})
		}
	}
}

// waitForDisk returns the time in which an operation is on the critical path of a write. life is the time of that operation.
func (t *pathTracer) waitForDisk(write *replay.Machine, op replay.MachineView, life TimeSpan) (wait facts.DiskWait, waits bool) {
	path := t.trace(write, partsIn(t.v, write, life))
	lineUp(path, max(life.From, write.Born()))

	for _, s := range path {
		lasts := s.Open && op.Open()
		if s.Took == 0 && !lasts {
			continue
		}
		reason, blocks := s.reasonFor(t.v, op)
		if !blocks {
			continue
		}

		if !waits {
			wait.From = s.From
		}
		waits = true
		wait.Reason = reason
		wait.To = s.end()
		wait.Lasts = lasts
	}
	return wait, waits
}

// reasonFor says why a stretch depends on a disk operation, if it does.
func (s PathStretch) reasonFor(v replay.View, op replay.MachineView) (_ facts.WaitReason, ok bool) {
	isOp := func(b Blocker) bool {
		blocker, ok := b.(OperationBlocker)
		return ok && blocker.Machine == op.Machine
	}

	switch {
	case s.Stage == LeaderDisk && s.Machine == op.Machine,
		s.Stage == FollowerDisk && facts.EffectAs(v, v.Of(s.Machine), catalog.StoresBy).Machine == op.Machine:
		return facts.OwnEntry, true
	case !slices.ContainsFunc(s.Chain, isOp):
		return 0, false
	case s.Stage == ToCommit:
		return facts.CommitBusy, true
	}
	return facts.RaftBusy, true
}

// blockedVoter is a node whose raft waits for a disk operation. A critical path only has one follower, but a majority can wait
// for several.
type blockedVoter struct {
	op   replay.MachineView // the zero view if it does not block raft
	then replay.View        // the last moment of the operation
}

func blockedVoterOf(v replay.View, op replay.MachineView) blockedVoter {
	if !op.Open() {
		v = facts.ViewAt(v, facts.EndOf(v, op.Machine)-1)
	}
	b := facts.MainBlockerOf(v, op.Node())
	blocks := b.Disk.Machine == op.Machine || b.Root.Machine == op.Machine
	if !blocks || !v.Records().Faults { // nobody knows which real servers can answer
		return blockedVoter{}
	}
	return blockedVoter{op, v}
}

// waitOf returns the wait of a leader's entry for the voter, if its majority needs that. entry may be nil.
func (b blockedVoter) waitOf(entry *replay.Machine) (wait facts.DiskWait, ok bool) {
	if !b.op.Known() || !facts.IsIn(b.then.Of(entry), catalog.Stored) || entry.Node() == b.op.Node() {
		return wait, false
	}
	q := facts.MajorityOf(b.then, b.then.Of(entry))
	isBlocked := func(x facts.PeerVoter) bool { return x.Node == b.op.Node() && x.Stage == facts.Storing }
	place := slices.IndexFunc(q.Open, isBlocked)
	missing := q.Needs - q.Known

	wait = facts.DiskWait{Reason: facts.NeededVoter, From: max(b.op.Born(), b.then.Of(entry).Since()), To: b.then.Now(), Lasts: b.op.Open()}
	switch group, needed := q.Deciding(); {
	case place < 0:
		return wait, false
	case !b.op.Open(): // if there was a choice, the critical path knows how it went
		_, took := b.op.Motion()
		wait.To = b.op.Born() + took
		return wait, len(q.Open) == missing
	case len(group) > needed && slices.ContainsFunc(group, isBlocked):
		wait.Reason = facts.EitherVoter
		return wait, true
	}
	return wait, place < missing
}
