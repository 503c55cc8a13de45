package window

import (
	"context"
	"errors"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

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
