package stops

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A write can wait for requests that are not in its tree. Say that its entry is 285, n2 is down, and n3 only has entry 2:
//
//	entries 3–10 to n3 time out    a stop
//	n3 confirms entries 3–10       a stop: now the write waits for the catch-up
//	n3 confirms entries 11–18      skipped, like all further batches
//
// A snapshot has a stop when it is sent, and one when it is installed. While n2 is up, the write needs none of this.

// awaitedAt returns the request whose event changes what the subject waits for, or the zero view. v must have the event.
func (f *Finder) awaitedAt(v replay.View, position int, e *sm.Event) replay.MachineView {
	if !facts.IsMove(e.Type) {
		return replay.MachineView{}
	}

	request := v.Machine(e.Machine)
	if !facts.IsReplication(request) {
		return replay.MachineView{}
	}
	sendsSnapshot := e.Type == sm.Born && facts.IsKind(request, catalog.InstallRPC)
	ends := !request.Open() && facts.LastMove(request) == position
	if !sendsSnapshot && !ends {
		return replay.MachineView{}
	}

	before := v.Timeline().At(position)
	leader, follower, _ := request.Ends()
	entry := f.uncommittedOn(before, leader)
	if !entry.Known() {
		return replay.MachineView{}
	}

	stored := facts.LastMove(entry)
	isOld := sendsSnapshot && facts.IsResent(v, request, stored) || ends && facts.EndsAlike(v, request, stored)
	if isOld || !facts.MajorityOf(before, entry).NeedsCatchUp(follower) {
		return replay.MachineView{}
	}
	return request
}

// uncommittedOn returns a leader's copy of the subject's entry while that waits for a majority, or the zero view.
func (f *Finder) uncommittedOn(v replay.View, leader string) replay.MachineView {
	write := v.Machine(f.Subject)
	if !write.Known() || v.Node(leader).Role != catalog.Leader {
		return replay.MachineView{}
	}

	for m := facts.LastAttempt(v, write.Machine); m.Known(); m = v.RetryOf(m.Machine) {
		o := v.Outcome(m.Machine)
		if o.Entry == nil || o.Fate != replay.FateUndecided {
			continue
		}
		if own := v.CopyOn(leader, o.Entry); facts.IsIn(own, catalog.Stored) {
			return own
		}
	}
	return replay.MachineView{}
}

// awaited returns the requests that change what the subject waits for between two moments.
func (f *Finder) awaited(before, after replay.View) (all []sm.ID) {
	for i := before.Events(); i < after.Events(); i++ {
		e := after.Timeline().Event(i)
		if request := f.awaitedAt(after, i, &e); request.Known() {
			all = append(all, request.ID())
		}
	}
	return all
}

// earlierAwaited returns the positions at which awaitedAt finds a request of the tree's leaders, in any order.
func (f *Finder) earlierAwaited(v replay.View, tree *WriteTree) (positions []int) {
	for _, entry := range tree.entries {
		for _, follower := range v.Roster() {
			for _, request := range requestsBefore(v, entry, follower) {
				for _, position := range slices.Compact([]int{request.BornEvent(), facts.LastMove(request)}) {
					if e := v.Timeline().Event(position); f.awaitedAt(v, position, &e).Known() {
						positions = append(positions, position)
					}
				}
			}
		}
	}
	return positions
}

// requestsBefore returns what an entry's leader has sent a follower while that lacked the entry, and what was in flight before.
func requestsBefore(v replay.View, entry *replay.Machine, follower string) (all []replay.MachineView) {
	leader := entry.Node()
	for _, m := range facts.ViewBefore(v, v.Of(entry)).Progress(leader, follower).Requests {
		all = append(all, v.Of(m))
	}

	for _, m := range facts.BornSince(v.Requests(leader, follower), entry.Born()) {
		request := v.Of(m)
		if facts.ViewBefore(v, request).Progress(leader, follower).Match >= facts.IndexOf(entry) {
			break
		}
		all = append(all, request)
	}
	return all
}
