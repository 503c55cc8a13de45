package truncation

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Casualties are the other requests that a plan loses, in the order of their entries.
type Casualties struct {
	Certain  []replay.MachineView
	Possible []replay.MachineView // it depends on who wins, or on which of them share a batch
	Entries  catalog.Range        // that the goal's node will remove, as far as it has them yet
}

// Casualties returns what a plan for the moment v loses besides a request, which may be the zero view.
// It leaves out the requests of running background clients: a list of those would be outdated before anyone has read it.
func (p Plan) Casualties(v replay.View, own replay.MachineView) (c Casualties) {
	isLoaded := v.RunningClients() > 0
	isListed := func(call replay.MachineView) bool {
		return call.Known() && call.Machine != own.Machine && !(isLoaded && v.Client(call.Machine) > 0)
	}

	node := p.Goal.Node
	if node == "" && !own.Known() {
		return c
	}
	if node == "" {
		node = own.Node()
	}

	for _, entry := range v.LogBetween(node, max(v.Node(node).Commit, p.spares)+1, v.Node(node).Last) {
		isCertain := p.loses(v, entry)
		if isCertain {
			c.Entries.First = cmp.Or(c.Entries.First, facts.IndexOf(entry))
			c.Entries.Last = facts.IndexOf(entry)
		}

		switch call := facts.Requester(v, entry); {
		case !isListed(call):
		case isCertain:
			c.Certain = append(c.Certain, call)
		case isExposed(v, entry):
			c.Possible = append(c.Possible, call)
		}
	}

	for _, call := range v.Unfinished(catalog.Exec) {
		isQueued := isListed(call) && call.Node() == v.NewestLeader() && v.Outcome(call.Machine).Entry == nil
		switch {
		case !isQueued || slices.Contains(p.takeover.Candidates, call.Node()):
		case p.Goal.Node == "": // it may get its entry first
			c.Possible = append(c.Possible, call)
		case len(p.takeover.Candidates) > 0:
			c.Certain = append(c.Certain, call)
		}
	}
	return c
}

// loses reports whether an entry on the goal's node is lost no matter which candidate wins.
func (p Plan) loses(v replay.View, entry *replay.Machine) bool {
	term, index, _ := entry.Position()
	keeps := func(node string) bool {
		has, _ := facts.TermAt(v, node, index)
		if slices.Contains(p.takeover.Crashed, node) {
			return has == term && facts.LastStored(v, node) >= index
		}
		return has == term || facts.IsOpen(v.Newest(catalog.AppendFollower, node)) // it may have the entry in its queue
	}

	switch {
	case p.Goal.Node == "":
		return false
	case index >= p.Goal.Index || v.Fate(entry) == replay.FateLost:
		return true
	}
	return !p.Incomplete && len(p.takeover.Candidates) > 0 && !slices.ContainsFunc(p.takeover.Candidates, keeps)
}

// isExposed reports whether a plan may lose an entry. No plan cuts a node's power.
func isExposed(v replay.View, entry *replay.Machine) bool {
	if facts.IsCommitted(v.Fate(entry)) {
		return false
	}

	safety := facts.SafetyOf(v, entry)
	return safety.Risk != facts.Safe && !safety.NeedsPowerCut()
}
