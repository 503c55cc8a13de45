package tui

import (
	"maps"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/breaks"
	"raftscope/sm"
)

// This file has what is different at the end of a recording that another process still writes.

// RunningServers tells the cockpit about running servers what is not in their events.
type RunningServers interface {
	// Silent returns the last recorded moment of each node that has stopped writing, but may still run.
	Silent() map[string]sm.Time
	// Late returns the most by which an event's time is too late, because the run had passed that time when the event was read.
	Late() time.Duration
	// Outdated says why the files no longer continue the run, once Source.Load has returned. It is empty if they do.
	Outdated() string
	// Reopen asks for another cockpit on the files as they are now. This one then quits.
	Reopen([]breaks.Break)
}

// followState is the cockpit's state while it follows a recording that is still being written.
type followState struct {
	afterStop restOfLine // the rest of the line that waits for a stop, or nil
	outdated  bool       // going to the present opens the files again
}

// awaitStop keeps the rest of a line until its stop is recorded.
func (t *followState) awaitStop(then restOfLine) { t.afterStop = then }

// outdate notes that the files no longer continue the run.
func (t *followState) outdate() { t.outdated = true }

// noticeShown is how long the first message about running servers stays. Nobody has pressed a key that would draw the eye to it.
const noticeShown = 8 * time.Second

// checkTail stops at a breakpoint among the new events, and updates which servers are silent.
func (m *Model) checkTail() {
	if !m.src.Follow {
		return
	}
	if servers := m.src.Servers; servers != nil {
		m.scene.Silent, m.scene.Late = servers.Silent(), servers.Late()
	}
	if m.windowLoader.seek.Far != nil { // a search has its own copy of the breakpoints
		return
	}

	then := restOfLine(nothing)
	if m.dbg.AwaitsStop() && m.followState.afterStop != nil {
		then = m.followState.afterStop
	}
	before := m.dbg.BreakpointStates()
	if seek, ok := m.dbg.CheckTail(); ok {
		m.travelToStop(seek, then)
	} else if !slices.Equal(before, m.dbg.BreakpointStates()) { // it has ignored a hit
		m.showBreaks()
	}
}

// travelToStop is travel for a seek that may have to wait for its stop to be recorded.
func (m *Model) travelToStop(t debugger.Seek, then restOfLine) {
	m.travel(t, func() {
		if !m.dbg.AwaitsStop() {
			then()
			return
		}

		m.followState.awaitStop(then)
		m.message.say("waiting at the present. Press space to stop")
		if !m.dbg.Reading() { // no frame will come
			m.checkTail()
		}
	})
}

// leaveTail keeps the screen at its moment while the recording grows.
func (m *Model) leaveTail() {
	m.runSeek(m.cursor().Stay())
	m.message.say("the recording continues. Press end to return to the present")
}

// noteOutdated reacts if reading has ended because the files need another run. A user who is at work on this one decides when to leave.
func (m *Model) noteOutdated() {
	if m.src.Servers == nil || m.src.Servers.Outdated() == "" {
		return
	}

	m.followState.outdate()
	text := m.src.Servers.Outdated() + ". Press end to follow that"
	if len(m.dbg.Notes()) > 0 {
		m.runSeek(m.cursor().Stay())
		text += ", but save your notes first"
	}
	m.message.say(text)
}

// reopenAtPresent leaves an outdated run.
func (m *Model) reopenAtPresent() {
	isAtWork := m.display.dialogs.top() != nil || m.queue.busy || m.windowLoader.waiting()
	if m.followState.outdated && m.currentBranch().Moment().End && !isAtWork && !m.quits {
		m.src.Servers.Reopen(m.dbg.Breakpoints())
		m.quits = true
	}
}

// silence names the servers that are silent at the moment on the screen, or returns "".
func (st *runStatus) silence() string {
	var names []string
	for _, node := range slices.Sorted(maps.Keys(st.scene.Silent)) {
		if st.scene.SilenceOf(node) > 0 {
			names = append(names, st.scene.Alias.In(node))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return narrate.List(names) + human.Pick(len(names), " is silent", " are silent")
}
