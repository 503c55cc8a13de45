package window

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/keyframe"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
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
	p.addRoot(id)
	if p.follow() != nil || len(p.order) >= PinnedMax {
		return w, false
	}
	if w.End, err = p.loadEnd(); err != nil || !w.End.Find(ref).Known() {
		return w, false
	}
	p.setHasTrees(w.End)
	write := w.End.Machine(id)
	events := write.Events()
	end := int(events[len(events)-1]) + 1
	if write.Open() || end-write.BornEvent() > StoryMax {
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

// loadEnd returns a view with the tree of the pins at the end of the run. Their own events are usually enough for that. So it
// needs no keyframe, which is large while a follower lags.
func (p *pins) loadEnd() (replay.View, error) {
	s, final := p.run.now(), len(p.windows)-1
	k := keyframe.Keyframe{Point: s.last()}
	if commands := p.windows[0].Commands; len(commands) > 0 { // the first one has the cluster's options
		c := commands[0]
		e := sm.Event{Type: sm.Command, Seq: uint64(c.Event) + 1, At: c.At, Text: c.Text}
		k.Carried = []keyframe.Carried{{Event: e, Position: c.Event}}
	}
	if err := p.addTo(&k); err != nil || len(k.Carried) == 0 {
		return replay.View{}, cmp.Or(err, ErrStale)
	}
	k.Events, k.Instants = k.Carried[len(k.Carried)-1].Position+1, 0
	t, err := begin(s.kinds, k, nil)
	isJoined := p.windows[final].Born[catalog.Join.Name()] != nil // its trees depend on what the servers have recorded
	isPlain := !isJoined && !p.hasViolation()
	if err == nil && isPlain && !p.mayUndoWrites(t) && !needsMore(t.View()) {
		return t.View().Later(k.At), nil
	}
	if k, err = s.keyframeBefore(final); err == nil {
		err = p.addTo(&k)
	}
	if err == nil {
		t, err = p.run.loadFrom(p.ctx, k, s.last().Events, s.last().Events)
	}
	if err != nil {
		return replay.View{}, err
	}
	return t.View(), nil
}

// needsMore reports whether the row of a machine depends on other events. Commands change the rate of a link, and other entries
// decide the fate of a write without an ok.
func needsMore(v replay.View) bool {
	return slices.ContainsFunc(v.Machines(), func(m *replay.Machine) bool {
		if m.Kind().Model() != catalog.Exec {
			return v.Of(m).Number(catalog.AttrRate) > 0
		}
		o := v.Outcome(m)
		return o.Entry != nil && o.Told != catalog.ToldOK
	})
}

// hasViolation reports whether a pin has broken an invariant. The headline of the tree may say that.
func (p *pins) hasViolation() bool {
	for _, f := range p.run.now().findings() {
		if f.Violation == nil {
			continue
		}
		for _, id := range f.Violation.Machines {
			if _, pinned := p.links[id]; pinned {
				return true
			}
		}
	}
	return false
}

// mayUndoWrites reports whether the run has restored a backup or recovered the cluster. Later snapshots can then lack a
// committed write. t has the cluster's options.
func (p *pins) mayUndoWrites(t *replay.Timeline) bool {
	recovers := func(c Command) bool {
		_, is := grammar.Plain(recorded.Parse(t, c.Text).Typed).(grammar.Recover)
		return is
	}
	return slices.ContainsFunc(p.windows, func(w Summary) bool {
		return w.Born[catalog.UserRestore.Name()] != nil || slices.ContainsFunc(w.Commands, recovers)
	})
}
