package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Noticeable is the shortest time without a leader, or with two, that matters.
const Noticeable sm.Time = 100e6

// Leaders are flapping if flapsMin of them step down in a row, each within shortTenure of its election.
const (
	flapsMin            = 3
	shortTenure sm.Time = 5e9
)

// EndReason says how a leadership or the life of a server ended.
type EndReason string

// The endings. They are also the words in JSON and in sentences.
const (
	Crashed     EndReason = "crashed"
	ShutDown    EndReason = "shut down"
	SteppedDown EndReason = "stepped down"
)

// endings has the ending for each state of a node that can follow that of a leader.
var endings = map[string]EndReason{catalog.Crashed: Crashed, catalog.Stopped: ShutDown, catalog.Follower: SteppedDown, catalog.Candidate: SteppedDown}

// LeaderChange is the end of a leadership, and the beginning of the next one.
type LeaderChange struct {
	Old     string    `json:"old"`
	Ending  EndReason `json:"ending,omitempty"`  // empty if the recording has none before New leads
	From    sm.Time   `json:"from,omitempty"`    // when that was
	New     string    `json:"new,omitempty"`     // empty if there is none yet
	To      sm.Time   `json:"to"`                // when New was first seen to lead, or else now
	Elected bool      `json:"elected,omitempty"` // To is the moment at which New won

	// Only the changes in incidents have these.
	Why    facts.StepDown `json:"-"`
	CutOff bool           `json:"-"` // the links of Old were cut

	began sm.Time // when Old was first seen to lead
}

// leadershipKey names the one that a change ends.
type leadershipKey struct {
	node  string
	began sm.Time
}

// Gap returns how long there was no leader, or 0 if that is not known.
func (c LeaderChange) Gap() sm.Time {
	if c.Ending == "" || c.New != "" && !c.Elected {
		return 0
	}
	return c.To - c.From
}

// Tenures returns who led in a view, oldest first.
func (k *IncidentTracker) Tenures(v replay.View) []overview.Tenure {
	k.read(v)
	return k.leaders.Tenures(v)
}

// LeaderChanges returns the changes in a view, oldest first. The first election is none.
func (k *IncidentTracker) LeaderChanges(v replay.View) (all []LeaderChange) {
	tenures := k.Tenures(v)
	for i, old := range tenures {
		c := LeaderChange{Old: old.Node, Ending: endings[old.End], From: old.To, To: v.Now(), began: old.From}
		if i+1 < len(tenures) {
			c.New, c.To, c.Elected = tenures[i+1].Node, tenures[i+1].From, tenures[i+1].Elected
		}
		if changed := c.New != "" || c.Ending != "" && !endsRun(v, c.Ending, c.From); changed && c.To >= k.start {
			all = append(all, c)
		}
	}
	return all
}

// Leadership returns the changes of the leader since a time. Those in quick succession become one incident.
func (k *IncidentTracker) Leadership(v replay.View, from sm.Time) (all Incidents) {
	changes := slices.DeleteFunc(k.LeaderChanges(v), func(c LeaderChange) bool { return c.To < from })
	for i := range changes {
		k.explain(v, &changes[i])
	}
	for len(changes) > 0 {
		n := 0
		for n < len(changes) && changes[n].isForced() && (n == 0 || changes[n].span().From-changes[n].began < shortTenure) {
			n++
		}
		if n >= flapsMin {
			all, changes = append(all, flapping(v, changes[:n])), changes[n:]
			continue
		}
		all, changes = append(all, changes[0].incident()), changes[1:]
	}
	return all
}

func (c LeaderChange) span() latency.TimeSpan {
	if c.Ending == "" {
		return latency.TimeSpan{From: c.To, To: c.To}
	}
	return latency.TimeSpan{From: c.From, To: c.To}
}

// isForced reports whether a running leader lost its role without being asked to, or being cut off.
func (c LeaderChange) isForced() bool {
	return !c.CutOff && c.Ending != Crashed && c.Ending != ShutDown && c.Why.Cause != facts.HandedOver && c.Why.Cause != facts.RemovedItself
}

// explain adds why a leader lost its role.
func (k *IncidentTracker) explain(v replay.View, c *LeaderChange) {
	c.CutOff = k.past.wasCutOff(v, c)
	if c.Ending != SteppedDown || !k.t.Records().Raft {
		return
	}
	var known bool
	if c.Why, known = k.stepDowns[c.From]; !known {
		c.Why, _ = facts.StepDownAfter(k.t.View(), c.Old, viewAt(v, c.From-1).Events())
		c.Why.By = replay.MachineView{} // it would keep its timeline in memory
		k.stepDowns[c.From] = c.Why
	}
}

func (c LeaderChange) incident() Incident {
	return Incident{Kind: Failover, TimeSpan: c.span(), Open: c.New == "", Node: c.Old, Change: c}
}

// flapping sums up some changes.
func flapping(v replay.View, changes []LeaderChange) Incident {
	var longest sm.Time
	for _, c := range changes[1:] {
		longest = max(longest, c.span().From-c.began)
	}

	last := changes[len(changes)-1]
	x := Incident{Kind: Flapping, From: changes[0].span().From, To: last.To, Count: len(changes)}
	x.Open = v.Now()-last.To <= 2*longest // the newest leader has not yet clearly outlasted the others
	return x
}
