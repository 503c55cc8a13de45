package serverlog

import "slices"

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
