package debugger

import (
	"context"
	"fmt"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file has the seeks that leave the loaded part of a long run. They put a cursor into another part, and ask that one.

func (c Cursor) whole() *window.Run { return window.RunOf(c.Run) }

// Has reports whether the moment after a number of events is loaded.
func (c Cursor) Has(events int) bool { return covers(c.Part, c.Run, Moment{Events: events}) }

// hasEnd reports whether all later events are loaded.
func (c Cursor) hasEnd() bool { return c.Part == c.Run || c.Part.Events() >= c.Run.Events() }

// AtBorder reports whether the next event is not loaded.
func (c Cursor) AtBorder() bool { return !c.hasEnd() && c.At.Events() >= c.Part.Events() }

func (c Cursor) hasTime(at sm.Time) bool {
	own := window.ExactFrom(c.Part)
	return (own == 0 || at > c.Part.At(own).Now()) && (c.hasEnd() || at < c.Part.Now()-1e3)
}

func (c Cursor) HasSeq(seq uint64) bool {
	return seq >= c.Part.At(window.ExactFrom(c.Part)).Seq() && (c.hasEnd() || seq <= c.Part.LastSeq())
}

// seekVia returns the seek that ask works out for a cursor at the view that load returns.
func (c Cursor) seekVia(load MomentLoader, ask func(Cursor) Seek) Seek {
	near := c.At.Now()
	c.Part, c.At, c.Last = nil, replay.View{}, replay.View{} // the old part need not stay in memory
	c.Stops = nil                                            // it belongs to the caller's goroutine
	return Seek{Near: near, Far: func(ctx context.Context) Seek {
		v, err := load(ctx)
		if err != nil {
			return Seek{Err: err}
		}
		c.Part, c.At, c.Last = v.Timeline(), v, v.Timeline().View()
		t := ask(c)
		if t.Moves {
			t.in = c.Part
		}
		return t
	}}
}

// Visit goes to the view that load returns. See [Seek] for then.
func (c Cursor) Visit(load MomentLoader, then func()) Seek {
	return c.seekVia(load, func(c Cursor) Seek { return Seek{Moves: true, To: momentAt(c.At), Then: then} })
}

// windowFilter says from its summary and the one before whether a window is worth loading.
type windowFilter func(before, w *window.Summary) bool

func hasNotable(_, w *window.Summary) bool { return w.Overview.Notable > 0 }

func hasCalls(before, w *window.Summary) bool {
	calls := func(s *window.Summary) int { return s.Born[catalog.Exec.Name()][""] + s.Born[catalog.Read.Name()][""] }
	return calls(w) > calls(before)
}

// border returns the position at which a search continues after the loaded events, or before them. want may be nil.
func (c Cursor) border(dir int, want windowFilter) int {
	at := c.Part.Events()
	if dir < 0 {
		at = c.Part.FirstEvent()
	}
	if want == nil {
		return at
	}
	return c.whole().Skip(at, dir, want)
}

// goesOn reports whether the run has events beyond a border.
func (c Cursor) goesOn(border, dir int) bool {
	return dir < 0 && border > 0 || dir > 0 && !c.hasEnd() && border < c.Run.Events()
}

// seekBeyond asks a cursor at the border.
func (c Cursor) seekBeyond(dir int, want windowFilter, ask func(Cursor) Seek) Seek {
	return c.seekVia(LoadBeyond(c.whole(), c.border(dir, want), dir), ask)
}

// MomentLoader reads a moment of a long run from the disk.
type MomentLoader func(context.Context) (replay.View, error)

// LoadAt is the MomentLoader for a method of window.Run, like AtTime.
func LoadAt[T any](at func(context.Context, T) (replay.View, error), where T) MomentLoader {
	return func(ctx context.Context) (replay.View, error) { return at(ctx, where) }
}

func LoadBeyond(run *window.Run, border, dir int) MomentLoader {
	return func(ctx context.Context) (replay.View, error) {
		t, err := run.Beyond(ctx, border, dir)
		if err != nil {
			return replay.View{}, err
		}
		return t.At(border), nil
	}
}

// follow asks a cursor that has a machine, where that may move next.
func (c Cursor) follow(id sm.ID, ask func(Cursor) Seek) Seek {
	load := LoadBeyond(c.whole(), c.border(1, func(_, w *window.Summary) bool { return w.IsAbout(id) }), 1)
	return c.seekVia(func(ctx context.Context) (replay.View, error) { return WithMachine(ctx, id)(load(ctx)) }, func(c Cursor) Seek {
		if c.Part.Machine(id) == nil {
			return Seek{Err: window.ErrStale}
		}
		return ask(c)
	})
}

// WithMachine returns a function that takes the result of loading a view, and adds a machine if that is lacking.
func WithMachine(ctx context.Context, id sm.ID) func(replay.View, error) (replay.View, error) {
	return func(v replay.View, err error) (replay.View, error) {
		if err == nil && lacksMachine(v.Timeline(), id) {
			v, _, err = window.WithLifetime(ctx, v, cond.Ref{Form: cond.ByID, ID: uint64(id)})
		}
		return v, err
	}
}

// WithSelected loads the selected machine without moving the cursor. A list of the whole run can select one that is not loaded.
func (c Cursor) WithSelected(subject sm.ID) Seek {
	here, stay := c.At, c.Moment
	refs := []cond.Ref{{Form: cond.ByID, ID: uint64(c.Selected)}, {Form: cond.ByID, ID: uint64(subject)}}
	return c.seekVia(func(ctx context.Context) (replay.View, error) {
		v, _, err := window.WithLifetime(ctx, here, refs...)
		return v, err
	}, func(Cursor) Seek { return Seek{Moves: true, To: stay, pinned: subject} })
}

// lacksMachine reports whether a timeline may have forgotten a machine, or a part of its tree. That of a node only has its newest effects.
func lacksMachine(t *replay.Timeline, id sm.ID) bool {
	if !IsOlder(id, t) {
		return t.LacksTree(id) // a new copy of an old entry
	}
	m := t.Machine(id)
	return m == nil || !catalog.IsLongLived(m.Kind().Model())
}

// ToMachine finds a machine anywhere in the run, and then calls show. If the machine is born later, it goes to when it had ended.
func (c Cursor) ToMachine(which cond.Ref, show func(sm.ID)) Seek {
	whole, here, stay := c.whole(), c.At, c.Moment
	var id sm.ID
	var later bool
	load := func(ctx context.Context) (replay.View, error) {
		v, _, err := window.WithLifetime(ctx, here, which)
		if later = err == nil && !v.Find(which).Known(); later {
			if v, err = whole.End(ctx); err == nil {
				v, _, err = window.WithLifetime(ctx, v, which)
			}
		}
		if err != nil {
			return v, err
		}
		w := v.Find(which)
		if !w.Known() {
			return v, NoMachine(which)
		}
		if id = w.ID(); later {
			return whole.At(ctx, w.BornEvent()+1)
		}
		return v, nil
	}
	var arrive func(c Cursor) Seek
	arrive = func(c Cursor) Seek {
		t, m := Seek{Moves: true, To: stay, pinned: id, Then: func() { show(id) }}, c.Part.Machine(id)
		switch {
		case m == nil:
			return Seek{Err: window.ErrStale}
		case !later:
		case m.Now().Open() && !c.hasEnd() && catalog.IsCall(m.Kind().Model()):
			return c.follow(id, arrive)
		default:
			t.To = c.MomentAfter(Ended(c.Part, m))
		}
		return t
	}
	return c.seekVia(load, arrive)
}

// loadedView returns a view in a timeline that has its past.
func loadedView(ctx context.Context, v replay.View) (replay.View, error) {
	if v.Events() >= window.ExactFrom(v.Timeline()) {
		return v, nil
	}
	at, err := window.RunOf(v.Timeline()).At(ctx, v.Events())
	return at.Later(v.Now()), err
}

// NoMachine is the error for a name that no machine has.
func NoMachine(which cond.Ref) error { return fmt.Errorf("there is no %s", which) }
