package narrate

import (
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// dqliteLabel is the label of a machine from a trace of dqlite. It is empty if the trace says enough for the ordinary one.
func dqliteLabel(m replay.MachineView) (l MachineLabel) {
	switch kind := m.Kind().Ordinary(); {
	case kind == m.Kind().Model():
	case kind == catalog.Exec:
		l.What = "SQL statement"
	case kind == catalog.AppendFollower:
		l.What = dqliteStores(m)
	case kind == catalog.Truncate && m.StateName() == catalog.Done && m.DiskBegan() < 0:
		l.What = "removes nothing"
	case m.Subject() != "":
	case kind == catalog.Entry:
		l.What = "entry #" + strconv.Itoa(int(m.ID()))
		if m.Removed() {
			l.Detail = "removed"
		}
	case kind == catalog.Append:
		l.What = "disk write"
		if n := written(m); n > 0 {
			l.Detail = human.Plural(n, "entry")
		}
	}
	return l
}

// dqliteStores says what a node of dqlite does with an AppendEntries request.
func dqliteStores(m replay.MachineView) string {
	n, known := m.Attr(catalog.AttrDqliteNewEntries)
	switch {
	case known && n.Num > 0:
		return "stores " + human.Plural(uint64(n.Num), "entry")
	case known:
		return "stores no new entries"
	case m.OrdinaryState() == catalog.Rejected:
		return "rejects AppendEntries"
	}
	return "gets AppendEntries"
}

// written returns how many entries a disk write of dqlite stores, or 0 if the trace does not say.
func written(m replay.MachineView) (n uint64) {
	for _, l := range m.Causes() {
		switch {
		case l.Machine == nil:
		case l.Machine.Kind().Model() == catalog.DqliteEntry:
			n++
		case l.Machine.Kind().Model() == catalog.DqliteAppendFollower:
			n += l.Machine.Now().Number(catalog.AttrDqliteNewEntries)
		}
	}
	return n
}

// dqliteWords describes a machine from a trace of dqlite: how long it took, or what its state means.
func dqliteWords(v replay.View, m replay.MachineView) string {
	_, took := m.Motion()
	switch kind := m.Kind().Model(); {
	case kind == catalog.DqliteAppend && m.Open() && removalBefore(v, m).Known():
		return "The disk write is waiting until other entries are removed"
	case catalog.IsDqliteExec(kind) && !m.Failed() && v.Outcome(m.Machine).Told == catalog.ToldError:
		return "The SQL statement ended after " + human.Duration(took) + ", and the trace does not show that raft completed it"
	case m.Open(), m.Kind().Is(m.State(), sm.Failure):
	case catalog.IsDqliteExec(kind):
		return "The SQL statement took " + human.Duration(took) + Around("; ", longestPart(latency.Path(v, m.Machine), took), "")
	case kind == catalog.DqliteAppendFollower:
		return requestOfDqlite(m, took)
	case kind == catalog.DqliteAppend:
		text, why := m.Node()+" wrote entries to disk in ", ""
		if n := written(m); n > 0 {
			text = m.Node() + " wrote " + human.Plural(n, "entry") + " to disk in "
		}
		if removalBefore(v, m).Known() {
			why = " until other entries were removed"
		}
		return text + afterWaiting(m, took, why)
	case kind == catalog.DqliteTrunc && m.DiskBegan() < 0:
		return m.Node() + " removed nothing, because it was stopping"
	case kind == catalog.DqliteFixtureTrunc:
		return m.Node() + " removed entries from a simulated disk"
	case kind == catalog.DqliteTrunc:
		return m.Node() + " removed entries from disk in " + afterWaiting(m, took, " for earlier writes")
	}
	return stateDoc(m)
}

// dqliteLine says that an operation of dqlite has failed, or that a node has removed entries: "append#3 on p5990: the entries were
// not written", "p5990 removed entries from disk in 2.1 ms: trunc#2".
func dqliteLine(v replay.View, m replay.MachineView) string {
	text := strings.TrimSuffix(dqliteWords(v, m), ".")
	if m.Kind().Is(m.State(), sm.Failure) {
		return m.Name() + " on " + m.Node() + Colon(lower(text))
	}
	return text + Colon(m.Name())
}

// requestOfDqlite describes an AppendEntries request that a node has handled.
func requestOfDqlite(m replay.MachineView, took sm.Time) string {
	n, known := m.Attr(catalog.AttrDqliteNewEntries)
	switch {
	case m.OrdinaryState() == catalog.Rejected:
		return m.Node() + " rejected AppendEntries, because its log does not match the leader's"
	case !known:
		return m.Node() + " has handled AppendEntries"
	case n.Num > 0:
		did := " stored "
		if removed := removedBy(m); removed > 0 {
			did = " removed " + human.Plural(removed, "entry") + " and stored "
		}
		return m.Node() + did + human.Plural(uint64(n.Num), "new entry") + " in " + human.Duration(took)
	}
	return "AppendEntries brought no new entries to " + m.Node()
}

// removedBy returns how many entries gave way to those of an AppendEntries request.
func removedBy(m replay.MachineView) (n uint64) {
	for l := range m.EffectsBack {
		if l.Role == catalog.Removes {
			n++
		}
	}
	return n
}

// afterWaiting returns how long the disk worked for a finished operation. If the operation waited for longer than that, it also
// says how long, and for what.
func afterWaiting(m replay.MachineView, took sm.Time, why string) string {
	waited := max(0, m.DiskBegan()-m.Born())
	text := human.Duration(took - waited)
	if 2*waited > took {
		text += ", after it had waited " + human.Duration(waited) + why
	}
	return text
}

// removalBefore returns the newest removal of entries that a disk write had to wait for. dqlite finishes a removal before it begins
// with later writes.
func removalBefore(v replay.View, write replay.MachineView) replay.MachineView {
	const back = 16
	for m := range v.Recent(catalog.DqliteTrunc, write.Node(), back) {
		if _, took := m.Motion(); m.Born() <= write.Born() && (m.Open() || m.Born()+took > write.Born()) {
			return m
		}
	}
	return replay.MachineView{}
}

// tracedMove describes the last move of a machine. It returns "" if the doc of its state says all that is known.
func tracedMove(m replay.MachineView) string {
	switch kind, state := m.Kind().Ordinary(), m.OrdinaryState(); {
	case m.Abandoned():
		return "the trace does not show how " + m.Name() + " ends"
	case kind == catalog.Node:
		return tracedRole(m)
	case m.Subject() == "":
	case catalog.IsMessage(kind):
		return tracedMessage(m)
	case kind == catalog.Entry && state == catalog.Committed:
		return m.Node() + " begins to apply the committed entry " + indexOf(m)
	case kind == catalog.Entry && state == catalog.Applied:
		return m.Node() + " has applied entry " + indexOf(m)
	case kind == catalog.Append && state == catalog.Done:
		return m.Node() + " has " + spanWords(m) + " on disk"
	case kind == catalog.AppendFollower && state == catalog.Rejected:
		what, _ := sentBy(m)
		return m.Node() + " rejects " + what + colonReason(m.Reason())
	}
	return ""
}

func tracedMessage(m replay.MachineView) string {
	from, to := endsOf(m)
	what, is := sentBy(m)
	switch m.StateName() {
	case catalog.Sent:
		return what + " " + is + " on the way to " + to
	case catalog.Delivered:
		return to + " gets " + what
	case catalog.Answered:
		return to + " answers " + what
	case catalog.Done:
		return from + " learns that " + to + " has accepted " + what
	case catalog.Rejected:
		return from + " learns that " + to + " has rejected " + what
	}
	return ""
}

// tracedRole describes the last move of a node.
func tracedRole(m replay.MachineView) string {
	switch node, state, born := m.Node(), m.StateName(), facts.LastMove(m) == m.BornEvent(); {
	case born && m.Now().Resumed():
		return node + " is already running when its trace begins"
	case born && m.Life() > 1:
		return startsAgain(m)
	case born:
		return node + " starts"
	case state == catalog.Unseen:
		return unseenWords(m)
	case EndOf(state) != "":
		return node + " " + EndOf(state)
	case state == catalog.Leader:
		return node + " leads" + termAfter(" in ", m)
	case m.StateBefore() == catalog.NodeLeader:
		return node + " steps down"
	default:
		return node + " becomes " + roleWords(state)
	}
}

// tracedLine is Line for a birth or a move.
func tracedLine(t *replay.Timeline, i int, id sm.ID) string {
	switch v := t.At(i + 1); {
	case facts.IsKind(v.Machine(id), catalog.Node):
		return tracedRole(v.Machine(id))
	case t.IsNotable(i):
		v = t.At(t.EndOfInstant(i))
		return dqliteLine(v, v.Machine(id))
	}
	return ""
}

var tracedDisks = catalog.WithAliases(catalog.Append, catalog.Truncate)

// tracedActivity says what a node's disk is doing. Of a write and a removal, the older one comes first.
func tracedActivity(v replay.View, n replay.NodeState) (a NodeActivity) {
	for _, kind := range tracedDisks {
		if m, ok := newestOpen(v, n, kind); ok && (a.Machine == nil || m.ID() < a.Machine.ID()) {
			a = NodeActivity{diskText(v, m), m.Machine}
		}
	}
	return a
}
