package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DiskWait is a wait between a disk operation and another machine.
type DiskWait struct {
	Machine  *replay.Machine // the other one
	Reason   WaitReason
	From, To sm.Time
	Lasts    bool // it has not ended
}

// WaitReason says why one machine waits for another.
type WaitReason uint8

// The reasons.
const (
	OwnEntry    WaitReason = iota // the operation stores the entry of a write
	OwnStep                       // it is a step of a request, an election or an install
	DiskBusy                      // it is ahead in the disk's queue
	RaftBusy                      // it blocks a goroutine of raft
	CommitBusy                    // it keeps the leader from committing an entry that a majority has
	NeededVoter                   // it blocks a follower that the majority needs
	EitherVoter                   // the same, but another follower would do as well
)

// diskWaits collects the waits of a moment.
type diskWaits struct {
	v   replay.View
	all []DiskWait
}

// add adds a wait, or extends the one with the same machine. to can be in the future.
func (w *diskWaits) add(m *replay.Machine, reason WaitReason, from, to sm.Time) {
	if m == nil || from >= to {
		return
	}
	i := slices.IndexFunc(w.all, func(x DiskWait) bool { return x.Machine == m })
	if i < 0 {
		i = len(w.all)
		w.all = append(w.all, DiskWait{Machine: m, Reason: reason, From: from})
	}
	w.all[i].To = max(w.all[i].To, min(to, w.v.Now()))
	w.all[i].Lasts = w.all[i].Lasts || to > w.v.Now()
}

// lifeEnd returns when a machine ended. While it runs, that is just after now, so that a wait counts from its first instant.
func lifeEnd(v replay.View, m *replay.Machine) sm.Time { return min(EndOf(v, m), v.Now()+1) }

// aheadMax is how many earlier operations of a kind DiskAhead looks at.
const aheadMax = 4

// DiskAhead returns the last operations that a disk operation waited behind. Raft makes one write at a time, so most of that
// wait is before the operation begins, while its request is queued.
func DiskAhead(v replay.View, op replay.MachineView) []DiskWait {
	op = cmp.Or(CauseAs(v, op, catalog.Sets), op)
	w := diskWaits{v: v}

	from := requestedAt(v, op)
	if earlier := ViewBefore(v, op).ByKindOn(catalog.Append, op.Node()); len(earlier) > aheadMax {
		from = max(from, earlier[len(earlier)-aheadMax].Born())
	}
	MainWork(v, op.Node(), from, op.Born(), func(m *replay.Machine, from, to sm.Time) {
		if IsDisk(v.Of(m)) {
			w.add(m, RaftBusy, from, to)
		}
	})

	aheadOnDisk(v, op, func(m *replay.Machine, from, to sm.Time) { w.add(m, DiskBusy, from, to) })
	return w.all
}

// requestedAt returns when the request for an operation reached the main goroutine's queue. Without one, it is when that began.
func requestedAt(v replay.View, op replay.MachineView) sm.Time {
	request := ownerOf(v, op)
	if !IsHandling(request) {
		request = CauseAs(v, CauseAs(v, op, catalog.StoredBy), catalog.Becomes)
	}
	if !request.Known() || v.BypassesMain(op.Machine) {
		return op.Born()
	}
	return min(request.Born(), op.Born())
}

// ownerOf returns the machine that has a disk operation as one of its steps, or the zero view.
func ownerOf(v replay.View, op replay.MachineView) replay.MachineView {
	for _, link := range op.Causes() {
		switch link.Role {
		case catalog.StoresBy, catalog.TruncatesBy, catalog.CompactsBy, catalog.Persists, catalog.Writes, catalog.RestoresBy:
			return v.Of(link.Machine)
		}
	}
	return replay.MachineView{}
}

// aheadOnDisk is DiskQueue for an operation's whole life, with the writes that are ahead of work in the background.
func aheadOnDisk(v replay.View, op replay.MachineView, do func(ahead *replay.Machine, from, to sm.Time)) {
	end := lifeEnd(v, op.Machine)
	DiskQueue(v, op.Machine, op.Born(), end, do)

	hasOwnFile := IsKind(op, catalog.Restore) || IsKind(op, catalog.Snapshot) && !OptionsOf(v).SharedDisk
	if hasOwnFile || !v.Records().Arrivals {
		return
	}
	turn := turnOf(v, op.Machine)
	for _, kind := range [...]*sm.Kind{catalog.Append, catalog.Meta} {
		for m := range ViewBefore(v, op).Recent(kind, op.Node(), aheadMax) {
			if freed := EndOf(v, m.Machine); freed <= turn {
				do(m.Machine, op.Born(), min(freed, end))
			}
		}
	}
}

// BlockingOperation returns the operation that others wait for if they wait for op. For a barrier, that is its removal, or the zero view
// if it lets writes pass.
func BlockingOperation(v replay.View, op replay.MachineView) replay.MachineView {
	switch {
	case !IsKind(op, catalog.DiskBarrier):
		return op
	case op.Number(catalog.AttrBlocks) == 0:
		return replay.MachineView{}
	}
	return CauseAs(v, op, catalog.Sets)
}

// DiskBehind returns the work of its own node that waits or waited for a disk operation: what it is a step of, later disk
// operations, and the requests of other nodes. It looks at up to limit machines of each kind, and reports whether that was all.
func DiskBehind(v replay.View, op replay.MachineView, limit int) (_ []DiskWait, isAll bool) {
	w := diskWaits{v: v}
	end := lifeEnd(v, op.Machine)
	if owner := ownerOf(v, op); owner.Known() && !InBackground(v, op.Machine) {
		w.add(owner.Machine, OwnStep, op.Born(), min(end, lifeEnd(v, owner.Machine)))
	}

	isAll = true
	meanwhile := func(kind *sm.Kind) []*replay.Machine {
		all := v.ByKindOn(kind, op.Node())
		first := BornBy(all, op.Born()-1)
		for stop := max(0, first-limit-1); first > stop && EndOf(v, all[first-1]) > op.Born(); {
			first--
		}
		all = all[first:max(first, BornBy(all, end-1))]
		isAll = isAll && len(all) <= limit
		return all[:min(len(all), limit)]
	}

	for _, kind := range catalog.DiskKinds() {
		for _, later := range meanwhile(kind) {
			aheadOnDisk(v, v.Of(later), func(ahead *replay.Machine, from, to sm.Time) {
				if ahead == op.Machine {
					w.add(later, DiskBusy, from, to)
				}
			})
		}
	}

	blocksRaft := []*replay.Machine{op.Machine} // if the main goroutine is in one of these, it waits for op
	for _, wait := range w.all {
		blocksRaft = append(blocksRaft, wait.Machine)
	}

	for _, kind := range catalog.HandlingKinds() {
		for _, request := range meanwhile(kind) {
			from := max(request.Born(), op.Born())
			to := min(FirstEntered(v, request, catalog.Processing), lifeEnd(v, request), end)
			if from >= to || v.BypassesMain(request) {
				continue
			}
			MainWork(v, op.Node(), from, to, func(m *replay.Machine, from, to sm.Time) {
				if slices.Contains(blocksRaft, m) {
					w.add(request, RaftBusy, from, to)
				}
			})
		}
	}
	return w.all, isAll
}
