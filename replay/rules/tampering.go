package rules

import (
	"slices"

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
