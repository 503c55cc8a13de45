package join

import (
	"context"
	"iter"
	"math"
	"slices"
	"time"

	"raftscope/sm"
)

const (
	// lookahead is how far the lanes are read beyond the next step, so that the matcher knows how its requests end.
	lookahead = time.Second
	// queuedMax is the number of steps at which there is no more lookahead. At twice as many, steps may come late.
	queuedMax = 1 << 19

	never = time.Duration(math.MaxInt64)
)

// Steps returns all steps. After an error, there are no more.
func (r *Run) Steps(ctx context.Context) iter.Seq2[Step, error] {
	return func(yield func(Step, error) bool) {
		r.rewind()
		m := newMerger(r)
		defer m.count()
		for {
			l, err := m.nextLane(ctx)
			switch {
			case l != nil:
				if !yield(m.take(l), nil) {
					return
				}
			case err == nil && m.following && yield(m.pause(), nil):
				err = m.wait(ctx)
			case err == nil:
				return
			}
			if err != nil {
				yield(Step{}, err)
				return
			}
		}
	}
}

// stepMerger merges the steps of all servers.
type stepMerger struct {
	run     *Run
	lanes   []*serverLane
	matcher *messageMatcher

	now    time.Duration // of the last step
	unread time.Duration // everything before this time is read
	queued int           // steps in all lanes

	following   bool
	horizon     time.Duration // see Run.horizon; never if it does not follow the files
	uncertainty time.Duration // see Run.uncertainty
	described   time.Time     // when it last described the clocks
}

func newMerger(r *Run) *stepMerger {
	m := &stepMerger{run: r, matcher: &messageMatcher{peers: &r.peers, equals: map[requestKey]*equalRequests{}}, now: r.origin, unread: -never, horizon: never}
	if m.following = r.options.Follow; m.following {
		m.horizon = r.horizon()
		m.uncertainty = r.uncertainty()
	}
	m.addLanes()
	return m
}

func (m *stepMerger) addLanes() {
	for _, s := range m.run.roster.all() {
		if len(s.lives) > 0 && !slices.ContainsFunc(m.lanes, func(l *serverLane) bool { return l.server == s }) {
			m.lanes = append(m.lanes, &serverLane{server: s})
		}
	}
}

// nextLane returns the lane that has the next step, or nil if the files have no more.
func (m *stepMerger) nextLane(ctx context.Context) (*serverLane, error) {
	for {
		if first := m.earliest(func(*laneItem) bool { return true }); first != nil && m.hasRead(first.head()) {
			if m.matcher.ready(first.head()) {
				return first, nil
			}
			// The clocks have left an error: this step waits for one that seems to be later.
			unread := m.earliest(func(it *laneItem) bool { return !m.hasRead(it) })
			overtakes := func(it *laneItem) bool { return m.following && unread != nil && it.at > unread.head().at }
			if other := m.earliest(func(it *laneItem) bool { return m.hasRead(it) && !overtakes(it) && m.matcher.ready(it) }); other != nil {
				return other, nil
			}
			if unread == nil {
				return m.breakCycle(first), nil
			}
		}
		if more, err := m.readMore(ctx); !more {
			return nil, err
		}
	}
}

// hasRead reports whether the lanes are read far enough for a step.
func (m *stepMerger) hasRead(it *laneItem) bool {
	if isAllRead := m.following && m.unread == m.horizon; isAllRead && m.isCertain(it) {
		return true
	}

	at := it.at
	if it.message != nil {
		at += it.message.margin
	}
	return at+lookahead < m.unread || m.queued > queuedMax && it.at < m.unread || m.queued > 2*queuedMax
}

// earliest returns the lane with the earliest step that ok accepts, or nil.
func (m *stepMerger) earliest(ok func(*laneItem) bool) (first *serverLane) {
	at := never
	for _, l := range m.lanes {
		if it := l.head(); it != nil && it.at < at && ok(it) {
			first, at = l, it.at
		}
	}
	return first
}

// breakCycle returns a lane although all wait for each other. So a link is wrong, and it is removed if that is still possible.
func (m *stepMerger) breakCycle(first *serverLane) *serverLane {
	l := m.earliest(func(it *laneItem) bool { return !it.answers })
	if l == nil {
		return first
	}
	l.head().message.unlink()
	return l
}

// readMore reads the batch that begins first, and reports whether that has changed anything.
func (m *stepMerger) readMore(ctx context.Context) (more bool, err error) {
	if err := ctx.Err(); err != nil {
		return false, err
	}
	l, at := m.behind()
	if more = l != nil && at <= m.horizon; more {
		if err := m.load(l); err != nil {
			return false, err
		}
		_, at = m.behind()
		m.count()
	}
	before := m.unread
	m.unread = min(at, m.horizon)
	return more || m.unread != before, nil
}

// behind returns the lane whose next batch begins first, and when. They are nil and never if all is read.
func (m *stepMerger) behind() (first *serverLane, at time.Duration) {
	at = never
	for _, l := range m.lanes {
		if life, e := l.upcoming(); e != nil && life.clock.at(e.at) < at {
			first, at = l, life.clock.at(e.at)
		}
	}
	return first, at
}

// take removes the first step of a lane.
func (m *stepMerger) take(l *serverLane) Step {
	it := l.head()
	m.reportLate(it)
	m.now = max(m.now, it.at)
	step := Step{At: sm.Time(m.now - m.run.origin), Stretch: &it.stretch.Stretch, Phase: it.phase, Call: it.call}
	switch msg := it.message; {
	case it.phase == Begins:
		l.lost += it.stretch.Lost
	case it.phase == Ends:
		m.matcher.end(it.stretch, m.now)
	case msg != nil:
		m.matcher.pass(it, m.now)
		if msg.sent || it.answers {
			break
		}
		if msg.other != nil {
			step.Sender = Sender{&msg.other.stretch.Stretch, msg.other.op}
		}
		if !isIdle(msg.request) {
			l.received++
			if msg.other == nil {
				l.unlinked++
			}
		}
	}
	l.pop()
	m.queued--
	return step
}

// count updates the counts of the servers.
func (m *stepMerger) count() {
	m.run.roster.update(func() {
		for _, l := range m.lanes {
			s := l.server
			s.Received, s.Unlinked, s.Lost = s.Received+l.received, s.Unlinked+l.unlinked, s.Lost+l.lost
			l.received, l.unlinked, l.lost = 0, 0, 0
		}
	})
}
