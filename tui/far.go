package tui

import (
	"context"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/window"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// This file has the trips that leave the loaded part of a long run. They put a cursor into another part, and ask that one.

func (c cursor) whole() *window.Run { return window.RunOf(c.end) }

// has reports whether the moment after a number of events is loaded.
func (c cursor) has(events int) bool { return covers(c.run, c.end, moment{events: events}) }

// hasEnd reports whether all later events are loaded.
func (c cursor) hasEnd() bool { return c.run == c.end || c.run.Events() >= c.end.Events() }

// atBorder reports whether the next event is not loaded.
func (c cursor) atBorder() bool { return !c.hasEnd() && c.scene.View.Events() >= c.run.Events() }

func (c cursor) hasTime(at sm.Time) bool {
	own := window.Own(c.run)
	return (own == 0 || at > c.run.At(own).Now()) && (c.hasEnd() || at < c.run.Now()-1e3)
}

func (c cursor) hasSeq(seq uint64) bool {
	return seq >= c.run.At(window.Own(c.run)).Seq() && (c.hasEnd() || seq <= c.run.LastSeq())
}

// via returns the trip that ask works out for a cursor at the view that load returns.
func (c cursor) via(load func(context.Context) (replay.View, error), ask func(cursor) trip) trip {
	near, s := c.scene.View.Now(), c.scene
	c.run, c.scene = nil, pane.Scene{End: s.End, Subject: s.Subject, Selected: s.Selected, Alias: s.Alias} // it need not stay in memory
	return trip{near: near, far: func(ctx context.Context) trip {
		v, err := load(ctx)
		if err != nil {
			return trip{err: err}
		}
		c.run, c.scene.View, c.scene.Last = v.Timeline(), v, v.Timeline().View()
		t := ask(c)
		if t.moves {
			t.in = c.run
		}
		return t
	}}
}

// wanted says from its summary and the one before whether a window is worth loading.
type wanted func(before, w *window.Summary) bool

func hasNotable(_, w *window.Summary) bool { return w.Overview.Notable > 0 }

func hasCalls(before, w *window.Summary) bool {
	calls := func(s *window.Summary) int { return s.Born[catalog.Exec.Name()][""] + s.Born[catalog.Read.Name()][""] }
	return calls(w) > calls(before)
}

// border returns the position at which a search continues after the loaded events, or before them. want may be nil.
func (c cursor) border(dir int, want wanted) int {
	at := c.run.Events()
	if dir < 0 {
		at = keyframe.First(c.run)
	}
	if want == nil {
		return at
	}
	return c.whole().Skip(at, dir, want)
}

// goesOn reports whether the run has events beyond a border.
func (c cursor) goesOn(border, dir int) bool {
	return dir < 0 && border > 0 || dir > 0 && !c.hasEnd() && border < c.end.Events()
}

// beyond asks a cursor at the border.
func (c cursor) beyond(dir int, want wanted, ask func(cursor) trip) trip {
	return c.via(loadBeyond(c.whole(), c.border(dir, want), dir), ask)
}

func loadBeyond(run *window.Run, border, dir int) func(context.Context) (replay.View, error) {
	return func(ctx context.Context) (replay.View, error) {
		t, err := run.Beyond(ctx, border, dir)
		if err != nil {
			return replay.View{}, err
		}
		return t.At(border), nil
	}
}

// follow asks a cursor that has a machine, where that may move next.
func (c cursor) follow(id sm.ID, ask func(cursor) trip) trip {
	load := loadBeyond(c.whole(), c.border(1, func(_, w *window.Summary) bool { return w.IsAbout(id) }), 1)
	return c.via(func(ctx context.Context) (replay.View, error) { return with(ctx, id)(load(ctx)) }, func(c cursor) trip {
		if c.run.Machine(id) == nil {
			return trip{err: window.ErrStale}
		}
		return ask(c)
	})
}

// with returns a function that takes the result of loading a view, and adds a machine if that is lacking.
func with(ctx context.Context, id sm.ID) func(replay.View, error) (replay.View, error) {
	return func(v replay.View, err error) (replay.View, error) {
		if err == nil && lacks(v.Timeline(), id) {
			v, _, err = window.WithWaits(ctx, v, cond.Ref{Form: cond.ByID, ID: uint64(id)})
		}
		return v, err
	}
}

// withSelected loads the selected machine without moving the cursor. A list of the whole run can select one that is not loaded.
func (c cursor) withSelected(subject sm.ID) trip {
	here, stay := c.scene.View, c.moment
	refs := []cond.Ref{{Form: cond.ByID, ID: uint64(c.scene.Selected)}, {Form: cond.ByID, ID: uint64(subject)}}
	return c.via(func(ctx context.Context) (replay.View, error) {
		v, _, err := window.WithWaits(ctx, here, refs...)
		return v, err
	}, func(cursor) trip { return trip{moves: true, to: stay, pinned: subject} })
}

// lacks reports whether a timeline may have forgotten a machine, or a part of its tree. That of a node only has its newest effects.
func lacks(t *replay.Timeline, id sm.ID) bool {
	m := t.Machine(id)
	return isOlder(id, t) && (m == nil || m.Kind().Model() != catalog.Node && m.Kind().Model() != catalog.Replication)
}

// lastVisible returns the end of the last visible instant up to a number of events, if that is loaded.
func lastVisible(t *replay.Timeline, events int) (end int, ok bool) {
	before, _ := t.NextVisible(events, -1)
	end, ok = t.NextVisible(max(before, keyframe.First(t)), 1)
	return end, ok && events > keyframe.First(t) && end <= t.EndOfInstant(events-1)
}

// hopFarBack goes to the last visible instant, or with skip to the one before it.
func (c cursor) hopFarBack(skip bool) trip {
	to, ok := lastVisible(c.run, c.scene.View.Events())
	if ok && skip {
		from, _ := narrate.Bounds(c.run, to-1)
		to, ok = lastVisible(c.run, from)
		skip = false
	}
	switch {
	case ok:
		return c.jump(to)
	case keyframe.First(c.run) == 0:
		return trip{say: c.edge(false)}
	}
	return c.beyond(-1, nil, func(c cursor) trip { return c.hopFarBack(skip) })
}

// toFarWrite continues the search for the next write beyond the loaded events. ok is false if w, which may be nil, is the answer.
func (c cursor) toFarWrite(w *replay.Machine, dir int) (_ trip, ok bool) {
	if w != nil && w.BornEvent() >= keyframe.First(c.run) || !c.goesOn(c.border(dir, hasCalls), dir) {
		return trip{}, false
	}
	return c.beyond(dir, hasCalls, func(c cursor) trip {
		c.scene.Subject = 0
		c.scene.View = c.run.At(c.scene.View.Events() + max(0, -dir)) // a call is found after its first event
		return c.toWrite(dir)
	}), true
}

// toMachine finds a machine anywhere in the run, and then calls show. If the machine is born later, it goes to when it had ended.
func (c cursor) toMachine(which cond.Ref, show func(sm.ID)) trip {
	whole, here, stay := c.whole(), c.scene.View, c.moment
	var id sm.ID
	var later bool
	load := func(ctx context.Context) (replay.View, error) {
		v, _, err := window.WithWaits(ctx, here, which)
		if later = err == nil && !v.Find(which).Known(); later {
			if v, err = whole.End(ctx); err == nil {
				v, _, err = window.WithWaits(ctx, v, which)
			}
		}
		if err != nil {
			return v, err
		}
		w := v.Find(which)
		if !w.Known() {
			return v, errNoMachine(which)
		}
		if id = w.ID(); later {
			return whole.At(ctx, w.BornEvent()+1)
		}
		return v, nil
	}
	var arrive func(c cursor) trip
	arrive = func(c cursor) trip {
		t, m := trip{moves: true, to: stay, pinned: id, then: func() { show(id) }}, c.run.Machine(id)
		switch {
		case m == nil:
			return trip{err: window.ErrStale}
		case !later:
		case m.Now().Open() && !c.hasEnd() && catalog.IsCall(m.Kind().Model()):
			return c.follow(id, arrive)
		default:
			t.to = c.at(ended(c.run, m))
		}
		return t
	}
	return c.via(load, arrive)
}

// loaded returns a view in a timeline that has its past.
func loaded(ctx context.Context, v replay.View) (replay.View, error) {
	if v.Events() >= window.Own(v.Timeline()) {
		return v, nil
	}
	at, err := window.RunOf(v.Timeline()).At(ctx, v.Events())
	return at.Later(v.Now()), err
}
