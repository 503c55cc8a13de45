package tree

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/meanwhile"
	"raftscope/internal/faultlist"
	"raftscope/replay"
)

// The story of a request stands below its tree:
//
//	meanwhile
//	n2 cut off               its faults. Like ones of one instant share a line
//	n1 and n3 crash
//	election of term 3
//	└ entry 3 no-op          how the last election leads to the request's entry

// storyMin is the least of a story that is worth showing: the heading and one line.
const storyMin = 2

// linesOfStory returns the heading, the faults and the elections, or nil.
func linesOfStory(story *meanwhile.Story, roster []string) []line {
	if story.IsEmpty() {
		return nil
	}

	lines := []line{{kind: headingLine}}
	for _, f := range story.Faults {
		at := slices.IndexFunc(lines, func(l line) bool { return l.kind == faultLine && mayJoin(l.faults, f, roster) })
		if at < 0 {
			at = len(lines)
			lines = append(lines, line{kind: faultLine})
		}
		lines[at].faults = append(lines[at].faults, f)
	}
	for _, election := range story.Elections {
		lines = append(lines, line{kind: storyLine, machine: election})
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

// storyLines returns how many lines the story needs.
func (g *grower) storyLines() int {
	q := &g.request
	pinned := g.pinnedInStory()

	// How a write was committed matters more than what has delayed it. A disk without syncs is only there for a loss.
	isOnlyDelayed := facts.IsCommitted(q.progress.Fate) && !q.Attempts[0].Failed() && len(q.story.Faults.Of(faultlist.NoSync)) == 0
	if g.detail == brief && isOnlyDelayed && len(pinned) == 0 && !slices.ContainsFunc(q.story.Elections, g.pins.has) {
		return 0
	}
	return len(q.storyLines) + len(pinned)
}

// pinnedInStory returns the pinned machines that lead from the last election to the request's entry. The story moves on to
// the next message at each step, but not from under the cursor.
func (g *grower) pinnedInStory() (pinned []replay.MachineView) {
	story := &g.request.story
	if len(story.Elections) == 0 {
		return nil
	}

	election := story.Elections[len(story.Elections)-1]
	isInStory := func(l replay.Link) bool {
		return l.Machine == election.Machine || story.Rival.Known() && l.Machine == story.Rival.Machine
	}
	for _, m := range g.pins.all {
		if g.find(m.Machine) < 0 && (m == story.Message || slices.ContainsFunc(m.Causes(), isInStory)) {
			pinned = append(pinned, m)
		}
	}
	return pinned
}

// listStory adds the story. It spends spare lines on a blank one above it, and then on the effects of the last election.
func (g *grower) listStory(spare int) {
	if g.storyLines() == 0 {
		return
	}
	if spare > 0 {
		g.body = append(g.body, line{kind: blankLine})
		spare--
	}
	g.body = append(g.body, g.request.storyLines...)

	story := &g.request.story
	effects := g.pinnedInStory()
	for _, m := range [...]replay.MachineView{story.Rival, story.Message} {
		if m.Known() && spare > 0 && !slices.Contains(effects, m) {
			effects = append(effects, m)
			spare--
		}
	}
	slices.SortFunc(effects, func(a, b replay.MachineView) int { return a.BornEvent() - b.BornEvent() })

	depth := 1
	for _, m := range effects {
		g.body = append(g.body, line{kind: storyLine, depth: depth, machine: m})
		if m == story.Rival {
			depth++
		}
	}
}
