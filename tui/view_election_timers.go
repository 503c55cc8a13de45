package tui

import (
	"context"
	"maps"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

const (
	// timerEventsMax is the length up to which a run is repeated just for its timers. Longer ones show their ranges.
	timerEventsMax = 50_000
	// heartbeatsEvery is the shortest real time between two readings that only serve to show heartbeats.
	heartbeatsEvery = 100 * time.Millisecond
)

// timerReader keeps the scene's Readings up to date. Like the source view, it asks a second cluster, so the run never changes.
type timerReader struct {
	clock realClock // required

	run    *replay.Timeline // of the readings
	failed *replay.Timeline // cannot be looked into
	asked  replay.View
	when   time.Time
	busy   bool

	requested bool // by the user
	onlyRead  bool // no cluster has run for the branch
}

// showsHeartbeats reports whether followers that hear their leader show their timers too. These take the room of the logs and the
// copies, which may be what a note is about. So a slide with its own place shows the nodes as they were rehearsed.
func (m *Model) showsHeartbeats() bool {
	if m.playback.slowMotion() && !m.scene.Loaded {
		return true
	}
	if kept, ok := m.slides().PlaceOfStill(); ok {
		return kept.HasTimers
	}

	note, isOnNote := m.noteOnScreen()
	return m.display.presents || isOnNote && note.Place.HasTimers
}

// follow drops the readings of another branch, and says whether the scene shows heartbeats.
func (r *timerReader) follow(s *pane.Scene, heartbeats bool) {
	if run := s.View.Timeline(); r.run != run || s.Readings == nil { // a switch to the same branch also empties the scene
		r.run, s.Readings = run, map[string]facts.TimerReading{}
	}
	s.Heartbeats = heartbeats
}

// permit notes what decides whether a second cluster may run just for the timers.
func (r *timerReader) permit(requested, onlyRead bool) { r.requested, r.onlyRead = requested, onlyRead }

// move lets go of the timelines that it has asked about.
func (r *timerReader) move() { r.asked, r.failed = replay.View{}, nil }

// due reports whether a reading is cheap, and would say more than the screen does.
func (r *timerReader) due(s *pane.Scene, runs bool) bool {
	// A recording, a saved branch and a user's app only run again on request.
	allowed := r.requested || !r.onlyRead && r.run.App() == ""
	cheap := !s.Loaded && s.View.Events() <= timerEventsMax && r.run.Records().Repeatable
	if r.busy || r.asked == s.View || !allowed || !cheap {
		return false
	}
	for t := range s.Timers {
		if t.Fires == 0 || !t.Contact.Exact() && (!runs || r.clock.Now().Sub(r.when) >= heartbeatsEvery) {
			return true
		}
	}
	return false
}

// read takes a reading in the background, if one is due. If that fails, the screen keeps the ranges.
func (r *timerReader) read(ctx context.Context, target source.Target, s *pane.Scene, runs bool) tea.Cmd {
	if target == nil || r.failed == r.run || !r.due(s, runs) {
		return nil
	}
	at := s.View
	r.asked, r.when, r.busy = at, r.clock.Now(), true
	return offload(func() func() {
		all, err := pane.PeekTimers(ctx, target, at)
		return func() {
			if r.busy = false; err != nil {
				r.failed = at.Timeline()
			} else if at.Timeline() == r.run {
				maps.Copy(s.Readings, all)
			}
		}
	})
}

// electionCountdown lets a run in steps pass the wait for an election in slices of time. A step would skip it.
type electionCountdown struct {
	least  sm.Time // for a page, which must not take too long
	last   sm.Time // the cluster's last slice
	events int     // of the run after it, if nothing has happened
}

// A timeout takes as long as timeoutSteps steps. After an event, the cluster's slices grow from firstSlice, because
// not all of its effects are announced.
const (
	timeoutSteps = 8
	firstSlice   = sm.Time(100 * time.Microsecond)
)

// slice returns how much time passes in a frame at a number of steps per second. It is zero if no timer is worth watching.
func (c *electionCountdown) slice(s *pane.Scene, rate int) (d sm.Time) {
	if s.Truncating { // slices would show what its steps skip, and a cluster would run past its stops
		return 0
	}
	for t := range s.Timers {
		futile := t.Candidate && s.View.NewestLeader() != "" // it can try forever
		if !futile && !s.Loaded && t.Campaigns.Hi > s.View.Now() && (d == 0 || t.Timeout < d) {
			d = t.Timeout
		}
	}
	if d == 0 {
		return 0
	}
	return max(c.least, d*sm.Time(rate)/timeoutSteps/sm.Time(time.Second/sliceEvery))
}

// inPast returns the next slice, or zero if the next stop comes first.
func (c *electionCountdown) inPast(s *pane.Scene, rate int, stop debugger.Moment) time.Duration {
	d := c.slice(s, rate)
	if stop.In(s.View.Timeline()).Now() <= s.View.Now()+d {
		return 0
	}
	return time.Duration(d)
}

// atPresent is inPast for a cluster, whose next event is only known in part.
func (c *electionCountdown) atPresent(s *pane.Scene, rate int) time.Duration {
	d, now := c.slice(s, rate), s.View.Now()
	if d == 0 {
		return 0
	}
	for _, p := range s.View.Pending() {
		if p.Due >= now && p.Due <= now+d {
			return 0
		}
	}
	for t := range s.Timers {
		if t.Silent && t.Campaigns.Exact() && t.Campaigns.Lo <= now+d {
			return 0
		}
	}
	if s.View.Events() != c.events {
		c.last = 0
	}
	c.last, c.events = max(firstSlice, min(4*c.last, d)), s.View.Events()+1 // the command is an event
	return time.Duration(c.last).Truncate(time.Microsecond)
}
