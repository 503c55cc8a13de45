package debugger

import (
	"context"
	"fmt"

	"raftscope/internal/debugger/stops"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Cursor is a copy of where the user is in a run. Its methods work out seeks from there, and change nothing.
type Cursor struct {
	WindowViews
	Moment Moment
	Part   *replay.Timeline // has the moment
	Run    *replay.Timeline // has the end of the run. It only differs from Part if that is long

	Subject, Selected sm.ID
	Stepped           sm.ID // see stops.Finder.Subject

	Stops       *stops.Finder // saves reading all commands again for each step; may be nil
	breakpoints *Breakpoints  // may be nil

	Cluster bool // the run is no recording
	Live    bool // Cluster, and it has not died
	Present bool // Live, and the moment is the end
	Wall    bool // the cluster runs on the wall clock
	Reading bool // more events of a recording may follow
	Follows bool // Reading, and another process still writes them
}

// Seek is the answer to a wish to go elsewhere in time. If it has Far, it has neither Moves nor Command.
type Seek struct {
	Moves bool // the cursor goes to the moment To, even if there is an error
	To    Moment
	Pick  sm.ID // the subject there; 0: as before
	Stop  *Stop // where a search has ended, or nil
	Say   string
	Err   error

	Obstacle SeekObstacle // what Say is about; may be 0

	Command grammar.Command // the future is not recorded yet, so the cluster must run this, after the move
	More    CommandScript   // and then this; may be nil
	KeyWait                 // what these wait for; may be zero

	Far      SeekLeg // works out the seek in the background
	Near     sm.Time // how far that has come
	Searches bool    // it looks at every event on its way
	Then     func()  // is for the caller to call once it shows the moment; may be nil

	in      *replay.Timeline // what a SeekLeg has loaded for the moment
	pinned  sm.ID            // the old machine that this has; may be 0
	counted hitCounts        // the hits on the way
	tail    *tailSearch      // how a search continues at the end of a followed recording, or nil
}

// Stays reports whether the seek leads nowhere. It can still say why.
func (t Seek) Stays() bool { return !t.Moves && t.Command == nil && t.Far == nil }

// SeekTo returns the seek straight to a moment. It passes no breakpoint, and says nothing.
func SeekTo(to Moment) Seek { return Seek{Moves: true, To: to} }

// SeekLeg is a part of a seek that takes time, or needs events that are not loaded. Pass its result to [Window.Arrive].
type SeekLeg func(context.Context) Seek

// SeekObstacle is why a seek goes no further, where a client may want to add how to continue.
type SeekObstacle int

// The obstacles.
const (
	AtPresent SeekObstacle = iota + 1
	NodeNeverFinishes
	AlreadyFinished
)

// MomentAfter returns the moment after a number of events. After the last event, it is the end, and follows new events. While a
// recording is still being read, its last event is not the end, so that the cursor stays there.
func (c Cursor) MomentAfter(events int) Moment {
	if events >= c.Run.Events() && !c.Reading {
		return Moment{End: true}
	}
	return Moment{Events: max(0, events)}
}

// Jump goes to the moment after a number of events.
func (c Cursor) Jump(events int) Seek { return Seek{Moves: true, To: c.MomentAfter(events)} }

// JumpBack is jump, but the last event is in the past too if time has passed since.
func (c Cursor) JumpBack(events int) Seek {
	if c.Part.At(events).Now() < c.End.Now() {
		return Seek{Moves: true, To: Moment{Events: events}}
	}
	return c.Jump(events)
}

// ToTime goes to a time, even if nothing happens then. The user may want to act there.
func (c Cursor) ToTime(at sm.Time) Seek {
	if c.hasTime(at) {
		return c.toLoadedTime(at)
	}
	return c.seekVia(LoadAt(c.whole().AtTime, at), func(c Cursor) Seek { return c.toLoadedTime(at) })
}

func (c Cursor) toLoadedTime(at sm.Time) Seek {
	v := c.Part.AtTime(window.ShownUntil(at))
	if v.Now() < at && at < c.End.Now() {
		return Seek{Moves: true, To: Moment{Events: v.Events(), Later: at}}
	}
	if at < c.End.Now() {
		return c.JumpBack(v.Events())
	}
	return c.Jump(v.Events())
}

// ToDayTime goes to a time of day.
func (c Cursor) ToDayTime(d replay.DayTime) Seek {
	if !c.Part.Records().Dates {
		return Seek{Err: fmt.Errorf("goto %s: only real servers have times of day. Expected a time since the start, like 1.5s", d)}
	}
	days := c.Run.Calendar()
	at, ok := days.Find(d, c.At.Now())
	if !ok {
		return Seek{Err: fmt.Errorf("goto %s: the run goes from %s to %s", d, days.Full(0), days.Full(c.End.Now()))}
	}
	return c.ToTime(at)
}

// Edge returns the seek that stays at the beginning or the end of the run.
func (c Cursor) Edge(forward bool) Seek {
	switch {
	case !forward:
		return Seek{Say: "this is the beginning of the run"}
	case c.Part.Derived() && !c.Reading:
		return Seek{Say: "the logs end here"}
	case c.Cluster && !c.Live:
		return Seek{Say: "this is the end: the cluster's process died here"}
	case c.Wall:
		return Seek{Say: "this is the present, and the wall clock keeps running"}
	case c.Cluster:
		return Seek{Say: "this is the present", Obstacle: AtPresent}
	case c.Follows:
		return Seek{Say: "nothing later is recorded yet"}
	case c.Reading:
		return Seek{Say: "later events are not loaded yet"}
	}
	return Seek{Say: "the recording ends here"}
}

// None says that there is nothing to go to in a direction.
func None(dir int, what string) Seek {
	if dir < 0 {
		return Seek{Say: "there is no earlier " + what}
	}
	return Seek{Say: "there is no later " + what}
}

// noneYet is none for what may still come in the rest of a recording.
func (c Cursor) noneYet(dir int, what string) Seek {
	if dir > 0 && c.Reading {
		what += " so far"
	}
	return None(dir, what)
}

// ToWrite goes to another request. On real servers, it goes to the end of a write. Many of those overlap, so it continues from the
// one on the screen.
func (c Cursor) ToWrite(dir int) Seek {
	t, from := c.Part, c.At.Events()
	if on := c.At.Machine(c.Subject); t.Records().BatchedWrites && on.Known() && on.Kind().Model() == catalog.Exec {
		if end, ok := t.RestOf(on.Machine); !ok || from <= end {
			from = on.BornEvent() + 1
		}
	}
	w := t.NextWrite(from, dir)
	switch isLoaded := w != nil && w.BornEvent() >= t.FirstEvent(); {
	case !isLoaded && c.goesOn(c.border(dir, hasCalls), dir):
		return c.seekBeyond(dir, hasCalls, func(c Cursor) Seek {
			c.Subject = 0
			c.At = c.Part.At(c.At.Events() + max(0, -dir)) // a call is found after its first event
			return c.ToWrite(dir)
		})
	case w == nil && t.Joined():
		return c.noneYet(dir, "write")
	case w == nil && t.Traced(): // it can still have proposals
		return c.noneYet(dir, "SQL statement")
	case w == nil:
		return c.noneYet(dir, "write or read")
	case t.Records().BatchedWrites:
		return c.toRest(w.ID())
	}
	return Seek{Moves: true, To: c.MomentAfter(w.BornEvent() + 1), Pick: w.ID()}
}

// toRest goes to where a machine has come to rest, or else to the end, and makes it the subject.
func (c Cursor) toRest(id sm.ID) Seek {
	end, ok := c.Part.RestOf(c.Part.Machine(id))
	switch {
	case !ok && !c.hasEnd():
		return c.follow(id, func(c Cursor) Seek { return c.toRest(id) })
	case !ok:
		end = c.Part.Events()
	}
	return Seek{Moves: true, To: c.MomentAfter(end), Pick: id}
}

// ToNote goes to the moment of a note.
func (c Cursor) ToNote(note notes.Note) Seek {
	switch {
	case c.Reading && note.Seq > c.End.Seq():
		return c.Edge(true)
	case !c.HasSeq(note.Seq):
		return c.seekVia(LoadAt(c.whole().AtSeq, note.Seq), func(c Cursor) Seek { return c.toLoadedNote(note) })
	}
	return c.toLoadedNote(note)
}

func (c Cursor) toLoadedNote(note notes.Note) Seek {
	last := c.Last
	if !c.hasEnd() { // the note can be between the last event of this window and the first one of the next
		last = last.Later(max(last.Now(), note.At))
	}

	v := note.In(last)
	if endStays := !c.Wall && !c.Reading; endStays && note.Compare(notes.MomentOf(c.End)) >= 0 {
		return c.Jump(v.Events())
	}
	return Seek{Moves: true, To: momentAt(v)}
}
