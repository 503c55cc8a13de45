package replay

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
)

// cutSet holds the links that were cut after some number of cut and heal commands. It never
// changes.
type cutSet struct {
	lines int
	links map[link]bool
}

// link is one direction between two nodes.
type link struct{ from, to string }

const (
	// cutLinesMax limits how many cut and heal commands are read, newest first.
	cutLinesMax = 4096
	// cutLinksMax limits how many links a cutSet holds.
	cutLinksMax = 1 << 16
)

// IsCut reports whether the link from one node to another was cut, in this direction. The cut and
// heal commands tell: no machine knows about a cut link until a message is lost on it.
func (v View) IsCut(from, to string) bool { return v.cuts().links[link{from, to}] }

// CutOff reports whether a node was cut off from a majority of the voters that it knows. A voter
// counts as reachable if messages pass both ways.
func (v View) CutOff(node string) bool {
	if len(v.cuts().links) == 0 {
		return false
	}
	q := v.Quorum(node)
	return len(q.config.Voters) > 0 && !q.Majority(q.linked) // without voters, it needs nobody
}

// cuts returns the links that were cut. It keeps the newest answer, because a frame asks for every
// pair of nodes.
func (v View) cuts() *cutSet {
	all := v.CutCommands()
	if len(all) == 0 {
		return &noCuts
	}
	if kept := v.t.cuts.Load(); kept != nil && kept.lines == len(all) {
		return kept
	}
	s := &cutSet{lines: len(all), links: map[link]bool{}}
	for _, at := range v.sinceHeal(all) {
		switch c := recorded.At(v.t, int(at)).Typed.(type) {
		case grammar.Cut:
			for _, l := range v.t.linksOf(c) {
				if len(s.links) < cutLinksMax {
					s.links[l] = true
				}
			}
		case grammar.Heal:
			for _, l := range v.t.linksOf(grammar.Cut(c)) {
				delete(s.links, l)
			}
		}
	}
	v.t.cuts.Store(s)
	return s
}

var noCuts cutSet

// sinceHeal returns the cut and heal commands since the last one that healed everything.
func (v View) sinceHeal(all []uint32) []uint32 {
	all = tail(all, cutLinesMax)
	for i, at := range slices.Backward(all) {
		if heal, ok := recorded.At(v.t, int(at)).Typed.(grammar.Heal); ok && len(heal.Left) == 0 {
			return all[i+1:]
		}
	}
	return all
}

// linksOf returns the links that a command names. It ignores unknown nodes.
func (t *Timeline) linksOf(c grammar.Cut) (links []link) {
	for from, to := range c.EachLink {
		if t.isNode(from) && t.isNode(to) {
			links = append(links, link{from, to})
		}
	}
	return links
}
