package sequence

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sequenceBuilder fills a sequence.
type sequenceBuilder struct {
	*Sequence
	v       replay.View
	length  wordingLength
	commits catalog.Range // of the last note, if that is about commits
}

// inFlight adds a message or an operation that began before the sequence.
func (b *sequenceBuilder) inFlight(p replay.Pending) {
	switch {
	case p.What == catalog.Sent:
		b.request(p.Machine)
	case p.What == catalog.Answered:
		b.answer(p.Machine, p.Since)
	case isWork(p.Machine.Kind(), p.What):
		b.work(p.Machine, p.Since)
	}
}

// event adds what an event says.
func (b *sequenceBuilder) event(e *sm.Event, m *replay.Machine) {
	kind := m.Kind().Ordinary()
	switch e.Type {
	case sm.Born:
		b.born(e, m, kind)
	case sm.Linked:
		if e.Key == catalog.ArrivesAs {
			b.late(b.v.Timeline().Machine(e.Other))
		}
	case sm.Moved, sm.Failed:
		b.moved(e, m, kind)
	case sm.Attributed:
		switch {
		case kind == catalog.Node && e.Key == catalog.AttrTerm && !e.IsText:
			b.role(e, b.roleOf(e.Node).Role, uint64(e.Num))
		case e.Key == catalog.AttrCopy:
			b.copy(m)
		case e.Key == catalog.AttrHeldBy && e.Text != "" && catalog.ParseHolds(e.Text)[0].Cause != catalog.HoldFreeze:
			b.held(e, m)
		}
	}
}

func (b *sequenceBuilder) born(e *sm.Event, m *replay.Machine, kind *sm.Kind) {
	switch {
	case catalog.IsMessage(kind):
		b.request(m)
	case catalog.IsCall(kind):
		b.call(e, m, Asks, "")
	case kind == catalog.Node:
		text := "starts"
		if b.v.Of(m).Resumed() {
			text = "is recorded from here"
		} else if e.Life > 1 {
			text = "restarts"
		}
		b.role(e, m.Kind().StateName(e.State), b.roleOf(e.Node).Term)
		b.note(e, m, Does, text)
	case kind != m.Kind().Model() && atWork(m.Kind(), e.State): // the disk of a test fixture has no queue
		b.moved(e, m, kind)
	}
}

func (b *sequenceBuilder) moved(e *sm.Event, m *replay.Machine, kind *sm.Kind) {
	state := m.Kind().OrdinaryState(e.State)
	switch {
	case catalog.IsMessage(kind):
		if state == catalog.Answered {
			b.answer(m, e.At)
		} else if w := b.v.Of(m); isAnsweredUnseen(w) {
			_, to, _ := m.Ends()
			b.note(e, m, Does, to+" answers: "+answerWords(b.v, w, inFull))
		}
	case catalog.IsCall(kind):
		switch {
		case state == catalog.Done && m.Kind().Model() == catalog.DqliteNewExec: // also if it has failed
			b.call(e, m, Answers, " ends")
		case state == catalog.Done:
			b.call(e, m, Answers, " ok")
		case state == catalog.Failed:
			b.call(e, m, Answers, " error")
		}
	case kind == catalog.Node:
		b.note(e, m, Does, roleWords(b.v.Of(m), b.roleOf(e.Node).Role, state, b.length))
		b.role(e, state, b.roleOf(e.Node).Term)
	case kind == catalog.Entry:
		if state == catalog.Committed {
			b.commit(e, m)
		}
	case kind == catalog.AppendFollower && state == catalog.Rejected:
		b.refused(e, m)
		b.droppedAnswer(e, m)
	case kind == catalog.AppendFollower && state == catalog.Done:
		b.droppedAnswer(e, m)
	case catalog.IsDisk(kind) && state == catalog.Failed:
		w, _ := catalog.DiskWorkOf(kind)
		b.note(e, m, Does, about(w.Noun+" ", m)+" fails")
	case atWork(m.Kind(), e.State):
		b.work(m, e.At)
		if text := diskWords(b.v, m, false, b.length); text != "" {
			b.note(e, m, Does, text)
		}
	}
}

// held adds an operation of a disk that the user holds. Held messages show it themselves.
func (b *sequenceBuilder) held(e *sm.Event, m *replay.Machine) {
	if w, ok := catalog.DiskWorkOf(m.Kind().Ordinary()); ok {
		b.note(e, m, Fault, about(w.Noun+" ", m)+" held")
	}
}

// command adds a command about faults. Those that cut or limit links, or freeze nodes, also get a note. What the others do
// shows in what happens next.
func (b *sequenceBuilder) command(e *sm.Event, before replay.View) {
	c, text := before.Timeline().CommandAt(before.Events()), human.Clip(e.Text, labelMax)
	noteOn := func(node string) {
		b.note(&sm.Event{At: e.At, Node: node}, before.Newest(catalog.Node, node).Machine, Fault, text)
	}
	//raftscope:covers faultCommand repairCommand
	//raftscope:except Stop Timeout Timeouts CorruptRaft Truncate Clear Restart Start: the diagram only shows their effects
	switch done := c.Done().(type) {
	case grammar.Cut:
		noteOn(done.Left[0])
	case grammar.Bandwidth:
		noteOn(done.Left[0])
	case grammar.Heal:
		if len(done.Left) == 0 {
			done.Left = []string{anyCut(before)}
		}
		noteOn(done.Left[0])
	case grammar.Freeze:
		noteOn(done.Node)
	case grammar.Thaw:
		noteOn(done.Node)
	case grammar.Fault:
		if done.Verb == grammar.CrashAt { // the node's lane shows the crash
			return
		}
	case grammar.Crash:
		if life := before.Newest(catalog.Node, done.Node); done.Power && !facts.IsOpen(life) { // no move of the node will show it
			b.note(&sm.Event{At: e.At, Node: done.Node}, life.Machine, Does, powerCutWords(b.length))
		}
		return
	case grammar.Release, grammar.Disk:
	default:
		return
	}
	b.Commands = append(b.Commands, FaultCommand{e.At, text, c.Class == grammar.RepairClass})
}

// anyCut returns a node with links that are cut, or "". A node that is cut off from the majority comes first.
func anyCut(v replay.View) string {
	nodes := v.Nodes()
	if i := slices.IndexFunc(nodes, v.CutOff); i >= 0 {
		return nodes[i]
	}
	for _, from := range nodes {
		for _, to := range nodes {
			if v.IsCut(from, to) {
				return from
			}
		}
	}
	return ""
}

func (b *sequenceBuilder) note(e *sm.Event, m *replay.Machine, sign NoteKind, text string) {
	b.endCommits()
	b.Notes = append(b.Notes, NodeNote{At: e.At, Node: e.Node, Sign: sign, Text: text, Machine: m})
}

// call adds what a client asks for, or is told. Real servers handle writes in batches, so those in a row share a note.
func (b *sequenceBuilder) call(e *sm.Event, m *replay.Machine, sign NoteKind, answer string) {
	n := NodeNote{At: e.At, Node: e.Node, Sign: sign, Text: human.Clip(m.Command(), labelMax) + answer, Machine: m}
	if m.Label() == "" {
		n.Text = narrate.LabelOf(b.v, m).What + answer
	}
	b.endCommits()
	if b.v.Records().BatchedWrites && m.Kind().Ordinary() == catalog.Exec {
		n.writes = 1
		n.answer = answer
		for i := len(b.Notes) - 1; i >= max(0, len(b.Notes)-2) && b.Notes[i].writes > 0; i-- { // questions and answers alternate
			if o := b.Notes[i]; o.Node == n.Node && o.Sign == sign && o.answer == answer && n.At-o.At < batchGap {
				n.writes += o.writes
				n.Text = human.Plural(n.writes, "write") + answer
				b.Notes = slices.Delete(b.Notes, i, i+1)
				break
			}
		}
	}
	b.Notes = append(b.Notes, n)
}

// batchGap is the longest time between two writes that share a note.
const batchGap sm.Time = 200e3

func (b *sequenceBuilder) role(e *sm.Event, role string, term uint64) {
	b.Roles = append(b.Roles, RoleChange{e.At, e.Node, role, term})
}

// roleOf returns the role that a node has so far.
func (b *sequenceBuilder) roleOf(node string) RoleChange {
	for _, r := range slices.Backward(b.Roles) {
		if r.Node == node {
			return r
		}
	}
	return RoleChange{Node: node}
}

// commit adds a committed entry. Those that a node commits together share a note.
func (b *sequenceBuilder) commit(e *sm.Event, m *replay.Machine) {
	_, index, ok := m.Position()
	if !ok {
		return
	}
	if c := &b.commits; c.Last > 0 && c.Last+1 == index {
		if n := &b.Notes[len(b.Notes)-1]; n.Node == e.Node && n.At == e.At {
			c.Last = index
			return
		}
	}
	b.note(e, m, Does, "")
	b.commits = catalog.Range{First: index, Last: index}
}

// endCommits writes the text of the last note if that is about commits.
func (b *sequenceBuilder) endCommits() {
	if b.commits.Last > 0 {
		b.Notes[len(b.Notes)-1].Text = b.commits.After("commits ")
		b.commits = catalog.Range{}
	}
}

// work adds an operation that a disk began at some time.
func (b *sequenceBuilder) work(m *replay.Machine, began sm.Time) {
	w := DiskWork{Node: m.Node(), From: began, Machine: m}
	if p, open := b.v.PendingOf(m); open {
		w.To = p.Due
	} else if how, took := b.v.Of(m).Motion(); how != replay.Running {
		w.To = m.Born() + took
	}
	end := cmp.Or(w.To, facts.Forever)
	b.v.Of(m).Holds().Split(began, end, func(from, to sm.Time, held bool) {
		if w.From, w.To = from, to; to == facts.Forever {
			w.To = 0
		}
		if !held {
			b.Work = append(b.Work, w)
		}
	})
}

// future adds what the disks at work will have done.
func (b *sequenceBuilder) future() {
	from := len(b.Notes)
	for _, w := range b.Work {
		if w.To <= b.To || !b.v.Of(w.Machine).Open() {
			continue
		}
		b.Notes = append(b.Notes, NodeNote{At: w.To, Node: w.Node, Sign: Will, Text: diskWords(b.v, w.Machine, true, b.length), Machine: w.Machine})
	}
	slices.SortStableFunc(b.Notes[from:], func(x, y NodeNote) int { return cmp.Compare(x.At, y.At) })
}

// atWork reports whether the disk works while a machine is in a state.
func atWork(k *replay.Kind, s sm.State) bool {
	return isWork(k, k.OrdinaryState(s))
}

func isWork(k *replay.Kind, state string) bool {
	return catalog.IsDisk(k.Ordinary()) && (state == catalog.Writing || state == catalog.Deleting)
}
