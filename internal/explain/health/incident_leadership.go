package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/window/overview"
	"raftscope/replay"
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

// Ending says how a leadership or the life of a server ended.
type Ending string

// The endings. They are also the words in JSON and in sentences.
const (
	Crashed     Ending = "crashed"
	ShutDown    Ending = "shut down"
	SteppedDown Ending = "stepped down"
)

// endings has the ending for each state of a node that can follow that of a leader.
var endings = map[string]Ending{catalog.Crashed: Crashed, catalog.Stopped: ShutDown, catalog.Follower: SteppedDown, catalog.Candidate: SteppedDown}

// LeaderChange is the end of a leadership, and the beginning of the next one.
type LeaderChange struct {
	Old     string  `json:"old"`
	Ending  Ending  `json:"ending,omitempty"`  // empty if the recording has none before New leads
	From    sm.Time `json:"from,omitempty"`    // when that was
	New     string  `json:"new,omitempty"`     // empty if there is none yet
	To      sm.Time `json:"to"`                // when New was first seen to lead, or else now
	Elected bool    `json:"elected,omitempty"` // To is the moment at which New won

	// Only the changes in incidents have these.
	Why         facts.StepDown `json:"-"`
	CutOff      bool           `json:"-"` // the links of Old were cut
	HadMajority bool           `json:"-"` // of voters that ran, and that it could reach
	RoundTrip   sm.Time        `json:"-"` // of Old's requests, if its lease expired; 0 if unknown
	VoteWrite   sm.Time        `json:"-"` // see slowVoteWrite

	began     sm.Time // when Old was first seen to lead
	roundTrip sm.Time // becomes RoundTrip in Flapping
}

// leadership names the one that a change ends.
type leadership struct {
	node  string
	began sm.Time
}

// standing is how a leader stood when it lost its role.
type standing struct{ cutOff, hadMajority bool }

// Gap returns how long there was no leader, or 0 if that is not known.
func (c LeaderChange) Gap() sm.Time {
	if c.Ending == "" || c.New != "" && !c.Elected {
		return 0
	}
	return c.To - c.From
}

// Tenures returns who led in a view, oldest first.
func (k *Tracker) Tenures(v replay.View) []overview.Tenure {
	k.read(v)
	return k.leaders.Tenures(v)
}

// LeaderChanges returns the changes in a view, oldest first. The first election is none.
func (k *Tracker) LeaderChanges(v replay.View) (all []LeaderChange) {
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
func (k *Tracker) Leadership(v replay.View, from sm.Time) (all Incidents) {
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
		all, changes = append(all, k.failover(v, changes[0])), changes[1:]
	}
	return all
}

func (c LeaderChange) span() latency.Span {
	if c.Ending == "" {
		return latency.Span{From: c.To, To: c.To}
	}
	return latency.Span{From: c.From, To: c.To}
}

// isForced reports whether a running leader lost its role without being asked to, or being cut off.
func (c LeaderChange) isForced() bool {
	return !c.CutOff && c.Ending != Crashed && c.Ending != ShutDown && c.Why.Cause != facts.HandedOver && c.Why.Cause != facts.RemovedItself
}

// explain adds why a leader lost its role, and what slowed the next election.
func (k *Tracker) explain(v replay.View, c *LeaderChange) {
	old := leadership{c.Old, c.began}
	s := k.past.standings.at(&k.past, c.span().From, old, func() standing {
		then := viewAt(v, c.span().From)
		q := then.Quorum(c.Old)
		return standing{then.CutOff(c.Old), q.Majority(q.Reaches)}
	})
	c.CutOff, c.HadMajority = s.cutOff, s.hadMajority
	c.VoteWrite = k.past.voteWrites.at(&k.past, c.To, old, func() sm.Time {
		return max(k.past.voteWrites[old], slowVoteWrite(viewAt(v, c.To), c.span().From))
	})
	if c.Ending != SteppedDown || !facts.RecordsOf(k.t).Raft {
		return
	}
	var known bool
	if c.Why, known = k.stepDowns[c.From]; !known {
		c.Why, _ = facts.StepDownAfter(k.t.View(), c.Old, viewAt(v, c.From-1).Events())
		c.Why.By = replay.MachineView{} // it would keep its timeline in memory
		k.stepDowns[c.From] = c.Why
	}
	if c.Why.Cause == facts.LeaseExpired {
		c.roundTrip = k.past.roundTrips.at(&k.past, c.To, old, func() sm.Time { return roundTrip(viewAt(v, c.To), c.Old) })
	}
}

func (k *Tracker) failover(v replay.View, c LeaderChange) Incident {
	x := Incident{Kind: Failover, Span: c.span(), Open: c.New == "", Node: c.Old, Details: Details{Change: c}}
	if won := viewAt(v, c.To).Newest(catalog.Election, c.New); c.Elected && won.Known() && c.To >= k.past.until {
		x.Machines = []*replay.Machine{won.Machine}
	}
	return x
}

// flapping sums up changes by their most frequent cause.
func flapping(v replay.View, changes []LeaderChange) Incident {
	last := changes[len(changes)-1]
	x := Incident{Kind: Flapping, Span: latency.Span{From: changes[0].span().From, To: last.To}, Count: len(changes)}
	times, longest := map[facts.StepDownCause]int{}, sm.Time(0)
	for i, c := range changes {
		if times[c.Why.Cause]++; times[c.Why.Cause] >= x.Alike {
			x.Change, x.Alike = c, times[c.Why.Cause]
		}
		if i > 0 {
			longest = max(longest, c.span().From-c.began)
		}
	}
	x.Open = v.Now()-last.To <= 2*longest // the newest leader has not yet clearly outlasted the others
	x.Change.RoundTrip = x.Change.roundTrip
	return x
}

// roundTrip returns the median time of a node's last answered requests, or 0. It only counts those that need no disk.
func roundTrip(v replay.View, node string) sm.Time {
	const back = 16
	var took []sm.Time
	for _, kind := range [...]*sm.Kind{catalog.Heartbeat, catalog.PreVoteRPC} {
		for m := range v.Recent(kind, node, back) {
			if state := m.StateName(); state == catalog.Done || state == catalog.Rejected {
				took = append(took, m.Since()-m.Born())
			}
		}
	}
	if len(took) == 0 {
		return 0
	}
	slices.Sort(took)
	return took[len(took)/2]
}

// slowVoteWrite returns the longest write of a term or vote in the last elections since a time, or 0. An election only
// counts if it timed out, and every majority in reach had a voter with such a slow write.
func slowVoteWrite(v replay.View, from sm.Time) (longest sm.Time) {
	const back = 32
	for election := range v.Recent(catalog.Election, "", back) {
		if election.Born() < from || election.StateName() != catalog.TimedOut {
			continue
		}
		end, slow, worst := facts.AtEnd(v, election), map[string]bool{}, sm.Time(0)
		for write := range end.Recent(catalog.Meta, "", back) {
			if _, took := write.Motion(); took >= Noticeable && write.Born() >= election.Born() {
				slow[write.Node()], worst = true, max(worst, took)
			}
		}
		q := end.Quorum(election.Node())
		isQuick := func(voter string) bool { return q.Reaches(voter) && !slow[voter] }
		if q.Majority(q.Reaches) && !q.Majority(isQuick) {
			longest = max(longest, worst)
		}
	}
	return longest
}
