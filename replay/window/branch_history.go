package window

import (
	"bytes"
	"context"
	"errors"
	"math"
	"slices"

	"raftscope/recorder/wire"
	"raftscope/replay"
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

// A recording has summaries and keyframes, but no savepoints. The safety rules need every event, but no timeline, and the summaries
// have the state of the liveness rules. So a branch skims the windows before it: it copies them, and only shows their events to the
// safety rules. That gives a savepoint at the end of each one, and the branch begins at the last as at any other:
//
//	window    1           2           3           4
//	skimmed   |-----------|-----------|-----------|
//	timeline                          |-- run-up -|-- checked again --|
//	                                          savepoint              fork
//
// A finding changes the rules in ways that only a timeline can repeat. So skimming ends before the first one.

// errUnfit means that an appender would not have made a window as the parent has it.
var errUnfit = errors.New("the window does not fit the branch")

// historySkimmer makes a shared history from the windows of a run.
type historySkimmer struct {
	sharedHistory
	checker *replay.Timeline // only its rules get the events
	store   ruleStore
	hashed  prefixDigest
	digests Run // only remembers them
	due     int // see Appender.due
}

// skim gives the parent a shared history, as far as its windows allow that. It only changes the builder's copy of the parent.
func (b *branchBuilder) skim(ctx context.Context) error {
	kinds := b.run.currentState().kinds
	windows := b.skimmable()
	if len(windows) == 0 || !SameKinds(kinds, b.parent.kinds) {
		return nil
	}

	s := &historySkimmer{checker: replay.NewTimeline(), store: ruleStore{file: new(Spool)}, due: b.due}
	s.sharedHistory = sharedHistory{size: b.run.size, kinds: kinds, scratch: &windowSpool{file: new(Spool)}, rules: s.store.file}
	if err := s.checker.AddKinds(kinds); err != nil {
		return err
	}

	for n, w := range windows {
		k, err := b.parent.keyframeBefore(n + 1)
		if err != nil {
			break // the events may still be intact
		}

		err = s.add(w, k, func(do func([]sm.Event) error) error { return b.read(ctx, w.From.Events, w.To.Events, do) })
		if errors.Is(err, errUnfit) || errors.Is(err, ErrDisk) { // a short branch needs no disk
			break
		}
		if err != nil {
			return err
		}
	}

	b.parent.history = new(s.sharedHistory)
	b.parent.digests = s.digests.currentState().digests
	return nil
}

// skimmable returns the parent's windows before the fork, the first finding and the first damage.
func (b *branchBuilder) skimmable() []Summary {
	limit := b.fork
	if found := b.parent.findings(); len(found) > 0 {
		limit = min(limit, found[0].Event)
	}

	for n, w := range b.parent.windows {
		lacksEvents := w.To.Seq != uint64(w.To.Events)
		lacksLiveness := w.Liveness.NextCheck <= w.To.At
		if w.To.Events >= limit || lacksEvents || lacksLiveness {
			return b.parent.windows[:n]
		}
	}
	return b.parent.windows
}

// add copies the next window, and saves the rules at its end. If it fails, the history ends with the window before.
func (s *historySkimmer) add(w Summary, k keyframe.Keyframe, each eventBatches) error {
	var dueAt sm.Time // the time of the event after which an appender ends the window
	checkAndCopy := func(write func([]sm.Event) error) error {
		return each(func(events []sm.Event) error {
			if i := s.due - 1 - s.hashed.events; 0 <= i && i < len(events) {
				dueAt = events[i].At
			}
			s.check(events)
			return write(events)
		})
	}
	number := len(s.stored)
	if err := s.scratch.add(number, k, checkAndCopy); err != nil {
		return err
	}

	watcher := s.checker.Watcher()
	watcher.EndInstant()
	hasOtherSize := w.To.Events < s.due || w.To.At != dueAt
	hasFinding := watcher.Count() > 0 || len(watcher.Divergences()) > 0 // the index is wrong, so the timeline must report it
	if hasOtherSize || hasFinding {
		return errUnfit
	}

	s.checker.SetLiveness(w.Liveness)
	rules, err := s.store.add(s.checker.SaveRules())
	if err != nil {
		return err
	}

	s.due = k.Events + s.size.after(k)
	s.stored = append(s.stored, w)
	s.closes = append(s.closes, windowEnd{k.Point, s.due})
	s.savepoints = append(s.savepoints, savepoint{prefixDigest: s.hashed, at: k.At, closes: number, rules: rules})
	return nil
}

// check hashes some events, and shows them to the safety rules.
func (s *historySkimmer) check(events []sm.Event) {
	s.hashed.add(&s.digests, events)

	watcher := s.checker.Watcher()
	for i := range events {
		watcher.Take(&events[i])
	}
}
