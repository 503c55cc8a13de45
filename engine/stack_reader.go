package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/window"
)

const (
	// rerunsMax is one for the cursor, and one for the older moves of what is selected.
	rerunsMax = 2
	// tracedBefore is how many events before a question get their stacks too, for steps back.
	tracedBefore = 500
	// peekedBefore is how many steps back one repetition of the whole run serves.
	peekedBefore = 50
	// A StackReader forgets its answers when it has more than these.
	sitesMax, momentsMax = 100_000, 256
)

// StackReader is the source.Target for runs that can be repeated. It asks throwaway processes, and compares all of their events
// with those of the run. So the run itself never changes, and pays nothing.
type StackReader struct {
	opt    SessionOptions
	closed context.Context
	close  context.CancelFunc
	turn   chan struct{} // a lock that a context can stop waiting for; guards what follows

	run     *window.Run
	reruns  []*rerunSession // the one that was used last is at the end
	sites   map[int]eventSite
	moments map[cluster.Moment][]source.Node
}

var _ source.Target = (*StackReader)(nil)

// eventSite is where an event was recorded.
type eventSite struct {
	stack source.Stack
	point peek.ExecutionPoint
}

// NewStackReader returns a StackReader, which starts its first process when it is asked. The caller must close it.
func NewStackReader(opt SessionOptions) *StackReader {
	l := &StackReader{opt: opt, turn: make(chan struct{}, 1)}
	l.closed, l.close = context.WithCancel(context.Background())
	return l
}

// Close ends all questions and processes.
func (l *StackReader) Close() {
	l.close()
	l.turn <- struct{}{}
	l.reset(nil)
	<-l.turn
}

// Stack implements source.Target.
func (l *StackReader) Stack(ctx context.Context, in replay.View, event int) (source.Stack, error) {
	s, err := l.site(ctx, in, event)
	return s.stack, err
}

// site fails like Stack.
func (l *StackReader) site(ctx context.Context, in replay.View, event int) (s eventSite, err error) {
	if event < 0 || event >= in.Events() {
		return s, fmt.Errorf("there is no event %d, expected 1 to %d", event+1, in.Events())
	}
	if in, err = window.LoadBetween(ctx, in, event, event+1); err != nil {
		return s, err
	}
	t := in.Timeline()
	err = l.ask(ctx, t.At(event+1), func(ctx context.Context) (err error) {
		if _, known := l.sites[event]; !known && t.Event(event).Node != "" {
			_, err = l.rerunAt(ctx, momentOf(t.At(event+1)), event)
		}
		s = l.sites[event]
		return err
	})
	if err == nil && len(s.stack) == 0 {
		err = fmt.Errorf("%w caused event %d", source.ErrNoFrame, t.Event(event).Seq)
	}
	return s, err
}

// Node implements source.Target.
func (l *StackReader) Node(ctx context.Context, at replay.View, name string) (n source.Node, err error) {
	at = momentOf(at)
	err = l.ask(ctx, at, func(ctx context.Context) error {
		nodes, err := l.nodes(ctx, at)
		if err == nil {
			n, err = nodeAmong(nodes, name)
		}
		return err
	})
	return n, err
}

func nodeAmong(running []source.Node, name string) (source.Node, error) {
	switch i := slices.IndexFunc(running, func(n source.Node) bool { return n.Name == name }); {
	case i < 0:
		return source.Node{}, fmt.Errorf("%s %w, so it has no goroutines and no variables", human.Clean(name), source.ErrDown)
	case len(running[i].Goroutines) == 0:
		return source.Node{}, fmt.Errorf("raft on %s %w while its process starts or ends", human.Clean(name), source.ErrDown)
	default:
		return running[i], nil
	}
}

func (l *StackReader) nodes(ctx context.Context, at replay.View) ([]source.Node, error) {
	if nodes, known := l.moments[endOf(at)]; known {
		return nodes, nil
	}
	if len(l.moments) >= momentsMax {
		clear(l.moments)
	}
	way := []replay.View{at}
	if !l.opt.Checkpoints.wanted() && l.goesBack(endOf(at)) {
		way = stepsUpTo(at)
	}
	// A user who holds the key cancels each question. The next one needs the same way, so that is finished anyway.
	if len(way) > 1 && ctx.Err() == nil {
		ctx = l.closed
	}
	sh, err := l.rerunAt(ctx, way[0], way[0].Events())
	for i := 0; i < len(way) && err == nil; i++ {
		err = l.peekAt(sh, way[i])
	}
	return l.moments[endOf(at)], err
}

// goesBack reports whether a moment is shortly before one that the user has seen, and no rerun can advance to it.
func (l *StackReader) goesBack(to cluster.Moment) bool {
	if slices.ContainsFunc(l.reruns, func(sh *rerunSession) bool { return sh.shouldAdvance(to) }) {
		return false
	}
	for seen := range l.moments {
		if to.At <= seen.At && seen.Events-to.Events <= nearEvents {
			return true
		}
	}
	return false
}

// stepsUpTo returns a moment, after those to which the next steps back from it lead.
func stepsUpTo(at replay.View) []replay.View {
	t, way := at.Timeline(), []replay.View{at}
	for events, ok := at.Events(), true; ok && events >= t.FirstEvent() && len(way) <= peekedBefore; events, ok = t.NextVisible(events, -1) {
		if step := momentOf(t.At(events)); step.Now() < way[len(way)-1].Now() {
			way = append(way, step)
		}
	}
	slices.Reverse(way)
	return way
}

// peekAt advances the rerun that was used last to a moment, and remembers its nodes there.
func (l *StackReader) peekAt(sh *rerunSession, at replay.View) error {
	if sh.journal.end != endOf(momentOf(at)) {
		if err := sh.advance(l.closed, at); err != nil {
			l.reruns = l.reruns[:len(l.reruns)-1]
			return err
		}
		l.takeSites(sh)
	}
	sh.peeks++
	nodes, err := sh.session.peek()
	if err != nil {
		return err
	}
	for _, n := range nodes {
		peek.Explain(at, n)
	}
	l.moments[endOf(at)] = nodes
	return nil
}

// ask runs a question about a moment when its turn has come.
func (l *StackReader) ask(ctx context.Context, at replay.View, question func(context.Context) error) error {
	if err := Resumable(at); err != nil {
		return fmt.Errorf("cannot look into raft: %w", err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(l.closed, cancel)()
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
	}
	if err := cmp.Or(ctx.Err(), l.closed.Err()); err != nil {
		return err
	}
	if run := window.RunOf(at.Timeline()); l.run != run {
		l.reset(run)
	}
	return question(ctx)
}

func (l *StackReader) reset(run *window.Run) {
	for _, sh := range l.reruns {
		sh.session.Close() // if its folder stays, the next run removes it
	}
	l.run, l.reruns, l.sites, l.moments = run, nil, map[int]eventSite{}, map[cluster.Moment][]source.Node{}
}

// rerunAt returns a rerun at a moment. The StackReader then has the sites of the events from first up to there.
func (l *StackReader) rerunAt(ctx context.Context, at replay.View, first int) (sh *rerunSession, err error) {
	// A short way is not canceled, because the next question is likely to need the rerun.
	if sh = l.takeNearest(endOf(at), first); sh == nil || sh.advance(l.closed, at) != nil {
		if len(l.reruns) == rerunsMax {
			l.reruns[0].session.Close()
			l.reruns = l.reruns[1:]
		}
		t := at.Timeline()
		before := t.AtTime(t.At(at.Events()).Now() - 1) // the last instant
		if sh, err = newRerun(ctx, at, before.Events()-tracedBefore, l.opt); err != nil {
			return nil, err
		}
	}
	l.reruns = append(l.reruns, sh)
	l.takeSites(sh)
	return sh, nil
}

// takeSites keeps the sites that a rerun has passed since the last call.
func (l *StackReader) takeSites(sh *rerunSession) {
	if len(l.sites) > sitesMax {
		clear(l.sites)
	}
	trace := &sh.session.seen.Trace
	for _, s := range trace.Sites {
		l.sites[s.Event] = eventSite{trace.Stacks[s.Stack], s.Point}
	}
	trace.Sites = nil
}

// takeNearest removes the rerun with the shortest way to a moment that passes the event first. It may return nil.
func (l *StackReader) takeNearest(to cluster.Moment, first int) (best *rerunSession) {
	for _, sh := range l.reruns {
		if at := sh.journal.end; sh.shouldAdvance(to) && at.Events <= first && (best == nil || at.At > best.journal.end.At) {
			best = sh
		}
	}
	l.reruns = slices.DeleteFunc(l.reruns, func(sh *rerunSession) bool { return sh == best })
	return best
}
