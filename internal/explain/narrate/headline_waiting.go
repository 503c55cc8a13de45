package narrate

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// majorityWords words how far an entry has got on the way to a majority.
type majorityWords struct{ facts.MajorityProgress }

// waits says what a request is waiting for: "is waiting for n2's disk".
func (q *majorityWords) waits(v replay.View) string {
	majority := "a majority"
	if newest, _ := v.Members(q.Leader); newest != nil && newest.Index == q.Index { // this very entry changes what that is
		majority = outOf(q.Needs, q.Voters) + " voters"
	}

	group, needed := q.Deciding()
	if len(group) == 0 {
		return "is waiting for " + majority + ", but " + q.absent()
	}
	names, by := nodesOf(group), faultWords(group[0].Fault)
	whom := anyOf(names, needed)
	switch group[0].Stage {
	case facts.Answering:
		return "is waiting for " + owned(names, needed, "response") + by
	case facts.Storing:
		if least := slices.MinFunc(group, func(a, b facts.PeerVoter) int { return cmp.Compare(a.Busy, b.Busy) }).Busy; least > 0 {
			by = ", writing for " + human.Duration(least)
		}
		return "is waiting for " + owned(names, needed, "disk") + by
	case facts.Handling:
		return "is waiting for " + whom
	case facts.Unsent:
		return "is waiting for " + q.Leader + " to send it to " + whom
	case facts.Resending:
		return "is waiting for " + q.Leader + " to send it to " + whom + " again"
	}
	if by != "" {
		return "is waiting for the message to " + whom + by
	}
	return "is on its way to " + List(names)
}

// copies counts the voters that have the entry. "Stored" would promise that a cached copy survives a power cut.
func (q *majorityWords) copies() string {
	switch q.Cached {
	case 0:
		return q.have(q.Stored) + " stored it"
	case q.Stored:
		return q.have(q.Stored) + " cached it"
	}
	return q.have(q.Stored) + " it (" + strconv.Itoa(q.Cached) + " only cached)"
}

// have is "1 node has" or "2 nodes have".
func (q *majorityWords) have(nodes int) string {
	one := q.noun() + " has"
	switch nodes {
	case 0:
		return "No" + one
	case 1:
		return "1" + one
	}
	return strconv.Itoa(nodes) + q.nouns() + " have"
}

// nouns is " nodes", or " voters" if a node has no vote. Its copy does not count.
func (q *majorityWords) nouns() string { return q.noun() + "s" }

func (q *majorityWords) noun() string {
	if q.AllVote {
		return " node"
	}
	return " voter"
}

// absent says why too few voters can answer: "n1 and n2 are down".
func (q *majorityWords) absent() string { return q.absentFor(q.Leader) }

// absentFor is absent with another word for the leader.
func (q *majorityWords) absentFor(leader string) string {
	hasOtherReason := func(x facts.PeerVoter) bool { return x.Absence != facts.CutOff }
	if len(q.Away) >= q.Voters-1 && !slices.ContainsFunc(q.Away, hasOtherReason) {
		return leader + " is cut off"
	}
	return human.JoinAnd(Absences(leader, q.Away))
}

// next says what happens once enough voters have answered.
func (q *majorityWords) next(v replay.View, entry *replay.Machine) string {
	group, needed := q.Deciding()
	index, majority := itoa(q.Index), outOf(q.Needs, q.Voters)+q.nouns()
	switch {
	case len(group) == 0 && q.Stored < q.Needs:
		return JoinSentences(whereStored(v, entry), "It is committed once "+majority+" have it.")
	case q.Stored >= q.Needs:
		return "When " + q.Leader + " hears that " + majority + " have stored entry " + index + ", it commits it and tells the client ok."
	}
	x := group[0]
	if wait, ok := v.Waits(x.Node); ok && x.BacksOff && x.Stage >= facts.Unsent {
		return q.Leader + " tries " + x.Node + " again in " + human.Duration(wait.Due-v.Now()) + ". The wait doubles with each failure, and a healed network does not shorten it."
	}
	who := anyOf(nodesOf(group), needed)
	if more := q.Needs - q.Stored; more != needed { // others must store it as well, and are closer to that
		who, needed = strconv.Itoa(more)+" more"+q.nouns(), more
	}
	return JoinSentences(whereStored(v, entry), "Once "+who+human.Pick(needed, " stores", " store")+" it too, "+majority+
		" have it. That is a majority, so "+q.Leader+" commits it and tells the client ok.")
}

// whereStored names all disks that have an entry. It is empty if none does.
func whereStored(v replay.View, entry *replay.Machine) string {
	_, nodes := facts.AccountOf(v, entry).Holders()
	if len(nodes) == 0 {
		return ""
	}
	return "Entry " + indexOf(v.Of(entry)) + " is" + placesOf(v, nodes, facts.IndexOf(entry)) + "."
}

// owned is choice for something that each node has: "n2's disk", "n2's or n3's disk", "2 of 3 disks".
func owned(names []string, needed int, thing string) string {
	if 1 < needed && needed < len(names) {
		return strconv.Itoa(needed) + " of " + human.Plural(len(names), thing)
	}
	all := make([]string, len(names))
	for i := range names {
		all[i] = names[i] + "'s"
	}
	return anyOf(all, needed) + " " + human.Pick(needed, thing, thing+"s")
}

// Awaited returns the operations that a client's call is waiting for, as its headline says. The one
// that should end first comes first.
func Awaited(v replay.View, call *replay.Machine) []replay.MachineView {
	if !facts.IsOpen(v.Of(call)) {
		return nil
	}
	return AwaitedOn(v, call, latency.Path(v, call))
}

// AwaitedOn is Awaited for an open call whose critical path is known.
func AwaitedOn(v replay.View, call *replay.Machine, path []latency.PathStretch) []replay.MachineView {
	m := v.Of(call)
	var all []replay.MachineView
	if s := latency.Last(path); isBlocked(s) {
		if op := v.Of(s.Operation()); facts.IsOpen(op) {
			return append(all, op)
		}
	}
	apply := newestEffect(v, m, catalog.Apply, "")
	entry := newestEffect(v, apply, catalog.Entry, "")
	switch node := m.Node(); {
	case m.StateName() == catalog.Verifying:
		all = slices.Collect(v.Recent(catalog.Heartbeat, node, heartbeatsBack)) // most are not recorded
	case !apply.Known(), facts.IsIn(entry, catalog.Committed), facts.IsIn(entry, catalog.Applying):
		all = append(all, facts.EntryInApply(v, node))
	case !entry.Known():
		all = append(all, facts.MainBlockerOf(v, node).Root, facts.BlockingApply(v, node))
	case entry.StateName() == catalog.Created:
		all = append(all, newestEffect(v, entry, catalog.Append, ""))
	case entry.StateName() == catalog.Stored:
		all = majorityWords{facts.MajorityOf(v, entry)}.operations(v)
	}
	return slices.DeleteFunc(all, func(m replay.MachineView) bool { return !facts.IsOpen(m) })
}

const heartbeatsBack = 64 // heartbeats among which Awaited looks for open ones

// operations returns what a majority is waiting for.
func (q majorityWords) operations(v replay.View) (all []replay.MachineView) {
	if q.Known >= q.Needs {
		return []replay.MachineView{facts.MainBlockerOf(v, q.Leader).Root, facts.BlockingApply(v, q.Leader)}
	}
	for _, x := range slices.Concat(q.Open, q.Away) {
		if x.Stage == facts.Storing {
			all = append(all, facts.MainBlockerOf(v, x.Node).Root)
		} else {
			all = append(all, facts.BlockingApply(v, x.Node), x.Request)
		}
	}
	return all
}
