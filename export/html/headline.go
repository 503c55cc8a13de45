package html

import (
	"slices"
	"strings"

	"raftscope/replay/narrate"
)

// headline says in one sentence what is most important about a run.
func (b *builder) headline(n *census) string {
	switch {
	case b.v.Events() == 0:
		return "This recording has no events."
	case b.v.CountBroken("") > 0:
		return "This run breaks raft's safety rules."
	case !n.history.OK():
		return "The answers that the clients got are not linearizable."
	case b.t.Derived():
		return clean(narrate.HeadlineOf(b.v, n.pick).Text)
	}
	clauses := slices.DeleteFunc([]string{n.crashClause(), n.leaderClause(), n.writesClause()}, func(s string) bool { return s == "" })
	switch {
	case len(clauses) > 0:
		text := strings.Join(clauses, ", ")
		if last := len(clauses) - 1; last > 0 {
			text = strings.Join(clauses[:last], ", ") + ", and " + clauses[last]
		}
		return clean(narrate.Sentence(b.v, text))
	case !b.t.HasRoles():
		return "This trace has " + count(len(b.v.Machines()), "operation") + "."
	case n.writes == 0 && b.t.Joined(): // a follower only sees entries
		return "No server took a client's write while it was recorded."
	case n.writes == 0:
		return "This run has " + count(len(b.v.Roster()), "node") + ", and no writes."
	}
	return "The recording does not show how its writes ended."
}

// were returns "1 write was" or "2 writes were".
func were(n int, noun string) string {
	if n == 1 {
		return count(n, noun) + " was"
	}
	return count(n, noun) + " were"
}

// writesClause says the worst that happened to the writes.
func (n *census) writesClause() string {
	switch ok := n.summary.OK; {
	case len(n.lost) > 0 && n.lostButOK == 0: // "lost" alone would suggest that raft broke a promise
		return were(len(n.lost), "unacknowledged write") + " lost"
	case len(n.lost) > 0:
		return were(len(n.lost), "write") + " lost"
	case len(n.failed) > 0:
		return number(len(n.failed)) + " of " + count(n.writes, "write") + " got an error"
	case ok > 0 && ok < n.writes:
		return number(ok) + " of " + count(n.writes, "write") + " succeeded"
	case ok == 1:
		return "the only write succeeded"
	case ok == 2:
		return "both writes succeeded"
	case ok > 0:
		return "all " + count(ok, "write") + " succeeded"
	case len(n.open) > 0:
		return "the recording has no answer to " + count(len(n.open), "write")
	}
	return ""
}

// changes returns the leaders in order, without those that only followed themselves.
func (n *census) changes() []string { return slices.Compact(slices.Clone(n.leaders)) }

func (n *census) leaderClause() string {
	if changes := len(n.changes()) - 1; changes > 0 {
		return "the leader changed " + often(changes)
	}
	return ""
}

func (n *census) crashClause() string {
	switch len(n.crashed) {
	case 0:
		return ""
	case 1:
		return short(n.crashed[0].Node()) + " crashed"
	}
	return "nodes crashed " + often(len(n.crashed))
}
