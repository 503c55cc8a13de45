package cluster

import (
	"slices"
	"time"

	"raftscope/internal/grammar"
)

// expiry is the end of a command with for=.
type expiry struct {
	due time.Time
	// undo returns the commands that end it. There are none if it has ended in another way.
	undo func() []grammar.Command
	down *node // must have stopped first; may be nil
}

// expiries are the ends that have not happened yet.
type expiries struct {
	all      []expiry
	cutUntil map[link]time.Time // a link that is cut and not listed stays cut
	stopping bool               // a command waits for nodes to stop, so none may start
}

type link struct{ from, to string }

func linksOf(c grammar.Cut) (all []link) {
	for _, a := range c.Left {
		for _, b := range c.Right {
			if all = append(all, link{a, b}); !c.OneWay {
				all = append(all, link{b, a})
			}
		}
	}
	return all
}

func (x *expiries) isReady(e expiry) bool {
	return e.down == nil || !x.stopping && e.down.up() == nil && e.down.standaloneDisk() == nil
}

// before returns when the next one is due, or end if that is earlier.
func (x *expiries) before(end time.Time) time.Time {
	for _, e := range x.all {
		if e.due.Before(end) && x.isReady(e) {
			end = e.due
		}
	}
	return end
}

// prune forgets the faults that have ended early. Otherwise their expiry would end a later fault of the same kind.
func (x *expiries) prune() {
	x.all = slices.DeleteFunc(x.all, func(e expiry) bool { return len(e.undo()) == 0 })
}

// doTimed runs a command, and plans its end.
func (w *World) doTimed(c grammar.Timed) error {
	e := expiry{due: time.Now().Add(c.For)}
	if cut, ok := c.Command.(grammar.Cut); ok {
		e.undo = w.cutUntil(cut, e.due)
	} else if limit, ok := c.Command.(grammar.Bandwidth); ok {
		e.undo = w.limitForNow(limit)
	} else if err := w.do(c.Command); err != nil {
		return err
	}
	undoWhile := func(lasts func() bool, undo grammar.Command) {
		e.undo = func() []grammar.Command {
			if lasts() {
				return []grammar.Command{undo}
			}
			return nil
		}
	}
	switch n := w.nodes[grammar.NodeOf(c.Command)]; c.Command.(type) {
	case grammar.Fault:
		rule := w.faults.Made()
		undoWhile(func() bool {
			return slices.ContainsFunc(w.Rules(), func(r grammar.RuleState) bool { return r.N == rule })
		}, grammar.Clear{Rule: rule})
	case grammar.Freeze:
		undoWhile(func() bool { return w.faults.Frozen(n.name) }, grammar.Thaw{Node: n.name})
	case grammar.Disk:
		heal := grammar.Disk{Node: n.name, State: grammar.DiskHeal}
		undoWhile(func() bool { return w.now(n).Refuses(heal) == nil }, heal)
	case grammar.Crash, grammar.Stop:
		ended := n.life
		e.down = n
		undoWhile(func() bool { return n.life == ended }, grammar.Restart{Node: n.name})
	case grammar.Client:
		client := w.background[len(w.background)-1]
		undoWhile(client.runs, grammar.ClientStop{N: len(w.background)})
	}
	w.expiries.all = append(w.expiries.all, e)
	return nil
}

// cutUntil cuts links, and returns how to heal those that no other cut needs for longer.
func (w *World) cutUntil(c grammar.Cut, due time.Time) func() []grammar.Command {
	if w.expiries.cutUntil == nil {
		w.expiries.cutUntil = map[link]time.Time{}
	}
	until, links := w.expiries.cutUntil, linksOf(c)
	for _, l := range links {
		if end, ends := until[l]; !w.net.IsCut(l.from, l.to) || ends && end.Before(due) {
			until[l] = due
		}
		w.net.SetCut(l.from, l.to, true)
	}
	return func() (heals []grammar.Command) {
		own := slices.DeleteFunc(slices.Clone(links), func(l link) bool { return !until[l].Equal(due) })
		if len(own) == len(links) {
			return []grammar.Command{grammar.Heal(c)}
		}
		for i, l := range own {
			if back := slices.Index(own, link{l.to, l.from}); back < 0 || back > i {
				heals = append(heals, grammar.Heal{Left: []string{l.from}, Right: []string{l.to}, OneWay: back < 0})
			}
		}
		return heals
	}
}

// limitForNow sets the bandwidth of links, and returns how to restore that of those that nothing has changed since.
func (w *World) limitForNow(c grammar.Bandwidth) func() []grammar.Command {
	var before []grammar.Bandwidth
	for _, l := range linksOf(c.Links()) {
		before = append(before, grammar.Bandwidth{Left: []string{l.from}, Right: []string{l.to}, OneWay: true, Rate: w.net.Rate(l.from, l.to)})
		w.net.SetRate(l.from, l.to, c.Rate)
	}
	return func() (undo []grammar.Command) {
		for _, b := range before {
			if w.net.Rate(b.Left[0], b.Right[0]) == c.Rate {
				undo = append(undo, b)
			}
		}
		return undo
	}
}

// expire ends what is due. Call it directly after time has passed, so that no interrupt can come between the two.
func (w *World) expire() {
	for x := &w.expiries; ; {
		i := slices.IndexFunc(x.all, func(e expiry) bool { return !e.due.After(time.Now()) && x.isReady(e) })
		if i < 0 {
			return
		}
		undo := x.all[i].undo()
		x.all = slices.Delete(x.all, i, i+1)
		for _, c := range undo {
			w.buffer.Command(c.String() + grammar.ExpiryMark)
			w.flush()
			if err := w.do(c); err != nil { // it is no error of the command that lets the time pass
				w.buffer.Note(c.String() + ": " + err.Error())
			}
			w.settle()
			w.visible = true
		}
	}
}
