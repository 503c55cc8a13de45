package serverlog

import (
	"fmt"
	"slices"
)

// numberClusters numbers the clusters. Servers are of one cluster if their lines connect them. Two groups of
// servers are only of different clusters if their configurations or their applications prove it.
func numberClusters(all []*serverBuilder) {
	parent := map[string]string{} // a forest of names
	root := func(name string) string {
		for parent[name] != "" {
			name = parent[name]
		}
		return name
	}
	join := func(a, b string) {
		if a, b = root(a), root(b); a != b && b != "" {
			parent[b] = a
		}
	}
	for _, v := range all {
		for _, rec := range v.records {
			if rec.Reason != NotMember {
				join(v.Name, rec.Peer)
			}
			join(v.Name, rec.Leader)
			for _, m := range rec.Members {
				join(v.Name, m.Name)
			}
		}
	}
	type group struct {
		root, app  string
		configured bool
	}
	var clusters []group
	numbers := map[string]int{}
	for _, v := range all {
		g := group{root: root(v.Name)}
		if _, ok := numbers[g.root]; ok || !v.HasLog() {
			continue
		}
		for _, member := range all {
			if root(member.Name) == g.root {
				g.app = max(g.app, member.app())
				g.configured = g.configured || slices.ContainsFunc(member.records, func(rec *lineRecord) bool { return rec.Members != nil })
			}
		}
		i := slices.IndexFunc(clusters, func(c group) bool {
			return !(c.configured && g.configured) && (c.app == g.app || c.app == "" || g.app == "")
		})
		if i < 0 {
			i, clusters = len(clusters), append(clusters, g)
		}
		clusters[i].app, clusters[i].configured = max(clusters[i].app, g.app), clusters[i].configured || g.configured
		numbers[g.root] = i
	}
	for _, v := range all {
		v.Cluster = numbers[root(v.Name)]
	}
}

// clonedID says that a server's log has the ID of another one, as after a start from a copy of its data directory.
type clonedID struct {
	id       string
	original *serverBuilder
	line     Line // the first in which the clone has that ID
}

// findClones marks the logs that have taken the ID of another log.
func (d *serverDirectory) findClones(logs []*serverBuilder) {
	d.cloned = map[string]bool{}
	for _, v := range logs {
		for _, other := range logs {
			// Two files of one server can also end up apart, so something else must differ.
			onOtherHost := hostName(v) != "" && hostName(other) != "" && hostName(v) != hostName(other)
			if !onOtherHost && !areDisjoint(v.addresses, other.addresses) {
				continue
			}

			for _, id := range v.ids {
				isNew := v.clone == nil || d.hadFirst(other, v.clone.original, id)
				if isNew && slices.Contains(other.ids, id) && v.claimOf(id) != nil && d.hadFirst(other, v, id) {
					v.clone = &clonedID{id, other, v.claimOf(id).Line}
					d.cloned[id] = true
				}
			}
		}
	}
}

// claimOf returns the first line in which a server gives an ID as its own, or nil.
func (v *serverBuilder) claimOf(id string) *lineRecord {
	for _, rec := range v.records {
		if rec.self.id == id || rec.advertised.id == id {
			return rec
		}
	}
	return nil
}

// hadFirst reports whether an ID was a's before it was b's. The oldest configuration counts most, because a log can lack its beginning.
func (d *serverDirectory) hadFirst(a, b *serverBuilder, id string) bool {
	for _, p := range d.pairs {
		isOfA := slices.Contains(a.addresses, p.address)
		if p.id == id && p.by != nil && isOfA != slices.Contains(b.addresses, p.address) {
			return isOfA
		}
	}

	first, second := a.claimOf(id), b.claimOf(id)
	switch {
	case first == nil || second == nil:
		return second != nil
	case first.At.Equal(second.At):
		return slices.Index(d.servers, a) < slices.Index(d.servers, b)
	}
	return first.At.Before(second.At)
}

func (v *serverBuilder) isCloneOf(other *serverBuilder) bool {
	return v.clone != nil && v.clone.original == other
}

// clones reports a server that has run with the ID of another one. Two clusters can use the same IDs.
func (c *clusterLines) clones(v *Server) {
	if v.clone == nil || v.clone.original.Cluster != v.Cluster {
		return
	}

	claim := c.by[v.Name].firstWhere(func(e *Event) bool { return e.Line == v.clone.line })
	if claim == nil {
		return
	}

	original := v.clone.original.Name
	c.report(Problem, TopicSameID, fmt.Sprintf("%s ran with the ID of %s, so it may be a clone.", v.Name, original),
		fmt.Sprintf("A copy of a data directory or of the settings has the same ID, and raft takes both servers for one. "+
			"Unless %s replaces %s, let it join again empty, with an ID of its own.", v.Name, original), claim)
}
