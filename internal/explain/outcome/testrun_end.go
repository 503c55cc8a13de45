package outcome

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// TestEnd is the cluster of a test, at its failure or just before its cleanup. Raft cannot see a wrong restore or a read that comes too early, but
// this shows where one can be.
type TestEnd struct {
	At sm.Time
	ViewTarget

	Leader       string
	Acknowledged ItemSubject // the newest such write
	Waiting      ItemSubject // the oldest write without an answer
	Nodes        []NodeEnd

	isRecorded bool // otherwise At is where the nodes begin to stop
	hung       []Item

	lateFailure int // the events up to a failure that came after all nodes had stopped, or 0
}

// NodeEnd is a node at the end of a test.
type NodeEnd struct {
	Name       string
	Standing   NodeProgress
	IsNonvoter bool
	Restarted  bool
	Restored   uint64 // the last entry of the snapshot that its state machine has restored, or zero
}

// NodeProgress says how far a node has got.
type NodeProgress uint8

// The standings. The last two are about TestEnd.Acknowledged.
const (
	Current NodeProgress = iota
	NeverSeen
	Down
	NoMember
	NotStored
	NotApplied
)

const (
	// hungMin is from when a call that is open at the end of a test is notable. Tests give up long before package stuck does.
	hungMin sm.Time = 100e6
	// writesBack is among how many of the newest writes TestEnd looks for an acknowledged one.
	writesBack = 256
)

// testEndOf takes the last view of a run. It returns nil unless that is the end of a test.
func testEndOf(last replay.View) *TestEnd {
	if !facts.IsTest(last) {
		return nil
	}
	v := stuck.End(last)
	lateFailure := 0
	if _, fails := testfail.At(last); fails {
		if before, ok := stuck.BeforeCleanup(last); ok {
			v = before
			lateFailure = last.Events()
		}
	}

	e := &TestEnd{At: v.Now(), Events: v.Events(), Leader: strings.Clone(v.NewestLeader())}
	_, e.isRecorded = stuck.TestEnd(last)
	e.lateFailure = lateFailure

	for write := range v.Recent(catalog.Exec, "", writesBack) {
		if write.Text(catalog.AttrTold) == catalog.ToldOK {
			e.Acknowledged = subjectOfWrite(v, write.Machine)
			e.Operation = write.Ref()
			break
		}
	}
	for _, write := range v.Unfinished(catalog.Exec) {
		if s := subjectOfWrite(v, write.Machine); e.Waiting.Write == 0 || s.Write < e.Waiting.Write {
			e.Waiting = s
			e.Operation = write.Ref()
		}
	}

	for _, node := range v.Roster() {
		n := NodeEnd{Name: strings.Clone(node), Standing: e.standingOf(v, node), Restarted: v.Node(node).Life > 1}
		n.IsNonvoter = v.Cluster() != nil && slices.Contains(v.Cluster().Others, node)
		if restore := v.Newest(catalog.Restore, node); restore.Known() && restore.StateName() == catalog.Done {
			n.Restored = restore.Number(catalog.AttrIndex)
		}
		e.Nodes = append(e.Nodes, n)
		e.hung = append(e.hung, hungCalls(v, node)...)
	}
	return e
}

func (e *TestEnd) standingOf(v replay.View, node string) NodeProgress {
	members := v.Cluster()
	isMember := members != nil && (slices.Contains(members.Voters, node) || slices.Contains(members.Others, node))

	switch n := v.Node(node); {
	case n.Life == 0:
		return NeverSeen
	case n.Unseen: // its file ends a moment before the others, so nothing is known against it
		return Current
	case !n.Up:
		return Down
	case !isMember:
		return NoMember
	case n.Last < e.Acknowledged.First:
		return NotStored
	case n.Applied < e.Acknowledged.First:
		return NotApplied
	}
	return Current
}

// hungCalls returns an item for each call of a node's own code that has been open for hungMin.
func hungCalls(v replay.View, node string) (all []Item) {
	add := func(call string, m replay.MachineView, s ItemSubject) {
		if v.Now()-m.Since() < hungMin {
			return
		}
		x := faultAt(Stuck, v, s)
		x.From = m.Since()
		x.weight = float64(x.To - x.From)
		x.Open = true
		x.Operation = m.Ref()
		x.Fault.Call = call
		all = append(all, x)
	}

	if _, panicked := facts.PanicOf(v.Newest(catalog.Node, node)); panicked {
		return nil
	}
	if entry := facts.EntryInApply(v, node); entry.Known() {
		index := facts.IndexOf(entry.Machine)
		add("FSM.Apply", entry, ItemSubject{Node: node, First: index, Last: index})
	}
	for _, work := range storeWork {
		if m := v.Newest(work.kind, node); m.Known() && m.Open() {
			add(work.call, m, subjectOfWork(m.Machine))
		}
	}
	return all
}

// withHung adds the hung calls to some items. Each replaces what is stuck at the same operation.
func (e *TestEnd) withHung(items []Item) []Item {
	var merged programFaults
	for _, x := range e.hung {
		items = slices.DeleteFunc(items, func(old Item) bool { return old.Kind == Stuck && old.Operation == x.Operation })
	}
	for _, x := range slices.SortedStableFunc(slices.Values(e.hung), func(a, b Item) int { return cmp.Compare(a.From, b.From) }) {
		merged.add(x, x.Fault.Call, "")
	}
	return append(items, merged.items...)
}

// isJitter reports whether an item only has delays that any busy machine causes. In a test, they would point at an innocent write.
func (x Item) isJitter() bool {
	if x.Kind != Slow {
		return false
	}
	if len(x.Writes) == 0 {
		return x.Count > 0 && x.longest < hungMin
	}
	return !slices.ContainsFunc(x.Writes, func(w NamedWrite) bool { return w.To-w.From >= hungMin })
}

// withoutCleanup removes what only comes from stopping the nodes one by one.
func (e *TestEnd) withoutCleanup(items []Item) []Item {
	isLate := func(event periods.Event) bool { return event.Position >= e.Events }
	for i := range items {
		if x := &items[i]; x.Kind != Other {
			x.After = slices.DeleteFunc(x.After, isLate)
			x.During = slices.DeleteFunc(x.During, isLate)
		}
	}

	return slices.DeleteFunc(items, func(x Item) bool {
		switch x.Kind {
		case Other, Lag:
			return x.From > e.At
		case Failed, StoreError:
			if len(x.Writes) > 0 {
				return e.isRecorded && x.Writes[0].To > e.At
			}
			return e.isRecorded && x.From > e.At
		case Stall, Slow:
			return e.isRecorded && x.From > e.At-hungMin && x.To > e.At
		}
		return false
	})
}
