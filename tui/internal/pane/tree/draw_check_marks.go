package tree

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// progressLine has the check marks of a write:
//
//	✓ n2's disk ── ✓ sent ── ✓ 2 copies ── ✓ safe ── ○ committed ── ○ applied ── ○ client told
type progressLine []progressMilestone

// progressMilestone is one check mark of a progressLine.
type progressMilestone struct {
	sign      styledSign
	who, name string
	at        sm.Time // when it was reached; 0 if that is unknown
}

// How much a line says. Each level adds to the one before it.
const (
	withNames = iota
	withClient
	withLinks
)

var (
	reached = styledSign{theme.Done, theme.Good}
	cached  = styledSign{theme.Cached, theme.Spike}
	notYet  = styledSign{theme.NotYet, theme.Soft}
	failed  = styledSign{theme.Failed, theme.Bad}
	removed = styledSign{theme.Removed, theme.Bad}
)

// DrawMarks draws the check marks of the root on a canvas of one row. It reports false if it has none, or they have no room.
func (t *Tree) DrawMarks(c grid.Canvas, s *pane.Scene) bool {
	q := s.Verdict()
	if !q.HasProgress {
		return false
	}
	if _, fails := testfail.At(s.View); fails && q.Progress.Told == catalog.ToldOK {
		return false // next to a test's failure, they would look like an all-clear
	}

	line := progressLineOf(s, &q.Progress)
	if len(q.Attempts) > 1 || q.Progress.Extent == facts.AttemptLost {
		w, _ := c.Size()
		x := c.Text(0, 0, theme.Soft, fmt.Sprintf("attempt %d  ", q.Furthest))
		c = c.Sub(grid.Rect{X: x, W: w - x, H: 1})
	}
	return line.draw(c, s.View.Now())
}

func progressLineOf(s *pane.Scene, p *facts.WriteProgress) progressLine {
	line := make(progressLine, 0, 8)
	add := func(name string, m facts.Milestone) *progressMilestone {
		line = append(line, progressMilestone{sign: notYet, name: name, at: m.At})
		added := &line[len(line)-1]
		if m.Reached {
			added.sign = reached
		}
		return added
	}

	// A power cut can take the only copy that had got that far.
	addUnlessForgotten := func(name string, m facts.Milestone, stillHolds bool) {
		added := add(name, m)
		if m.Reached && !stillHolds && len(p.Weak.Forgotten) > 0 {
			added.sign = removed
		}
	}

	if p.Fate == replay.FateNeverStored {
		add("never stored", facts.Milestone{})
	} else {
		switch leader := s.NodeName(p.Leader, nameMax); {
		case slices.Contains(p.Weak.Forgotten, p.Leader):
			add(leader+"'s cache", p.Stored).sign = removed
		case slices.Contains(p.Weak.Cached, p.Leader):
			add(leader+"'s cache", p.Stored).sign = cached
		case (!p.Stored.Reached || p.IsGone()) && p.SkipsSync:
			add(leader+"'s cache", p.Stored)
		default:
			add(leader+"'s disk", p.Stored)
		}
		if !p.Alone {
			add("sent", p.Sent)
		}
		copies := add(copiesName(p.Voters), p.Majority)
		switch {
		case !p.Majority.Reached || p.Safe.Reached:
		case p.HasLostMajority:
			copies.sign = removed
		case len(p.Weak.Cached) > 0:
			copies.sign = cached
		}

		if p.IsGone() {
			add("lost", facts.Milestone{}).sign = removed
		} else {
			line = line.withSafe(p)
			addUnlessForgotten("committed", p.Committed, facts.IsCommitted(p.Fate))
			addUnlessForgotten("applied", p.Applied, p.Fate == replay.FateApplied)
		}
	}

	told := add("told", p.Ended)
	told.who = "client "
	if p.Answered && p.Told != catalog.ToldOK {
		told.sign = failed
		told.name = "error"
	}
	return line
}

// copiesName names the stop at which more than half of the voters have the entry. The word "majority" belongs to the responses
// that commit it, which come later and can be from other nodes.
func copiesName(voters int) string {
	if voters == 0 { // the events do not name them
		return "copies"
	}

	needed := election.Majority(voters)
	return fmt.Sprint(needed, human.Pick(needed, " copy", " copies"))
}

// withSafe adds the point of no return to a line that ends with the copies. It adds nothing if the risk is unknown.
func (line progressLine) withSafe(p *facts.WriteProgress) progressLine {
	if p.Risk == facts.UnknownRisk {
		return line
	}

	safe := progressMilestone{sign: notYet, name: "safe", at: p.Safe.At}
	if p.Safe.Reached {
		safe.sign = reached
	}

	// Half of the voters can block an election, so with an even number of them it comes first. Figure 8 is the exception.
	at := len(line)
	followsMajority := p.Majority.Reached && (!p.Safe.Reached || p.Majority.At > 0 && p.Safe.At > p.Majority.At)
	if p.Voters%2 == 0 && !followsMajority {
		at--
	}
	for p.Safe.Reached && at > 0 && line[at-1].sign == notYet {
		at--
	}
	return slices.Insert(line, at, safe)
}

// link returns what stands between two stops.
func link(level int) string {
	if level >= withLinks {
		return " " + string(theme.Shaft) + string(theme.Shaft) + " "
	}
	return "  "
}

func (s progressMilestone) title(level int) string {
	if level >= withClient {
		return s.who + s.name
	}
	return s.name
}

// width returns the columns that the line takes.
func (line progressLine) width(level int) int {
	w := grid.Width(link(level)) * (len(line) - 1)
	for _, s := range line {
		w += 2 + grid.Width(s.title(level))
	}
	return w
}

// stopsMin is how many stops a line keeps if it leaves out those to come.
const stopsMin = 3

// draw draws as much as fits into the first row. What was reached just now stands out. It reports false if too little fits.
func (line progressLine) draw(c grid.Canvas, now sm.Time) bool {
	w, _ := c.Size()
	level := withLinks
	for level > withNames && line.width(level) > w {
		level--
	}
	for line.width(level) > w && line.impliesFirst() {
		line = line[1:]
	}
	for line.width(level) > w && line[len(line)-1].sign == notYet && len(line) > stopsMin {
		line = line[:len(line)-1]
	}
	if line.width(level) > w {
		return false
	}

	x := 0
	for i, s := range line {
		if i > 0 {
			x = c.Text(x, 0, theme.Line, link(level))
		}
		style := theme.Ink
		if s.sign == notYet {
			style = theme.Soft
		} else if s.at == now {
			style = theme.Strong
		}
		x = s.sign.draw(c, x, 0)
		x = c.Text(x+1, 0, style, s.title(level))
	}
	return true
}

// impliesFirst reports whether the write has reached the second stop, so that the first one says nothing new.
func (line progressLine) impliesFirst() bool {
	return len(line) > 1 && (line[1].sign == reached || line[1].sign == cached)
}
