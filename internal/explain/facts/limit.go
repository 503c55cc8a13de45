package facts

import (
	"cmp"
	"slices"

	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Limit has the settings that a leader's replication runs into. The values are measured, because real servers do not record
// their settings. The zero value means that no setting is the limit.
type Limit struct {
	MaxAppendEntries int  // 0 unless the requests are full, and leave entries behind
	MaxRPCsInFlight  int  // 0 unless each request waits for the answer to an earlier one; that alone is normal under load
	Rate             int  // entries a second that full requests deliver
	OnLeader         bool // the full batches are the writes to the leader's disk, and not its requests
}

// A setting is the limit if limitPercent of a sample of the requests run into it.
const (
	limitPercent   = 80
	limitSampleMin = 8
	limitSampleMax = 32
)

// LimitOf returns the Limit of a leader's commits between two times. A follower that no majority needs does not count.
// The cost does not depend on the length of that time.
func LimitOf(v replay.View, leader string, from, to sm.Time) Limit {
	if to < v.Now() {
		v = v.Timeline().AtTime(to)
	}
	peers, needs := VotersOf(v, leader)
	if needs < 1 || needs > len(peers) {
		return Limit{}
	}
	slices.SortStableFunc(peers, func(a, b Voter) int { return cmp.Compare(b.Match, a.Match) })
	return LimitTo(v, leader, peers[needs-1].Node, from)
}

// LimitTo returns the Limit of the replication to one follower since a time.
func LimitTo(v replay.View, leader, peer string, since sm.Time) (l Limit) {
	all := v.Requests(leader, peer)
	start := BornBy(all, since-1)
	var first, last replay.MachineView
	var sampled, full, waited, size, depth int
	for i := start; i < len(all); i += 1 + (len(all)-start)/limitSampleMax {
		request := v.Of(all[i])
		entries := int(request.Number(catalog.AttrEntries))
		if entries == 0 || request.StateName() != catalog.Done {
			continue
		}
		if sampled++; sampled == 1 {
			first = request
		}
		if last = request; entries > size {
			size, full = entries, 0
		}
		if entries == size && LeftEntries(v, all[i]) {
			full++
		}
		if n, ok := waitedForRoom(v, all[:i+1]); ok {
			waited, depth = waited+1, max(depth, n)
		}
	}
	if sampled < limitSampleMin || last.Born() <= first.Born() {
		return l
	}
	if 100*waited >= limitPercent*sampled {
		l.MaxRPCsInFlight = depth
	}
	if 100*full >= limitPercent*sampled {
		sent := float64(last.Number(catalog.AttrPrevIndex)) - float64(first.Number(catalog.AttrPrevIndex))
		l.MaxAppendEntries, l.Rate = size, int(max(0, sent)*1e9/float64(last.Born()-first.Born()))
	}
	return l
}

// DiskLimitOf returns the Limit of the writes to a leader's disk between two times. It takes one waiting write and up to
// MaxAppendEntries more (raft.go, leaderLoop). Only the setting shows that a batch is full, so real servers have no such Limit.
func DiskLimitOf(v replay.View, leader string, from, to sm.Time) Limit {
	options, known := recorded.Cluster(v.Timeline())
	all := v.ByKindOn(catalog.Append, leader)
	all = BornSince(all[:BornBy(all, to)], from)
	sampled, full := 0, 0
	for i := 0; i < len(all); i += 1 + len(all)/limitSampleMax {
		sampled++
		if first, last, _ := all[i].Range(); last >= first+uint64(options.MaxAppendEntries) {
			full++
		}
	}
	if !known || sampled < limitSampleMin || 100*full < limitPercent*sampled {
		return Limit{}
	}
	stored, took := (len(all)-1)*(options.MaxAppendEntries+1), max(1, all[len(all)-1].Born()-all[0].Born())
	return Limit{MaxAppendEntries: options.MaxAppendEntries, Rate: int(float64(stored) * 1e9 / float64(took)), OnLeader: true}
}

// LeftEntries reports whether the leader had more entries than fitted into a request.
func LeftEntries(v replay.View, request *replay.Machine) bool {
	m := v.Of(request)
	return m.Number(catalog.AttrEntries) > 0 && Before(v, m).LogSpan(m.Node()).Stored > LastIndexOf(m)
}

// InFlightMax is the largest value of MaxRPCsInFlight that makes a difference.
const InFlightMax = 130

// waitedForRoom reports whether the last of some requests left as soon as an earlier one was answered. depth is how many were in
// flight then, including itself.
func waitedForRoom(v replay.View, sent []*replay.Machine) (depth int, ok bool) {
	const promptly = 100e3
	left := sent[len(sent)-1].Born()
	for depth = 1; depth < len(sent) && depth <= InFlightMax; depth++ {
		if earlier := v.Of(sent[len(sent)-1-depth]); !earlier.Open() && earlier.Since() <= left {
			return depth, left-earlier.Since() <= promptly
		}
	}
	return 0, false
}
