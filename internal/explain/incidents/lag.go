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
	Disk   bool        // its disk was busy nearly all the time
	Pause  replay.Wait // of its leader: a backoff or a deadlock; zero unless it is the cause
	Needed bool        // at some time, the leader had no majority without the followers that lagged

	leader, node string
	since        sm.Time // when the leader could have sent the oldest entry that it lacks
}

// sampled returns the samples since a time. Of a time without events, it only has the first and the last.
func (k *Tracker) sampled(v replay.View, from sm.Time) (all []sample) {
	end := min(v.Now(), timeMax)
	for at := max(0, from) / sampleEvery * sampleEvery; at < end; {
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
	return all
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

// lags returns the times in which followers lagged. For a node that is down, it only has the present: Down has its past.
func lags(v replay.View, samples []sample, lagMin sm.Time) (all List) {
	for _, node := range v.Nodes() {
		var streak []Follower
		end := func(until replay.View, newest bool) {
			if x, ok := lagOf(until, streak, newest); ok {
				all = append(all, x)
			}
			streak = streak[:0]
		}
		for _, s := range samples {
			f, ok := s.lagging(node, lagMin)
			if len(streak) > 0 && (!ok || f.Down != streak[0].Down) {
				end(viewAt(v, s.at), false)
			}
			if ok {
				f.Needed = v.Suffrage(node) == replay.Voter && s.needsLagging(v, lagMin)
				streak = append(streak, f)
			}
		}
		if len(streak) > 0 {
			end(v, true)
		}
	}
	slices.SortStableFunc(all, func(a, b Incident) int { return cmp.Compare(a.From, b.From) })
	return all
}

// lagOf sums up consecutive samples of a follower. v is the next sample, or the present if they are the newest.
func lagOf(v replay.View, streak []Follower, newest bool) (x Incident, ok bool) {
	first, last := streak[0], streak[len(streak)-1]
	x, now := Incident{Kind: Lag, Node: last.node}, facts.LagOf(v, last.leader, last.node)
	x.Open = newest && v.NewestLeader() == last.leader && now.Entries() > 0 && v.Node(x.Node).Up != last.Down
	switch byChance := !last.Down && last.At-first.since < sampleEvery; {
	case byChance, last.Down && !x.Open:
		return x, false
	case x.Open:
		x.To, x.Follower = v.Now(), last
		x.Follower.Lag = now
	default:
		caughtUp := func(then replay.View) bool { return facts.LagOf(then, last.leader, x.Node).Has >= last.Goal }
		x.To = max(last.At, facts.First(v, viewAt(v, last.At).Events(), caughtUp).Now())
		x.Follower = slices.MaxFunc(streak, func(a, b Follower) int { return cmp.Compare(a.Entries(), b.Entries()) })
		x.Follower.Needed = slices.ContainsFunc(streak, func(f Follower) bool { return f.Needed })
	}
	x.From, x.Count, x.Follower.Disk = first.since, int(x.Follower.Entries()), isSaturated(viewAt(v, x.Follower.At), x.Node)
	// Pauses between requests that keep failing are a result of the trouble. Only one pause that spans most of the lag is its cause.
	pause, paused := viewAt(v, x.From+x.Took()/8).Paused(x.Node)
	later, _ := viewAt(v, x.To-x.Took()/4).Paused(x.Node)
	if paused && pause == later {
		x.Follower.Pause = pause
	}
	return x, true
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
