package replay

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// TreeStyle says what the output of a tree contains.
type TreeStyle struct {
	Moves bool // the states of each machine, with times since its birth
	Real  bool // durations in real time, which differ from run to run
}

const (
	textWidth = 120 // where lines of moves break
	aboutMax  = 40  // characters of the column "about"
	reasonMax = 160 // characters of a reason
)

// Text prints the tree as a table with a line for each machine. It prints nothing if the machine
// was not born yet. It returns w's error.
func (tr *Tree) Text(w io.Writer, s TreeStyle) error {
	if tr.root == nil {
		return nil
	}
	p := treePrinter{style: s, start: tr.root.Born(), waits: tr.waits, words: tr.words}
	if len(tr.waits) > 0 {
		p.blocker = slices.MaxFunc(tr.waits, func(a, b TreeWait) int { return cmp.Compare(a.Took, b.Took) }).Cause
	}
	p.table = human.Table{Right: []bool{4: true, 5: true, 6: true}, Sparse: true}
	p.table.Add("operation", "about", "node", "state", "start", "took", "real", "id", "")
	p.branch(tr.root, "", "")
	if tr.leftOut != nil {
		p.table.AddLine("Not shown: " + human.JoinAnd(tr.leftOut) + ". --all shows them.")
	}
	if tr.partial {
		p.table.AddLine("Not shown: " + notLoaded + ".")
	}
	return p.table.Print(w)
}

type treePrinter struct {
	table human.Table
	style TreeStyle
	start sm.Time
	waits []TreeWait // that are not printed yet
	words func(*Machine) (what, detail string)

	blocker string // the cause of the root's longest wait
}

// branch prints b and everything below it. first is the indent of its own line, rest that of the
// lines below.
func (p *treePrinter) branch(b *treeBranch, first, rest string) {
	m := b.MachineView
	what, about, id := p.name(m.Machine, cmp.Or(m.About(), m.newEntries()))
	if b.above {
		p.table.Add(first+what+" (above)", "", "", "", "", "", "", id, "")
		return
	}

	state := p.state(m.StateName())
	if p.words != nil && m.IsHeld() && m.Open() {
		state = catalog.AttrHeld
	}
	took := b.how()
	if loss, isLost := m.copyLoss(); isLost {
		state = "lost"
		took = human.Exact(loss.At - m.Born())
	}
	p.table.Add(first+what, about, m.Node(), state, human.Plus(m.Born()-p.start), took, p.real(m), id, b.remark(p.blocker))
	if p.style.Moves {
		below := rest + "   "
		if len(b.children) > 0 {
			below = rest + "│  "
		}
		p.moves(m, below)
	}
	p.printWaits(len(b.children) > 0)
	for i, c := range b.children {
		if i == len(b.children)-1 {
			p.branch(c, rest+"└─ ", rest+"   ")
		} else {
			p.branch(c, rest+"├─ ", rest+"│  ")
		}
	}
}

// name returns the cells that say which machine a line has. subject is what it is about, unless there are words.
func (p *treePrinter) name(m *Machine, subject string) (what, about, id string) {
	if p.words == nil {
		return m.Name(), subject, ""
	}

	most := aboutMax
	if catalog.IsDerived(m.model()) { // the words are all that it has
		most = reasonMax
	}
	what, about = p.words(m)
	return human.Clip(what, most), human.Clip(about, most), m.Name()
}

// state returns the name of a state as the text has it.
func (p *treePrinter) state(name string) string {
	if p.words == nil {
		return name
	}
	return strings.ToLower(name)
}

// printWaits prints the waits of the root. more says that other rows follow them.
func (p *treePrinter) printWaits(more bool) {
	for i, w := range p.waits {
		var what, about, node, id string
		name := "├─ wait"
		if !more && i == len(p.waits)-1 {
			name = "└─ wait"
		}
		if w.On != nil && !w.Partly {
			what, about, id = p.name(w.On, w.On.About())
			name += " for " + p.nounOf(w.On, what)
			node = w.On.Node()
		}
		p.table.Add(name, about, node, "", human.Plus(w.From-p.start), human.Exact(w.Took), "", id, human.Clean(w.Text))
	}
	p.waits = nil
}

// nounOf returns the name of a machine as a noun. In words, some are clauses, like "loads a snapshot".
func (p *treePrinter) nounOf(m *Machine, name string) string {
	if p.words == nil {
		return name
	}

	//raftscope:covers diskKind
	//raftscope:except Append Meta: their names are nouns already
	switch m.model() {
	case catalog.Truncate, catalog.Compact, catalog.Snapshot, catalog.Restore:
		return diskNoun(m)
	case catalog.Install:
		return "install of a snapshot"
	case catalog.UserRestore:
		return "restore of a backup"
	}
	return name
}

// diskNoun names a disk operation: "compaction of entries 1–5".
func diskNoun(op *Machine) string {
	work := diskwork.Of(op.ordinary())
	if first, last, ok := op.Range(); ok && work.Object.IsEntries() {
		return work.NounOf(catalog.Range{First: first, Last: last}.Entries())
	}
	return work.NounOf(work.Object.String())
}

// moves prints the states of m.
func (p *treePrinter) moves(m MachineView, indent string) {
	line := indent
	for _, mv := range m.Moves() {
		word := p.state(m.group.kind.StateName(mv.State)) + " " + human.Plus(mv.At-m.Born())
		if line != indent && utf8.RuneCountInString(line)+2+utf8.RuneCountInString(word) > textWidth {
			p.table.AddLine(line)
			line = indent
		}
		if line != indent {
			word = "  " + word
		}
		line += word
	}
	p.table.AddLine(line)
}

func (p *treePrinter) real(m MachineView) string {
	v, ok := m.Attr(catalog.AttrReal)
	if !p.style.Real || !ok {
		return ""
	}
	return human.Exact(sm.Time(v.Num))
}

// About returns the subject and the label of m, with the subject as users type it.
func (m *Machine) About() string { return string(appendAbout(nil, m)) }

// appendAbout appends the result of About.
func appendAbout(b []byte, m *Machine) []byte {
	subject, label, sign := strings.TrimSpace(m.subject), strings.TrimSpace(m.label), ""
	switch m.model() {
	case catalog.Exec, catalog.Read:
		sign = "@"
	case catalog.DqliteEntry:
		if m.key != nil && m.key.Term == 0 {
			subject = entryOrDash(m.key.Position)
		}
	case catalog.Node:
		subject = "" // there is a column for the node
	case catalog.LoggedSilence, catalog.LoggedFinding:
		subject = "" // the label says it
	}
	left := aboutMax
	if catalog.IsDerived(m.model()) { // the label is all that it has
		left = reasonMax
	}
	b, left = human.AppendPart(b, sign, left)
	b, left = human.AppendPart(b, subject, left)
	if label != "" {
		if sign != "" || subject != "" {
			b, left = human.AppendPart(b, " ", left)
		}
		b, left = human.AppendPart(b, label, left)
	}
	if left < 0 {
		b = append(b, "…"...)
	}
	return b
}

// how returns how long the machine took, or has been running.
func (b *treeBranch) how() string {
	switch b.motion {
	case Running:
		return "running " + human.Exact(b.took)
	case Ended:
		return "ended " + human.Exact(b.took)
	case Finished:
		return human.Exact(b.took)
	}
	return ""
}

// remark returns why the machine failed or was rejected, what happened to its entry, and how much
// is left out below it. blocker is what a write that timed out has waited for, if that is known.
func (b *treeBranch) remark(blocker string) string {
	var parts []string
	reason, code, failed := b.Failure()
	if !failed || reason == "" {
		reason = cmp.Or(b.storeFailure(), b.Text(catalog.AttrReason))
	}
	if b.Abandoned() && b.t().Records().MissingEnds {
		reason = b.Reason()
	}
	if blocker != "" && catalog.ParseFailure(reason) == catalog.FailEnqueueTimeout {
		reason = "timed out waiting for " + blocker
	} else if why := Refusal(reason); why != "" {
		reason = why
	} else if failed && code != 0 {
		reason = strings.TrimSpace(fmt.Sprintf("%s (code %d)", reason, code))
	}
	if reason != "" {
		parts = append(parts, human.Clip(reason, reasonMax))
	}
	if read := b.Number(catalog.AttrRead); read > 0 {
		parts = append(parts, "(after "+human.Duration(sm.Time(read))+" to read it)")
	}
	if p := b.Payload(); p.Known() {
		parts = append(parts, "("+p.WithWire()+")")
	}
	if answer := b.Answer(); answer != "" {
		parts = append(parts, "(returned "+human.Clean(human.Clip(answer, reasonMax))+")")
	}
	if fate := cmp.Or(b.AfterRestart(), b.fateRemark()); fate != "" {
		parts = append(parts, fate)
	}
	if loss, isLost := b.copyLoss(); isLost {
		parts = append(parts, loss.Cause.Phrase())
	} else if b.cachedCopy().State == InCache {
		parts = append(parts, "(only cached)")
	}
	if b.MayBeOutdated() {
		parts = append(parts, "("+OutdatedWords+")")
	}
	if source, _ := b.source.words(); source != "" {
		parts = append(parts, "("+source+")")
	}
	if _, inferred := catalog.PlainRole(b.role); inferred {
		parts = append(parts, "(inferred link)")
	}
	if b.Outside > 0 {
		parts = append(parts, fmt.Sprintf("(+%d of other writes)", b.Outside))
	}
	if b.Reloaded > 0 {
		parts = append(parts, fmt.Sprintf("(+%d reloaded)", b.Reloaded))
	}
	if b.Omitted > 0 {
		parts = append(parts, fmt.Sprintf("(%d below)", b.Omitted))
	}
	return strings.Join(parts, " ")
}

// fateRemark returns what happened to the entry of a write whose client got an error.
func (m MachineView) fateRemark() string {
	if m.ordinary() != catalog.Exec {
		return ""
	}
	switch o := m.view().outcome(m); {
	case o.Result != "" && m.t().Records().FSMResults: // see catalog.NoteApplyError
		return "(the FSM returned an error: " + human.Clean(human.Clip(o.Result, reasonMax)) + ")"
	case !o.Answered || o.Told == catalog.ToldOK || o.Entry == nil:
		return ""
	case o.Fate == FateUndecided && m.view().isSafe(o.Entry):
		return "(its entry is " + election.Undecided(election.Safe) + ")"
	case o.Fate == FateUndecided:
		if _, ok := m.view().safeRival(o.Entry); ok {
			return "(its entry can no longer be committed)"
		}
		return "(its entry may still be committed)"
	case o.Fate == FateUnknown:
		return "(the recordings do not show what became of its entry)"
	default:
		return "(its entry was " + o.Fate + ")"
	}
}
