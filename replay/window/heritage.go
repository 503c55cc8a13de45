package window

import (
	"bytes"
	"math"
	"slices"

	"raftscope/recorder/wire"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// heritage is what the branches of a run can share. Nothing in it changes, and it keeps no timeline in memory.
type heritage struct {
	size     size
	kinds    []sm.KindSpec
	findings []keyframe.Finding

	stored  []Summary
	scratch *scratch       // has these windows, and perhaps later ones
	waiting []closedWindow // the next ones
	closes  []closing      // of both

	savepoints []savepoint
	rules      *Spool
}

// closing is the end of a window.
type closing struct {
	keyframe.Point
	due int // the next one, see Appender.due
}

// savepoint is a moment at which the state of the rules is saved. There is one in the middle of each window. The liveness rules
// look back, so a timeline can only take them over there, when its keyframe has a run-up. A skimmed window has its own at its end.
type savepoint struct {
	hashed
	at       sm.Time
	closes   int // how many windows had ended
	findings int // how many there were
	rules    extent
}

// bequest is an appender's work on its heritage. See AppenderOptions.Branches.
type bequest struct {
	hashed     hashed
	closes     []closing
	savepoints []savepoint
	rules      ruleStore
	due        int // the next savepoint follows this many events
}

// never is a number of events that no run reaches.
const never = math.MaxInt

// bequeaths reports whether the appender keeps a heritage. It ends at a damaged event, where no branch can follow.
func (r *Appender) bequeaths() bool { return r.opt.Branches && r.now.Damage().Events == 0 }

// planSavepoint is called at the beginning of each window.
func (r *Appender) planSavepoint() {
	r.bequest.due = never
	if r.bequeaths() {
		r.bequest.due = r.closed.Events + int(r.run.size+1)/2
	}
}

// noteClosing is called at the end of each window.
func (r *Appender) noteClosing() {
	if r.bequeaths() {
		r.bequest.closes = append(r.bequest.closes, closing{r.closed, r.due})
	}
	r.planSavepoint()
}

// addSavepoint saves the rules after the newest instant. If the disk fails, branches begin at an earlier savepoint.
func (r *Appender) addSavepoint() {
	b := &r.bequest
	b.due = never
	if !r.bequeaths() {
		return
	}

	rules, err := b.rules.add(r.now.SaveRules())
	if err != nil {
		return
	}
	b.savepoints = append(b.savepoints, savepoint{
		hashed: b.hashed, at: r.at, closes: len(b.closes), findings: len(r.now.Findings()), rules: rules,
	})
}

// publish updates the heritage of the run.
func (r *Appender) publish() {
	if !r.bequeaths() {
		return
	}

	r.run.change(func(s *state) {
		s.heritage = &heritage{
			size: r.run.size, kinds: s.kinds, findings: r.now.Findings(),
			stored: s.windows, scratch: r.scratch, waiting: slices.Clone(r.waiting), closes: r.bequest.closes,
			savepoints: r.bequest.savepoints, rules: r.bequest.rules.file,
		}
	})
}

// savepointsFor returns the savepoints that a run can begin at. h may be nil.
func (h *heritage) savepointsFor(size size, kinds []sm.KindSpec) []savepoint {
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
