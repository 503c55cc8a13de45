package evidence

import (
	"cmp"
	"fmt"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/internal/stores/archive"
)

// membersMax limits the members that get a name. A real cluster has far fewer.
const membersMax = 128

// keepOneCluster sets aside stores that have no member in common with the largest group.
func (c *Cluster) keepOneCluster() {
	for len(c.Servers) > ServersMax {
		c.setAside(c.Servers[ServersMax], fmt.Sprintf("one server too many: at most %d are compared", ServersMax))
		c.Unused[len(c.Unused)-1].Skipped = true // the others get a finding of their own
	}
	var largest ServerGroup
	for _, s := range c.Servers {
		if related := c.groupOf(s); len(related) > len(largest) && len(s.configs) > 0 {
			largest = related
		}
	}
	for _, s := range c.Servers {
		if len(s.configs) > 0 && !largest.has(s) {
			c.setAside(s, "a server of another cluster")
			c.add(Mixed, cleanText(s.Store.Path)+" belongs to another cluster, so it is left out.",
				"It has no member in common with "+cleanText(largest[0].Store.Path)+". Either the directories are mixed up, or it has bootstrapped or recovered a cluster of its own.")
		}
	}
}

// groupOf returns the servers that share members with s, directly or through others.
func (c *Cluster) groupOf(s *Server) ServerGroup {
	related, ids := ServerGroup{s}, map[string]bool{}
	for i := 0; i < len(related); i++ {
		for _, m := range related[i].everMembers() {
			ids[m.ID] = true
		}
		for _, other := range c.Servers {
			if !related.has(other) && slices.ContainsFunc(other.everMembers(), func(m Member) bool { return ids[m.ID] }) {
				related = append(related, other)
			}
		}
	}
	return related
}

// everMembers returns the members of the server's configurations, the latest ones first.
func (s *Server) everMembers() (all []Member) {
	for _, c := range slices.Backward(s.configs) {
		all = addMembers(all, c.Members)
	}
	for _, snap := range s.Store.Snapshots {
		all = addMembers(all, snap.Configuration.Members)
	}
	for _, c := range slices.Backward(s.Store.Configurations) {
		all = addMembers(all, c.Members)
	}
	return all
}

func hasID(members []Member, id string) bool {
	return slices.ContainsFunc(members, func(m Member) bool { return m.ID == id })
}

func addMembers(to, members []Member) []Member {
	for _, m := range members {
		if len(to) < membersMax && !hasID(to, m.ID) {
			to = append(to, m)
		}
	}
	return to
}

func (c *Cluster) setAside(s *Server, what string) {
	c.Servers = c.Servers.without(s)
	c.hasSetAside = true
	c.Unused = append(c.Unused, UnusedFile{Path: s.Store.Path, What: what})
}

// identify finds out whose files the stores are, and gives each server one name. A raft.db does
// not say whose it is, so the answer comes from the user, a file next to it, or its path.
func (c *Cluster) identify(f Files) {
	var members []Member
	for _, s := range slices.SortedStableFunc(slices.Values(c.Servers), newestFirst) {
		members = addMembers(members, s.everMembers())
	}
	labels := labelsOf(c.Servers)
	for _, s := range c.Servers {
		given := f.Names[s.Store.Path]
		s.ID = cmp.Or(idOf(given, members, f.Known), s.Store.ID)
		if s.Store.ID != "" && !hasID(members, s.ID) {
			// Before raft protocol 3, the ID is the address. But a wiped server really has a new ID.
			m, ok := Configuration{Members: members}.member(idOf(labels[s], members, f.Known))
			if ok && (m.ID == m.Address || !s.hasNoData()) {
				s.ID = m.ID
			}
		}
	}
	for _, s := range c.Servers {
		if parts := partsOf(s.Store.Path); s.ID == "" && len(parts) > 0 {
			s.ID = cmp.Or(idOf(labels[s], members, f.Known), idOf(parts[len(parts)-1], members, f.Known))
		}
	}
	c.matchSnapshots()
	logs := map[*Server]Identity{}
	for _, s := range c.Servers {
		logs[s] = identityNamed(cmp.Or(f.Names[s.Store.Path], labels[s]), f.Known)
	}
	c.dropCopies(logs)
	c.separate()
	c.chooseConfiguration()
	c.assume()
	c.chooseConfiguration() // again: with their IDs, more servers can win
	for _, m := range members {
		s := c.byID(m.ID)
		if s == nil {
			s = &Server{ID: m.ID}
			if _, ok := c.Configuration.member(m.ID); ok {
				c.Absent = append(c.Absent, s)
			} else {
				c.retired = append(c.retired, s)
			}
		}

		config := c.configurationOf(s)
		current, isMember := config.member(m.ID)
		s.Member = isMember
		s.Address = cmp.Or(current.Address, m.Address)
		s.Voter = config.isVoter(m.ID)
		s.rejoined = c.hasRejoined(s)
	}
	c.name(f, labelsOf(c.Servers)) // without the copies
}

// idOf returns the ID of the one member that a word stands for, or "".
func idOf(word string, members []Member, known []Identity) string {
	const prefixMin = 6 // a shorter word could begin a UUID by chance
	if word == "" {
		return ""
	}
	tests := []func(Member) bool{
		func(m Member) bool { return m.ID == word },
		func(m Member) bool {
			return slices.ContainsFunc(known, func(k Identity) bool {
				return k.Name == word && (k.ID == m.ID || k.ID == "" && k.Address == m.Address)
			})
		},
		func(m Member) bool { return m.Address == word },
		func(m Member) bool { return hostOf(m.Address) == word },
		func(m Member) bool { return strings.HasPrefix(hostOf(m.Address), word+".") && !isIP(hostOf(m.Address)) },
		func(m Member) bool {
			return len(word) >= prefixMin && nodename.IsUUID(m.ID) && strings.HasPrefix(m.ID, word)
		},
	}
	for _, fits := range tests {
		if i := slices.IndexFunc(members, fits); i >= 0 && !slices.ContainsFunc(members[i+1:], fits) {
			return members[i].ID
		}
	}
	return ""
}

func hostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return address
}

func isIP(host string) bool { return net.ParseIP(host) != nil }

// labelsOf returns for each server the part of its path that tells it from the others.
func labelsOf(servers ServerGroup) map[*Server]string {
	parts, uses := map[*Server][]string{}, map[string]int{}
	for _, s := range servers {
		parts[s] = partsOf(s.Store.Path)
		for _, part := range slices.Compact(slices.Sorted(slices.Values(parts[s]))) {
			uses[part]++
		}
	}
	labels := map[*Server]string{}
	for _, s := range servers {
		fewest := len(servers) + 1
		for _, part := range slices.Backward(parts[s]) {
			if uses[part] < fewest {
				labels[s], fewest = part, uses[part]
			}
		}
	}
	return labels
}

// partsOf returns the parts of a path that can be the name of a server.
func partsOf(path string) (parts []string) {
	for part := range strings.SplitSeq(filepath.ToSlash(fsutil.Absolute(path)), "/") {
		part = archive.Stem(part)
		for _, end := range []string{".db", ".raft", "-raft", "_raft"} {
			part = strings.TrimSuffix(part, end)
		}
		if !slices.Contains([]string{"", "raft", "wal", "data", "server", "logs", "log", "stable", "snapshots", "rsnapshots", "wsnapshots"}, part) {
			parts = append(parts, part)
		}
	}
	return parts
}

// snapshotName is how FileSnapshotStore names a snapshot: term, index, and the server's clock in ms.
var snapshotName = regexp.MustCompile(`^\d+-\d+-\d{12,}$`)

// matchSnapshots recognizes a copy of a known server by a snapshot of the same millisecond.
// Otherwise the copy would be taken for another member, and would count towards majorities.
func (c *Cluster) matchSnapshots() {
	owners := map[string]string{}
	for _, known := range []bool{true, false} {
		for _, s := range c.Servers {
			for _, snap := range s.Store.Snapshots {
				switch name := filepath.Base(snap.Path); {
				case known && s.ID != "" && snapshotName.MatchString(name):
					owners[name] = s.ID
				case !known && s.ID == "":
					s.ID = owners[name]
				}
			}
		}
	}
}

// original returns the newest of the stores with one ID. Of equal ones, it prefers that whose server log has the configured address.
func original(same ServerGroup, logs map[*Server]Identity) *Server {
	newest := mostUpToDate(same)
	for _, s := range same {
		m, isMember := s.Latest().member(s.ID)
		if isMember && s.Last == newest.Last && logs[s].Address == m.Address {
			return s
		}
	}
	return newest
}

// dropCopies keeps one store of each server, so that no server votes twice. logs has the server logs that are named like the stores.
func (c *Cluster) dropCopies(logs map[*Server]Identity) {
	for _, s := range c.Servers {
		same := c.Servers.where(func(other *Server) bool { return s.ID != "" && other.ID == s.ID })
		if len(same) < 2 {
			continue
		}
		other := original(same, logs)
		if other == s {
			continue
		}

		kept := cleanText(other.Store.Path)
		if index := firstTwin(s, other); index > 0 {
			c.setAside(s, "a server of another cluster")
			c.add(Mixed, cleanText(s.Store.Path)+" has the same ID as "+kept+", but another history, so it is left out.",
				fmt.Sprintf("Their entry %d differs, with the same term. One of them may be damaged. If they are of two clusters, open one at a time.", index))
			continue
		}

		if a, b := logs[s], logs[other]; a.OwnAddress != "" && b.OwnAddress != "" && a.OwnAddress != b.OwnAddress {
			other.cloned = true
			c.setAside(s, "a server with the ID of "+kept)
			c.add(Cloned, "The data directories of "+a.Name+" and "+b.Name+" have the same ID, so one may be a clone.",
				"That of "+a.Name+" is left out, because its raft log is not newer. Let "+a.Name+" join again empty, with an ID of its own.")
			continue
		}

		c.setAside(s, "the same server as "+kept)
		c.add(Mixed, cleanText(s.Store.Path)+" is the same server as "+kept+", so it is left out.",
			"Both have the ID "+cleanText(s.ID)+", and its raft log is not newer. It is a copy, or a server was cloned with its ID.")
	}
}

// firstTwin returns the first index after 1 at which two logs have the same term and different contents, or 0.
func firstTwin(a, b *Server) uint64 {
	for _, e := range a.log {
		if other, ok := b.Entry(e.Index); ok && e.Index > 1 && other.Term == e.Term && other.Hash != e.Hash {
			return e.Index
		}
	}
	return 0
}

// assume gives the stores that are still unknown to the members that have none, voters first.
func (c *Cluster) assume() {
	unknown := c.Servers.where(func(s *Server) bool { return s.ID == "" && len(s.configs) > 0 })
	var free []Member
	for _, nonvoters := range []bool{false, true} {
		for _, m := range c.Configuration.Members {
			if m.Nonvoter == nonvoters && c.byID(m.ID) == nil {
				free = append(free, m)
			}
		}
	}
	slices.SortStableFunc(unknown, newestFirst)
	for i, s := range unknown[:min(len(unknown), len(free))] {
		s.ID, s.Assumed = free[i].ID, len(unknown) > 1 || len(free) > 1
		if !s.Assumed && len(c.Servers) > 1 {
			c.add(Remark, cleanText(s.Store.Path)+" is taken to be of "+cleanText(s.ID)+", the only member that is left.", "If it is a copy of another server, the majorities here are wrong. Then add --as ID=PATH.")
		}
	}
	if len(unknown) > len(free) {
		c.add(Mixed, fmt.Sprintf("There are files of %s, but the cluster has %s.", human.Plural(len(c.Servers), "server"), human.Plural(len(c.Configuration.Members), "member")),
			"A server may be here twice, or it was removed. Until you say who is who with --as ID=PATH, the majorities here may be wrong.")
	}
}

// name names all servers, and sorts them.
func (c *Cluster) name(f Files, labels map[*Server]string) {
	var taken []string
	for _, s := range slices.Concat(c.Servers, c.Absent, c.retired) {
		var given, plain, known string
		if s.Store != nil {
			given = f.Names[s.Store.Path]
		}
		if !s.Assumed && !nodename.IsUUID(s.ID) && nodename.Valid(s.ID) {
			plain = s.ID
		}
		if !s.Assumed {
			known = identityByID(s, labels[s], f.Known).Name
		}
		if !nodename.Valid(given) || nodename.IsUUID(given) { // it was only given to find the member
			given = ""
		}
		s.Name = nodename.Make(cmp.Or(given, known, plain, nodename.ShortID(labels[s]), nodename.ShortID(s.ID), "server"), taken)
		taken = append(taken, s.Name)
	}
	byName := func(a, b *Server) int { return nodename.Compare(a.Name, b.Name) }
	slices.SortFunc(c.Servers, byName)
	slices.SortFunc(c.Absent, byName)
}
