package evidence

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/human"
)

// HistorySide is the servers that share one history. A recovery of only some servers starts a second history.
type HistorySide struct {
	Servers       ServerGroup
	Configuration Configuration // the latest one of its most up-to-date server
	LastAppended  time.Time     // of its newest entry, by its leader's clock; zero if unknown

	elects bool // it can elect a leader, if need be with servers whose files are not here
}

// Names returns the names of the side's servers.
func (s HistorySide) Names() []string { return names(s.Servers) }

// separate sorts the servers into histories. There is more than one only if the files prove it.
func (c *Cluster) separate() {
	var camps []ServerGroup // of servers whose latest configurations have the same IDs
	for _, s := range slices.SortedStableFunc(slices.Values(c.Servers), newestFirst) {
		if len(s.configs) == 0 {
			continue
		}
		if i := slices.IndexFunc(camps, func(camp ServerGroup) bool { return sameIDs(camp[0].Latest(), s.Latest()) }); i >= 0 {
			camps[i] = append(camps[i], s)
		} else {
			camps = append(camps, ServerGroup{s})
		}
	}

	for _, camp := range camps {
		c.join(camp)
	}
	for _, s := range c.Servers.where(func(s *Server) bool { return len(s.configs) == 0 }) {
		c.join(ServerGroup{s})
	}
	for i, h := range c.histories {
		c.histories[i].Configuration = h.Servers.confirmedLatest(h.Servers[0])
	}
}

// join adds servers to a history that can be theirs, or starts one. It prefers one that has them as members.
func (c *Cluster) join(camp ServerGroup) {
	fits := func(h HistorySide) bool {
		return !slices.ContainsFunc(h.Servers, func(a *Server) bool {
			return slices.ContainsFunc(camp, func(b *Server) bool { return c.apart(a, b) })
		})
	}
	i := slices.IndexFunc(c.histories, func(h HistorySide) bool { return hasID(h.Configuration.Members, camp[0].ID) && fits(h) })
	if i < 0 {
		i = slices.IndexFunc(c.histories, fits)
	}
	if i < 0 {
		i = len(c.histories)
		c.histories = append(c.histories, HistorySide{Configuration: camp[0].Latest()})
	}

	h := &c.histories[i]
	for _, s := range camp {
		s.history = i
		h.Servers = append(h.Servers, s)
		if s.LastAppended().After(h.LastAppended) {
			h.LastAppended = s.LastAppended()
		}
	}
}

// apart reports whether no changes of members can have led to the configurations of both servers.
func (c *Cluster) apart(a, b *Server) bool {
	if len(a.configs) == 0 || len(b.configs) == 0 || sameIDs(a.Latest(), b.Latest()) {
		return false
	}
	return rewroteMembers(a, b) || rewroteMembers(b, a) || c.electsWithout(a, b) || c.electsWithout(b, a) || appendedApart(a, b)
}

// appendedApart reports whether two leaders of one term have appended to the logs. Damage leaves the time of an entry as it is.
func appendedApart(a, b *Server) bool {
	index := firstTwin(a, b)
	e, _ := a.Entry(index)
	return index > 0 && (e.Appended == 0 || !isOneAppend(index, a, b))
}

// rewroteMembers reports whether the snapshot of a has other members than b has committed for the same entries.
// A recovery does that: its snapshot claims to have had the new members since entry 1.
func rewroteMembers(a, b *Server) bool {
	claimed := a.snapshot.Configuration
	next, _ := configurationAt(b.configs, a.snapshot.Index+1)
	if len(claimed.Members) == 0 || next == 0 || sameIDs(b.configs[next-1], claimed) {
		return false
	}

	known := b.configs[next-1]
	if mayBeReplaced := next == len(b.configs) && next > 1; mayBeReplaced {
		known = b.configs[next-2]
	}

	// A server that joins Vault writes its own entry 1, with the members of that moment.
	joined := known.Index == 1 && hasID(a.Latest().Members, b.ID)
	return claimed.Index <= known.Index && !sameIDs(known, claimed) && !joined
}

// electsWithout reports whether a can win an election, and b can win one without any of a's members.
// Raft changes members one at a time, so that any two majorities overlap.
func (c *Cluster) electsWithout(a, b *Server) bool {
	outside := func(s *Server) bool { return !hasID(a.Latest().Members, s.ID) }
	first, second := c.election(a), c.election(b)
	return first.Chance == CanWin && second.Chance == CanWin &&
		outside(b) && len(second.Voters.where(outside))+1 >= b.Latest().Quorum()
}

func sameIDs(a, b Configuration) bool {
	return len(a.Members) == len(b.Members) && !slices.ContainsFunc(a.Members, func(m Member) bool { return !hasID(b.Members, m.ID) })
}

// forked reports whether the servers have more than one history.
func (c *Cluster) forked() bool { return len(c.histories) > 1 }

// chooseConfiguration sets Configuration. Of several histories, it takes the largest one that can elect a leader.
func (c *Cluster) chooseConfiguration() {
	for i := range c.histories {
		h := &c.histories[i]
		h.elects = slices.ContainsFunc(h.Servers, func(s *Server) bool { return c.election(s).Chance != CannotWin })
	}

	choices := c.electing()
	if len(choices) == 0 {
		choices = c.histories
	}
	c.Configuration = slices.MaxFunc(choices, func(a, b HistorySide) int {
		return cmp.Compare(a.Configuration.Voters(), b.Configuration.Voters())
	}).Configuration
}

func (c *Cluster) electing() []HistorySide {
	return slices.DeleteFunc(slices.Clone(c.histories), func(h HistorySide) bool { return !h.elects })
}

// configurationOf returns the configuration that decides if a server is a member. In a split, each side has its own.
func (c *Cluster) configurationOf(s *Server) Configuration {
	if s.Store != nil && c.histories[s.history].elects {
		return c.histories[s.history].Configuration
	}
	return c.Configuration
}

// spansHistories reports whether some of the servers have another history than others.
func (g ServerGroup) spansHistories() bool {
	return slices.ContainsFunc(g, func(s *Server) bool { return s.history != g[0].history })
}

// findSides sets Sides, and reports servers with different histories.
func (c *Cluster) findSides() {
	if !c.forked() {
		return
	}
	for i := range c.histories {
		c.histories[i].Servers = c.sorted(c.histories[i].Servers)
	}

	electing := c.electing()
	if len(electing) < 2 {
		c.findLeftBehind(electing)
		return
	}

	c.Sides = electing
	slices.SortStableFunc(c.Sides, func(a, b HistorySide) int { return b.LastAppended.Compare(a.LastAppended) })
	more := "Each side can elect its own leader, and raft never merges their data. A recovery of only some servers does that."
	if newest := c.newestSide(); newest != nil {
		more += " The newest entry is on " + list(newest) + ", from " + c.Sides[0].LastAppended.Format(time.DateTime) + " UTC."
	}
	c.add(Split, "The cluster has split into "+human.Plural(len(c.Sides), "cluster")+": "+sidesText(c.Sides)+".", more)
}

// findLeftBehind reports histories of which at most one can elect a leader.
func (c *Cluster) findLeftBehind(electing []HistorySide) {
	more := "Only some of them were recovered, or they were bootstrapped separately."
	if len(electing) == 1 {
		more += " Only the side of " + list(electing[0].Servers) + " can elect a leader."
	}
	c.add(Split, "The servers have different histories: "+sidesText(c.histories)+".", more)
}

// newestSide returns the servers of the side with the newest entry, or nil if the entries do not tell.
func (c *Cluster) newestSide() ServerGroup {
	if len(c.Sides) == 0 || !c.Sides[0].LastAppended.After(c.Sides[1].LastAppended) {
		return nil
	}
	return c.Sides[0].Servers
}

// sidesText returns "n2 and n3 on one side, n1 on another".
func sidesText(sides []HistorySide) string {
	text := list(sides[0].Servers) + " on one side"
	for _, side := range sides[1:] {
		text += ", " + list(side.Servers) + " on another"
	}
	return text
}
