package inspect

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Title returns what a machine does, in full.
func Title(v replay.View, m replay.MachineView) string {
	if isCurrentLife(v, m) {
		return NodeTitle(v, m.Node())
	}
	l := narrate.LabelOf(v, m.Machine)
	switch {
	case strings.HasSuffix(l.What, "…"):
		return m.Label()
	case strings.HasSuffix(l.Detail, "…"):
		return l.What + " " + m.Label()
	}
	return l.What + narrate.Around(" ", l.Detail, "")
}

func isCurrentLife(v replay.View, m replay.MachineView) bool {
	return facts.IsKind(m, catalog.Node) && v.Newest(catalog.Node, m.Node()).Machine == m.Machine
}

// Machine returns the fields of a machine. It shows every attribute, also those of kinds that it does not know.
func Machine(v replay.View, m replay.MachineView) FieldSheet {
	if isCurrentLife(v, m) {
		return Node(v, m.Node())
	}
	in := newInspector(v, m)
	switch kind := m.Kind().Model(); {
	case catalog.IsMessage(kind), facts.IsHandling(m):
		in.message()
	case kind == catalog.Entry, kind == catalog.FSMApply:
		in.entry()
	case catalog.IsCall(kind), kind == catalog.ConfigChange:
		in.request()
	default:
		in.operation()
	}
	in.hold()
	in.others()
	if m.MayBeOutdated() {
		in.remark("Its state " + replay.OutdatedWords + ".")
	}
	in.snapshotSteps()
	return in.FieldSheet
}

// snapshotSteps adds the syncs and the rename of a snapshot, if they are known.
func (in *inspector) snapshotSteps() {
	heading, steps := narrate.SnapshotSteps(in.v, in.m)
	if len(steps) == 0 {
		return
	}

	in.remark(heading)
	for _, step := range steps {
		in.remark(step)
	}
}

// inspector collects the fields of one machine.
type inspector struct {
	FieldSheet
	v     replay.View
	m     replay.MachineView
	attrs []replay.Attr // those that no field shows yet
}

func newInspector(v replay.View, m replay.MachineView) *inspector {
	hidden := func(a replay.Attr) bool { return sm.IsReal(a.Key) || a.Key == catalog.AttrDue }
	return &inspector{FieldSheet: make(FieldSheet, 0, 12), v: v, m: m, attrs: slices.DeleteFunc(m.Attrs(), hidden)}
}

// takeAttr returns an attribute, and leaves it out of the others.
func (in *inspector) takeAttr(key string) (a replay.Attr, ok bool) {
	i := slices.IndexFunc(in.attrs, func(a replay.Attr) bool { return a.Key == key })
	if i < 0 {
		return a, false
	}
	a = in.attrs[i]
	in.attrs = slices.Delete(in.attrs, i, i+1)
	return a, true
}

// field takes an attribute as a field with a name. It is the zero Field if the machine lacks it.
func (in *inspector) field(name, key string) Field {
	if a, ok := in.takeAttr(key); ok {
		return fieldOf(name, a)
	}
	return Field{}
}

// position takes two attributes as one field.
func (in *inspector) position(name, termKey, indexKey string) Field {
	_, hasTerm := in.m.Attr(termKey)
	if _, hasIndex := in.m.Attr(indexKey); !hasTerm || !hasIndex {
		return Field{}
	}
	in.takeAttr(termKey)
	in.takeAttr(indexKey)
	return Field{name, LogPosition{Term: in.m.Number(termKey), Index: in.m.Number(indexKey)}}
}

func fieldOf(name string, a replay.Attr) Field {
	switch {
	case a.IsText || a.Num < 0:
		return textField(name, a.String())
	case a.Key == catalog.AttrRetransmit && a.Num == 0: // it no longer waits
		return Field{}
	case catalog.IsTime(a.Key):
		return Field{name, DurationBounds{sm.Time(a.Num), sm.Time(a.Num)}}
	}
	switch a.Key {
	case catalog.AttrBytes, catalog.AttrSize, catalog.AttrFileSize:
		return Field{name, Bytes(a.Num)}
	case catalog.AttrPipelined, catalog.AttrFast, catalog.AttrCopy, catalog.AttrTransfer, catalog.AttrTimeoutNow, catalog.AttrLoaded, catalog.AttrHeld,
		catalog.AttrInferred, catalog.AttrBlocks, catalog.AttrFrozen, catalog.AttrPaused, catalog.AttrStopping, catalog.AttrDiskFull, catalog.AttrResumed,
		catalog.AttrOutlives, catalog.AttrTest, catalog.AttrTestEnded:
		if a.Num == 0 {
			return Field{}
		}
		return Field{Name: name}
	}
	return Field{name, Number(a.Num)}
}

// hold adds what holds the machine, or has held it.
func (in *inspector) hold() {
	name := "was held by"
	if in.m.IsHeld() {
		name = "held by"
	}
	by := in.field(name, catalog.AttrHeldBy)
	if by.Value != nil {
		in.takeAttr(catalog.AttrHeld)
	}
	in.add(by, in.field("outlives its sender", catalog.AttrOutlives))
}

// othersMax is the largest number of further attributes.
const othersMax = 30

// others adds the attributes that no field shows yet, by their own names.
func (in *inspector) others() {
	fields := make([]Field, 0, othersMax)
	for _, a := range in.attrs[:min(len(in.attrs), othersMax)] {
		fields = append(fields, fieldOf(a.Key, a))
	}
	in.add(fields...)
}

func (in *inspector) on() Field { return textField("on", in.m.Node()) }

// failure adds why the machine has failed.
func (in *inspector) failure() {
	reason, _, _ := in.m.Failure()
	in.addText("error", reason)
}

func (in *inspector) entry() {
	if term, index, ok := in.m.Position(); ok {
		in.add(Field{"index", Number(index)}, Field{"term", Number(term)}, in.on())
	}
	in.weakCopies(in.m.Machine)
	in.add(in.field("type", catalog.AttrType), in.size())
	if label := in.m.Label(); label != in.m.Text(catalog.AttrType) {
		in.addText("contents", label)
	}
	in.changes()
	in.batch()
	if write := in.v.Writer(in.m.Machine); write.Known() {
		in.takeAttr(catalog.AttrExec)
		in.addText("written by", write.Name())
	}
	in.add(in.field("state hash", catalog.AttrHash))
	in.failure()
}

// weakCopies adds the nodes that have stored an entry, but not synced it. The entry may be nil.
func (in *inspector) weakCopies(entry *replay.Machine) {
	w := facts.WeakCopiesOf(in.v, entry)
	in.addText("only cached on", strings.Join(w.Cached, " "))
	in.addText("lost in a power cut on", strings.Join(w.Forgotten, " "))
	in.addText("lost with the files of", strings.Join(w.Erased, " "))
}

// effect returns the first effect of a machine with a role, or the zero view.
func (in *inspector) effect(m replay.MachineView, role string) (first replay.MachineView) {
	for l := range m.EffectsBack {
		if l.Role == role {
			first = in.v.Of(l.Machine)
		}
	}
	return first
}

// request adds the fields of a client's call.
func (in *inspector) request() {
	var entry Field
	var changes FieldSheet
	proposal := cmp.Or(in.effect(in.m, catalog.Proposes), in.m)
	if m := in.effect(proposal, catalog.Becomes); m.Known() {
		term, index, _ := m.Position()
		entry = Field{"entry", LogPosition{Term: term, Index: index}}
		if m.App() != "" {
			e := newInspector(in.v, m)
			e.takeAttr(catalog.AttrAnswer) // it is the result
			e.changes()
			e.batch()
			changes = e.FieldSheet
		}
	}
	in.add(in.on(), entry, in.field("told", catalog.AttrTold), in.field("result", catalog.AttrResult), in.fate(), in.stored())
	in.weakCopies(in.effect(proposal, catalog.Becomes).Machine)
	in.served()
	in.FieldSheet = append(in.FieldSheet, changes...)
}

// stored returns what the answer told the client about its entry.
func (in *inspector) stored() Field {
	f := in.field("stored", catalog.AttrStored)
	if facts.ProposesNothing(in.v, in.m) {
		return Field{}
	}
	if in.m.Text(catalog.AttrStored) == catalog.StoredUnknown {
		return Field{Name: "the client could not know"}
	}
	return f
}

// fate returns what became of the entry, if the answer does not tell.
func (in *inspector) fate() Field {
	if o := in.v.Outcome(in.m.Machine); o.Stored == catalog.StoredUnknown || o.IsGone() {
		return textField("fate", o.Fate)
	}
	return Field{}
}

// operation adds the fields of a disk operation, or of any other work of one node.
func (in *inspector) operation() {
	var what Field
	switch kind := in.m.Kind().Model(); kind {
	case catalog.Meta:
		what = textField("key", in.m.Subject())
	case catalog.Snapshot, catalog.Restore:
		what = in.position("last entry", catalog.AttrTerm, catalog.AttrIndex)
	default:
		if first, last, ok := in.m.Range(); ok {
			what = entriesField(first, last)
		}
	}
	in.add(in.on(), what, in.size())
	if text := narrate.Durability(in.v, in.m); text != "" {
		in.remark(text)
	}
	in.pace()
	if facts.IsKind(in.m, catalog.Restore) {
		in.changes()
	}
	in.failure()
}
