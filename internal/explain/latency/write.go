package latency

import (
	"cmp"

	"raftscope/internal/human"
	"raftscope/replay"
	"raftscope/sm"
)

// Write is a finished write.
type Write struct {
	Exec   *replay.Machine
	Answer Answer
	Took   sm.Time
	Parts  []Part // they add up to Took
	Waits  []Wait // so do these; only in a joined run
}

// Most returns the part that took longest.
func (w *Write) Most() (most Part) {
	for _, p := range w.Parts {
		if p.Took > most.Took {
			most = p
		}
	}
	return most
}

// Longest returns the name of the longest wait, or else of the longest part, and its time. short renames its node.
func (w *Write) Longest(short func(node string) string) (name string, took sm.Time) {
	if len(w.Waits) > 0 {
		most := w.Waits[0]
		most.Node = short(most.Node)
		return most.Name(), most.Took
	}
	most := w.Most()
	most.Node = short(most.Node)
	return most.Name(), most.Took
}

// labelMax is how many characters of a write's command Label has.
const labelMax = 40

// Label returns the command of a write, and its answer if that is not ok.
func (w *Write) Label() string {
	label := human.Clip(cmp.Or(w.Exec.Command(), "write"), labelMax)
	switch w.Answer {
	case Failed:
		label += " (failed)"
	case Unknown:
		label += " (outcome unknown)"
	case Unseen:
		label += " (end not recorded)"
	}
	return label
}
