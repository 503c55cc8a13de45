package join

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftscope/internal/servers/spool"
	"raftscope/replay/frames"
)

const (
	// pollEvery is the least time between two looks at the files.
	pollEvery = 100 * time.Millisecond
	// silenceMax is how long the others wait for a server whose files do not grow. It writes at least once a second.
	silenceMax = 3 * time.Second
	// lateMin is the shortest silence that is unusual.
	lateMin = 1200 * time.Millisecond
	// settleMax is how much of a new life they wait for, until messages tie it to them. A rhythm needs about 2.5 s.
	settleMax = 4 * time.Second
)

// isLive reports whether more of a life is expected soon.
func (r *Run) isLive(l *life) bool { return r.polled.Sub(l.grew) < silenceMax }

// holdsUp reports whether the steps of the others must wait for a life.
func (r *Run) holdsUp(l *life) bool { return r.isLive(l) && l == l.server.lives[len(l.server.lives)-1] }

// isSettling reports whether a life is new, and no messages tie its clock to the others yet.
func (l *life) isSettling() bool {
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
			horizon = min(horizon, l.end())
		}
	}
	return horizon
}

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
	if len(r.lives) == 0 {
		return "the first calls"
	}
	return ""
}

// isOver reports whether a server has shut down, and no other one may still run.
func (r *Run) isOver() bool {
	shutDown := false
	for _, l := range r.lives {
		if l == l.server.lives[len(l.server.lives)-1] {
			if r.isLive(l) || l.ending == Unknown || l.ending == Off {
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
	for len(r.lives) == 0 || r.horizon() == -never {
		if err := r.poll(ctx); err != nil {
			return err
		}
	}
	r.pin = pin{} // another life may be the reference by now
	return r.align()
}

// poll waits a moment, and adds what the servers have written since.
func (r *Run) poll(ctx context.Context) error {
	if r.options.Waits != nil {
		r.options.Waits(r.awaited())
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(max(pollEvery, 4*r.alignTook)):
	}
	before := r.batches
	r.polled = time.Now()
	for i, f := range r.followed {
		if err := r.pollFile(ctx, f); err != nil {
			return err
		}
		if err := r.pollRotation(ctx, &r.followed[i]); err != nil {
			return err
		}
	}
	if r.batches == before {
		return nil
	}
	if err := r.surveyAll(ctx); err != nil {
		return err
	}
	begin := time.Now()
	err := r.align()
	r.alignTook = time.Since(begin)
	return err
}

// pollFile scans what is new in f.
func (r *Run) pollFile(ctx context.Context, f *file) error {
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
func (r *Run) pollRotation(ctx context.Context, current **file) error {
	old := *current
	if info, err := os.Stat(old.path); err != nil || os.SameFile(info, old.info) {
		return nil
	}
	next, err := r.openFile(old.path)
	if err != nil { // its magic is not written yet
		return nil
	}
	*current = next
	added := []*file{next}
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
func rotatedSince(f *file) (paths []string) {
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
func (m *merger) wait(ctx context.Context) error {
	r := m.run
	before := r.batches
	if err := r.poll(ctx); err != nil {
		return err
	}
	if r.batches > before && r.horizon() != -never {
		if err := r.checkNewLives(); err != nil {
			return err
		}
		if time.Since(m.described) > describeEvery {
			m.described = time.Now()
			r.describeClocks()
			r.warn()
		}
	}
	m.following = !r.isOver()
	m.addLanes()
	for _, l := range m.lanes {
		m.endStretch(l)
	}
	m.horizon, m.unread = r.horizon(), -never
	return nil
}

// describeEvery is how often Servers and Warnings change while Steps follows the files.
const describeEvery = 5 * time.Second

// checkNewLives fails if another cluster has begun to write into the files.
func (r *Run) checkNewLives() error {
	known := r.lineages()
	for _, l := range r.lives {
		if !r.isLive(l) {
			continue
		}
		if slices.ContainsFunc(r.lives, func(old *life) bool { return known.of(old) != known.of(l) && l.terms.contradicts(&old.terms) }) {
			return fmt.Errorf("a new cluster has begun to write into %s. Open the files again to see it", l.path())
		}
	}
	return nil
}
