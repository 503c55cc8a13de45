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

// byLeadership uses that a leader that refuses a vote names itself as the leader. A log without INFO can lack
// its step-down, so some line must also name that leader at a time when the server is known to lead.
func (d *directory) byLeadership(v *server, _ string) ref {
	if v.addresses != nil || !v.timed() {
		return ref{}
	}
	var led *record
	for _, rec := range v.records {
		if role := kinds[rec.Kind].leaves; role == Leader {
			led = rec
		} else if role != "" || rec.afterDrop {
			led = nil
		}
		if led == nil || rec.Reason != HasLeader {
			continue
		}
		if self := rec.leader; d.namesLeader(self, led.Until) && !d.hasLog(self.address) && d.free(v)(cmp.Or(self.id, self.address)) {
			return self
		}
		break
	}
	return ref{}
}

// namesLeader reports whether any line names a leader at about some time.
func (d *directory) namesLeader(leader ref, at time.Time) bool {
	return slices.ContainsFunc(d.servers, func(v *server) bool {
		return slices.ContainsFunc(v.records, func(rec *record) bool { return rec.leader == leader && rec.At.Sub(at).Abs() <= maxError })
	})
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

// adoptFormerIDs adds the other IDs that a server's only address has had while it logged. Consul and Nomad make up a new one for
// an empty data directory.
func (d *directory) adoptFormerIDs(v *server) {
	if len(v.addresses) != 1 || isWildcard(v.addresses[0]) || v.ids == nil {
		return
	}

	free := d.free(v)
	first, last := span(v.records)
	for _, p := range d.pairs {
		isMeanwhile := p.by != nil && !p.at.Before(first) && !p.at.After(last)
		if p.address == v.addresses[0] && isMeanwhile && free(p.id) && !slices.Contains(v.ids, p.id) {
			v.ids = slices.Insert(v.ids, len(v.ids)-1, p.id)
		}
	}
}
