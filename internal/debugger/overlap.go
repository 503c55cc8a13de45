package debugger

import (
	"slices"

	"raftscope/engine"
	"raftscope/internal/save"
)

// history identifies a branch across cockpits and files, in which its number differs. Runs are deterministic, so the same
// commands give the same run.
type history struct {
	number  int
	forkSeq uint64
	cluster string
	lines   []engine.Line
	dropped bool // by the user of this cockpit
}

// historyOf returns the history of a branch in a cockpit or in a file. ok is false if its commands are unknown.
func historyOf(b save.Branch) (h history, ok bool) {
	h = history{number: b.Number, forkSeq: b.Fork.Seq}
	if b.Run.Timeline() == nil {
		j, err := ParseJournal(b.Journal)
		if err == nil {
			h.cluster, h.lines = j.cluster.String(), j.lines
		}
		return h, err == nil
	}
	j, err := engine.JournalOf(b.Run)
	if err == nil {
		h.cluster, h.lines = j.Cluster.String(), j.Lines
	}
	return h, err == nil
}

func historiesOf(work save.Investigation) (all []history) {
	for _, b := range work.Branches {
		if h, ok := historyOf(b); ok {
			all = append(all, h)
		}
	}
	return all
}

func (h history) beginsWith(other history) bool {
	if h.cluster != other.cluster || len(h.lines) < len(other.lines) {
		return false
	}
	return slices.EqualFunc(h.lines[:len(other.lines)], other.lines, func(a, b engine.Line) bool {
		return a.End == b.End && a.Command.String() == b.Command.String()
	})
}

func (h history) equals(other history) bool {
	return len(h.lines) == len(other.lines) && h.beginsWith(other)
}

// continues reports whether h is a later state of another branch. A child can begin with the same commands, but it forks later.
func (h history) continues(other history) bool {
	return h.forkSeq <= other.forkSeq && h.beginsWith(other)
}

// overlapOf pairs the branches of a file with those that the cockpit has or had. related is false if they have no cluster in common.
func overlapOf(ours, file save.Investigation, gone removals) (overlap save.Overlap, related bool) {
	overlap = save.Overlap{Same: map[int]int{}, Dropped: map[int]bool{}, Deleted: gone.notes}
	known, stored := append(historiesOf(ours), gone.branches...), historiesOf(file)
	for _, theirs := range stored {
		related = related || slices.ContainsFunc(known, func(h history) bool { return h.cluster == theirs.cluster })
	}
	for _, matches := range []func(history, history) bool{history.equals, history.continues} {
		var unpaired []history
		for _, theirs := range stored {
			i := slices.IndexFunc(known, func(h history) bool { return matches(h, theirs) })
			switch {
			case i < 0:
				unpaired = append(unpaired, theirs)
				continue
			case known[i].dropped:
				overlap.Dropped[theirs.number] = true
			default:
				overlap.Same[theirs.number] = known[i].number
			}
			known = slices.Delete(known, i, i+1)
		}
		stored = unpaired
	}
	return overlap, related
}
