package join

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftscope/engine/record/spool"
	"raftscope/replay/frames"
	"raftscope/sm"
)

const (
	// pollEvery is the least time between two looks at the files.
	pollEvery = 25 * time.Millisecond
	// restFactor is how much longer than a costly part of a poll the pause after it is.
	restFactor = 10
	// silenceMax is how long the others wait for a server whose files do not grow. It writes at least once a second.
	silenceMax = 3 * time.Second
	// lateMin is the shortest silence that is unusual.
	lateMin = 1200 * time.Millisecond
	// settleMax is how much of a new life they wait for, until messages tie it to them. A rhythm needs about 2.5 s.
	settleMax = 4 * time.Second
)

// Present is how far a run that follows the files has come.
type Present struct {
	At     sm.Time            // all steps before this time have been returned
	Silent map[string]sm.Time // by node: the last recorded moment of each server that has stopped writing, but may still run
}

// followState is the part of a Run for Options.Follow.
type followState struct {
	followed []*recordingFile // the current file of each server
	polled   time.Time        // when it last looked at the files

	searches, alignments throttle
	aligned              int // how many batches the last alignment had

	unknownPeers unknownPeers
}

// throttle keeps costly work from taking more than a small part of the time.
type throttle struct{ next time.Time }

func (t *throttle) isDue() bool { return !time.Now().Before(t.next) }

func (t *throttle) run(work func() error) error {
	begin := time.Now()
	err := work()
	t.next = time.Now().Add(restFactor * time.Since(begin))
	return err
}

// isLive reports whether more of a life is expected soon.
func (r *Run) isLive(l *serverLife) bool { return r.polled.Sub(l.grew) < silenceMax }

// holdsUp reports whether the steps of the others must wait for a life.
func (r *Run) holdsUp(l *serverLife) bool {
	return r.isLive(l) && l == l.server.lives[len(l.server.lives)-1]
}

// isSettling reports whether a life is new, and no messages tie its clock to the others yet.
func (l *serverLife) isSettling() bool {
	return !l.tied && len(l.members) != 1 && l.last().until-l.first().at < settleMax
}

// horizon returns the time up to which all live servers have reported, or never if none is live.
func (r *Run) horizon() time.Duration {
	horizon := never
	for _, l := range r.lives {
		switch {
		case !r.holdsUp(l):
		case l.isSettling():
			return -never
		default:
			horizon = min(horizon, l.end(), r.newContact(l))
		}
	}
	return horizon
}

// newContact returns when a life began to hear from a server whose files do not grow, if that was just now. That server has probably
// started or woken up, and its first batch is still to come. Otherwise it returns never.
func (r *Run) newContact(l *serverLife) time.Duration {
	first := never
	for s, p := range l.peers {
		spans := p.contacts.spans
		if len(spans) == 0 || slices.ContainsFunc(s.lives, r.holdsUp) {
			continue
		}
		if from := spans[len(spans)-1].from; l.last().until-from < lateMin {
			first = min(first, l.clock.at(from)-quietMax) // the request began before its answer
		}
	}
	return first
}

// uncertainty returns how far the newest times of two live servers may be off from each other.
func (r *Run) uncertainty() time.Duration {
	var most time.Duration
	for _, l := range r.lives {
		if r.holdsUp(l) {
			_, margin := l.clock.read(l.last().until)
			most = max(most, margin)
		}
	}
	return 2*most + slackMin
}

// requestBatches hurries the idle servers that hold up a call of another one. It also reminds all that they are followed.
func (r *Run) requestBatches() {
	needed := -never
	for _, l := range r.lives {
		needed = max(needed, l.clock.at(l.active))
	}
	needed += min(r.uncertainty(), lookahead)

	for _, l := range r.lives {
		isAwaited := l.end() <= needed && l.requested.Before(l.grew) // once for each batch
		mayForget := r.polled.Sub(l.requested) > spool.FollowedFor/2
		if r.holdsUp(l) && (isAwaited || mayForget) {
			l.requested = r.polled
			_ = spool.RequestBatch(l.last().file.path) // without it, the batch comes within a second
		}
	}
}

// silent returns Present.Silent.
func (r *Run) silent() map[string]sm.Time {
	since := map[string]sm.Time{}
	for _, l := range r.lives {
		if !r.isLive(l) && l.mayContinue() && l == l.server.lives[len(l.server.lives)-1] {
			since[l.server.Node] = sm.Time(l.end() - r.origin)
		}
	}
	return since
}

// mayContinue reports whether the last stretch of a life can still grow.
func (l *serverLife) mayContinue() bool { return l.ending == Unknown || l.ending == Silent }

// awaited says what the join waits for, see Options.Waits.
func (r *Run) awaited() string {
	for _, l := range r.lives {
		switch {
		case !r.holdsUp(l):
		case r.polled.Sub(l.grew) > lateMin:
			return l.server.Node + "'s file"
		case l.isSettling():
			return l.server.Node + "'s clock"
		}
	}
	switch {
	case len(r.files) == 0:
		return "a server to record"
	case len(r.lives) == 0:
		return "the first calls"
	}
	return ""
}

// isOver reports whether a server has shut down, and no other one may still run. With Options.Watch, one can always start.
func (r *Run) isOver() bool {
	if len(r.options.Watch) > 0 {
		return false
	}

	shutDown := false
	for _, l := range r.lives {
		if l == l.server.lives[len(l.server.lives)-1] {
			if r.isLive(l) || l.mayContinue() || l.ending == Off {
				return false
			}
			shutDown = shutDown || l.shutDown
		}
	}
	return shutDown
}

// settle waits until the files have calls, and the clocks of new lives are known. The start of the run depends on them.
func (r *Run) settle(ctx context.Context) error {
	for _, f := range r.files {
		if _, kind := spool.Stem(f.path); kind == spool.Current {
			r.followed = append(r.followed, f)
		}
	}
	for len(r.lives) == 0 || r.horizon() == -never || slices.ContainsFunc(r.lives, r.hasJustJoined) {
		if err := r.poll(ctx); err != nil {
			return err
		}
	}
	for _, l := range r.lives {
		l.admitted = true // Open checks that they are one cluster
		l.initial = true
	}
	r.pin = axisPin{} // another life may be the reference by now
	return r.align()
}

// poll waits a moment, and adds what the servers have written since.
func (r *Run) poll(ctx context.Context) error {
	if r.options.Waits != nil {
		r.options.Waits(r.awaited())
	}
	r.requestBatches()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(pollEvery):
	}

	r.polled = time.Now()
	for i, f := range r.followed {
		if err := r.pollFile(ctx, f); err != nil {
			return err
		}
		if err := r.pollRotation(ctx, &r.followed[i]); err != nil {
			return err
		}
	}
	if r.searches.isDue() {
		if err := r.searches.run(func() error { return r.addNewFiles(ctx) }); err != nil {
			return err
		}
	}
	if err := r.surveyAll(ctx); err != nil {
		return err
	}

	// A known clock stays good for a while, so new steps need not wait for an alignment.
	lacksClock := slices.ContainsFunc(r.lives, func(l *serverLife) bool { return !l.admitted })
	if r.aligned == r.batches || !(lacksClock || r.alignments.isDue()) {
		return nil
	}
	r.aligned = r.batches
	return r.alignments.run(r.align)
}

// pollFile scans what is new in f.
func (r *Run) pollFile(ctx context.Context, f *recordingFile) error {
	info, err := f.stat()
	switch {
	case err != nil || info.Size() == f.info.Size() && info.ModTime().Equal(f.info.ModTime()): // old files get deleted
		return nil
	case info.Size() < f.scanned:
		return f.fail(frames.ErrShrunk)
	}
	r.total += 3 * max(info.Size()-f.info.Size(), 0)
	f.info = info
	return r.scan(ctx, f, info.Size())
}

// pollRotation follows the new file, if a server has renamed its current one.
func (r *Run) pollRotation(ctx context.Context, current **recordingFile) error {
	old := *current
	if info, err := os.Stat(old.path); err != nil || os.SameFile(info, old.info) {
		return nil
	}
	next, err := r.openFile(old.path)
	if err != nil { // its magic is not written yet
		return nil
	}
	*current = next
	added := []*recordingFile{next}
	for _, path := range rotatedSince(old) { // it may have rotated more than once
		if f, err := r.openFile(path); err == nil {
			added = append(added, f)
		}
	}
	// Now that there is a new file, the old one is complete.
	if err := r.pollFile(ctx, old); err != nil {
		return err
	}
	for _, f := range added {
		r.files, r.total = append(r.files, f), r.total+3*f.info.Size()
		if err := r.scan(ctx, f, f.info.Size()); err != nil {
			return err
		}
	}
	return nil
}

// rotatedSince returns the files that the server has rotated after f.
func rotatedSince(f *recordingFile) (paths []string) {
	dir := filepath.Dir(f.path)
	server, _ := spool.Stem(f.path)
	entries, _ := os.ReadDir(dir) // without them, a stretch ends as Missing
	for _, e := range entries {
		if stem, kind := spool.Stem(e.Name()); stem != server || kind != spool.Rotated {
			continue
		}
		if info, err := e.Info(); err == nil && !info.ModTime().Before(f.info.ModTime()) && !os.SameFile(info, f.info) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// wait waits a moment, and takes what the servers have written since.
func (m *stepMerger) wait(ctx context.Context) error {
	r := m.run
	if r.options.Reaches != nil {
		r.options.Reaches(Present{At: sm.Time(m.now - r.origin), Silent: r.silent()})
	}
	if err := r.poll(ctx); err != nil {
		return err
	}
	if err := r.checkStrangers(ctx); err != nil {
		return err
	}

	m.unread = -never
	m.horizon = -never
	if r.horizon() == -never {
		return nil
	}
	hasNewLives := slices.ContainsFunc(r.lives, func(l *serverLife) bool { return !l.admitted })
	if decided, err := r.admitNewLives(m.now); !decided {
		return err
	}
	if hasNewLives || time.Since(m.described) > describeEvery {
		if err := r.checkNewLives(); err != nil {
			return err
		}
		m.described = time.Now()
		r.describeClocks()
		r.warn()
	}

	m.following = !r.isOver()
	m.addLanes()
	for _, l := range m.lanes {
		if l.life != nil && l.life.mayContinue() && !r.isLive(l.life) { // the next alignment could come after later steps
			l.life.ending = endingOf(l.life, nil)
		}
		m.endStretch(l)
	}
	m.horizon = r.horizon()
	m.uncertainty = r.uncertainty()
	return nil
}

// describeEvery is how often Servers and Warnings change while Steps follows the files.
const describeEvery = 5 * time.Second

// pause returns the step for when there is no other for now. Time passes without calls too, up to where the servers have reported.
func (m *stepMerger) pause() Step {
	if -never < m.unread && m.unread < never {
		reached := m.unread - m.uncertainty // the next alignment can move a clock back
		if l := m.earliest(func(*laneItem) bool { return true }); l != nil {
			reached = min(reached, l.head().at)
		}
		m.now = max(m.now, reached)
	}
	return Step{At: sm.Time(m.now - m.run.origin), Phase: Waits}
}

// reportLate calls Options.Late if the run has passed a step, and the error of the clocks does not explain that.
func (m *stepMerger) reportLate(it *laneItem) {
	options := &m.run.options
	if by := m.now - it.at; options.Follow && options.Late != nil && by > m.uncertainty {
		options.Late(by)
	}
}

// isCertain reports whether a step needs no lookahead, because later calls cannot change its link.
func (m *stepMerger) isCertain(it *laneItem) bool {
	known := func(at time.Duration) bool { return at+m.uncertainty < m.unread }
	switch msg := it.message; {
	case !known(it.at):
		return false
	case msg == nil || msg.equals == nil:
		return true
	case !msg.sent:
		return msg.isClear(known)
	case it.answers && msg.outcome == responded: // this decides the Receives before it
		return !slices.ContainsFunc(msg.equals.receives, func(r *messageEnd) bool {
			return r.at <= msg.answered+slack(msg, r) && !r.isClear(known)
		})
	}
	return true
}
