package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
)

// waits says what a request is waiting for: "is waiting for n2's disk".
func (q *quorum) waits() string {
	group, needed := q.deciding()
	if len(group) == 0 {
		return "is waiting for a majority, but " + q.absent()
	}
	names, by := nodesOf(group), group[0].by
	switch group[0].where {
	case answering:
		return "is waiting for " + owned(names, needed, "answer") + by
	case storing:
		return "is waiting for " + owned(names, needed, "disk") + by
	case handling:
		return "is waiting for " + choice(names, needed)
	case unsent:
		return "is waiting for " + q.leader + " to send it to " + choice(names, needed)
	case failed:
		return "is waiting for " + q.leader + " to send it to " + choice(names, needed) + " again"
	}
	if by != "" {
		return "is waiting for the message to " + choice(names, needed) + by
	}
	return "is on its way to " + list(names)
}

// have is "1 node has" or "2 nodes have".
func (q *quorum) have(nodes int) string {
	one := strings.TrimSuffix(q.nouns(), "s") + " has"
	switch nodes {
	case 0:
		return "No" + one
	case 1:
		return "1" + one
	}
	return strconv.Itoa(nodes) + q.nouns() + " have"
}

// nouns is " nodes", or " voters" if the leader has the entry but no vote.
func (q *quorum) nouns() string {
	if q.isVoter {
		return " nodes"
	}
	return " voters"
}

func nodesOf(all []missing) []string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].node
	}
	return names
}

// absent says why too few voters can answer: "n1 and n2 are down".
func (q *quorum) absent() string {
	var reasons []facts.Absence
	nodes := map[facts.Absence][]string{}
	for _, x := range q.away {
		if !slices.Contains(reasons, x.gone) {
			reasons = append(reasons, x.gone)
		}
		nodes[x.gone] = append(nodes[x.gone], x.node)
	}
	if len(nodes[facts.CutOff]) == q.voters-1 {
		return q.leader + " is cut off"
	}
	parts := make([]string, len(reasons))
	for i, gone := range reasons {
		parts[i] = absentWords(gone, q.leader, nodes[gone])
	}
	return human.JoinAnd(parts)
}

// next says what happens once enough voters have answered.
func (q *quorum) next() string {
	group, needed := q.deciding()
	index, majority := itoa(q.index), strconv.Itoa(q.needs)+" of "+strconv.Itoa(q.voters)+q.nouns()
	switch {
	case len(group) == 0:
		return "Entry " + index + " is on " + q.leader + "'s disk. It is committed once " + majority + " have it."
	case q.stored >= q.needs:
		return "When " + q.leader + " hears that " + majority + " have stored entry " + index + ", it commits it and tells the client ok."
	}
	if x := group[0]; x.retry > 0 {
		return q.leader + " tries " + x.node + " again in " + human.Duration(x.retry) + ". The wait doubles with each failure, and a healed network does not shorten it."
	}
	who := choice(nodesOf(group), needed)
	if more := q.needs - q.stored; more != needed { // others must store it as well, and are closer to that
		who, needed = strconv.Itoa(more)+" more"+q.nouns(), more
	}
	return "Entry " + index + " is on " + q.leader + "'s disk. Once " + who + human.Pick(needed, " stores", " store") + " it too, " + majority +
		" have it. That is a majority, so " + q.leader + " commits it and tells the client ok."
}

// choice says which nodes are needed: "n2", "n2 or n3", "n2 and n3", "2 of n2, n3 and n4".
func choice(names []string, needed int) string {
	switch last := len(names) - 1; {
	case needed > last:
		return list(names)
	case last >= namesMax:
		return strconv.Itoa(needed) + " of " + strconv.Itoa(len(names)) + " nodes"
	case needed == 1:
		return strings.Join(names[:last], ", ") + " or " + names[last]
	}
	return strconv.Itoa(needed) + " of " + list(names)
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
	return choice(all, needed) + " " + human.Pick(needed, thing, thing+"s")
}
