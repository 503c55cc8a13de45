package serverlog

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

// These are the clues to the ID of a server whose own lines do not have it. Each returns nothing if it does not apply.

// free returns a test for whether an ID can be v's: no other log has it, and v sends no requests to it.
func (d *directory) free(v *server) func(id string) bool {
	taken := map[string]bool{}
	for _, other := range d.servers {
		for _, id := range other.ids {
			// Two clusters can use the same IDs.
			taken[id] = taken[id] || v.addresses == nil || other.addresses == nil || shareAny(v.addresses, other.addresses)
		}
	}
	for _, rec := range v.records {
		switch rec.Kind {
		case AskedForVote, AddedPeer, RemovedPeer, Pipelining, PipelineEnded, NoContact, RequestFailed, PeerNewerTerm, AppendRejected:
			taken[rec.peer.id] = true
		case HeartbeatTimeout:
			taken[rec.leader.id] = true
		}
	}
	return func(id string) bool { return !taken[id] }
}

// byAddress finds the ID that belongs to a server's own address. Addresses are reused, so the
// server's own lines count most, and then the newest line.
func (d *directory) byAddress(v *server, _ string) ref {
	free := d.free(v)
	var best pair
	for _, p := range d.pairs {
		if slices.Contains(v.addresses, cmp.Or(p.address, p.id)) && free(p.id) && (p.by == v || best.by != v) {
			best = p
		}
	}
	return ref{id: best.id}
}

// only returns the server whose pairs pass a test, if exactly one does and it can be v.
func (d *directory) only(v *server, test func(ref) bool) (found ref) {
	free := d.free(v)
	for _, p := range d.pairs {
		if free(p.id) && test(p.ref) {
			if found.id != "" && found.id != p.id {
				return ref{}
			}
			found = ref{p.id, cmp.Or(p.address, found.address)}
		}
	}
	if v.addresses != nil {
		found.address = ""
	}
	return found
}

// byName finds the server whose ID or host name is the name of the log.
func (d *directory) byName(v *server, name string) ref {
	if name == "" {
		return ref{}
	}
	return d.only(v, func(p ref) bool { return p.id == name || shortHost(p.address) == name })
}

// byLabel finds the ID that is a part of a server's own address. NATS Streaming has CLUSTER.ID.CLUSTER.
func (d *directory) byLabel(v *server, _ string) ref {
	return d.only(v, func(p ref) bool {
		return slices.ContainsFunc(v.addresses, func(address string) bool {
			before, after, _ := strings.Cut(address, "."+p.id+".")
			return before == after
		})
	})
}

// byLeadership uses that a leader that refuses a vote names itself as the leader.
func (d *directory) byLeadership(v *server, _ string) ref {
	leads := false
	for _, rec := range v.records {
		if needs, leaves := roleRule(&rec.Event); needs != "" || leaves != "" {
			leads = leaves == Leader
		} else if rec.afterDrop {
			leads = false
		}
		if leads && rec.Reason == HasLeader && v.addresses == nil && !d.hasLog(rec.leader.address) {
			return rec.leader
		}
	}
	return ref{}
}

func (d *directory) hasLog(address string) bool {
	return slices.ContainsFunc(d.servers, func(v *server) bool { return slices.Contains(v.addresses, address) })
}

// ownEnd matches the local end of a connection in an error of package net.
var ownEnd = regexp.MustCompile(`(?:read|write|dial) tcp (\S+:\d+)->`)

// byConnection finds a server by the IP address that its failed connections come from.
func (d *directory) byConnection(v *server, _ string) ref {
	for _, rec := range v.records {
		if v.addresses != nil || rec.Kind != RequestFailed || !strings.Contains(rec.Err, "->") {
			continue
		}
		if m := ownEnd.FindStringSubmatch(rec.Err); m != nil {
			return d.only(v, func(p ref) bool { return hostOf(p.address) == hostOf(m[1]) && !isLoopback(m[1]) })
		}
	}
	return ref{}
}

// byMismatch finds a follower by an index that it lacks. The leader logs the rejection at the same time, with
// the follower's ID and the next index to try (replication.go, replicateTo).
func (d *directory) byMismatch(v *server, _ string) ref {
	lacks := map[uint64]time.Time{}
	for _, rec := range v.records {
		if rec.Kind == LogMismatch && rec.Last < rec.Index {
			lacks[rec.Last+1] = rec.At
		}
	}
	ids := map[string]bool{}
	for _, leader := range d.servers {
		for _, rec := range leader.records {
			if at, ok := lacks[rec.Index]; ok && rec.Kind == AppendRejected && rec.At.Sub(at).Abs() < maxDelay {
				ids[rec.peer.id] = true
			}
		}
	}
	return d.only(v, func(p ref) bool { return ids[p.id] && v.addresses == nil })
}

// byElimination finds the only member of the cluster that a server can be.
func (d *directory) byElimination(v *server, _ string) ref {
	if !v.ranRaft() { // it may be no member at all
		return ref{}
	}
	// A server that campaigns is in its own configuration.
	var members []Member
	for _, rec := range v.records {
		if rec.Members != nil {
			members = rec.Members
		}
		if members != nil && (rec.Kind == BecameCandidate || rec.Kind == Reconfigured && rec.Reason != Removed) {
			return d.only(v, func(p ref) bool {
				return slices.ContainsFunc(members, func(m Member) bool { return m.ID == p.id }) && !d.hasLog(p.address)
			})
		}
	}
	// Otherwise another log must list all members, as a configuration or a new leader does. And no other
	// log may be waiting for the last ID.
	listed := false
	for _, other := range d.servers {
		if other == v || !other.ranRaft() {
			continue
		}
		if other.ids == nil && other.addresses == nil && !v.led() {
			return ref{}
		}
		listed = listed || other.led() || slices.ContainsFunc(other.records, func(rec *record) bool { return rec.Members != nil })
	}
	differs := map[string]bool{} // if both its address and that of an ID are known, they did not match
	for _, p := range d.pairs {
		differs[p.id] = differs[p.id] || p.address != "" && (v.addresses != nil || d.hasLog(p.address))
	}
	listed = listed || v.led()
	return d.only(v, func(p ref) bool { return listed && !differs[p.id] })
}

// led reports whether a server's log has the start of a leadership, where it names all other members.
func (v *server) led() bool {
	return slices.ContainsFunc(v.records, func(rec *record) bool { return rec.Kind == BecameLeader })
}
