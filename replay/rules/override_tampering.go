package rules

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// An override can only break certain rules. A changed variable or a term with a second leader can break any of them, on any node and
// at any later time. So every later violation names them.

// corrupted handles a user's change to one of raft's variables.
func (n *node) corrupted(w *Watcher, text string) {
	if change, ok := raftvar.ParseChange(text); ok {
		w.tampering = w.tampering.With(n.name, change)
	}
}

// checkForgedTerms handles a node that has won its term. An entry proves that its term had a leader, so in a real cluster nobody
// can win that term or an older one.
func (n *node) checkForgedTerms(w *Watcher) {
	var highest uint64
	for _, other := range w.order {
		highest = max(highest, other.forgedTerm)
	}
	if n.term <= highest && w.tampering.Election.Term == 0 {
		w.tampering.Election = StaleElection{Winner: n.name, Term: n.term, ForgedTerm: highest}
	}
}

// checkForgedLog compares the log in a note about forged files with the other nodes' invented logs.
func (n *node) checkForgedLog(w *Watcher, note string) {
	if !w.forgeCommand.log {
		return
	}
	n.invented = catalog.ForgedLog{}
	if w.forgeCommand.lastTerm > 0 {
		n.invented = *catalog.ParseForgedLog(note)
	}

	logs := map[string]catalog.ForgedLog{}
	for _, other := range w.order {
		logs[other.name] = other.invented
	}
	w.tampering.Logs = MismatchOf(logs)
}

// ownRules are those that an app must keep whichever entries raft gives it.
var ownRules = []string{catalog.RuleStateVisible, catalog.RuleSnapshotFrozen, catalog.RuleRestoreReplaces, catalog.RuleSnapshotStore}

// withTampering adds to a violation what a user has broken before it.
func (w *Watcher) withTampering(v Violation) Violation {
	tampering := w.tampering
	tampering.Outages = v.Reason.Tampering.Outages
	if tampering.IsZero() || slices.Contains(ownRules, v.Rule) {
		return v
	}

	postscript := tampering.Postscript()
	reason := v.Reason
	reason.Tampering = tampering
	if reason.SpelledOut != "" {
		reason.SpelledOut += postscript
	}
	v.Reason = reason

	v.Sentence += postscript
	v.Overridden = true
	v.App = false
	return v
}

// Tampering is how a user has put raft into a state that it cannot reach by itself. Nothing that goes wrong after that shows a bug.
// The zero value means that no user has.
type Tampering struct {
	Election    StaleElection        `json:"election,omitzero"` // the first one
	Logs        Mismatch             `json:"logs,omitzero"`
	Assignments []VariableAssignment `json:"assignments,omitempty"` // the newest ones, in order
	Older       int                  `json:"older,omitempty"`       // how many more there were

	// Outages are only those power cuts and wipes that have led to the harm at hand. Unlike the others, they excuse nothing else.
	Outages Outages `json:"outages,omitempty"`
}

// StaleElection is an election that was won in a term that a forged log had already reached.
type StaleElection struct {
	Winner     string `json:"winner"`
	Term       uint64 `json:"term"`
	ForgedTerm uint64 `json:"forged_term"` // the highest one of any forged entry
}

// VariableAssignment is a value that a user has given to one of raft's variables.
type VariableAssignment struct {
	Node     string `json:"node"`
	Variable string `json:"variable"`
	Value    uint64 `json:"value"`
}

// assignmentsMax is how many of them a sentence names.
const assignmentsMax = 3

// IsZero reports whether raft's state is all its own.
func (t Tampering) IsZero() bool {
	return t.Election.Term == 0 && !t.Logs.Exists() && len(t.Assignments) == 0 && len(t.Outages) == 0
}

// With returns the tampering after one more change of a variable.
func (t Tampering) With(node string, c raftvar.Change) Tampering {
	t.Assignments = append(slices.Clip(t.Assignments), VariableAssignment{node, c.Field.String(), c.New})
	if len(t.Assignments) > assignmentsMax {
		t.Assignments = t.Assignments[1:]
		t.Older++
	}
	return t
}

// Postscript continues a sentence about what went wrong: ". Before that, you set n1's commitIndex to 9". It is empty for the zero value.
func (t Tampering) Postscript() (text string) {
	if e := t.Election; e.Term != 0 {
		text = fmt.Sprintf(". The forged terms are impossible, and let %s win term %d. Forge every voter with term=%d or more",
			e.Winner, e.Term, e.ForgedTerm)
	}
	if t.Logs.Exists() {
		text += ". " + human.Capital(t.Logs.String())
	}
	if len(t.Outages) > 0 {
		text += ". Raft cannot prevent that: " + t.Outages.String()
	}

	var set []string
	for _, a := range t.Assignments {
		set = append(set, fmt.Sprintf("%s's %s to %d", a.Node, a.Variable, a.Value))
	}
	if len(set) > 0 {
		text += ". Before that, you set " + human.JoinAnd(set)
	}
	if t.Older > 0 {
		text += ", after " + human.Count(t.Older, "other change")
	}
	if len(t.Outages) > 0 {
		text += ". " + t.Outages.Advice()
	}
	return text
}

// LooksInVain is the predicate for a leader that needs a missing entry for its next request to a peer.
func LooksInVain(index uint64, peer string) string {
	return fmt.Sprintf("looks in vain for entry %d or a snapshot to send to %s", index, peer)
}
