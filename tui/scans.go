package tui

import (
	"context"
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/find"
	"raftscope/tui/internal/pane"
)

// scans is the reading of a long run in the background, for what the screen says about all of it. One step runs at a time, and only
// while its result is wanted.
type scans struct {
	of      any                // the scan whose step is running, or nil
	cancel  context.CancelFunc // of that step
	matches *pane.Scan[find.Count]
}

// scanner runs the steps of the scans.
type scanner struct{ *Model }

// scanRest is the pause after a step while the clock runs. Each frame then asks for another moment.
const scanRest = 250 * time.Millisecond

// collectAfter is how long a step takes that leaves much garbage.
const collectAfter = 100 * time.Millisecond

// scan starts the step that is due, or cancels the one that is not.
func (m scanner) scan() tea.Cmd {
	w, step := &m.scans, m.dueStep()
	if w.of != nil && w.of != step.Of {
		w.cancel()
	}
	if w.of != nil || step.Of == nil {
		return nil
	}
	ctx, cancel := context.WithCancel(m.ctx)
	w.of, w.cancel = step.Of, cancel
	over := resumeMsg(func() tea.Cmd { w.of = nil; return nil })
	return guarded(func() tea.Msg {
		began := m.clock.Now()
		done := step.Run(ctx)
		if m.clock.Now().Sub(began) > collectAfter {
			collect()
		}
		return resumeMsg(func() tea.Cmd {
			defer cancel()
			if ctx.Err() != nil {
				return over()
			}
			if err := done(); err != nil {
				m.message.fail(fmt.Errorf("cannot read the whole run: %w", err))
			}
			m.scene.Touch()
			if m.showMatches(); m.pace.on && !step.Loads {
				return m.clock.After(scanRest, over)
			}
			return over()
		})
	})
}

// dueStep returns the next step for what is on the screen. Other loads come first, because each takes much memory.
func (m scanner) dueStep() (step pane.Step) {
	if !m.whole().Long() {
		return step
	}
	m.countMatches()
	if m.paging.job != nil || m.search.on || m.hits.seeking {
		return step
	}
	if p, ok := m.display.panes.views[m.display.view].(pane.Scanner); ok {
		step = p.Scan(&m.scene)
	}
	showsHits := m.hits.index != nil && (m.display.dialogs.searching() || m.hits.said == m.message.text)
	showsCount := m.display.view == viewEvents || showsHits
	if step.Of == nil && showsCount && !m.scene.Listed().Empty() {
		step = m.scans.matches.Toward(m.scene.End)
	}
	return step
}

// countMatches begins another count if the filter or the run has changed.
func (m scanner) countMatches() {
	if f := m.scene.Listed(); m.scene.Matches == nil || m.scene.Matches.Filter.String() != f.String() {
		m.scans.matches = &pane.Scan[find.Count]{Empty: find.Count{Filter: f}}
		m.showMatches()
	}
}

// showMatches passes on what is counted of the filter's matches.
func (m scanner) showMatches() {
	scan, s := m.scans.matches, &m.scene
	_, soFar := scan.Progress(s.End)
	s.Matches = &pane.Matches{Count: soFar}
	if all := scan.Result(); all != nil && all.Events >= soFar.Events {
		s.Matches = &pane.Matches{Count: *all, Done: true}
	}
	if h := m.hits; h.index != nil && h.index.Filter().String() == soFar.Filter.String() {
		if h.all = s.Matches; h.said == m.message.text && !m.display.dialogs.searching() {
			h.tell(&m.message, m.src.Files != nil)
		}
	}
	s.Touch()
}

// mayNeedOldEntries reports whether a message can have scrolled the logs to forgotten entries. That only shows once they are drawn.
func (m scanner) mayNeedOldEntries(msg tea.Msg) bool {
	_, isFrame := msg.(frameMsg)
	return !isFrame && m.display.view == viewLogs && m.whole().Long()
}
