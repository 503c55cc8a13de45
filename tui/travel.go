package tui

import (
	"fmt"
	"time"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/voters"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
)

// cursor returns where the user is.
func (m *Model) cursor() debugger.Cursor {
	c := m.dbg.Cursor()
	c.Subject, c.Selected = m.scene.Subject, m.scene.Selected
	c.Stepped = m.scene.Stepped()
	c.Stops = m.branch().finder()
	return c
}

// runSeek carries out a seek.
func (m *Model) runSeek(t debugger.Seek) {
	if t.Far != nil {
		m.windowLoader.seekFar(t)
		m.playback.stop()
		return
	}
	if t.Moves {
		m.moveBySeek(t)
		m.playback.stop()
		if len(m.scene.Breaks) > 0 {
			m.showBreaks()
		}
	}
	if t.Pick != 0 {
		m.updateScene()
		m.display.openStop(t.Pick)
	}
	if t.Stop != nil {
		m.updateScene()
		m.showStop(*t.Stop)
	}
	m.message.say(m.scene.Alias.In(seekText(t)))
	if m.message.fail(t.Err) || t.Command == nil {
		return
	}
	m.runJob(jobOf(t))
}

// openStop opens what a jump has stopped at. The path to it must not depend on the write that was open before.
func (d *display) openStop(id sm.ID) {
	d.scene.Request = 0
	d.pick(id)
}

// jobOf returns the job for a seek that has a command.
func jobOf(t debugger.Seek) queuedJob {
	return queuedJob{Command: t.Command, More: t.More, KeyWait: t.KeyWait}
}

// travel takes a seek that needs no cluster. If that succeeds, it calls then at its end.
func (m *Model) travel(t debugger.Seek, then restOfLine) {
	if m.runSeek(t); t.Err != nil {
		return
	}
	m.whenLoaded(then)
}

// jump moves the cursor to the moment after a number of events, and stops a run.
func (m *Model) jump(events int) { m.runSeek(m.cursor().Jump(events)) }

// moveTo moves the cursor and stops a run.
func (m *Model) moveTo(to debugger.Moment) { m.moveBySeek(debugger.SeekTo(to)) }

// stepTo is moveTo for a move that backspace does not take back.
func (m *Model) stepTo(to debugger.Moment) {
	m.history().Step()
	m.moveTo(to)
}

// moveBySeek is moveTo for a seek, which may count hits on its way.
func (m *Model) moveBySeek(t debugger.Seek) {
	m.opening = false
	if m.isOnRecordedOutcome() { // the user has not seen the subject behind it
		m.display.pick(0)
	}
	m.subjects().hideRecap()
	m.walk().Moved()
	if m.currentBranch().Moment() != t.To {
		m.playback.stop()
	}
	m.dbg.Travel(t)
}

// turnRequest goes to another request. If there are slides, it turns them.
func (m *Model) turnRequest(dir int) {
	if m.slides() != nil {
		m.turnSlide(dir)
		return
	}

	// On real servers, ToWrite itself continues from the open write.
	c, path := m.cursor(), m.scene.Origin()
	if len(path) > 0 && isRequest(c.At.Of(path[0])) && !c.Part.Records().BatchedWrites {
		m.runSeek(c.ToNeighbor(path[0].BornEvent(), dir))
		return
	}
	m.runSeek(c.ToWrite(dir))
}

func isRequest(m replay.MachineView) bool {
	return m.Known() && catalog.IsCall(m.Kind().Model())
}

// runToNotable runs the cluster until something happens that matters.
func (m *Model) runToNotable() {
	began := m.currentBranch().Run().Events()
	if isHopeless(m.scene.End) {
		m.showStall()
		m.message.say(nobodyCanWin)
		return
	}
	step := jobOf(m.cursor().RunToNotable())
	step.quiet = true
	step.after = func(r debugger.CommandResult) {
		run := m.currentBranch().Run()
		switch stop := debugger.NextStop(run, began-1, 1); {
		case r.Hit != nil:
		case stop >= 0:
			m.openWithHistory(func() { m.display.openStop(debugger.SubjectAt(run, stop)) })
		case m.queue.stopped:
		case voters.IsStalled(run.View()):
			m.showStall()
		}
	}
	m.runJob(step)
}

// showStall shows why nobody leads.
func (m *Model) showStall() { m.openWithHistory(func() { m.openVoters(0) }) }

// toNotable goes to the next recorded event that matters, or to the previous one.
func (m *Model) toNotable(dir int) { m.runSeek(m.cursor().ToNotable(dir)) }

// goToEvent moves the cursor after the event at position i, which must be loaded, and selects its machine.
func (m *Model) goToEvent(i int) {
	m.jump(i + 1)
	m.updateScene()
	if id := m.dbg.Window().Part().Event(i).Machine; id != 0 {
		m.scene.Choose(pane.Select{Machine: id})
	}
}

// gotoCommand moves the cursor to a place.
func gotoCommand(m *Model, p prompt.MomentArgs, then restOfLine) {
	t, c := m.dbg.Window().Part(), m.cursor()
	b := m.currentBranch()
	switch p.Form {
	case prompt.AtTime:
		if m.runSeek(c.ToTime(p.Time)); p.Time > m.scene.End.Now() {
			m.message.say(seekText(c.Edge(true)))
			if wait := time.Duration(p.Time - c.End.Now()); c.Live && !c.Wall {
				wait = min(max(wait.Round(time.Microsecond), grammar.DurationMin), grammar.DurationMax)
				m.message.say(fmt.Sprintf("that is in the future. To run the cluster, type: %s", grammar.Advance{Duration: wait}))
			}
		}
	case prompt.AtDayTime:
		day := c.ToDayTime(p.Day)
		if m.runSeek(day); !day.Moves {
			return
		}
		if m.display.derived() {
			m.display.logged.story.ShowLines()
		}
	case prompt.ByTime:
		m.runSeek(c.ToTime(max(0, m.scene.View.Now()+p.Time)))
	case prompt.AtEvent:
		v := t.AtSeq(p.Seq)
		switch {
		case p.Seq <= b.Run().LastSeq() && !c.HasSeq(p.Seq):
			m.runSeek(m.cursor().Visit(debugger.LoadAt(b.Whole().AtSeq, p.Seq), func() { gotoCommand(m, p, nothing) }))
		case v.Seq() == p.Seq:
			m.goToEvent(v.Events() - 1)
			if maybeSeconds := p.Seq <= uint64(max(time.Duration(c.End.Now()), time.Minute)/time.Second); maybeSeconds {
				m.message.say(fmt.Sprintf("event %d. For the time, type %[1]ds", p.Seq))
			}
		case p.Seq < b.Run().LastSeq():
			m.jump(v.Events())
			m.message.say(fmt.Sprintf("event %d is lost. You are after event %d", p.Seq, v.Seq()))
		default:
			m.message.fail(fmt.Errorf("there is no event %d, the last one is %d", p.Seq, b.Run().LastSeq()))
			return
		}
	case prompt.AtHome:
		m.moveTo(debugger.Moment{})
	case prompt.AtEnd:
		m.moveTo(debugger.Moment{End: true})
	}
	then()
}
