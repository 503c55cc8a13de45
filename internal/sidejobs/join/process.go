package join

import "slices"

// shareOneClock reports whether all lives have said that they read the same clock, as the nodes of a test do.
func shareOneClock(lives []*serverLife) bool {
	return !slices.ContainsFunc(lives, func(l *serverLife) bool { return l.shared.Name == "" || l.shared.Name != lives[0].shared.Name })
}

// exactAxis is buildAxis for lives with one clock. Each cluster is a group.
func exactAxis(lives []*serverLife) (groups []*lifeGroup) {
	for _, l := range lives {
		i := slices.IndexFunc(groups, func(g *lifeGroup) bool { return !areApart(g.reference, l) })
		if i < 0 {
			i = len(groups)
			groups = append(groups, &lifeGroup{reference: l})
		}

		l.group = groups[i]
		l.group.lives = append(l.group.lives, l)
		l.tied = true
		l.clock = lifeClock{knots: []clockKnot{{axis: l.shared.Start}}, isExact: true}
	}
	return groups
}
