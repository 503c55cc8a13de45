package window

import (
	"context"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// OldWrite has what the tree of a write needs. Its views lack their run-up, so they answer no other question.
type OldWrite struct {
	End    replay.View // has the tree as it is at the end of the run
	During replay.View // has what the write has waited for
}

// FindOld loads a write that began before the last keyframe of a recording. That costs about one window, where End, With and Load
// cost three with their run-ups. ok is false if it is no such write, or if anything fails. Those three then say why.
func (r *Run) FindOld(ctx context.Context, ref cond.Ref) (w OldWrite, ok bool) {
	s := r.now()
	if s.newest != nil || ref.Kind != catalog.Exec.Name() {
		return w, false
	}
	final := len(s.windows) - 1
	p := r.pinsIn(ctx, s.windows[:final], replay.NewTimeline().View())
	id, err := p.find(ref)
	if err != nil || id == 0 || id > s.windows[final].From.Machine {
		return w, false
	}
	p.windows = s.windows
	p.add(id, causes|effects)
	if p.follow() != nil || len(p.order) >= PinnedMax {
		return w, false
	}
	if w.End, err = p.loadEnd(); err != nil || !w.End.Find(ref).Known() {
		return w, false
	}
	write := w.End.Machine(id)
	end, finished := w.End.Timeline().RestOf(write.Machine)
	if !finished || end-write.BornEvent() > StoryMax {
		return w, false
	}
	k, err := s.keyframeBefore(s.windowAt(write.BornEvent() - r.Margin()))
	if err != nil {
		return w, false
	}
	t, err := r.loadFrom(ctx, k, write.BornEvent(), end+r.Margin())
	if err != nil {
		return w, false
	}
	w.During = t.View()
	return w, w.During.Machine(id).Known()
}

// StoryMax is how many events may be loaded for the story of one machine.
const StoryMax = 2 << 20

// loadEnd returns the last keyframe with the pins. It only adds the final window if that can change their tree.
func (p *pins) loadEnd() (replay.View, error) {
	n := len(p.windows) - 1
	final := &p.windows[n]
	k, err := p.run.now().keyframeBefore(n)
	if err == nil {
		err = p.addTo(&k)
	}
	if err != nil {
		return replay.View{}, err
	}
	t, err := p.run.loadFrom(p.ctx, k, final.To.Events, k.Events)
	if err != nil {
		return replay.View{}, err
	}
	// A join may say at any time what the servers' recordings lack.
	if t.Joined() || slices.ContainsFunc(p.order, final.IsAbout) || !p.areSettled(t.View()) {
		if t, err = p.run.loadFrom(p.ctx, k, final.To.Events, final.To.Events); err != nil {
			return replay.View{}, err
		}
	}
	return t.View(), nil
}

// areSettled reports whether the tree of the pins only changes with their own events. But an open machine gets older, and other
// entries decide the fate of a write that got an error.
func (p *pins) areSettled(v replay.View) bool {
	for id, d := range p.links {
		m := v.Machine(id)
		if d == 0 || !m.Known() { // it has no row
			continue
		}
		hasFate := m.Kind().Model() == catalog.Exec && v.Outcome(m.Machine).Entry != nil
		if m.Open() || (hasFate && m.Text(catalog.AttrTold) != catalog.ToldOK) {
			return false
		}
	}
	return true
}
