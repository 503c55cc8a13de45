package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"raftscope/engine/app"
	"raftscope/engine/internal/peek"
	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/sm/catalog"
)

const (
	// censusesPerGrace is after how many further censuses a goroutine is overdue.
	censusesPerGrace = 2
	// censusEvery is odd, so that a census does not fall on an instant at which the app's timers fire.
	censusEvery = app.Grace/censusesPerGrace + 137*time.Nanosecond
	// sleepMax is how far away the timer of a waiting handler may be, as that of a long poll or a backoff.
	sleepMax = 10 * time.Minute
	// workersMax ends the censuses, which would take longer than the run. Harmless goroutines of single servers add up.
	workersMax = 20_000
)

// serveWatchdog finds the goroutines of App.Serve that hang or leak. It compares censuses, and takes them only while something happens.
type serveWatchdog struct {
	world *World

	mu      sync.Mutex
	timer   *time.Timer // nil while it rests
	left    int         // censuses until it rests
	stopped bool
	servers []*server          // whose ctx has not ended
	seen    []watchedGoroutine // in the last census, by ID
}

// watchedGoroutine is a goroutine with what earlier censuses have shown.
type watchedGoroutine struct {
	peek.AppGoroutine
	serverCondition
	age   int // censuses since the first one in this situation
	wakes int // how many of them have found it with a new timer
}

// serverCondition is what a goroutine's server was like at a census.
type serverCondition struct {
	server  *server // nil if it has ended
	reign   leaderTerm
	returns int64 // of its handler so far. While these go on, a call may just be in a long queue
}

// isOverdue reports whether the goroutine has had its time without an excuse.
func (s watchedGoroutine) isOverdue() bool {
	return s.age >= censusesPerGrace && (s.server == nil || s.reign != leaderTerm{})
}

// loops reports whether the goroutine keeps waking up. One that only sleeps for long may end after that.
func (s watchedGoroutine) loops() bool { return s.wakes >= censusesPerGrace }

// begins notes that a server's ctx is made.
func (d *serveWatchdog) begins(s *server) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.servers = append(d.servers, s)
}

// ends notes that it has ended.
func (d *serveWatchdog) ends(s *server) {
	d.noteActivity()
	d.mu.Lock()
	defer d.mu.Unlock()
	d.servers = slices.DeleteFunc(d.servers, func(other *server) bool { return other == s })
}

// noteActivity notes that the app's code runs, or is told to end.
func (d *serveWatchdog) noteActivity() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.left = 1 + censusesPerGrace; d.timer == nil && !d.stopped {
		d.timer = time.AfterFunc(censusEvery, d.look)
	} else {
		d.left++ // the next one may come too soon to count
	}
}

func (d *serveWatchdog) look() {
	d.world.alive()
	d.mu.Lock()
	defer d.mu.Unlock()
	d.seen = d.compare(peek.Census())
	if d.report() || len(d.seen) > workersMax {
		d.stopped = true
	}
	// The fault for which a handler waits may end at any time.
	waits := slices.ContainsFunc(d.seen, func(s watchedGoroutine) bool { return s.Handles && s.server != nil })
	if d.left--; d.stopped || d.left <= 0 && !waits {
		d.timer = nil
		return
	}
	d.timer.Reset(censusEvery)
}

// compare returns the sightings of a new census.
func (d *serveWatchdog) compare(workers []peek.AppGoroutine) (all []watchedGoroutine) {
	situations := make([]serverCondition, len(d.servers))
	for i, s := range d.servers {
		situations[i] = serverCondition{s, s.calmReign(), s.returns.Load()}
	}
	slices.SortFunc(workers, func(a, b peek.AppGoroutine) int { return cmp.Compare(a.ID, b.ID) })
	for _, w := range workers {
		now := watchedGoroutine{AppGoroutine: w}
		if i := slices.IndexFunc(d.servers, func(s *server) bool { return s.life.labels.Owns(w) }); i >= 0 {
			if now.serverCondition = situations[i]; !w.Handles {
				now.returns = 0
			}
		}
		i, found := slices.BinarySearchFunc(d.seen, w.ID, func(s watchedGoroutine, id uint64) int { return cmp.Compare(s.ID, id) })
		if found && d.seen[i].serverCondition == now.serverCondition {
			before := d.seen[i]
			if now.age, now.wakes = before.age+1, before.wakes; !w.Wakes.Equal(before.Wakes) {
				now.wakes++
			}
		}
		all = append(all, now)
	}
	return all
}

// report records the first hang or leak, and says whether there is one.
func (d *serveWatchdog) report() bool {
	survivor := survivorOf(d.goroutinesOf(nil)) // a server that has ended has no events, so another one reports it
	for _, s := range d.servers {
		if s.life.isDead() {
			continue
		}
		own := d.goroutinesOf(s)
		if sentence := hangOf(own); sentence != "" {
			s.life.blameApp(catalog.RuleHandlerReturns, human.Clean(sentence))
			return true
		}
		if sentence := cmp.Or(pileOf(own), survivor); sentence != "" {
			showBroken(s.life.probe.Machine(), catalog.RuleHandlerReturns, sentence)
			return true
		}
	}
	return false
}

// goroutinesOf returns the goroutines of a server, ordered by their code. With nil, they are those of all servers that have ended.
func (d *serveWatchdog) goroutinesOf(s *server) []watchedGoroutine {
	own := slices.DeleteFunc(slices.Clone(d.seen), func(g watchedGoroutine) bool { return g.server != s })
	slices.SortStableFunc(own, func(a, b watchedGoroutine) int { return cmp.Or(byPlace(a.Start, b.Start), byPlace(a.At, b.At)) })
	return own
}

func byPlace(a, b source.Frame) int { return cmp.Or(strings.Compare(a.File, b.File), a.Line-b.Line) }

// hangOf describes a handler that will not return, or returns "". Nothing shows whom a goroutine waits for, so any one of its
// node can excuse it: by waiting for raft, or for a call's timer that has not fired yet.
func hangOf(own []watchedGoroutine) string {
	excuses := func(g watchedGoroutine) bool {
		forCall := g.Handles || g.Actor != "" && g.Actor != app.ActorNode
		return g.Blocked || forCall && !g.loops() && !g.Wakes.IsZero() && time.Until(g.Wakes) < sleepMax
	}
	if slices.ContainsFunc(own, excuses) {
		return ""
	}
	hung := slices.DeleteFunc(slices.Clone(own), func(g watchedGoroutine) bool { return !g.Handles || !g.isOverdue() || g.At.File == "" })
	if len(hung) == 0 {
		return ""
	}
	// The others may only queue behind one that does not wait for a lock.
	g := hung[max(0, slices.IndexFunc(hung, func(g watchedGoroutine) bool { return !g.Locks }))]
	who := "the handler"
	if !isClosed(g.server.ready) {
		who = "App.Serve"
	}
	return fmt.Sprintf("%s has not returned on %s for %s, although there is no fault and raft is idle. %s %s at %s",
		who, g.server.life.node.name, app.Grace, g.At.Name(), g.does(), g.At.Position())
}

// pileOf describes goroutines that the calls of a running server leave behind, or returns "".
func pileOf(own []watchedGoroutine) string {
	if slices.ContainsFunc(own, func(g watchedGoroutine) bool { return g.Blocked || g.Handles }) {
		return ""
	}
	stays := func(g watchedGoroutine) bool { return g.Actor != app.ActorNode && (g.Wakes.IsZero() || g.loops()) }
	for _, pile := range leaks(own, stays) {
		var calls []string
		for _, g := range pile {
			calls = append(calls, g.Actor)
		}
		slices.Sort(calls)
		if g, n := pile[0], len(slices.Compact(calls)); n >= app.LeaksMin {
			return fmt.Sprintf("%d calls on %s"+catalog.SaysPiledUp+" for %s. It is started at %s, and %s at %s",
				n, g.server.life.node.name, app.Grace, g.Start.Position(), g.does(), g.At.Position())
		}
	}
	return ""
}

// survivorOf describes a goroutine that keeps running after its server has ended, or returns "". One that stays blocked, as on
// a channel of its dead raft, costs nothing. A single one may belong to the whole process.
func survivorOf(ended []watchedGoroutine) string {
	for _, pile := range leaks(ended, watchedGoroutine.loops) {
		if g := pile[0]; len(pile) > 1 {
			return fmt.Sprintf(catalog.SaysSurvives+" %s after the ctx of App.Serve has ended. It is started at %s, and %s at %s",
				app.Grace, g.Start.Position(), g.does(), g.At.Position())
		}
	}
	return ""
}

// leaks returns the overdue goroutines of App.Serve for which stays holds, grouped by their go statement.
func leaks(sorted []watchedGoroutine, stays func(watchedGoroutine) bool) (piles [][]watchedGoroutine) {
	for _, g := range sorted {
		switch last := len(piles) - 1; {
		case g.Actor == "" || g.Start.File == "" || g.At.File == "" || !g.isOverdue() || !stays(g):
		case last >= 0 && byPlace(piles[last][0].Start, g.Start) == 0:
			piles[last] = append(piles[last], g)
		default:
			piles = append(piles, []watchedGoroutine{g})
		}
	}
	return piles
}

func (s watchedGoroutine) does() string {
	switch {
	case s.loops():
		return "waits in a loop"
	case s.Locks:
		return "waits for a lock"
	}
	return "waits (" + s.State + ")"
}
