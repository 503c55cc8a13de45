package logdiff

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Headline says how the logs differ.
func (l *Logs) Headline() narrate.Headline {
	if l.View.Timeline().Traced() {
		return narrate.Headline{Text: l.traced()}
	}
	if !slices.ContainsFunc(l.Nodes, func(n NodeLog) bool { return !n.State.Unseen }) && len(l.Nodes) > 0 {
		return narrate.Headline{Text: "No server is recorded at this moment.", More: "You see the logs as they were last recorded."}
	}
	if l.Last == 0 {
		return narrate.Headline{Text: "No node has any entries yet."}
	}
	if n := l.firstDifferent(); n != nil {
		return l.differs(n)
	}
	if h := cmp.Or(l.diverged(), l.changes(), l.holed()); h.Text != "" {
		return h
	}
	if n := l.shortest(); n != nil {
		return l.lacks(n)
	}
	if h := cmp.Or(l.writing(), l.endsDiffer()); h.Text != "" {
		return h
	}
	return l.same()
}

// HeadlineWithoutForecast is Headline, but does not say who can win, or which of the entries that differ will survive.
func (l *Logs) HeadlineWithoutForecast() narrate.Headline {
	h := l.Headline()
	if l.firstDifferent() != nil {
		h.More = ""
	}
	return h
}

// same is the headline if the logs of all members end with the same entry.
func (l *Logs) same() narrate.Headline {
	h, best := narrate.Headline{Text: "All logs are the same."}, l.Best()
	if b, ok := l.View.AppViolation(); ok {
		return narrate.Headline{Text: narrate.Violation(b)}
	}
	for _, b := range l.View.BrokenRules() {
		if b.Reason.Cause == catalog.WrongApply {
			return narrate.Headline{Text: narrate.Violation(narrate.SpelledOut(b))}
		}
	}
	for _, node := range l.View.Nodes() {
		if d, ok := l.View.Diverged(node); ok {
			return narrate.Headline{Text: "The logs end alike, but the data differs.", More: human.Sentence(d.String())}
		}
	}
	var members, unseen []string
	outsiders := false
	for n := range l.eachNode {
		if n.State.Unseen {
			unseen = append(unseen, n.Name)
		} else if n.Member != replay.Outside {
			members = append(members, n.Name)
		} else if n.Last() > 0 {
			outsiders = true
		}
	}
	switch {
	case len(unseen) > 0 && len(members) == 1:
		h.Text = "Only " + members[0] + " is recorded now."
	case len(unseen) > 0:
		h.Text = "All recorded logs are the same."
	case outsiders && len(members) == 1:
		h.Text = members[0] + " is the only member."
	case len(members) > 1 && l.View.CountBroken(rules.StateMachineSafety) > 0: // snapshots can hide the difference
		broken := facts.Invariant(l.View, rules.StateMachineSafety) + " was broken."
		return narrate.Headline{Text: "The logs end alike, but the data may differ.", More: human.Capital(broken)}
	case outsiders:
		h.Text = "All members have the same log."
	}
	switch open, leftOut := (entryRange{best.Committed + 1, best.Last()}), l.leftOut(); {
	case leftOut != "":
		h.More = leftOut
	case l.leaderless():
		h.More = "There is no leader."
	case open.First <= open.Last:
		h.More = human.Capital(open.String()) + open.say(" is", " are") + " not committed yet."
	}
	return h
}

// leftOut says which nodes with entries a recovery has left out. It returns "" if there are none.
func (l *Logs) leftOut() string {
	var names []string
	other := true // all are known to have entries that the best log does not have
	for n := range l.eachNode {
		if n.LeftOut && n.Last() > 0 {
			names = append(names, n.Name)
			other = other && (n.Differs > 0 || n.Diverges > 0 || n.Last() > l.Best().Last())
		}
	}
	is, has, own := " are no longer members", ", and have other entries.", ", and keep their own logs."
	switch len(names) {
	case 0:
		return ""
	case 1:
		is, has, own = " is no longer a member", ", and has other entries.", ", and keeps its own log."
	}
	if other {
		return human.JoinAnd(names) + is + has
	}
	return human.JoinAnd(names) + is + own
}

// diverged says which member has another entry than the best log, although raft takes the logs for equal there.
func (l *Logs) diverged() (h narrate.Headline) {
	for n := range l.eachNode {
		if n.Member != replay.Outside && n.Diverges > 0 {
			h.Text = n.Name + " has diverged: its " + entryRange{n.Diverges, n.Diverges}.String() + " differs from " + l.Best().Name + "'s."
			h.More = "Raft does not notice that."
			return h
		}
	}
	return h
}

// holed says which member lacks entries before the end of its log.
func (l *Logs) holed() (h narrate.Headline) {
	for n := range l.eachNode {
		if !n.counts() || n.Hole.First == 0 {
			continue
		}

		h.Text = n.Name + "'s log has a hole: it lacks " + n.Hole.Entries() + "."
		if c, ok := facts.SkippedBy(l.View, n.Name, n.Hole.First); ok {
			h.More = fmt.Sprintf("You set its %s to %d.", c.Field, c.New)
		}
		return h
	}
	return h
}

// endsDiffer says which member's log is no shorter than the best one, but ends with another entry.
func (l *Logs) endsDiffer() (h narrate.Headline) {
	best := l.Best()
	for n := range l.eachNode {
		switch own, other := n.lastTerm(), best.lastTerm(); {
		case !n.counts() || best.State.Unseen:
		case n.Last() > best.Last():
			return narrate.Headline{Text: n.Name + " has " + entryRange{best.Last() + 1, n.Last()}.String() + ", which " + best.Name + " lacks."}
		case own != other && min(own, other) > 0: // one of the two is only in a snapshot
			return narrate.Headline{Text: fmt.Sprintf("%s's entry %d has term %d, and %s's has term %d.", n.Name, n.Last(), own, best.Name, other)}
		}
	}
	return h
}

// entryRange is a range of entries in a sentence.
type entryRange catalog.Range

// String returns "entries 4–6" or "entry 4".
func (r entryRange) String() string { return catalog.Range(r).Entries() }

// say returns the word for one entry or for many.
func (r entryRange) say(one, many string) string {
	if r.First == r.Last {
		return one
	}
	return many
}

// firstDifferent returns the member whose log differs first from the best one, or nil.
func (l *Logs) firstDifferent() (first *NodeLog) {
	for n := range l.eachNode {
		if n.counts() && n.Differs > 0 && (first == nil || n.Differs < first.Differs) {
			first = n
		}
	}
	return first
}

// shortest returns the member whose log ends first, or nil if all end like the best one.
func (l *Logs) shortest() (first *NodeLog) {
	for n := range l.eachNode {
		if n.counts() && n.Last() < l.Best().Last() && (first == nil || n.Last() < first.Last()) {
			first = n
		}
	}
	return first
}

// differs says which entries of a node differ from those in the best log, and what will happen to
// them.
func (l *Logs) differs(n *NodeLog) narrate.Headline {
	best, they := l.Best().Name, entryRange{n.Differs, n.Span.Last}
	var names []string // of all nodes like it
	reached, hasThirdLog := true, false
	for other := range l.eachNode {
		if other.counts() && they == (entryRange{other.Differs, other.Span.Last}) {
			names = append(names, other.Name)
			reached = reached && facts.AbsenceOf(l.View, l.Leader, other.Name) == facts.Present
		} else if other.counts() && other.Differs > 0 && firstDifference(other, n) > 0 {
			hasThirdLog = true
		}
	}
	if l.Leader == "" && hasThirdLog {
		return l.disagree(n.Differs)
	}

	them, name := they.say("it", "them"), human.JoinAnd(names)
	if l.Leader == "" || l.View.CutOff(l.Leader) {
		h := narrate.Headline{
			Text: name + "'s " + they.String() + they.say(" differs", " differ") + " from " + best + "'s.",
			More: name + " cannot win an election, so the next leader will replace " + them + ".",
		}
		if l.anyCanWin(func(rival *NodeLog) bool { return rival.Differs > 0 && rival.Differs <= n.Differs }) {
			h.More = survivalIsOpen
		}
		return h
	}
	h := narrate.Headline{
		Text: name + "'s " + they.String() + they.say(" conflicts", " conflict") + " with " + best + "'s.",
		More: name + " will replace " + them + " with " + best + "'s.",
	}
	if !reached {
		h.More = "If " + best + " reaches " + name + " while it leads, " + name + " will remove " + them + "."
	}
	return h
}

const survivalIsOpen = "It is still open which entries survive."

// disagree is the headline for three or more rival logs without a leader. To compare two of them would suggest that one will win.
func (l *Logs) disagree(from uint64) narrate.Headline {
	h := narrate.Headline{Text: fmt.Sprintf("The logs differ from entry %d on.", from)}
	if l.anyCanWin(func(rival *NodeLog) bool { return rival.Differs > 0 }) {
		h.More = survivalIsOpen
	}
	return h
}

// changes says which entries a node has just removed.
func (l *Logs) changes() (h narrate.Headline) {
	for n := range l.eachNode {
		if n.Truncated.First > 0 {
			h.Text = n.Name + " removed its " + entryRange(n.Truncated).String() + "."
			if n.Span.Last >= n.Truncated.First && n.Span.Stored < n.Truncated.First {
				h.More = "It is writing " + l.Best().Name + "'s " + entryRange{n.Truncated.First, n.Span.Last}.String() + " instead."
			}
			return h
		}
	}
	return h
}

// writing says which nodes are writing entries that all others have already, and whether a user holds
// their disks.
func (l *Logs) writing() (h narrate.Headline) {
	var names []string
	var spans []entryRange
	for n := range l.eachNode {
		if n.Span.Last > n.Span.Stored && !n.State.Unseen {
			names = append(names, n.Name)
			spans = append(spans, entryRange{min(l.Last, max(n.Span.Stored+1, n.Span.First)), min(n.Span.Last, indexMax)})
		}
	}
	if len(names) == 0 {
		return h
	}

	what := "entries"
	if len(slices.Compact(spans)) == 1 {
		what = spans[0].String()
	}
	h.Text = human.JoinAnd(names) + human.Pick(len(names), " is writing ", " are writing ") + what + l.toDisk(names...) + "."
	for _, held := range l.View.Held() {
		if node := held.Machine.Node(); catalog.IsDisk(held.Machine.Kind().Model()) && slices.Contains(names, node) {
			h.More = "You hold " + node + "'s disk."
			if l.View.Node(node).Frozen {
				h.More = node + " is frozen."
			}
		}
	}
	return h
}

// lacks says which entries a node and those like it do not have, and why.
func (l *Logs) lacks(n *NodeLog) narrate.Headline {
	they := entryRange{n.Last() + 1, l.Best().Last()}
	var names, reasons []string
	var away []facts.PeerVoter
	for other := range l.eachNode {
		if !other.counts() || other.Last() != n.Last() {
			continue
		}
		names = append(names, other.Name)
		if other.Role == narrate.NotKnown || l.Leader == "" {
			continue
		}

		lack := facts.LackOf(l.View, l.Leader, other.Name)
		if lack.Absence != facts.Present { // these share a clause
			away = append(away, facts.PeerVoter{Node: other.Name, Absence: lack.Absence})
		} else if why := narrate.WhyLacks(l.View, lack); why != "" && !slices.Contains(reasons, why) {
			reasons = append(reasons, why)
		}
	}
	reasons = append(narrate.Absences(l.Leader, away), reasons...)
	h := narrate.Headline{Text: human.JoinAnd(names) + human.Pick(len(names), " lacks ", " lack ") + they.String() + "."}
	switch {
	case l.Leader == "" && !l.leaderless():
		h.More = "The leader is not recorded."
	case l.Leader == "" && l.anyCanWin(func(rival *NodeLog) bool { return rival.Last() < they.Last }):
		h.More = "A node without " + they.say("it", entryRange{they.Last, they.Last}.String()) + " can still win an election."
	case l.Leader == "":
		h.More = "The next leader must have " + they.say("it.", "them.")
	case l.Best().Span.Stored < they.First: // raft sends entries once they are on the leader's disk
		h.More = l.Best().Name + " is still writing " + they.say("it", "them") + l.toDisk(l.Best().Name) + "."
	case l.View.CutOff(l.Leader):
		h.More = l.Best().Name + " is cut off."
	case len(reasons) > 0:
		h.More = human.Sentence(human.JoinAnd(reasons))
	}
	return h
}

// leaderless reports whether nobody leads, not even a server that is not recorded.
func (l *Logs) leaderless() bool { return l.Leader == "" && l.View.UnseenLeader() == "" }

// anyCanWin reports whether one of some nodes may win an election, once all nodes run and reach each other.
func (l *Logs) anyCanWin(some func(*NodeLog) bool) bool {
	winners := facts.Winners(l.View)
	for n := range l.eachNode {
		if some(n) && slices.ContainsFunc(winners, func(w election.Winner) bool { return w.Name == n.Name }) {
			return true
		}
	}
	return false
}

// toDisk says where some nodes write to. It is empty if one of them only writes to its cache.
func (l *Logs) toDisk(nodes ...string) string {
	if slices.ContainsFunc(nodes, func(node string) bool { return l.View.Cache(node).NoSync }) {
		return ""
	}
	return " to disk"
}
