package window

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// Part is a part of a run, with the past that it needs. A machine or a view of it keeps all of it in memory, so only keep values.
type Part struct {
	replay.View     // after its last event
	From        int // position of its first event
	Last        bool

	// A user can choose a span of time. Then the run does not simply begin with its first event, and end with its last.
	Since sm.Time // where the span begins, or 0
	Cut   bool    // the span ends with the view, but the run continues

	AsThen bool // the user has chosen the moment of the view, so nothing after it counts
}

// Born returns those of some machines that are born in the part. They must be in the order of their births.
func (p Part) Born(all []*replay.Machine) []*replay.Machine {
	return all[sort.Search(len(all), func(i int) bool { return all[i].BornEvent() >= p.From }):]
}

// AppenderOptions are the options of NewAppender.
type AppenderOptions struct {
	Size    int              // events in a window; 0 is the default, or the value of SizeEnv
	Forget  bool             // keep nothing on disk. Then only the newest timeline can be asked
	Retired func(Part) error // gets each timeline but the last, when it is replaced; may be nil
	Garbage func()           // is told each time that a large timeline becomes garbage, so that the program can collect it; may be nil

	// Branches makes Branch and Digest quick at any moment. It hashes each event, and saves the rules on disk once per window.
	// It does not work with Forget.
	Branches bool
}

// Appender appends the events of a run to a timeline that it replaces from time to time. It moves older events to a temporary
// file. Only Run and Timeline may be called from other goroutines.
type Appender struct {
	run *Run
	opt AppenderOptions

	now   *replay.Timeline
	next  *replay.Timeline // gets the same events until it has its run-up; may be nil
	began keyframe.Point   // where next has begun, counted like taken

	taken int     // events, including those that the timelines leave out
	at    sm.Time // the latest of them
	due   int     // the next keyframe follows this many events

	closed   keyframe.Point // the last keyframe
	waiting  []closedWindow // not on disk yet
	scratch  *windowSpool
	recorded bool // the events are in a file already
	err      error

	history historyBuilder
}

type closedWindow struct {
	summary  Summary
	keyframe keyframe.Keyframe
}

// NewAppender returns the appender of a new run.
func NewAppender(opt AppenderOptions) *Appender {
	r := &Appender{opt: opt, run: &Run{size: sizeOf(opt.Size), garbage: opt.Garbage, forgets: opt.Forget}}
	r.due = int(r.run.size)
	r.show(replay.NewTimeline(), 0)
	r.history.rules.file = new(Spool)
	r.planSavepoint()
	return r
}

func (r *Appender) show(t *replay.Timeline, own int) {
	t.SetPlace(keyframe.Place{Run: r.run, Own: own})
	r.now = t
	r.run.updateState(func(s *runState) { s.newest = t })
}

// Run returns the whole run.
func (r *Appender) Run() *Run { return r.run }

// Timeline returns the timeline with the newest events.
func (r *Appender) Timeline() *replay.Timeline { return r.run.Newest() }

// AddKinds is that of a timeline.
func (r *Appender) AddKinds(kinds []sm.KindSpec) error {
	if err := r.now.AddKinds(kinds); err != nil {
		return err
	}
	r.run.updateState(func(s *runState) { s.kinds = slices.Concat(s.kinds, kinds) })
	if r.next != nil {
		return r.next.AddKinds(kinds)
	}
	return nil
}

// EndInstant is that of a timeline.
func (r *Appender) EndInstant() {
	r.now.EndInstant()
	if r.next != nil {
		r.next.SetKnownFindings(r.now.Findings())
		r.next.EndInstant()
	}
}

// AppendPart is that of a timeline. It also fails with the error of AppenderOptions.Retired, but not if the disk does: see Store.
func (r *Appender) AppendPart(events []sm.Event) error {
	for len(events) > 0 {
		n := r.beforeTurn(events)
		if err := r.now.AppendPart(events[:n]); err != nil {
			return err
		}
		if r.next != nil {
			r.next.SetKnownFindings(r.now.Findings())
			r.next.AppendPart(events[:n]) // it has room if the other one has
		}
		if r.keepsHistory() {
			r.history.hashed.add(r.run, events[:n])
		}
		if events = events[n:]; len(events) > 0 {
			if err := r.turn(); err != nil {
				return err
			}
			r.at = events[0].At // the next turn is after this instant at the earliest
		}
	}
	return nil
}

// beforeTurn counts the events before the first instant at which there is something to do.
func (r *Appender) beforeTurn(events []sm.Event) int {
	for i := range events {
		if at := events[i].At; at > r.at {
			if r.taken >= min(r.due, r.history.due) || r.next != nil && r.nextIsReady() {
				return i
			}
			r.at = at
		}
		r.taken++
	}
	return len(events)
}

func (r *Appender) nextIsReady() bool {
	return r.run.size.hasRunUp(r.began, r.taken, r.at)
}

// turn replaces the timeline, saves the rules or ends a window, whichever is due. Foresee follows the same rules.
func (r *Appender) turn() error {
	defer r.publish()
	r.EndInstant()
	if r.next != nil && r.nextIsReady() {
		if err := r.retire(); err != nil {
			return err
		}
		r.run.noteGarbage()
	}
	if r.taken >= r.history.due {
		r.addSavepoint()
	}
	if r.taken < r.due {
		return nil
	}
	if !r.now.Records().Raft { // in a trace or in server logs, a fact can come from any earlier line
		r.due = r.taken + int(r.run.size)
		return nil
	}
	k, ok := r.now.Keyframe()
	if !ok || k.Events == r.closed.Events {
		return nil
	}
	if !r.opt.Forget {
		summary := summarize(r.closed, r.now.At(k.Events), false)
		summary.Liveness = r.now.Liveness()
		r.waiting = append(r.waiting, closedWindow{summary, k})
	}
	r.closed, r.due = k.Point, r.taken+r.run.size.after(k)
	r.noteClosing()
	full := k.Events-r.now.FirstEvent() >= windowsInMemory*int(r.run.size)
	if !full && r.scratch == nil {
		return nil
	}
	if r.err = r.store(); r.err != nil || !full || r.next != nil {
		return nil
	}
	r.began = keyframe.Point{Events: r.taken, At: k.At}
	// If this keyframe is unusable, the timeline stays until the next one.
	r.next, _ = timelineFrom(r.run.currentState().kinds, k, r.now.Findings())
	return nil
}

func (r *Appender) retire() error {
	old, next := r.now, r.next
	next.TakeOver(old)
	r.next = nil
	r.show(next, next.Events())
	if r.opt.Retired == nil {
		return nil
	}
	return r.opt.Retired(Part{View: old.At(old.Events()), From: ExactFrom(old)})
}

// Store returns nil unless the run is long, and the disk has failed to take its past. Then it tries again first. Nothing is
// lost meanwhile, but the timeline grows.
func (r *Appender) Store() error {
	if r.err != nil {
		r.err = r.store()
	}
	return r.err
}

// store moves the waiting windows to the disk.
func (r *Appender) store() error {
	if r.scratch == nil && len(r.waiting) > 0 {
		r.scratch = &windowSpool{file: new(Spool)}
	}
	for len(r.waiting) > 0 {
		w, number := r.waiting[0], len(r.run.Windows())
		var events eventBatches
		if !r.recorded {
			events = batchesOf(r.now.At(w.summary.To.Events), w.summary.From.Events)
		}
		if err := r.scratch.add(number, w.keyframe, events); err != nil {
			return err
		}
		r.run.updateState(func(s *runState) {
			s.windows = append(s.windows, w.summary)
			s.index = cmp.Or[indexFile](s.index, r.scratch)
			s.events = cmp.Or[eventFile](s.events, r.scratch)
		})
		r.waiting = slices.Delete(r.waiting, 0, 1)
	}
	return nil
}

// timelineFrom returns a timeline that continues from a keyframe, and checks no rules.
func timelineFrom(kinds []sm.KindSpec, k keyframe.Keyframe, found []keyframe.Finding) (*replay.Timeline, error) {
	t := replay.NewTimeline()
	if err := cmp.Or(t.AddKinds(kinds), t.Begin(k, found)); err != nil {
		return nil, err
	}
	return t, nil
}

// A file has no state of the rules, so its run can only grow after an appender has checked all events again. Readers need not wait
// for that, and keep the same Run:
//
//	                 windows              newest timeline
//	opened           1 2 3 4 in the file  none
//	Run.Reopen       1 2 3   in the file  loaded from a keyframe
//	Appender.TakeOver  1 2 3   in a spool   the appender's
//
// To them, the last step looks like any other replacement of a timeline.

// Reopen makes the run of a recording look like one that still grows. end must come from End, and nobody else may use the run yet.
// It reports false, and does nothing, if an appender would cut the run into windows of another size.
func (r *Run) Reopen(end *replay.Timeline) bool {
	s := r.currentState()
	if s.newest != nil {
		return true
	}
	if first := windowSize(s.windows[0].To.Events); first < r.size || first >= 2*r.size {
		return false
	}

	r.loadsAhead = false
	r.growth = nil
	r.updateState(func(s *runState) {
		s.windows = slices.Clip(s.windows[:len(s.windows)-1])
		s.newest = end
	})
	return true
}

// TakeOver makes the appender append to a reopened run. The appender must come from Branch, at the end of that run.
func (r *Appender) TakeOver(run *Run) {
	place := r.now.Place()
	place.Run = run
	r.now.SetPlace(place)

	own := r.run.currentState()
	run.updateState(func(s *runState) { *s = own })
	r.run = run
}
