package tree

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/meanwhile"
	"raftscope/replay"
)

// The story of a request stands below its tree:
//
//	meanwhile
//	n2 cut off               its faults. Like ones of one instant share a line
//	n1 and n3 crash
//	election of term 3
//	└ entry 3 no-op          how the last election leads to the request's entry
//	  └ AppendEntries to n2

const storyHeading = "meanwhile"

func (l *bodyLine) isOfStory() bool { return l.kind == faultLine || l.kind == storyLine }

// beginsStory reports whether a line is the first one of a story that has no room for its heading.
func (g *rowBuilder) beginsStory(at int) bool {
	return g.body[at].isOfStory() && !g.body[at-1].isOfStory() && g.body[at-1].kind != headingLine
}

// linesOfStory returns the heading, the faults and the elections, or nil.
func linesOfStory(story *meanwhile.Interference, roster []string) []bodyLine {
	if story.IsEmpty() {
		return nil
	}

	lines := []bodyLine{{kind: headingLine}}
	for _, f := range story.Faults {
		at := slices.IndexFunc(lines, func(l bodyLine) bool { return l.kind == faultLine && mayJoin(l.faults, f, roster) })
		if at < 0 {
			at = len(lines)
			lines = append(lines, bodyLine{kind: faultLine})
		}
		lines[at].faults = append(lines[at].faults, f)
	}
	for _, election := range story.Elections {
		lines = append(lines, bodyLine{kind: storyLine, machine: election})
	}
	return lines
}

// mayJoin reports whether a fault does the same as some others, for the same time, but elsewhere.
func mayJoin(alike injected.List, f injected.Fault, roster []string) bool {
	first := &alike[0]
	isSameTime := first.From == f.From && first.To == f.To && first.State == f.State
	if first.Kind != f.Kind || !isSameTime || slices.Equal(first.Scope, f.Scope) {
		return false
	}

	// The line must be right both in words and as commands.
	all := append(slices.Clip(alike), f)
	label, isShared := all.Label(roster)
	_, differences := faultsName(all)
	return isShared && differences == 1 && len(label) <= injected.LabelWidth
}

// faultsName merges the commands of some faults: "disk n1, n3 full". It counts the words in which they differ.
func faultsName(alike injected.List) (name string, differences int) {
	first := strings.Split(alike[0].Command.String(), " ")
	merged := slices.Clone(first)
	for _, f := range alike[1:] {
		words := strings.Split(f.Command.String(), " ")
		if len(words) != len(first) {
			return "", len(words) + len(first)
		}

		for i, word := range words {
			if word == first[i] {
				continue
			}
			if merged[i] == first[i] {
				differences++
			}
			merged[i] += ", " + word
		}
	}
	return strings.Join(merged, " "), differences
}

// storyRoots returns the machines of the story that have trees.
func (q *requestContext) storyRoots() []replay.MachineView {
	if !q.story.Rival.Known() {
		return q.story.Elections
	}
	return append([]replay.MachineView{q.story.Rival}, q.story.Elections...)
}

// listStory adds the story, with a line for each peer of its newest election or rival entry.
func (g *rowBuilder) listStory() {
	story := &g.request.story
	if story.IsEmpty() {
		return
	}
	g.body = append(g.body, bodyLine{kind: blankLine})
	g.body = append(g.body, linesOfStory(story, g.v.Roster())...)
	if len(story.Elections) == 0 {
		return
	}

	sender := story.Elections[len(story.Elections)-1]
	isOver := !sender.Open()
	depth := 1
	if story.Rival.Known() {
		g.body = append(g.body, bodyLine{kind: storyLine, depth: depth, machine: story.Rival})
		sender = story.Rival
		isOver = g.request.Progress.Fate != replay.FateUndecided
		depth++
	}
	for _, m := range g.messagesOf(sender, isOver) {
		g.body = append(g.body, bodyLine{kind: storyLine, depth: depth, machine: m})
	}
}

// messagesOf returns one message of a machine to each peer. Once it has done its part, it leaves out those that no longer matter.
func (g *rowBuilder) messagesOf(sender replay.MachineView, isOver bool) (all []replay.MachineView) {
	rank := func(m replay.MachineView) int {
		switch {
		case g.pins.has(m): // the story moves on at each step, but not from under the cursor
			return 3
		case g.whole.hasNews[m.Machine]:
			return 2
		case m == g.request.story.Message:
			return 1
		}
		return 0
	}
	add := func(m replay.MachineView) {
		if !facts.IsMessage(m) || isOver && rank(m) == 0 {
			return
		}
		switch i := slices.IndexFunc(all, func(other replay.MachineView) bool { return peerOf(other) == peerOf(m) }); {
		case i < 0:
			all = append(all, m)
		case rank(m) >= rank(all[i]):
			all[i] = m
		}
	}

	rows := g.whole.rows
	for _, r := range rows[g.whole.own:] {
		if r.Parent >= 0 && rows[r.Parent].Machine == sender.Machine {
			add(r.MachineView)
		}
	}
	add(g.request.story.Message)
	slices.SortFunc(all, byPeer(g.v.Roster()))
	return all
}
