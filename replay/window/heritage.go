package window

import (
	"bytes"
	"math"
	"slices"

	"raftscope/recorder/wire"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// sharedHistory is what the branches of a run can share. Nothing in it changes, and it keeps no timeline in memory.
type sharedHistory struct {
	size     windowSize
	kinds    []sm.KindSpec
	findings []keyframe.Finding

	stored  []Summary
	scratch *windowSpool   // has these windows, and perhaps later ones
	waiting []closedWindow // the next ones
	closes  []windowEnd    // of both

	savepoints []savepoint
	rules      *Spool
}

// windowEnd is the end of a window.
type windowEnd struct {
	keyframe.Point
	due int // the next one, see Appender.due
}

// savepoint is a moment at which the state of the rules is saved. There is one in the middle of each window. The liveness rules
// look back, so a timeline can only take them over there, when its keyframe has a run-up. A skimmed window has its own at its end.
type savepoint struct {
	prefixDigest
	at       sm.Time
	closes   int // how many windows had ended
	findings int // how many there were
	rules    byteExtent
}

// historyBuilder collects the history that an appender shares with its branches. See AppenderOptions.Branches.
type historyBuilder struct {
	hashed     prefixDigest
	closes     []windowEnd
	savepoints []savepoint
	rules      ruleStore
	due        int // the next savepoint follows this many events
}

// never is a number of events that no run reaches.
const never = math.MaxInt

// keepsHistory reports whether the appender keeps a shared history. That ends at a damaged event, where no branch can follow.
func (r *Appender) keepsHistory() bool { return r.opt.Branches && r.now.Damage().Events == 0 }

// planSavepoint is called at the beginning of each window.
func (r *Appender) planSavepoint() {
	r.history.due = never
	if r.keepsHistory() {
		r.history.due = r.closed.Events + int(r.run.size+1)/2
	}
}

// noteClosing is called at the end of each window.
func (r *Appender) noteClosing() {
	if r.keepsHistory() {
		r.history.closes = append(r.history.closes, windowEnd{r.closed, r.due})
	}
	r.planSavepoint()
}

// addSavepoint saves the rules after the newest instant. If the disk fails, branches begin at an earlier savepoint.
func (r *Appender) addSavepoint() {
	b := &r.history
	b.due = never
	if !r.keepsHistory() {
		return
	}

	rules, err := b.rules.add(r.now.SaveRules())
	if err != nil {
		return
	}
	b.savepoints = append(b.savepoints, savepoint{
		prefixDigest: b.hashed, at: r.at, closes: len(b.closes), findings: len(r.now.Findings()), rules: rules,
	})
}

// publish updates the shared history of the run.
func (r *Appender) publish() {
	if !r.keepsHistory() {
		return
	}

	r.run.updateState(func(s *runState) {
		s.history = &sharedHistory{
			size: r.run.size, kinds: s.kinds, findings: r.now.Findings(),
			stored: s.windows, scratch: r.scratch, waiting: slices.Clone(r.waiting), closes: r.history.closes,
			savepoints: r.history.savepoints, rules: r.history.rules.file,
		}
	})
}

// savepointsFor returns the savepoints that a run can begin at. h may be nil.
func (h *sharedHistory) savepointsFor(size windowSize, kinds []sm.KindSpec) []savepoint {
	if h == nil || h.size != size || !SameKinds(h.kinds, kinds) {
		return nil
	}
	return h.savepoints
}

// SameKinds reports whether a file would store two lists of kinds alike.
func SameKinds(a, b []sm.KindSpec) bool {
	first, _ := wire.AppendKinds(nil, a) // a timeline only has kinds that fit
	second, _ := wire.AppendKinds(nil, b)
	return bytes.Equal(first, second)
}
