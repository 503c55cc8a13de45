package incidents

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// sampleEvery is how often a Tracker looks at the replication. The times are fixed, so a live view does not flicker.
	sampleEvery sm.Time = 500e6
	// timeMax keeps the times of a damaged recording from overflowing.
	timeMax sm.Time = 1e18
)

// sample is the state of the replication at one time.
type sample struct {
	at     sm.Time
	leader string
	behind []Follower // those that lack a committed entry
}

// Follower is a member that lacks a committed entry.
type Follower struct {
	facts.Lag
	At     sm.Time // when that was measured
	Down   bool
	Needed bool // at some time, the leader had no majority without the followers that lagged

	// Only the follower of an incident has these.
	State      replay.NodeState // at that time
	Disk       bool             // its disk was busy nearly all the time
	Backoff    bool             // one pause of its leader is the cause
	Deadlocked bool             // the replication to it is

	leader, node string
	since        sm.Time // when the leader could have sent the oldest entry that it lacks
}

// sampled returns the samples since a time, and the time of the next one. Of a time without events, it only has the first and the last.
func (k *Tracker) sampled(v replay.View, from sm.Time) (all []sample, at sm.Time) {
	end := min(v.Now(), timeMax)
	for at = max(0, from) / sampleEvery * sampleEvery; at < end; {
		then, next := viewAt(v, at), end-1
		s, known := k.samples[at]
		if !known {
			s = sampleOf(then)
			k.samples[at] = s
		}
		if then.Events() < v.Events() {
			next = min(next, k.t.Event(then.Events()).At)
		}
		all, at = append(all, s), max(at+sampleEvery, next/sampleEvery*sampleEvery)
	}
	return all, at
}

func sampleOf(v replay.View) sample {
	s := sample{at: v.Now(), leader: v.NewestLeader()}
	if s.leader == "" {
		return s
	}
	commit := v.Node(s.leader).Commit
	for _, node := range v.Nodes() {
		n := v.Node(node)
		unknown := n.Unseen || n.Last == 0 && v.Timeline().Joined()
		if node == s.leader || unknown || v.Suffrage(node) == replay.Outside {
			continue
		}
		lag := facts.LagOf(v, s.leader, node)
		if lag.Has < commit {
			s.behind = append(s.behind, Follower{Lag: lag, At: s.at, Down: !n.Up, leader: s.leader, node: node, since: facts.BehindSince(v, s.leader, node).Now()})
		}
	}
	return s
}

// lagging returns a follower that is down, or has lacked an entry for lagMin.
func (s sample) lagging(node string, lagMin sm.Time) (Follower, bool) {
	for _, f := range s.behind {
		if f.node == node {
			return f, f.Down || s.at-f.since >= lagMin
		}
	}
	return Follower{}, false
}

// needsLagging reports whether the leader had no majority of voters that it could reach, and that did not lag.
func (s sample) needsLagging(v replay.View, lagMin sm.Time) bool {
	q := viewAt(v, s.at).Quorum(s.leader)
	return !q.Majority(func(voter string) bool {
		_, lags := s.lagging(voter, lagMin)
		return !lags && q.Reaches(voter)
	})
}

// lagging is what the samples before a time show.
type lagging struct {
	next    sm.Time
	over    List
	streaks map[string]streak // by node
}

// streak sums up consecutive samples in which a follower lags.
type streak struct {
	first, last, worst Follower
	needed             bool
}

// lags returns the times in which followers lagged. For a node that is down, it only has the present: Down has its past.
func (k *Tracker) lags(v replay.View, from, lagMin sm.Time) List {
	if k.start > 0 { // an earlier sample would lack its events
		from = max(from, k.start+sampleEvery-1)
	}
	samples, next := k.sampled(v, max(from, k.past.lagging.next))
	l, open := lagging{next, slices.Clone(k.past.lagging.over), map[string]streak{}}, List(nil)
	for _, node := range v.Nodes() {
		run, lags := k.past.lagging.streaks[node]
		for _, s := range samples {
			f, ok := s.lagging(node, lagMin)
			if lags && (!ok || f.Down != run.first.Down) {
				l.over, lags = run.appendTo(l.over, viewAt(v, s.at), false), false
			}
			if !ok {
				continue
			}
			if f.Needed = v.Suffrage(node) == replay.Voter && s.needsLagging(v, lagMin); !lags {
				run, lags = streak{first: f, worst: f}, true
			}
			if run.last, run.needed = f, run.needed || f.Needed; f.Entries() > run.worst.Entries() {
				run.worst = f
			}
		}
		if lags {
			run.last, run.worst = run.last.described(v), run.worst.described(v)
			l.streaks[node], open = run, run.appendTo(open, v, true)
		}
	}
	if k.past.closing {
		k.past.lagging = l
	}
	all := slices.Concat(l.over, open)
	slices.SortStableFunc(all, func(a, b Incident) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Node, b.Node)) })
	return all
}

// described adds the State and the Disk, unless an earlier part has.
func (f Follower) described(v replay.View) Follower {
	if f.State.Name == "" {
		then := viewAt(v, f.At)
		f.State, f.Disk = then.Node(f.node), isSaturated(then, f.node)
	}
	return f
}

// appendTo appends the incident of a streak, if it is one. v is the next sample, or the present if the streak is the newest.
func (s streak) appendTo(all List, v replay.View, newest bool) List {
	first, last := s.first, s.last
	x, now := Incident{Kind: Lag, Node: last.node}, facts.LagOf(v, last.leader, last.node)
	x.Open = newest && v.NewestLeader() == last.leader && now.Entries() > 0 && v.Node(x.Node).Up != last.Down
	switch byChance := !last.Down && last.At-first.since < sampleEvery; {
	case byChance, last.Down && !x.Open:
		return all
	case x.Open:
		x.To, x.Follower = v.Now(), last.described(v)
		x.Follower.Lag = now
	default:
		caughtUp := func(then replay.View) bool { return facts.LagOf(then, last.leader, x.Node).Has >= last.Goal }
		x.To = max(last.At, facts.First(v, viewAt(v, last.At).Events(), caughtUp).Now())
		x.Follower = s.worst.described(v)
		x.Follower.Needed = s.needed
	}
	x.From, x.Count = first.since, int(x.Follower.Entries())
	// Pauses between requests that keep failing are a result of the trouble. Only one pause that spans most of the lag is its cause.
	pause, paused := viewAt(v, x.From+x.Took()/8).Paused(x.Node)
	later, _ := viewAt(v, x.To-x.Took()/4).Paused(x.Node)
	if paused && pause == later {
		x.Follower.Deadlocked, x.Follower.Backoff = pause.Stuck, !pause.Stuck
	}
	return append(all, x)
}

// isSaturated reports whether a node's disk has lately stored entries for nine tenths of the time.
func isSaturated(v replay.View, node string) bool {
	const back = 256
	from, busy := v.Now()-sampleEvery, sm.Time(0)
	for op := range v.Recent(catalog.Append, node, back) {
		_, took := v.Motion(op)
		if busy += max(0, op.Born()+took-max(op.Born(), from)); op.Born() < from {
			break
		}
	}
	return busy >= sampleEvery/10*9
}
