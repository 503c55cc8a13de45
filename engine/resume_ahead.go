package engine

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/internal/base/crash"
	"raftscope/internal/base/progress"
	"raftscope/replay"
)

// restAfter is how long a moment must stay the same before an EarlyResumer prepares it. A user who holds a key
// passes many moments.
const restAfter = 200 * time.Millisecond

// EarlyResumer resumes a run while the user still looks at its past, so that the session is ready when the
// user acts. It prepares one moment at a time, and none whose commands read files. Its methods may be called from any goroutine.
type EarlyResumer struct {
	Options SessionOptions

	mu      sync.Mutex
	newest  *resumeAttempt // may be nil
	taken   *resumeAttempt // the last one that Resume waited for; may be nil
	running sync.WaitGroup
	closed  bool
}

// resumeAttempt is a Resume in the background.
type resumeAttempt struct {
	at       replay.View                    // zero once it is taken
	progress atomic.Pointer[resumeProgress] // nil until it begins
	cancel   context.CancelFunc
	hurry    chan struct{}     // closed when somebody waits for the session
	done     chan resumeResult // not buffered: if nobody takes the session, the attempt closes it
	over     <-chan struct{}
}

type resumeResult struct {
	session *Session
	err     error
}

// Prepare begins to resume a run at a moment, and returns at once. With the zero View, it only gives
// up the moment before.
func (a *EarlyResumer) Prepare(at replay.View) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.prepare(at)
}

func (a *EarlyResumer) prepare(at replay.View) {
	if at.Timeline() != nil {
		at = momentOf(at)
	}
	if old := a.newest; old != nil {
		if old.at == at {
			return
		}
		old.cancel()
		a.newest = nil
	}
	if at.Timeline() == nil || a.closed {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	next := &resumeAttempt{at: at, cancel: cancel, hurry: make(chan struct{}), done: make(chan resumeResult), over: ctx.Done()}
	a.newest = next
	a.running.Go(crash.Guard(func() { next.run(ctx, at, a.Options) }))
}

// Resume returns a session at a moment. It fails like JournalOf and Resume.
func (a *EarlyResumer) Resume(ctx context.Context, at replay.View) (*Session, error) {
	a.mu.Lock()
	a.prepare(at)
	t := a.newest
	if a.newest, a.taken = nil, t; t != nil {
		t.at = replay.View{}
	}
	a.mu.Unlock()
	if t == nil {
		return nil, context.Canceled // it is closed
	}
	defer t.cancel()
	defer progress.Show(ctx, repeating, a.Progress)()
	close(t.hurry)
	select {
	case r := <-t.done:
		return r.session, r.err
	case <-t.over:
		return nil, context.Canceled
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Progress returns how far Resume has come, from 0 to 1.
func (a *EarlyResumer) Progress() float64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.taken == nil {
		return 0
	}
	return a.taken.progress.Load().share()
}

// Close ends everything that is being prepared or resumed, and waits for that.
func (a *EarlyResumer) Close() {
	a.mu.Lock()
	a.closed = true
	a.prepare(replay.View{})
	if a.taken != nil {
		a.taken.cancel()
	}
	a.mu.Unlock()
	a.running.Wait()
}

// awaitStart waits until it is time to resume, or ctx ends. It reports whether somebody already waits for the session.
func (t *resumeAttempt) awaitStart(ctx context.Context, at replay.View, standby *Standby) (isWanted bool) {
	rested := time.After(restAfter)
	for {
		select {
		case <-ctx.Done():
			return false
		case <-t.hurry:
			return true
		case <-rested:
			if !standby.serves(ctx, at) {
				return false
			}
		}
	}
}

// awaitJournal returns the journal of a moment when it is time to run it.
func (t *resumeAttempt) awaitJournal(ctx context.Context, at replay.View, standby *Standby) (*Journal, error) {
	isWanted := t.awaitStart(ctx, at, standby)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	j, err := journalAfter(ctx, nil, at)
	if err != nil {
		return nil, err
	}

	if len(j.Files()) == 0 {
		j.isGuess = !isWanted
		return j, nil
	}

	// Someone else may have written the commands, so they only read files when the user acts.
	select {
	case <-t.hurry:
		return j, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (t *resumeAttempt) run(ctx context.Context, at replay.View, opt SessionOptions) {
	var s *Session
	j, err := t.awaitJournal(ctx, at, opt.Standby)
	if ctx.Err() != nil {
		return
	}

	if err == nil {
		t.progress.Store(j.progress)
		s, err = Resume(ctx, j, opt)
	}
	select {
	case t.done <- resumeResult{s, err}:
	case <-ctx.Done():
		if s != nil {
			s.Close()
		}
	}
}
