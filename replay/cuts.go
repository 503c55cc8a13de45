package replay

// cutSet holds the links that were cut after some number of cut and heal commands. It never
// changes.
type cutSet struct {
	lines int
	links map[networkLink]bool
}

// networkLink is one direction between two nodes.
type networkLink struct{ from, to string }

// IsCut reports whether the link from one node to another was cut, in this direction. The cut and
// heal commands tell: no machine knows about a cut link until a message is lost on it.
func (v View) IsCut(from, to string) bool { return v.cuts().links[networkLink{from, to}] }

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
	s := &cutSet{lines: len(all), links: map[networkLink]bool{}}
	for _, l := range v.Injected().CutLinks() {
		s.links[networkLink{l.Node, l.Peer}] = true
	}
	v.t.cuts.Store(s)
	return s
}

var noCuts cutSet
