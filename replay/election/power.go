package election

import "slices"

// A disk that does not sync gives its node one more log to vote with:
//
//	     in the cache   durable
//	n1                  2/3
//	n2   2/3            2/2       today, n2 refuses n3
//	n3                  2/2       if n2 loses power, n3 wins with n2's vote, and without entry 3
//
// Unlike a crash, a power cut changes who can win. So Winners leaves it out, but Safety allows for any number of them.

// PowerWinners returns the nodes that can only win after power cuts. Each has as few Cuts as it needs.
func (c *Cluster) PowerWinners() []Winner {
	return slices.DeleteFunc(c.powerWinnersWith(anyLog), func(w Winner) bool { return len(w.Cuts) == 0 })
}

// powerWinnersWith is winnersWith, if any nodes may lose power first.
func (c *Cluster) powerWinnersWith(some func(Log) bool) (all []Winner) {
	if !slices.ContainsFunc(c.Nodes, func(n Node) bool { return n.Durable != nil }) {
		return nil
	}

	for _, n := range c.Nodes {
		var wins []Winner
		try := func(log Log, cuts ...string) {
			if w, ok := c.campaignWithCuts(n.Name, log, cuts); ok && some(log) {
				wins = append(wins, w)
			}
		}
		for _, log := range n.logs() {
			try(log)
		}
		if n.Durable != nil {
			try(n.Durable.Disk, n.Name)
		}

		if len(wins) > 0 {
			all = append(all, slices.MinFunc(wins, func(a, b Winner) int { return len(a.Cuts) - len(b.Cuts) }))
		}
	}
	return all
}

// campaignWithCuts cuts the power of more voters until a candidate wins. It only cuts those whose vote that changes.
func (c *Cluster) campaignWithCuts(name string, log Log, cuts []string) (w Winner, ok bool) {
	w = c.AfterPowerCuts(cuts...).campaign(name, log)
	for _, voter := range log.Config.Voters {
		durable := c.Node(voter).Durable
		isSwayed := durable != nil && !slices.Contains(w.Voters, voter) && durable.vote(name, log.End) == Granted
		if isSwayed && !w.CanWin() {
			cuts = append(cuts, voter)
			w = c.AfterPowerCuts(cuts...).campaign(name, log)
		}
	}

	slices.Sort(cuts)
	w.Cuts = cuts
	return w, w.CanWin()
}

// AfterPowerCuts returns a copy of the cluster in which some nodes have lost their caches.
func (c *Cluster) AfterPowerCuts(names ...string) *Cluster {
	after := *c
	after.Nodes = slices.Clone(c.Nodes)
	for i, n := range c.Nodes {
		if n.Durable != nil && slices.Contains(names, n.Name) {
			after.Nodes[i] = *n.Durable
		}
	}
	return &after
}

// states yields each node, and what a power cut would make of it.
func (c *Cluster) states(yield func(*Node) bool) {
	for i := range c.Nodes {
		for n := &c.Nodes[i]; n != nil; n = n.Durable {
			if !yield(n) {
				return
			}
		}
	}
}
