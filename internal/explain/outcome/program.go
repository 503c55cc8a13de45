package outcome

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ItemSubject is where something happened. What does not apply is zero.
type ItemSubject struct {
	Node        string
	Write       int    // its number in the run
	First, Last uint64 // of the entries
	Command     string // of the first one, if a test has recorded it
}

// ProgramFault is a call of a store, or of a real server's own code, that went wrong.
type ProgramFault struct {
	Call   string   // "FSM.Apply", or "taking a snapshot"
	Text   string   // of the error or the panic, as recorded. It can be empty
	Others []string // the further nodes on which the same happened at the same entry
}

// faultsMax is how many items of one kind a program has. The newest stay, because a test ends at its failure.
const faultsMax = 8

// storeWork names the calls that raft makes for each kind of operation.
//
//raftscope:covers diskKind
var storeWork = [...]struct {
	kind *sm.Kind
	call string
}{
	{catalog.Append, "LogStore.StoreLogs"}, {catalog.Truncate, "LogStore.DeleteRange"}, {catalog.Compact, "LogStore.DeleteRange"},
	{catalog.Meta, "storing a term or a vote"}, {catalog.Snapshot, "taking a snapshot"}, {catalog.Restore, "FSM.Restore"},
}

// programFaults collects items that have a Fault. A copy continues on its own.
type programFaults struct {
	items    []Item
	rejected int // writes for which the state machine has returned an error

	start      sm.Time // of the first part
	hasStarted bool
}

func (g *programFaults) read(p window.Part) {
	if !p.Timeline().Joined() {
		return
	}

	if !g.hasStarted {
		g.start = p.Timeline().At(p.From).Now()
		g.hasStarted = true
	}

	g.items = slices.Clone(g.items)
	g.readPanics(p)
	if facts.IsTest(p.View) {
		g.readApplyErrors(p)
		g.readStoreErrors(p)
	}
}

func (g *programFaults) readPanics(p window.Part) {
	var events []int
	for _, life := range p.ByKind(catalog.Node) {
		if event := facts.SetAt(p.Of(life), catalog.AttrPanic); event > 0 && event >= p.From {
			events = append(events, event)
		}
	}
	slices.Sort(events)

	t := p.Timeline()
	for _, event := range events {
		e := t.Event(event)
		if found, ok := catalog.ParsePanic(e.Text); ok {
			// If the entry arrives in the instant of the panic, the entry's events are sorted after the panic.
			v := t.At(t.EndOfInstant(event))
			x := faultAt(Panic, v, ItemSubject{Node: e.Node, First: found.First, Last: found.Last})
			g.add(x, found.Method, found.Text)
		}
	}
}

func (g *programFaults) readApplyErrors(p window.Part) {
	t := p.Timeline()
	for i := p.From; i < p.Events(); i++ {
		e := t.Event(i)
		if e.Type != sm.Note || e.Key != catalog.NoteApplyError {
			continue
		}
		if v := t.At(t.EndOfInstant(i)); !g.wasRejectedEarlier(v, facts.EntryAt(v, e.Node, uint64(e.Num))) {
			x := faultAt(ApplyError, v, ItemSubject{Node: e.Node, First: uint64(e.Num), Last: uint64(e.Num)})
			g.add(x, "FSM.Apply", strings.TrimPrefix(e.Text, catalog.SaysReturned))
		}
	}

	for _, write := range acknowledged(p) {
		if facts.ApplyError(p.View, p.Of(write)) != "" {
			g.rejected++
		}
	}
}

// wasRejectedEarlier reports whether an entry's client got an error of the FSM before the first part. Followers apply later, so
// they repeat the error of one test during the next.
func (g *programFaults) wasRejectedEarlier(v replay.View, entry replay.MachineView) bool {
	if !entry.Known() {
		return false
	}
	write := v.Writer(entry.Machine)
	return write.Known() && !write.Open() && write.Since() <= g.start && facts.ApplyError(v, write) != ""
}

func (g *programFaults) readStoreErrors(p window.Part) {
	for _, work := range storeWork {
		for event, m := range p.Finished(work.kind, p.From) {
			if reason, _, failed := p.Of(m).Failure(); failed {
				x := faultAt(StoreError, p.Timeline().At(event+1), subjectOfWork(m))
				x.Operation = m.Ref()
				g.add(x, work.call, reason)
			}
		}
	}
}

// add counts a fault for an item that is alike, or else makes it one.
func (g *programFaults) add(x Item, call, text string) {
	g.addAmong(func(Item) bool { return true }, x, call, text)
}

// addAmong is add if only some items may count the fault.
func (g *programFaults) addAmong(mayCount func(Item) bool, x Item, call, text string) {
	isAlike := func(old Item) bool { return old.Kind == x.Kind && old.Fault.Call == call && old.Fault.Text == text }
	i := slices.IndexFunc(g.items, func(old Item) bool { return isAlike(old) && mayCount(old) })
	if i < 0 {
		isOfKind := func(old Item) bool { return old.Kind == x.Kind }
		if len(where(g.items, isOfKind)) == faultsMax {
			oldest := slices.IndexFunc(g.items, isOfKind)
			g.items = slices.Delete(g.items, oldest, oldest+1)
		}
		x.Fault = ProgramFault{Call: strings.Clone(call), Text: strings.Clone(text)}
		g.items = append(g.items, x)
		return
	}

	old := &g.items[i]
	old.To = max(old.To, x.To)
	switch node := x.Subject.Node; {
	case node == old.Subject.Node:
		old.Count++
		old.weight = x.weight
	case x.Subject.First == old.Subject.First && !slices.Contains(old.Fault.Others, node):
		old.Fault.Others = append(slices.Clip(old.Fault.Others), node)
	}
}

// faultAt returns an item for the last moment of a view. Its operation is the write if that went to this node, or else the entry,
// or else the node.
func faultAt(kind ItemKind, v replay.View, s ItemSubject) Item {
	shows := v.Newest(catalog.Node, s.Node)
	if entry := facts.EntryAt(v, s.Node, s.First); entry.Known() {
		shows = entry
		s.Write = writeIn(v, entry)
		if entry.Text(catalog.AttrType) == catalog.TypeCommand {
			s.Command = commandOf(v, entry.Machine)
		}
		write := v.Writer(entry.Machine)
		isCurrent := write.Known() && (write.Open() || write.Since() == v.Now()) // a restart applies old entries again
		if isCurrent && write.Node() == s.Node {
			shows = write
		}
	}
	s.Node = strings.Clone(s.Node)

	x := Item{Kind: kind, From: v.Now(), To: v.Now(), Count: 1, Subject: s, weight: float64(v.Now())}
	x.Events = v.Events()
	x.Causes = blame.Restart(v, s.Node)
	if shows.Known() {
		x.Operation = shows.Ref()
	}
	return x
}

// writeIn returns the number of the write in an entry, or 0. What a restart has found on disk has no number of its own.
func writeIn(v replay.View, entry replay.MachineView) int {
	number := entry.Number(catalog.AttrExec)
	for _, m := range v.Applies(entry.Machine) {
		number = cmp.Or(number, m.Number(catalog.AttrExec))
	}
	return int(number)
}

// commandOf returns the command of a test's write or entry, or "".
func commandOf(v replay.View, m *replay.Machine) string {
	if m.OnlySize() || !facts.IsTest(v) {
		return ""
	}
	return strings.Clone(m.Label())
}

func subjectOfWork(m *replay.Machine) ItemSubject {
	s := ItemSubject{Node: m.Node()}
	s.First, s.Last, _ = m.Range()
	return s
}

func subjectOfWrite(v replay.View, write *replay.Machine) ItemSubject {
	s := ItemSubject{Node: strings.Clone(write.Node()), Command: commandOf(v, write)}
	s.Write, _ = strconv.Atoi(write.Subject())
	if entry := v.Outcome(write).Entry; entry != nil {
		s.First = facts.IndexOf(entry)
		s.Last = s.First
	}
	return s
}

// LocateWrites gives a Subject to the items of a test that point to a write. It fails like window.VisitMachines.
func (o *Outcome) LocateWrites(ctx context.Context, end replay.View) error {
	if o.Test == nil {
		return nil
	}

	var writes []cond.Ref
	for _, x := range o.Items {
		if x.Operation.Kind == catalog.Exec.Name() && x.Kind != Lag {
			writes = append(writes, x.Operation)
		}
	}
	return window.VisitMachines(ctx, end, writes, func(v replay.View, write *replay.Machine) {
		for i := range o.Items {
			if x := &o.Items[i]; x.Operation.ID == uint64(write.ID()) && x.Subject.Node == "" {
				x.Subject = subjectOfWrite(v, write)
			}
		}
	})
}

// readDiskErrors is readStoreErrors for a run that is no test. Raft often gets over such errors without any harm to a client.
func (g *programFaults) readDiskErrors(p window.Part) {
	if facts.IsTest(p.View) || !p.Records().Raft {
		return
	}

	g.items = slices.Clone(g.items)
	for _, work := range storeWork {
		if work.kind == catalog.Snapshot || work.kind == catalog.Restore { // these also fail with a healthy disk
			continue
		}

		for event, m := range p.Finished(work.kind, p.From) {
			if op := p.Of(m); op.Failed() && !op.Abandoned() {
				reason, _, _ := op.Failure()
				x := faultAt(StoreError, p.Timeline().At(event+1), ItemSubject{Node: m.Node()})
				x.Operation = m.Ref()
				x.Causes = blame.Failure(p.View, op)
				x.SparesClients = true
				g.addAmong(func(old Item) bool { return slices.Equal(old.Causes, x.Causes) }, x, work.call, reason)
			}
		}
	}
}

// withDiskErrors adds the errors of disks whose faults no item names. An error without a fault can follow from an earlier one.
func (r *RunInput) withDiskErrors(items []Item) []Item {
	inOrder := slices.SortedStableFunc(slices.Values(r.Calls.disks.items), func(a, b Item) int { return cmp.Compare(a.Events, b.Events) })
	for _, x := range inOrder {
		x.quote(r.eventsOf(x.Causes))
		faults := where(x.After, periods.Event.IsFault)
		precedes := func(earlier Item) bool { return earlier.Kind == StoreError && x.From-earlier.To < nearby }
		isNews := len(unnamedIn(items, faults)) > 0 || len(faults) == 0 && !slices.ContainsFunc(items, precedes)
		if isNews {
			items = append(slices.Clip(items), x)
		}
	}
	return items
}
