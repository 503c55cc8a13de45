package engine

import (
	"context"
	"runtime"
	"sort"
	"sync"
	"time"

	"raftscope/internal/base/crash"
	"raftscope/internal/base/memory"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

const (
	// standbyLag is the effort between a standby and its anchor. It takes about 0.2 s, and leaves room for some steps back.
	standbyLag = 20_000
	// An action stays the anchor while it is in the last of so many parts of the run. Waiting there for longer would make it slow to
	// undo the next one.
	anchorParts = 5
	// standbyRoom is the memory that must be left for the run itself.
	standbyRoom = 256 << 20
	// enoughProcessors is one each for the screen, the timeline, the cluster and the standby.
	enoughProcessors = 4
)

// Standby takes the place of checkpoints where there are none. It keeps one process shortly before an anchor: the user's last action
// if that is recent, and otherwise the present. Resume and StoredRun.Continue take that process if their moment is on its way, and a new one
// then catches up. A Standby may be used from any goroutine.
type Standby struct {
	opt     SessionOptions
	lag     int
	room    func() int64
	brake   *readerBrake
	closed  context.Context
	close   context.CancelFunc
	asked   chan struct{} // ready after a call of Follow that matters
	working sync.WaitGroup

	mu     sync.Mutex
	anchor replay.View // zero once it is dealt with, because it keeps a timeline in memory
	last   followRequest

	turn     chan struct{}   // a lock that a context can stop waiting for; guards what follows
	process  *standbyProcess // may be nil
	run      *window.Run
	failures int // on that run
}

// followRequest is a call of Follow, with its moments as efforts.
type followRequest struct {
	run             *window.Run
	anchor, present int
}

// effort estimates what it takes to repeat a run up to a moment, in events. Heartbeats have none, so time counts too.
func effort(v replay.View) int {
	const perEvent = sm.Time(5 * time.Millisecond)
	return v.Events() + int(v.Now()/perEvent)
}

// NewStandby returns a standby for the sessions with some options, which need it in their field Standby. The caller must close it.
func NewStandby(opt SessionOptions) *Standby {
	t := &Standby{
		opt: opt, lag: standbyLag, room: func() int64 { return memory.Tightest(0).Room() }, brake: newBrake(),
		asked: make(chan struct{}, 1), turn: make(chan struct{}, 1),
	}
	t.opt.Standby = t
	t.closed, t.close = context.WithCancel(context.Background())
	t.working.Go(crash.Guard(t.work))
	return t
}

// Close ends the process, and removes its files. It may be called more than once.
func (t *Standby) Close() {
	t.close()
	t.working.Wait()

	t.turn <- struct{}{}
	defer t.endTurn()
	t.dismiss()
}

// Needed reports whether there are no checkpoints. Otherwise Follow does nothing.
func (t *Standby) Needed() bool { return !t.opt.Checkpoints.wanted() }

// Follow says which run the user is on, and returns at once. The time of present must be that of an event, or of a command's end.
// action is the moment before the last action, or else the run's beginning.
func (t *Standby) Follow(present, action replay.View) {
	anchor := present
	if anchorParts*(effort(present)-effort(action)) <= effort(present) {
		anchor = action
	}
	now := followRequest{window.RunOf(present.Timeline()), effort(anchor), effort(present)}

	t.mu.Lock()
	defer t.mu.Unlock()
	isNear := func(was, is int) bool { return was <= is && is-was < t.lag/2 }
	changesLittle := now.run == t.last.run && isNear(t.last.anchor, now.anchor) && isNear(t.last.present, now.present)
	if changesLittle || !t.Needed() {
		return
	}

	t.anchor = anchor
	t.last = now
	notify(t.asked)
}

// Yield says that the user is typing. If processors are scarce, the process then rests for a moment.
func (t *Standby) Yield() {
	if runtime.GOMAXPROCS(0) < enoughProcessors {
		t.brake.press()
	}
}

// work steers after each request, and whenever the process has arrived.
func (t *Standby) work() {
	var arrived <-chan struct{}
	for {
		select {
		case <-t.asked:
		case <-arrived:
		case <-t.closed.Done():
		}
		if !t.awaitTurn(t.closed) {
			return
		}

		arrived = t.serveRequest()
		t.endTurn()
	}
}

// serveRequest is steer for the newest anchor.
func (t *Standby) serveRequest() (arrived <-chan struct{}) {
	t.mu.Lock()
	anchor := t.anchor
	t.mu.Unlock()
	if anchor.Timeline() == nil {
		return nil
	}

	arrived = t.steer(anchor)

	t.mu.Lock()
	defer t.mu.Unlock()
	if arrived == nil && t.anchor == anchor {
		t.anchor = replay.View{}
	}
	return arrived
}

// steer brings a process closer to an anchor. It returns when to call it again, or nil if there is no more to do.
func (t *Standby) steer(anchor replay.View) (arrived <-chan struct{}) {
	if run := window.RunOf(anchor.Timeline()); run != t.run {
		t.run = run
		t.failures = 0
	}

	hasRoom := t.room() >= standbyRoom
	switch f := t.process; {
	case f == nil:
	case !hasRoom: // it counts, because the next one will probably grow as large
		t.fail()
	case !f.leadsTo(t.closed, anchor):
		t.dismiss()
	case f.isMoving():
		return f.arrived
	case f.err != nil:
		t.fail()
	case f.anchor == endOf(anchor):
		return nil
	}

	isQuickToRepeat := effort(anchor) < 2*t.lag
	if isQuickToRepeat || !hasRoom || t.failures >= failuresMax {
		return nil
	}
	if t.process == nil {
		t.process = newStandbyProcess(t.closed, t.opt, t.brake)
	}

	goal, err := t.goalBefore(anchor)
	if err == nil {
		err = t.process.moveTo(goal)
	}
	if err != nil {
		t.fail()
		return nil
	}
	t.process.anchor = endOf(anchor)
	return t.process.arrived
}

// goalBefore returns the earliest moment within the lag at which the run itself has had an instant. A pause at any other time would
// add one, and that moves the garbage collections, on which raft's random numbers depend.
func (t *Standby) goalBefore(anchor replay.View) (_ replay.View, err error) {
	from := max(0, anchor.Events()-t.lag)
	if anchor.Events() <= anchor.Timeline().FirstEvent() {
		anchor, err = window.LoadBetween(t.closed, anchor, from, anchor.Events())
		if err != nil {
			return anchor, err
		}
	}

	run := anchor.Timeline()
	from = max(from, run.FirstEvent()+1)
	events := from + sort.Search(anchor.Events()+1-from, func(i int) bool { return effort(anchor)-effort(run.At(from+i)) <= t.lag })
	if events > anchor.Events() {
		return anchor, nil
	}
	return run.At(events), nil
}

// serves reports whether the process can continue to a moment. t may be nil.
func (t *Standby) serves(ctx context.Context, at replay.View) bool {
	if t == nil || !t.awaitTurn(ctx) {
		return false
	}
	defer t.endTurn()
	return t.process != nil && t.process.leadsTo(ctx, at)
}

// take is Journal.sessionAtEnd with the trailing process. It returns nil if there is none on the journal's way, or if that fails. t may be nil.
func (t *Standby) take(ctx context.Context, j *Journal) *Session {
	onlyLooks := j.course != nil || j.isGuess
	if t == nil || onlyLooks || !t.awaitTurn(ctx) {
		return nil
	}
	defer t.endTurn()

	f := t.process
	if f == nil || !f.leadsTo(ctx, j.past) {
		return nil
	}
	skipped, err := f.await(ctx, j.progress)
	if err != nil { // it stays for the next try
		return nil
	}

	t.process = nil
	defer t.forgetRequest()
	s, err := f.handOver(ctx, j)
	if err != nil {
		return nil
	}
	s.skipped = skipped
	return s
}

// forgetRequest waits with a new process until the next call of Follow, which is probably about another branch.
func (t *Standby) forgetRequest() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.anchor = replay.View{}
	t.last = followRequest{}
}

func (t *Standby) fail() {
	t.failures++
	t.dismiss()
}

func (t *Standby) dismiss() {
	if t.process != nil {
		t.process.end()
		t.process = nil
	}
}

// awaitTurn returns false if ctx ends first. Otherwise, call endTurn.
func (t *Standby) awaitTurn(ctx context.Context) bool {
	if ctx.Err() != nil {
		return false
	}
	select {
	case t.turn <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

func (t *Standby) endTurn() { <-t.turn }

// notify makes a channel with room for one value ready.
func notify(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
