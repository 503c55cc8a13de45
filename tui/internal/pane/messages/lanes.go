package messages

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/tui/internal/pane"
)

// Columns of the picture.
const (
	timeWidth = 11 // the cursor, the time and its unit
	pitchMin  = 21 // from one lane to the next
	pitchMax  = 42
	wordsMin  = 18 // for the words next to the last lane
	lanesMax  = 20

	pitchNarrow = 14 // with shorter words, if all nodes then fit
)

// nodeLane is the column of a node.
type nodeLane struct {
	node string
	x    int
}

// lanes returns the nodes that fit into w columns, in the cluster's order. The lanes get narrow if all nodes then fit, or more of
// a majority.
func lanes(s *pane.Scene, w, scrolled int) []nodeLane {
	show := s.View.Roster()
	wide := max(1, min(lanesMax, 1+(w-timeWidth-wordsMin)/pitchMin))
	narrow := min(lanesMax, (w-timeWidth+1)/pitchNarrow)
	if len(show) > max(wide, narrow) {
		room := max(wide, min(narrow, election.Majority(len(show))))
		show = chosenNodes(s, room, scrolled)
	}

	switch {
	case len(show) > wide:
		return spread(show, (w-timeWidth+1)/len(show))
	case len(show) > 1:
		return spread(show, min(pitchMax, (w-timeWidth-wordsMin)/(len(show)-1)))
	}
	return spread(show, pitchMax)
}

// chosenNodes takes the nodes that the user cares about, and fills up with the others from the one that the user has scrolled to.
// Those that made the newest majority come first, and those that get no messages last.
func chosenNodes(s *pane.Scene, room, scrolled int) []string {
	leader := s.View.NewestLeader()
	names := slices.Clone(s.View.Roster())
	show := wanted(s, names)
	show = show[:min(len(show), room)]

	var parts map[string]majorityRole
	if !s.Hurried { // else the lanes would change in every frame
		parts = newestMajority(s.View, leader)
	}
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Or(silent(s.View, leader, a)-silent(s.View, leader, b), cmp.Compare(parts[b], parts[a]))
	})

	for i := range names {
		if name := names[(i+scrolled)%len(names)]; len(show) < room && !slices.Contains(show, name) {
			show = append(show, name)
		}
	}
	slices.Sort(show)
	return show
}

func spread(nodes []string, pitch int) (fit []nodeLane) {
	for i, name := range nodes {
		fit = append(fit, nodeLane{name, timeWidth + i*pitch})
	}
	return fit
}

// silent returns 1 for a node that is down or cannot exchange messages with the leader, else 0.
func silent(v replay.View, leader, node string) int {
	if !v.Node(node).Up || v.IsCut(leader, node) || v.IsCut(node, leader) {
		return 1
	}
	return 0
}

// wanted returns the nodes that stay visible: the leader, and those of the selected message or machine.
func wanted(s *pane.Scene, names []string) (show []string) {
	add := func(name string) {
		if slices.Contains(names, name) && !slices.Contains(show, name) {
			show = append(show, name)
		}
	}
	add(s.View.NewestLeader())
	if m := s.Machine(); m.Known() {
		if from, to, ok := m.Ends(); ok {
			add(from)
			add(to)
		}
		add(m.Node())
	}
	return show
}
