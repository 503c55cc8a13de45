package join

import (
	"context"
	"iter"
	"math"
	"slices"
	"time"

	"raftscope/engine/record/calls"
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

// serverLane has the steps of one server that are read, but not yet returned.
type serverLane struct {
	server *knownServer
	queue  [][]laneItem // a list for each batch; none is empty

	life    *serverLife // the one that is being read; nil at first
	next    int         // the index of its next batch
	stretch *stretchState

	received, unlinked, lost uint64 // not yet added to the server's counts
}

// laneItem is a step, with its time on the axis.
type laneItem struct {
	at      time.Duration
	stretch *stretchState
	call    calls.Call
	message *messageEnd // of a Send, a Receive or their Answer
	phase   Phase
	answers bool // it is the Answer
}

// stretchState is a Stretch while it is read.
type stretchState struct {
	Stretch
	life     *serverLife
	until    time.Duration // on the axis; it rises while the stretch is read
	open     map[calls.Op]*messageEnd
	advanced map[*knownServer]bool // the peer has answered a request that is not idle, so later ones are new
}

// operationsMax is how many requests of a stretch can wait for their answers. Further ones are not linked.
const operationsMax = 1 << 14

// entriesMax is how many entries a stretch may add to its log. The reader of the steps needs memory for each.
const entriesMax = 250_000

func (l *serverLane) head() *laneItem {
	if len(l.queue) == 0 {
		return nil
	}
	return &l.queue[0][0]
}

func (l *serverLane) pop() {
	if l.queue[0] = l.queue[0][1:]; len(l.queue[0]) == 0 {
		l.queue[0] = nil
		l.queue = l.queue[1:]
	}
}

// upcoming returns the batch that is next, and its life. They are nil if there is none.
func (l *serverLane) upcoming() (*serverLife, *batchInfo) {
	switch {
	case l.life != nil && l.next < len(l.life.batches):
		return l.life, &l.life.batches[l.next]
	case l.server.begun < len(l.server.lives):
		next := l.server.lives[l.server.begun]
		return next, next.first()
	}
	return nil, nil
}

// load reads the next batch of a lane.
func (m *stepMerger) load(l *serverLane) error {
	life, e := l.upcoming()
	b, err := m.run.reader.batch(e)
	if err != nil {
		return err
	}
	m.run.advance(int64(e.length))
	m.endStretch(l)
	if life != l.life {
		l.life, l.next = life, 0
		l.server.begun++
	}
	items := make([]laneItem, 0, len(b.Records)+2*len(b.Pauses)+1)
	if l.stretch == nil {
		l.stretch = &stretchState{Node: l.server.Node, Head: b.Head, life: life, open: map[calls.Op]*messageEnd{}, advanced: map[*knownServer]bool{}}
		if l.next > 0 {
			l.stretch.Lost = life.batches[l.next-1].lost(e)
		}
		items = append(items, laneItem{at: life.clock.at(e.at), stretch: l.stretch, phase: Begins})
	}
	pauses := b.Pauses
	addPauses := func(before time.Duration) {
		for ; len(pauses) > 0 && pauses[0].From < before; pauses = pauses[1:] {
			items = append(items,
				laneItem{at: life.clock.at(pauses[0].From), stretch: l.stretch, phase: Pauses},
				laneItem{at: life.clock.at(min(pauses[0].To, before)), stretch: l.stretch, phase: Resumes})
		}
	}
	for _, record := range b.Records {
		addPauses(record.At)
		at, margin := life.clock.read(record.At)
		if f, fails := record.Call.(calls.Fail); fails {
			if isRecovered := f.How == calls.Unwinding && f.Line != life.panicLine; isRecovered {
				continue
			}
			at++ // in virtual time, the other servers have steps at the same moment that came before it
		}
		items = append(items, laneItem{at: at, stretch: l.stretch, call: record.Call, phase: Calls})
		m.matcher.note(&items[len(items)-1], margin)
	}
	addPauses(b.Until)
	l.next++
	l.stretch.until = life.clock.at(e.until)
	m.push(l, items)
	m.endStretch(l)
	if m.following && l.next > 2*batchesKept {
		m.run.released += l.release()
	}
	return nil
}

// batchesKept is how many of its batches a lane remembers, if it follows the files. That is about three minutes.
const batchesKept = 1 << 10

// release forgets old batches, and returns their number. The first one stays, because the life begins with it.
func (l *serverLane) release() int {
	n := l.next - batchesKept
	l.life.batches, l.next = slices.Delete(l.life.batches, 1, 1+n), l.next-n
	return n
}

// endStretch ends the lane's stretch, if the last batch that was read is its last.
func (m *stepMerger) endStretch(l *serverLane) {
	s := l.stretch
	if s == nil {
		return
	}
	switch life, next := l.upcoming(); {
	case life != l.life:
		if life == nil && m.following && (m.run.isLive(l.life) || l.life.mayContinue()) {
			return
		}
		s.Ending = l.life.ending
	case !l.life.batches[l.next-1].continues(next):
		s.Ending = l.life.gap(l.next - 1)
	case next.newest-min(next.newest, max(next.oldest, s.Head.State.End)) > entriesMax:
		s.Ending = Long
	default:
		return
	}
	m.push(l, []laneItem{{at: s.until, stretch: s, phase: Ends}})
	l.stretch = nil
}

func (m *stepMerger) push(l *serverLane, items []laneItem) {
	if len(items) > 0 {
		l.queue = append(l.queue, items)
		m.queued += len(items)
	}
}
