package rules

import (
	"strconv"
	"strings"

	"raftscope/sm/catalog"
)

// A user may write the files of a node that is down. The command forge replaces them, and
// disk-queue works on its log. raft is not to blame for the result. It also does not change what
// the rules know about other nodes: who was elected, what is committed, and what clients were
// told.

// userEdit says that a user changed a node's log from an index on.
type userEdit struct{ seq, from uint64 }

// forgeCommand is a forge command. A note for each node follows when it has run.
type forgeCommand struct {
	given            bool
	log, empty, vote bool // which files it writes
	snapshot         bool
	lastTerm         uint64 // of an invented log
}

// command handles a command that is about to run. It may still be refused.
func (w *Watcher) command(line string) {
	w.forgeCommand = forgeCommand{}
	rest, ok := strings.CutPrefix(line, "forge ")
	if !ok {
		return
	}
	f := forgeCommand{given: true}
	for word := range strings.FieldsSeq(rest) {
		option, value, _ := strings.Cut(word, "=")
		switch {
		case word == "empty":
			f.log, f.empty = true, true
		case option == word: // a node
		case option == "terms":
			f.log = true
			f.lastTerm = lastOfTerms(value)
		case option == "log", option == "snapshots":
			f.log = true
		case option == "from":
			f.log, f.snapshot = true, true // the copied files may include a snapshot
		case option == "snapshot":
			f.snapshot = true
		case option == "vote":
			f.vote = true
		}
	}
	w.forgeCommand = f
}

// lastOfTerms returns the last of some terms like "1,1,2x9", or 0 if they are damaged.
func lastOfTerms(terms string) uint64 {
	last, _, _ := strings.Cut(terms[strings.LastIndex(terms, ",")+1:], "x")
	term, _ := strconv.ParseUint(last, 10, 64)
	return term
}

// note handles a note. After a forge command, a note names each forged node.
func (w *Watcher) note(text string) {
	name, _, ok := catalog.ParseForged(text)
	if !ok || !w.forgeCommand.given {
		return
	}
	if n := w.nodeOf(name); !n.up {
		n.forged(w, w.forgeCommand)
		n.checkForgedLog(w, text)
	}
}

// forged handles new files of a node.
func (n *node) forged(w *Watcher, f forgeCommand) {
	if f.empty {
		w.addWipe(n)
	}
	if f.log || f.vote {
		n.votes = nil
	}
	if !f.log {
		return
	}
	w.dropLogMachines(n)
	n.forget()
	n.forgedTerm = f.lastTerm
	n.edited, n.allForged, n.maxIndex, n.snapshotIndex = userEdit{seq: w.seq}, true, 0, 0
	if f.empty {
		n.known, n.complete = true, true // the log is empty
	} else {
		n.untried = true
		w.cannotDecide(DurableLog, "the files of a node were written by hand")
	}
	w.snapshots = w.snapshots || f.snapshot
	for _, m := range w.order {
		if m.life > 0 && (m.up || !m.allForged) {
			return
		}
	}
	// All nodes have forged files, so this is a new cluster.
	clear(w.leaders)
	w.tampering.Election = StaleElection{}
	w.newestConfig = indexedConfig{}
	w.committedConfig = indexedConfig{}
	w.cuts = nil
	w.places, w.forgottenTerm = indexTable{}, 0
	w.committed, w.acked, w.mismatches, w.overrides = nil, nil, nil, [causes]overrideHistory{}
}

// adoptForged is called when raft leads or appends. It has reported its snapshot by then, so forged files are as well known as any.
// The exception is a log with a hole, for which raft is not to blame.
func (n *node) adoptForged() {
	if !n.untried || !n.known || n.alone {
		return
	}
	n.untried = false
	last := n.log.last()
	for index := max(n.snapshotIndex, n.untracked.Last) + 1; last != nil && index < last.index; index++ {
		if n.log.find(index) == nil {
			return
		}
	}
	n.complete = true
}

// editFrom records that a user removed entries, starting at an index.
func (n *node) editFrom(w *Watcher, from uint64) {
	if n.edited.seq != 0 {
		from = min(from, n.edited.from)
	}
	n.edited = userEdit{w.seq, from}
}

// wasEdited reports whether a user has changed the log at this index after the event seq.
func (n *node) wasEdited(index, seq uint64) bool {
	return seq <= n.edited.seq && index >= n.edited.from
}

// unedited returns x, unless a user has changed its log since. Then it returns the same entry on
// another node, or nil if no node has it.
func (w *Watcher) unedited(x *entry) *entry {
	if x == nil || !x.node.wasEdited(x.index, x.born) {
		return x
	}
	for _, n := range w.order {
		if y := n.log.find(x.index); n != x.node && y != nil && y.same(x) {
			return y
		}
	}
	return nil
}
