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
func (d *serverDirectory) free(v *serverBuilder) func(id string) bool {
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
func (d *serverDirectory) byAddress(v *serverBuilder, _ string) serverRef {
	free := d.free(v)
	var best idAddress
	for _, p := range d.pairs {
		if slices.Contains(v.addresses, cmp.Or(p.address, p.id)) && free(p.id) && (p.by == v || best.by != v) {
			best = p
		}
	}
	return serverRef{id: best.id}
}

// only returns the server whose pairs pass a test, if exactly one does and it can be v.
func (d *serverDirectory) only(v *serverBuilder, test func(serverRef) bool) (found serverRef) {
	free := d.free(v)
	for _, p := range d.pairs {
		if free(p.id) && test(p.serverRef) {
			if found.id != "" && found.id != p.id {
				return serverRef{}
			}
			found = serverRef{p.id, cmp.Or(p.address, found.address)}
		}
	}
	if v.addresses != nil {
		found.address = ""
	}
	return found
}

// byName finds the server whose ID or host name is the name of the log.
func (d *serverDirectory) byName(v *serverBuilder, name string) serverRef {
	if name == "" {
		return serverRef{}
	}
	return d.only(v, func(p serverRef) bool { return p.id == name || shortHost(p.address) == name })
}

// byLeadership uses that a leader that refuses a vote names itself as the leader. A log without INFO can lack
// its step-down, so some line must also name that leader at a time when the server is known to lead.
func (d *serverDirectory) byLeadership(v *serverBuilder, _ string) serverRef {
	if v.addresses != nil || !v.timed() {
		return serverRef{}
	}
	var led *lineRecord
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
	return serverRef{}
}

// namesLeader reports whether any line names a leader at about some time.
func (d *serverDirectory) namesLeader(leader serverRef, at time.Time) bool {
	return slices.ContainsFunc(d.servers, func(v *serverBuilder) bool {
		return slices.ContainsFunc(v.records, func(rec *lineRecord) bool { return rec.leader == leader && rec.At.Sub(at).Abs() <= maxError })
	})
}

func (d *serverDirectory) hasLog(address string) bool {
	return slices.ContainsFunc(d.servers, func(v *serverBuilder) bool { return slices.Contains(v.addresses, address) })
}

// ownEnd matches the local end of a connection in an error of package net.
var ownEnd = regexp.MustCompile(`(?:read|write|dial) tcp (\S+:\d+)->`)

// byConnection finds a server by the IP address that its failed connections come from.
func (d *serverDirectory) byConnection(v *serverBuilder, _ string) serverRef {
	for _, rec := range v.records {
		if v.addresses != nil || rec.Kind != RequestFailed || !strings.Contains(rec.Err, "->") {
			continue
		}
		if m := ownEnd.FindStringSubmatch(rec.Err); m != nil {
			return d.only(v, func(p serverRef) bool { return hostOf(p.address) == hostOf(m[1]) && !isLoopback(m[1]) })
		}
	}
	return serverRef{}
}

// adoptFormerIDs adds the other IDs that a server's only address has had while it logged. Consul and Nomad make up a new one for
// an empty data directory.
func (d *serverDirectory) adoptFormerIDs(v *serverBuilder) {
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
