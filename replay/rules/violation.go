package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// KeptMax is how many violations a Watcher keeps. It only counts the rest.
const KeptMax = 1000

// Violation is a broken rule.
type Violation struct {
	Rule     string   `json:"rule"`
	Sentence string   `json:"sentence"`
	Events   []uint64 `json:"events"`   // numbers of the events that break the rule, in order
	Nodes    []string `json:"nodes"`    // nodes involved
	Machines []sm.ID  `json:"machines"` // machines involved; may be empty
	At       sm.Time  `json:"at"`       // virtual time of the violation
	Seq      uint64   `json:"seq"`      // number of the event that shows the violation; for a liveness rule, the last one before At

	// Overridden means that a user took away what raft relies on. The sentence says how.
	Overridden bool `json:"-"`

	// App means that your own state machine or log store shows it. A run reports only its first such bug.
	App bool `json:"-"`

	// Reason says the same as the sentence, in values.
	Reason Reason `json:"-"`
}

// String returns one line: "rule: sentence (events 12, 57; n1 n3)".
func (v Violation) String() string {
	return fmt.Sprintf("%s: %s (%s)", v.Rule, v.Sentence, v.Where())
}

// Where names the events and nodes: "events 12, 57; n1 n3".
func (v Violation) Where() string {
	var where string
	if len(v.Events) > 0 {
		where = human.Pick(len(v.Events), "event ", "events ") + human.JoinNumbers(v.Events)
	}
	if len(v.Nodes) > 0 {
		where += "; " + strings.Join(v.Nodes, " ")
	}
	return where
}

// Undecided counts how often a rule could not be decided, for one reason.
type Undecided struct {
	Rule   string `json:"rule"`
	Reason string `json:"reason"`
	Times  int    `json:"times"`
}

// violationBuilder builds a violation.
type violationBuilder struct {
	w      *Watcher
	v      Violation
	reason Reason

	// What it is about.
	entries   []catalog.Position
	recovered []*entry // those of them that a recovery has committed
	term      uint64   // of an election, or 0
}

// newViolation starts a violation. Call report to add it.
func (w *Watcher) newViolation(rule, format string, args ...any) *violationBuilder {
	f := &violationBuilder{w: w, v: Violation{Rule: rule}}
	return f.addText(format, args...)
}

// addText continues the sentence in both of its forms. Pass an entry as an *entry or a catalog.Position.
func (f *violationBuilder) addText(format string, args ...any) *violationBuilder {
	spelled := slices.Clone(args)
	for i, arg := range args {
		if x, ok := arg.(*entry); ok {
			arg = x.position()
			if x.recovered {
				f.recovered = append(f.recovered, x)
			}
		}
		if p, ok := arg.(catalog.Position); ok {
			spelled[i] = fmt.Sprintf("%d (term %d)", p.Index, p.Term)
			f.reason.Entry = cmp.Or(f.reason.Entry, p)
			f.entries = append(f.entries, p)
		}
	}

	f.v.Sentence += fmt.Sprintf(format, args...)
	f.reason.SpelledOut += fmt.Sprintf(format, spelled...)
	return f
}

// because says in which way the rule is broken.
func (f *violationBuilder) because(cause catalog.ViolationCause) *violationBuilder {
	f.reason.Cause = cause
	return f
}

// inTerm says which election the violation is about.
func (f *violationBuilder) inTerm(term uint64) *violationBuilder {
	f.term = term
	return f
}

// reportRecordedViolation reports an event of the type sm.Violation.
func (w *Watcher) reportRecordedViolation(e *sm.Event) {
	f := w.newViolation(Catalogue, "%s", e.Text)
	if move, objection, ok := catalog.ParseMove(e.Text); ok {
		f.reason = Reason{
			Cause:      catalog.ForbiddenMove,
			Move:       move,
			SpelledOut: move.SpelledOut(objection),
		}
		if x, isEntry := w.watchedMachine(e.Machine).(*entry); isEntry {
			f.reason.Entry = x.position()
			f.entries = append(f.entries, x.position())
			f.v.Sentence = fmt.Sprintf("%s's entry %s %s", e.Node, x.position(), e.Text)
		}
	}
	f.event(e.Seq, w.nodeOf(e.Node)).machine(e.Machine).report()
}

// event adds an event and its node. It ignores 0 and nil.
func (f *violationBuilder) event(seq uint64, n *node) *violationBuilder {
	addNew(&f.v.Events, seq)
	if n != nil {
		addNew(&f.v.Nodes, n.name)
	}
	return f
}

// machine adds machines. It ignores 0.
func (f *violationBuilder) machine(ids ...sm.ID) *violationBuilder {
	for _, id := range ids {
		addNew(&f.v.Machines, id)
	}
	return f
}

// entry adds the birth of an entry, its node and its machine.
func (f *violationBuilder) entry(x *entry) *violationBuilder {
	return f.event(x.born, x.node).machine(x.id)
}

// addNew appends a value, unless it is zero or in the list already. It reports whether it has.
func addNew[T comparable](list *[]T, v T) bool {
	var zero T
	if v == zero || slices.Contains(*list, v) {
		return false
	}
	*list = append(*list, v)
	return true
}

// report adds the violation at the current event.
func (f *violationBuilder) report() {
	f.w.damaged = true
	isNews := f.blameCuts()
	if !isNews || !f.blame() || f.w.app.repeats(&f.v) {
		return
	}
	f.reportUnexplained()
}

// reportUnexplained is report without asking what explains the violation.
func (f *violationBuilder) reportUnexplained() {
	if f.reason.SpelledOut == f.v.Sentence {
		f.reason.SpelledOut = ""
	}
	f.v.Reason = f.reason

	f.v.At, f.v.Seq = f.w.at, f.w.seq
	f.w.add(f.v)
}

// Report adds a violation that was found elsewhere. It returns false if there are too many to keep it.
func (w *Watcher) Report(v Violation) (kept bool) {
	f := violationBuilder{w: w, v: v, reason: v.Reason}
	f.v.Events = slices.Clone(v.Events)
	f.blameCuts() // the caller decides what is a repetition
	f.v.Reason = f.reason
	return w.add(f.v)
}

func (w *Watcher) add(v Violation) (kept bool) {
	w.count++
	if kept = len(w.kept) < KeptMax; kept {
		w.kept = append(w.kept, w.withTampering(v))
	}
	return kept
}

// Reason has the facts in the sentence of a Violation. Code decides by these values, so a new wording cannot change a
// verdict. The index of a long run stores it.
type Reason struct {
	Cause catalog.ViolationCause `json:"cause,omitempty"`
	Move  catalog.Move           `json:"move,omitzero"`  // of a ForbiddenMove
	Entry catalog.Position       `json:"entry,omitzero"` // the first one that the sentence names by term and index

	// SpelledOut is the sentence for readers who do not know that 3/5 is a term and an index. It is empty if that is the same.
	// That of a ForbiddenMove has no subject, so that a view can name the machine.
	SpelledOut string `json:"spelled_out,omitempty"`

	Tampering Tampering `json:"tampering,omitzero"` // its Postscript ends both sentences

	// SplitsHistory means that power cuts or wipes have left the nodes with different histories, so they also explain what follows.
	SplitsHistory bool `json:"splits_history,omitempty"`
}
