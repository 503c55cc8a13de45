package latency

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Culprits are why one write took as long as it did.
type Culprits struct {
	Causes  []Cause      // together, they took most of its time
	Needs   int          // if there is one cause for each slow follower, and no other: how many of them a commit needs
	Payload *PayloadSize // all that the write waited for, if the last cause is a rate
}

// Name returns the causes as a noun.
func (c Culprits) Name() string {
	var names []string
	for i, cause := range c.Causes {
		switch {
		case slices.ContainsFunc(c.Causes[:i], cause.IsSame):
		case i > 0 && cause.Resource == OnBandwidth && c.Causes[i-1].Resource == OnBandwidth:
			names = append(names, cause.Node)
		default:
			names = append(names, cause.Name())
		}
	}
	return human.JoinAnd(names) + inParentheses(c.Payload)
}

// Because completes a sentence about the write, without the last period: "mostly because of n1's disk and n3's disk. A commit
// needs one of these followers".
func (c Culprits) Because() string {
	text := "mostly because of " + c.Name()
	if c.Needs > 0 && c.Needs < len(c.Causes) {
		text += ". A commit needs " + human.Pick(c.Needs, "one", strconv.Itoa(c.Needs)) + " of these followers"
	}
	return text
}

// CulpritsOf returns the causes of most of the time in the path of a write. For a follower, it adds the others that were as slow.
func CulpritsOf(v replay.View, exec *replay.Machine, path []PathStretch) (c Culprits) {
	s := sharesOf(exec, path)
	main := s.ranked.mainWaits()
	var slow []Cause
	if slices.ContainsFunc(main, func(w CauseWait) bool { return w.Node == anyFollower }) {
		slow, c.Needs = slowFollowers(v, exec, path)
	}

	for _, w := range main {
		if w.Node != anyFollower {
			c.add(w.Cause)
			continue
		}
		if slices.ContainsFunc(slow, func(other Cause) bool { return other.Resource == w.Resource }) {
			c.add(slow...)
		}
		for _, x := range s.followers.of(w.Resource).mainWaits() {
			c.add(x.Cause)
		}
	}

	c.Causes = slices.DeleteFunc(c.Causes, s.isPartOfBacklog)
	if !slices.Equal(c.Causes, slow) {
		c.Needs = 0
	}
	if len(c.Causes) > 0 { // the bytes follow the last name
		c.Payload = bytesOf(path, func(s PathStretch) bool {
			return s.Cause.Resource == Last(c.Causes).Resource && slices.Contains(c.Causes, s.Cause.alone())
		})
	}
	return c
}

// anyFollower stands for the node of a cause, because followers take turns at completing the majority.
const anyFollower = "*"

// timeShares divides the time of a write.
type timeShares struct {
	ranked    causeWaits // with anyFollower
	followers causeWaits // those causes with their nodes
	faults    sm.Time    // in operations that a user delays or holds
	ownTrip   sm.Time    // of its own requests
	total     sm.Time
}

func sharesOf(exec *replay.Machine, path []PathStretch) (s timeShares) {
	var earlier causeWaits
	for _, x := range path {
		if x.Stage == KeyQueue {
			earlier.add(x.Cause, x.Took)
			continue
		}
		c := x.RootCause().alone() // slowFollowers names the others
		if x.Stage.replicates() && (c.Node != exec.Node() || c.Resource == OnCommitTimeout) {
			s.followers.add(c, x.Took)
			c.Node = anyFollower
		}
		s.ranked.add(c, x.Took)
		if x.Faulted() {
			s.faults += x.Took
		}
		if x.Own && x.Stage.replicates() {
			s.ownTrip += x.Took
		}
		s.total += x.Took
	}
	if s.faults <= s.total/2 { // else the earlier writes were slow for the same reason
		s.ranked.addAll(earlier)
		s.total += earlier.total()
	}
	return s
}

// isPartOfBacklog reports whether a cause is a usual part of round trips, and only adds up because the batches are full.
func (s timeShares) isPartOfBacklog(c Cause) bool {
	batchesAreFull := s.ranked.longest().Resource == OnBatches
	mostlyQueued := s.ownTrip < s.total/3
	isUsual := s.faults == 0 && slices.Contains([]Resource{OnCommitTimeout, OnNetwork, OnPeer, OnReplication, OnRaft, OnHandling}, c.Resource)
	return batchesAreFull && mostlyQueued && isUsual
}

func (c *Culprits) add(causes ...Cause) {
	for _, cause := range causes {
		if !slices.Contains(c.Causes, cause) {
			c.Causes = append(c.Causes, cause)
		}
	}
}

// RootCause is Cause, but a queue in front of the state machine counts as what holds it up: a freeze, or FSM.Apply.
func (s PathStretch) RootCause() Cause {
	if node, ok := frozenIn(s.Chain); ok && s.Cause.Resource != OnFreeze {
		return OnFreeze.at(node)
	}
	queued := s.Cause.Resource == OnApplyQueue || s.Cause.Resource == OnFullQueue
	if op := s.Operation(); queued && op != nil && op.Kind().Model() == catalog.Entry {
		return OnApply.at(s.Cause.Node)
	}
	return s.Cause
}

// slowFollowers returns what kept each voter that was late, and how many of them a commit needs. A path only has
// the follower that completed the majority, but each slower one would have done as well.
func slowFollowers(v replay.View, exec *replay.Machine, whole []PathStretch) (causes []Cause, needs int) {
	t := pathTracer{v: v, explains: true, exec: exec}
	path := within(whole, exec.Born(), t.endOf(exec)) // without its other attempts
	t.part = replicationOf(path)
	entry := t.entry()
	// However late a follower is, it is no cause of a write that spent its time elsewhere, such as in earlier attempts.
	if isMinor := t.part.Took <= causeWaits(waitsOf(exec, whole)).total()/10; isMinor || entry == nil {
		return nil, 0
	}

	leader, index := t.proposer(), facts.IndexOf(entry)
	then := t.at(exec.Born())
	halfway, last := t.at(t.part.From+t.part.Took/2), t.at(t.part.end())
	needs = then.Quorum(leader).Needs()
	for _, peer := range then.Voters(leader) {
		confirmed := func(v replay.View) bool { return v.Progress(leader, peer).Match >= index }
		if peer == leader || confirmed(halfway) {
			needs--
			continue
		}

		end := t.part.end()
		if confirmed(last) {
			end = facts.FirstView(last, halfway.Events(), confirmed).Now()
		}
		var kept causeWaits
		for _, x := range t.waitFor(peer, path, end) {
			if x.Stage.replicates() {
				kept.add(x.RootCause().alone(), x.Took)
			}
		}
		if len(kept) == 0 {
			needs--
		} else if c := kept.longest().Cause; !slices.Contains(causes, c) {
			causes = append(causes, c)
		}
	}
	if needs < 1 {
		return nil, 0
	}
	return causes, needs
}

// replicationOf returns the time between the leader's disk and the majority. Its Node is the follower that completed that.
func replicationOf(path []PathStretch) WritePart {
	p := WritePart{Stage: Majority, From: forever}
	for _, s := range path {
		if !s.Stage.replicates() {
			continue
		}
		if p.From, p.Took = min(p.From, s.From), p.Took+s.Took; s.Stage == Reply || s.Stage == RoundTrip {
			p.Node = s.Node
		}
	}
	return p
}

// waitFor returns what kept a follower from the start of the tracer's part. The path of the write says that for one of them.
func (t *pathTracer) waitFor(peer string, path []PathStretch, until sm.Time) []PathStretch {
	if peer == t.part.Node {
		return path
	}
	t.path = t.path[:0]
	t.waitForSender(t.link(peer), false, t.part.From, until)
	return t.path
}

// Share says which part of a time is spent: "almost all", "most" or "half". It returns "" for less.
func Share(spent, took sm.Time) string {
	switch percent := 100 * spent / took; {
	case percent >= 95:
		return "almost all"
	case percent > 53:
		return "most"
	case percent >= 47:
		return "half"
	}
	return ""
}

// Most is MainCause for a write that nothing blocked for long. The disks count as one, and so does the network.
// It returns "" if the write took no time.
func Most(path []PathStretch) (what string, took sm.Time) {
	disks := CauseTotal{Name: "disk writes"}
	network := CauseTotal{Name: "the network"}
	var slowestDisk CauseTotal
	all := []CauseTotal{{}}
	for _, t := range Totals(path) {
		switch t.Class {
		case Disk:
			disks.Took += t.Took
			if t.Took > slowestDisk.Took {
				slowestDisk = t
			}
		case Network:
			network.Took += t.Took
		default:
			if stage := t.stretches[0].Stage; t.Cause.Resource == OnRaft && (stage == Queue || stage == FollowerQueue) {
				t.Name = "waiting in a queue"
			}
			all = append(all, t)
		}
	}

	byTime := func(a, b CauseTotal) int { return cmp.Compare(a.Took, b.Took) }
	rival := slices.MaxFunc(append(all, network), byTime)
	if 4*slowestDisk.Took > 3*disks.Took && slowestDisk.Took >= rival.Took { // the other disks do not matter
		disks = CauseTotal{Name: slowestDisk.Cause.Name(), Took: slowestDisk.Took}
	}
	most := slices.MaxFunc(append(all, disks, network), byTime)
	return most.Name, most.Took
}
