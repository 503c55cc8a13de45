package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"slices"
	"sync"

	"raftscope/engine"
	"raftscope/internal/base/memory"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/unjoined"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// check checks a run of any length.
//
// The safety rules always get every event. Liveness, what is stuck, known bugs and the history also need timelines, which cost twice as much as
// all the rest. If the run has an index, that has already paid for them. Otherwise the events go through one window after the other.
func check(ctx context.Context, in *runFiles, warn io.Writer) (*checkJSON, error) {
	return window.Retry(verified.Options, func(opt window.Options) (*checkJSON, error) {
		return (&checkSink{watcher: rules.NewWatcher(), ignoresIndex: opt.Fresh}).check(ctx, in, warn)
	})
}

func (c *checkSink) check(ctx context.Context, in *runFiles, warn io.Writer) (*checkJSON, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer c.loading.Wait()
	defer cancel()

	if err := c.useIndex(ctx, in, warn); err != nil {
		return nil, err
	}
	shown, erase := load.Sink(c), func() {}
	if in.servers == nil { // a join shows its own progress
		shown, erase = showProgress(warn, "checking "+in.title(), c)
	}
	file, err := in.stream(ctx, shown, warn)
	if erase(); errors.Is(err, errNoRoles) {
		err = in.unsupportedError(errNoRoles)
	}
	if err != nil {
		return nil, err
	}

	c.loading.Wait()
	if c.isIndexed && c.end.Timeline() == nil {
		return nil, cmp.Or(ctx.Err(), window.ErrStale)
	}

	got := &c.got
	got.File, got.Join, got.Damage, got.Lost, got.Complete = in.String(), c.facts.Join(), file.damage, file.lost, file.complete
	got.raft = file.header.Versions[source.RaftModule]
	if in.cluster != nil {
		got.Cluster = in.cluster.Number
		got.dir = in.cluster.Dir
	}
	if err := c.finish(ctx, file.end, in.rescan(ctx)); err != nil {
		return nil, err
	}
	if !in.cutsLater() { // else the stream has ended early, and useIndex knows more
		read := file.input(got.Events)
		read.Contradicts = c.end.Timeline() != nil && c.end.Timeline().Damage().Events > 0
		c.unread = in.omissions(read, got.Join)
	}
	got.Omissions = slices.Concat(c.unread, c.history.Omissions())
	got.conclude()
	if !in.cutsLater() { // else useIndex has warned
		for _, d := range got.Damage {
			say(warn, "%s: %s", in, d.What)
		}
		warnOfJoin(warn, got.Join)
	}
	return got, nil
}

// checkSink is the load.Sink that checks the rules. It has either a watcher or an appender.
type checkSink struct {
	headlessSink
	facts replay.JoinReader
	bugs  knownbugs.Explainer
	guard memory.Guard
	got   checkJSON

	unread  omission.List
	calls   history.LongChecker  // gets the parts of the appender
	history history.CheckVerdict // of the part to check

	watcher  *rules.Watcher
	appender *window.Appender

	ignoresIndex bool
	isIndexed    bool           // end comes from an index
	loading      sync.WaitGroup // sets history and end, while the rules get the events

	end         replay.View // of the part to check; zero without an index
	first, last uint64      // the events of that part, or 0 for the ends of the run
	earlier     int         // violations before that part
	unfollowed  string      // why the run has no timelines
}

// useIndex begins to load c.end if the run has an index, or needs one to find the part that --from and --to keep.
func (c *checkSink) useIndex(ctx context.Context, in *runFiles, warn io.Writer) error {
	if in.cutsLater() {
		r, err := in.open(ctx, "", verified, warn)
		if err != nil {
			return err
		}
		c.unread = r.omissions()
		if c.history, err = checkCalls(ctx, r.run, r.view.Events()); err != nil {
			return err
		}
		c.history = c.history.Since(r.from)

		before, err := r.run.At(ctx, r.from)
		c.isIndexed = true
		c.end, c.first, c.got.part = r.view, before.Seq()+1, in.cut.shellFlags()
		if c.bugs.From = c.first; r.view.Events() < r.run.Last().Events {
			c.last = max(1, r.view.Seq())
		}
		return err
	}
	if c.ignoresIndex || in.servers != nil && in.joinedBefore() == "" || in.traces != nil {
		return nil
	}
	l, err := in.reader(verified.Options, warn)
	if err != nil {
		return nil // the stream says what is wrong
	}

	c.isIndexed = l.Indexed()
	if c.isIndexed {
		c.loading.Go(func() { // without an end, the index counts as stale
			if verdict, err := checkCalls(ctx, l.Run(), math.MaxInt); err == nil {
				c.history = verdict
				c.end, _ = l.Run().End(ctx)
			}
		})
	}
	return nil
}

// AddKinds implements load.Sink. It fails with errNoRoles.
func (c *checkSink) AddKinds(kinds []sm.KindSpec) error {
	traced := false
	switch {
	case len(kinds) == 0: // their frame is damaged
		kinds = engine.KindSpecs()
	case slices.ContainsFunc(kinds, func(k sm.KindSpec) bool { return catalog.IsDerived(catalog.Of(k)) }):
		c.got.Derived = true
	case slices.ContainsFunc(kinds, func(k sm.KindSpec) bool { return catalog.IsDqlite(catalog.Of(k)) }):
		c.loading.Wait()
		traced, c.isIndexed, c.end = true, false, replay.View{} // no rule for traces needs a timeline
	case !slices.ContainsFunc(kinds, func(k sm.KindSpec) bool { return k.Name == catalog.Node.Name() }):
		return errNoRoles
	}
	if !traced && !c.isIndexed {
		r := window.NewAppender(window.AppenderOptions{
			Forget: true, Garbage: memory.CollectSooner,
			Retired: func(p window.Part) error {
				c.bugs.Take(p.View)
				c.calls.Take(p)
				return nil
			},
		})
		err := r.AddKinds(kinds)
		if err == nil {
			c.appender, c.watcher = r, nil
			return nil
		}
		c.unfollowed = err.Error()
		c.history = history.CheckVerdict{Result: history.NotChecked, Reason: c.unfollowed}
	}
	if traced {
		c.history = history.Untraced
	}
	c.watcher.AddKinds(kinds)
	return nil
}

// Take implements load.Sink.
func (c *checkSink) Take(events []sm.Event) error {
	for i := range events {
		e := &events[i]
		if c.last > 0 && e.Seq > c.last {
			return window.ErrEnough
		}
		if c.watcher != nil {
			c.watcher.Take(e)
		}
		c.facts.Take(e)
		if c.got.last = max(c.got.last, e.At); e.Seq >= c.first {
			c.got.Events++
			c.got.answers.Take(e)
		} else if e.Seq == c.first-1 {
			c.watcher.EndInstant()
			c.earlier = c.watcher.Count()
		}
	}
	if c.appender == nil {
		return nil
	}
	return cmp.Or(c.appender.AppendPart(events), c.guard.Check(0))
}

// finish completes the result, after the last event. ended is when the recording says that the run ended, or 0. It fails
// like again.
func (c *checkSink) finish(ctx context.Context, ended sm.Time, again history.RunScanner) (err error) {
	got, w := &c.got, c.watcher
	var overdue []rules.Violation // that w does not have
	if c.appender != nil {
		c.appender.EndInstant()
		t := c.appender.Timeline()
		if got.Complete && got.Lost == 0 {
			load.SetEnd(t, ended)
		}
		c.end, w = t.View(), t.Watcher()

		c.calls.Take(window.Part{View: c.end, From: window.ExactFrom(t), Last: true})
		if c.history, err = c.calls.Check(again); err != nil {
			return err
		}
	} else if w.EndInstant(); c.end.Timeline() != nil {
		overdue = slices.DeleteFunc(c.end.BrokenRules(), func(v rules.Violation) bool { return !rules.IsLiveness(v.Rule) || v.Seq+1 < c.first })
	}
	others := slices.Concat(overdue, knownbugs.HistoryViolations(c.end, c.history))
	got.History = c.history.Result.String()
	kept := w.Violations()
	got.Violations = append(append([]rules.Violation{}, kept[min(c.earlier, len(kept)):]...), others...)
	slices.SortStableFunc(got.Violations, func(a, b rules.Violation) int { return cmp.Compare(a.Seq, b.Seq) })
	got.Violations = got.Violations[:min(len(got.Violations), rules.KeptMax)]
	got.Count, got.rules = w.Count()-c.earlier+len(others), len(w.Rules())
	got.Undecided = append([]rules.Undecided{}, w.Undecided()...)
	if w.Traced() {
		for _, r := range w.Rules() {
			got.Checked = append(got.Checked, r.Name)
		}
	}
	noLiveness := c.unfollowed
	if v := c.end; v.Timeline() != nil {
		c.bugs.TakeLast(v, c.history)
		state := health.StateAt(v)
		stuck.DateLags(ctx, v, state.Stuck)
		got.Unjoined = unjoined.Of(v)
		got.Diverged = state.Diverged
		got.StuckUndecided = state.Undecided || c.lacksEnd()
		if !got.StuckUndecided {
			got.Stuck = state.Stuck
			got.overdue = state.Overdue
		}
		got.diagnoses = c.bugs.Diagnoses()
		got.Bugs, noLiveness = knownbugs.Names(got.diagnoses), whyNoPatience(v)
	}
	if got.Derived {
		for _, r := range rules.All() {
			got.Undecided = append(got.Undecided, rules.Undecided{Rule: r.Name, Reason: "server logs do not show all events", Times: 1})
		}
	} else if noLiveness != "" {
		got.Undecided = append(got.Undecided, rules.Undecided{Rule: rules.Liveness, Reason: noLiveness, Times: 1})
	}
	return nil
}

// lacksEnd reports whether the last events of the checked part may be lost. A view only knows of those before its own last one.
func (c *checkSink) lacksEnd() bool { return c.got.Lost > 0 && c.last == 0 }

// whyNoPatience says why the liveness rules cannot be decided at the end of a run. It returns "" if they can.
func whyNoPatience(v replay.View) string {
	switch {
	case v.Timeline().Joined():
		return "the faults of real servers are unknown, so nothing counts as too slow"
	case v.Timeline().WallClock():
		return "on the wall clock, a busy computer can delay anything"
	case len(v.Commands()) == 0 || v.LivenessDeadline() > 0:
		return ""
	case v.Missing() > 0:
		return "the missing events may have had faults"
	}
	return "the timeouts are too short for the latencies of this cluster"
}

// checkCalls checks the history of a run with an index, up to a position.
func checkCalls(ctx context.Context, run *window.Run, to int) (history.CheckVerdict, error) {
	return history.Check(func(do func(window.Part) error) error { return run.Scan(ctx, 0, to, do) })
}

// rescan reads a run again for a history with too many keys for one pass. The first pass has kept nothing.
func (in *runFiles) rescan(ctx context.Context) history.RunScanner {
	return func(do func(window.Part) error) error {
		r, err := in.index(ctx, verified.Options, io.Discard, (*window.Reader).Read)
		if err != nil {
			return err
		}
		return r.run.Scan(ctx, 0, math.MaxInt, do)
	}
}
