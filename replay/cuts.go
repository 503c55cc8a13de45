package replay

import (
	"slices"
	"strings"

	"raftscope/sm"
)

// cutSet holds the links that were cut after some number of cut and heal commands. It never
// changes.
type cutSet struct {
	lines int
	links map[link]struct{}
}

// link is one direction between two nodes.
type link struct{ from, to string }

const (
	// cutLinesMax limits how many cut and heal commands are read, newest first.
	cutLinesMax = 4096
	// cutLinksMax limits how many links a cutSet holds.
	cutLinksMax = 1 << 16
)

// noteCommand remembers the commands that later questions need.
func (t *Timeline) noteCommand(e *sm.Event, at uint32) {
	switch word, _, _ := strings.Cut(e.Text, " "); word {
	case "cut", "heal":
		t.cutting.append(at)
	case "cluster":
		t.readClusterLine(e, at)
	}
	if isFault(e.Text) {
		t.faults.append(at)
	}
}

// IsCut reports whether the link from one node to another was cut, in this direction. The cut and
// heal commands tell: no machine knows about a cut link until a message is lost on it.
func (v View) IsCut(from, to string) bool {
	_, cut := v.cuts().links[link{from, to}]
	return cut
}

// CutOff reports whether a node was cut off from a majority of the voters that it knows. A voter
// counts as reachable if messages pass both ways.
func (v View) CutOff(node string) bool {
	if len(v.cuts().links) == 0 {
		return false
	}
	q := v.Quorum(node)
	return len(q.voters) > 0 && !q.Majority(q.linked) // without voters, it needs nobody
}

// cuts returns the links that were cut. It keeps the newest answer, because a frame asks for every
// pair of nodes.
func (v View) cuts() *cutSet {
	all := v.t.cutting.all()
	all = all[:before(all, v.n)]
	if len(all) == 0 {
		return &noCuts
	}
	if kept := v.t.cuts.Load(); kept != nil && kept.lines == len(all) {
		return kept
	}
	s := &cutSet{lines: len(all), links: map[link]struct{}{}}
	for _, line := range v.linesSinceHeal(all) {
		s.apply(line, v.t.isNode)
	}
	v.t.cuts.Store(s)
	return s
}

var noCuts cutSet

// linesSinceHeal returns the cut and heal commands since the last one that healed everything.
func (v View) linesSinceHeal(all []uint32) (lines []string) {
	for i := len(all) - 1; i >= 0 && len(lines) < cutLinesMax; i-- {
		line := v.t.strings.get(v.t.rows.at(all[i]).text)
		if strings.TrimSpace(line) == "heal" {
			break
		}
		lines = append(lines, line)
	}
	slices.Reverse(lines)
	return lines
}

// apply follows a command like "cut A B | C" or "heal A > C". It ignores unknown nodes and
// commands of another form.
func (s *cutSet) apply(line string, isNode func(string) bool) {
	word, rest, _ := strings.Cut(line, " ")
	left, right, both := strings.Cut(rest, "|")
	if !both {
		left, right, _ = strings.Cut(rest, ">")
	}
	for _, a := range strings.Fields(left) {
		for _, b := range strings.Fields(right) {
			if a == b || !isNode(a) || !isNode(b) {
				continue
			}
			s.set(link{a, b}, word == "cut")
			if both {
				s.set(link{b, a}, word == "cut")
			}
		}
	}
}

func (s *cutSet) set(l link, cut bool) {
	if !cut {
		delete(s.links, l)
	} else if len(s.links) < cutLinksMax {
		s.links[l] = struct{}{}
	}
}
