package html

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

// clausesMax is how many findings a headline has.
const clausesMax = 3

// headline says what is most important about a run. It uses the clauses of the worst findings.
func (b *builder) headline(n *census, findings []finding) string {
	switch {
	case b.v.Events() == 0:
		return "This recording has no events."
	case len(n.broken) > 0 && n.broken[0].App:
		return spelledOut(narrate.Violation(n.broken[0].Violation))
	case len(n.broken) > 0:
		return narrate.Sentence(b.v, findings[0].clause) + " That breaks raft's rules."
	case !n.history.OK():
		return "The answers that the clients got are not linearizable."
	case b.t.Derived():
		return clean(narrate.HeadlineOf(b.v, n.pick).Text)
	case b.unrecorded(n).clause != "": // all figures about writes would mislead
		return narrate.Sentence(b.v, b.unrecorded(n).clause)
	}
	var causes, effects []string
	trouble := false
	for _, f := range findings {
		if f.clause == "" || len(causes)+len(effects) == clausesMax {
			continue
		}
		if trouble = trouble || f.Mark == markBad || f.Mark == markWarning; f.isCause {
			causes = append(causes, f.clause)
		} else {
			effects = append(effects, f.clause)
		}
	}
	clauses := slices.Concat(causes, effects)
	switch writes := b.writesClause(n); {
	case writes == "" || len(clauses) == clausesMax:
	case len(clauses) == 0 && len(b.v.Faults()) > 0 && n.summary.OK == n.writes:
		clauses = []string{writes + ", despite " + count(len(b.v.Faults()), "injected fault")}
	case trouble && n.summary.OK == n.writes && len(clauses) == 1:
		clauses[0] += ", but " + writes
	case trouble && n.summary.OK == n.writes:
		clauses[1] += ". Still, " + writes
	default:
		clauses = append(clauses, writes)
	}
	switch last := len(clauses) - 1; {
	case last > 0:
		return clean(narrate.Sentence(b.v, strings.Join(clauses[:last], ", ")+", and "+clauses[last]))
	case last == 0:
		return clean(narrate.Sentence(b.v, clauses[0]))
	case !b.t.HasRoles():
		return "This trace has " + count(len(b.v.Machines()), "operation") + "."
	case n.writes > 0:
		return "The recording does not show how its writes ended."
	case len(n.leaders) > 0:
		return short(n.leaders[0]) + " was elected leader, and no write is recorded."
	}
	return "This run has " + count(len(b.v.Roster()), "node") + ", and no write is recorded."
}

// were returns "1 write was" or "2 writes were".
func were(n int, noun string) string { return count(n, noun) + human.Pick(n, " was", " were") }

// writesClause says how the writes ended, unless some were lost or got an error. Their findings say that.
func (b *builder) writesClause(n *census) string {
	write := b.writeNoun()
	switch ok := n.summary.OK; {
	case len(n.lost)+len(n.failed) > 0:
	case ok > 0 && ok < n.writes:
		return human.Thousands(ok) + " of " + count(n.writes, write) + " succeeded"
	case ok == 1:
		return "the only " + write + " succeeded"
	case ok == 2:
		return "both " + write + "s succeeded"
	case ok > 0:
		return "all " + count(ok, write) + " succeeded"
	case len(n.open) > 0:
		return "the recording has no answer to " + count(len(n.open), "write")
	}
	return ""
}

// mayLackWrites reports whether the cluster may have had writes that are not recorded.
func (b *builder) mayLackWrites() bool {
	j := b.t.Join()
	return b.v.Missing() > 0 || j != nil && slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return !s.Recorded })
}

func (b *builder) writeNoun() string {
	if b.mayLackWrites() {
		return "recorded write"
	}
	return "write"
}
