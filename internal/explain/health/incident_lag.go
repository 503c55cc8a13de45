package health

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
	Spared     bool             // the lag lasts, and the leader commits in time without it
	Remains    bool             // the lag has ended, but it still lacks an entry that was committed a sample earlier
	State      replay.NodeState // at that time
	Disk       bool             // its disk was busy nearly all the time
	Backoff    bool             // one pause of its leader is the cause
	Deadlocked bool             // the replication to it is

	leader, node string
	since        sm.Time // when the leader could have sent the oldest entry that it lacks
	committed    sm.Time // when the leader had also committed that entry
	commit       uint64  // while it follows any leader, the lag lasts at least until it has this entry
	life         uint32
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
	if s.leader == "" || facts.MayLackAnswers(v) { // a follower may have stored its entries in the lost events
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
		if lag.Has >= commit {
			continue
		}
		since := facts.BehindSince(v, s.leader, node)
		committed := facts.First(v, since.Events(), func(then replay.View) bool { return then.Node(s.leader).Commit > lag.Has })
		s.behind = append(s.behind, Follower{
			Lag: lag, At: s.at, Down: !n.Up, leader: s.leader, node: node,
			since: since.Now(), committed: committed.Now(), commit: commit, life: n.Life,
		})
	}
	return s
}

// lagging returns a follower that is down, or has lacked a committed entry for lagMin.
func (s sample) lagging(node string, lagMin sm.Time) (Follower, bool) {
	for _, f := range s.behind {
		if f.node == node {
			return f, f.Down || s.at-f.committed >= lagMin
		}
	}
	return Follower{}, false
}

// needsLagging reports whether the leader had no majority of voters that it could reach, and that did not lag.
func (s sample) needsLagging(v replay.View, lagMin sm.Time) bool {
	q := viewAt(v, s.at).Quorum(s.leader)
	return s.leader != "" && !q.Majority(func(voter string) bool {
		_, lags := s.lagging(voter, lagMin)
		return !lags && q.Reaches(voter)
	})
}

// lagging is what the samples before a time show.
type lagging struct {
	next    sm.Time
	over    Incidents
	streaks map[string]streak // by node
}

// streak sums up consecutive samples in which a follower lags.
type streak struct {
	first, last, worst Follower
	needed             bool
	peak               uint64 // the most entries that it lacked, also between the samples
}

// next returns the follower in a later sample, and whether that is still the same lag.
func (f Follower) next(v replay.View, s sample, lagMin sm.Time) (Follower, bool) {
	if later, lags := s.lagging(f.node, lagMin); lags {
		return later, later.Down == f.Down && later.life == f.life
	}
	// Its leader may have committed more before it lost its role.
	f.commit = max(f.commit, viewAt(v, s.at-lagMin).Node(f.leader).Commit)
	return f.stillLacks(viewAt(v, s.at))
}

// stillLacks measures a running follower again, and reports whether it has yet to get the committed entries that it lacked.
func (f Follower) stillLacks(v replay.View) (Follower, bool) {
	n := v.Node(f.node)
	f.At, f.leader, f.State = v.Now(), cmp.Or(v.NewestLeader(), f.leader), replay.NodeState{}
	f.Lag = facts.LagOf(v, f.leader, f.node)
	f.Goal = max(f.Goal, f.commit) // a leader that is starting again has not read its log yet
	follows := n.Up && n.Life == f.life && f.node != f.leader && v.Suffrage(f.node) != replay.Outside
	return f, follows && f.Has < f.commit
}

// interval is a time in which a node lags.
type interval struct {
	node     string
	from, to sm.Time
}

// peak returns the most entries that a node lacked. That only grows when its leader stores some.
func (k *Tracker) peak(v replay.View, in interval) uint64 {
	most, known := k.peaks[in]
	if known {
		return most
	}
	measure := func(then replay.View) { most = max(most, facts.LagOf(then, then.NewestLeader(), in.node).Entries()) }
	start := viewAt(v, in.from)
	measure(start)
	for event := range viewAt(v, in.to-1).Finished(catalog.Append, start.Events()) {
		measure(k.t.At(k.t.EndOfInstant(event)))
	}
	k.peaks[in] = most
	return most
}

// lags returns the times in which followers lagged. For a node that is down, it only has the present: Down has its past.
func (k *Tracker) lags(v replay.View, from, lagMin sm.Time) Incidents {
	if k.start > 0 { // an earlier sample would lack its events
		from = max(from, k.start+sampleEvery-1)
	}
	samples, next := k.sampled(v, max(from, k.past.lagging.next))
	l, open := lagging{next, slices.Clone(k.past.lagging.over), map[string]streak{}}, Incidents(nil)
	for _, node := range v.Nodes() {
		run, lags := k.past.lagging.streaks[node]
		for _, s := range samples {
			var f Follower
			if lags {
				if f, lags = run.last.next(v, s, lagMin); !lags {
					l.over = append(l.over, k.ended(viewAt(v, s.at), run)...)
				}
			}
			if !lags {
				if f, lags = s.lagging(node, lagMin); !lags {
					continue
				}
				run = streak{first: f, worst: f}
			}
			if !f.Down {
				run.peak = max(run.peak, k.peak(v, interval{node, cmp.Or(run.last.At, f.since), s.at}))
			}
			f.Needed = v.Suffrage(node) == replay.Voter && s.needsLagging(v, lagMin)
			if run.last, run.needed = f, run.needed || f.Needed; f.Entries() > run.worst.Entries() {
				run.worst = f
			}
		}
		if !lags {
			continue
		}
		run.last, run.worst = run.last.described(v), run.worst.described(v)
		l.streaks[node] = run
		if now, lasts := run.last.next(v, sampleOf(v), lagMin); lasts {
			open = append(open, run.lasting(v, now.Lag)...)
		} else {
			open = append(open, k.ended(v, run)...)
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

// lasting returns the incident of a streak that is not over.
func (s streak) lasting(v replay.View, now facts.Lag) Incidents {
	x, f, leader := Incident{Open: true, Count: int(now.Entries())}, s.last, v.NewestLeader()
	commitsInTime := leader != "" && v.Node(leader).Commit >= facts.Stored(viewAt(v, v.Now()-sampleEvery), leader)
	handsOver := len(v.Unfinished(catalog.Transfer)) > 0 // the leader takes no writes until its successor has caught up
	f.Lag, f.Spared = now, commitsInTime && !f.Needed && !handsOver
	x.To, x.Follower = v.Now(), f
	return s.incident(v, x)
}

// ended returns the incident of a streak that is over in a view. It has none for a node that was down.
func (k *Tracker) ended(v replay.View, s streak) Incidents {
	if s.last.Down {
		return nil
	}
	end := facts.First(v, viewAt(v, s.last.At).Events(), func(then replay.View) bool {
		_, lacks := s.last.stillLacks(then)
		return !lacks
	})
	var x Incident
	x.To, x.Follower = max(s.last.At, end.Now()), s.worst.described(v)
	x.Count = int(max(s.peak, k.peak(v, interval{s.last.node, s.last.At, x.To})))
	x.Follower.Needed = s.needed
	left, _ := s.last.stillLacks(viewAt(v, x.To)) // end can be in the middle of a batch
	x.Follower.Remains = left.Has < viewAt(v, x.To-sampleEvery).Node(left.leader).Commit
	return s.incident(v, x)
}

// incident completes x, unless the streak is too short to be more than chance.
func (s streak) incident(v replay.View, x Incident) Incidents {
	if !s.last.Down && s.last.At-s.first.since < sampleEvery {
		return nil
	}
	x.Kind, x.Node, x.From = Lag, s.last.node, s.first.since
	// Pauses between requests that keep failing are a result of the trouble. Only one pause that spans most of the lag is its cause.
	pause, paused := viewAt(v, x.From+x.Took()/8).Paused(x.Node)
	later, _ := viewAt(v, x.To-x.Took()/4).Paused(x.Node)
	if paused && pause == later {
		x.Follower.Deadlocked, x.Follower.Backoff = pause.Stuck, !pause.Stuck
	}
	return Incidents{x}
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
