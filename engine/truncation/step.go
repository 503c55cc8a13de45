package truncation

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A step through a truncation only stops at what decides the entry's fate. If n2 is cut off with entry 3:
//
//	n2 sends it in vain, and steps down              the situation changes
//	n3 campaigns, and wins                           the same. Its pre-votes, votes and terms are skipped
//	n3's own entry 3 reaches a majority              a watched operation moves
//	n3 reaches n2, which removes its entry 3         the same
//
// Of like events on several peers, only the first counts. So neither more nodes nor more clients add many steps.

// StopsAfter reports whether a step stops after what happens between two moments.
func (in Injection) StopsAfter(before, after replay.View) bool {
	in = in.at(after)
	mayDiffer := false
	for i := before.Events(); i < after.Events(); i++ {
		e := after.Timeline().Event(i)
		mayDiffer = mayDiffer || in.touchesSituation(after, &e)
		switch e.Type {
		case sm.Born:
			if in.isRepair(after, after.Machine(e.Machine)) {
				return true
			}
		case sm.Moved, sm.Failed:
			op := before.Machine(e.Machine)
			changesNothing := e.Type == sm.Failed && isEmptyRequest(op) // the next request is the news
			if !changesNothing && in.Watches(before, op) {
				return true
			}
		}
	}
	return in.timesOverdue(before) != in.timesOverdue(after) || mayDiffer && in.situationChanges(before, after)
}

func (in Injection) situationChanges(before, after replay.View) bool {
	if in.forgets() {
		return in.milestones(before) != in.milestones(after)
	}
	return in.situation(before) != in.situation(after)
}

// touchesSituation reports whether an event can change the situation. Most events of an election cannot, and comparing is slow.
func (in Injection) touchesSituation(v replay.View, e *sm.Event) bool {
	if e.Type == sm.Log || e.Type == sm.Attributed || e.Type == sm.Linked {
		return false
	}

	switch m := v.Machine(e.Machine); {
	case !m.Known(): // a command, or a machine that a long run has forgotten
		return true
	case in.forgets() && (facts.IsKind(m, catalog.Vote) || facts.IsKind(m, catalog.Install) || facts.IsKind(m, catalog.Truncate)):
		return true
	case facts.IsMessage(m):
		return e.Type == sm.Born && e.Node == in.Node
	default:
		return facts.IsKind(m, catalog.Node) || facts.IsKind(m, catalog.Entry) || facts.IsKind(m, catalog.Election) || catalog.IsCall(m.Kind().Model())
	}
}

// timesOverdue grows while the truncation is stuck, so that a step ends even if nothing else changes.
func (in Injection) timesOverdue(v replay.View) int {
	waited := time.Duration(v.Now() - in.At)
	if waited < overdueRounds*roundMin {
		return 0
	}
	return int(waited / (overdueRounds * electionRound(v)))
}

// stepSituation has nothing that each write of a load changes.
type stepSituation struct {
	fate     string
	healer   Healer
	answered bool // the client
	sent     bool // the goal's node has tried to send the entry
	holders  int
	lacking  int // the nodes in Progress.Unreplaced

	running  int // nodes
	leader   string
	deposed  bool // the entry's term has no leader any more
	campaign sm.ID
}

func (in Injection) situation(v replay.View) stepSituation {
	s := stepSituation{
		fate:    in.fate(v),
		healer:  in.healer(v),
		sent:    in.isSent(v),
		holders: len(in.holders(v)),
		lacking: len(in.unreplaced(v)),
		leader:  v.NewestLeader(),
		deposed: in.oldLeader(v) == "",
	}
	if entry := in.entry(v); entry.Known() {
		s.answered = !facts.IsOpen(facts.Requester(v, entry.Machine))
	}
	if e := in.campaign(v); e.Known() && in.newLeader(v) == "" {
		s.campaign = e.ID()
	}

	for _, node := range v.Roster() {
		if v.Node(node).Up {
			s.running++
		}
	}
	return s
}

func (in Injection) isSent(v replay.View) bool {
	own := v.Find(in.Ref())
	return own.Known() && facts.Effect(v, own, func(effect replay.MachineView, _ string) bool { return facts.IsMessage(effect) }).Known()
}

// oldLeader returns the node that still leads in the entry's term, or "".
func (g Goal) oldLeader(v replay.View) string {
	for _, node := range v.Roster() {
		if n := v.Node(node); n.Up && n.Role == catalog.Leader && n.Term == g.Term {
			return node
		}
	}
	return ""
}

// campaign returns the newest election, or the zero view. It leaves out the nodes that are cut off, which cannot win.
func (in Injection) campaign(v replay.View) (newest replay.MachineView) {
	for _, node := range v.Roster() {
		e := v.Newest(catalog.Election, node)
		if e.Known() && !slices.Contains(in.CutOff, node) && (!newest.Known() || e.ID() > newest.ID()) {
			newest = e
		}
	}
	return newest
}

// Watches reports whether a step stops at the next move of an operation.
func (in Injection) Watches(v replay.View, op replay.MachineView) bool {
	switch {
	case in.forgets():
		return in.isRepair(v, op)
	case isEmptyRequest(op) && facts.IsIn(op, catalog.Sent) && op.Due() == 0 && !op.IsHeld(): // it is lost, and will time out
		return false
	case facts.IsKind(op, catalog.Append):
		first, last, _ := op.Range()
		storesEntry := first <= in.Index && in.Index <= last && in.isOn(v, op.Node())
		return storesEntry || in.storesRival(v, op) || in.isUnreplaced(v, op.Node())
	case facts.IsKind(op, catalog.AppendRPC) && (in.carriesRival(v, op) || in.reachesHolder(v, op)):
		return true
	}
	return in.isRepair(v, op)
}

func isEmptyRequest(op replay.MachineView) bool {
	return facts.IsKind(op, catalog.AppendRPC) && op.Number(catalog.AttrEntries) == 0
}

// isRepair reports whether an operation removes a copy of the entry, or is a request of the new leader to the goal's node.
func (in Injection) isRepair(v replay.View, op replay.MachineView) bool {
	if in.forgets() {
		return in.isOwnRemoval(v, op)
	}
	if !facts.IsReplication(op) {
		return facts.IsKind(op, catalog.Truncate) && in.isOn(v, op.Node())
	}
	from, to, _ := op.Ends()
	return to == in.Node && in.canRepair(v, from, to)
}

// reachesHolder reports whether a request is about to arrive at a node where it can start the removal.
func (in Injection) reachesHolder(v replay.View, request replay.MachineView) bool {
	from, to, _ := request.Ends()
	return facts.IsIn(request, catalog.Sent) && request.Due() != 0 && in.canRepair(v, from, to)
}

// canRepair reports whether a link leads from the new leader to a node that must remove or replace the entry, and has not begun.
func (in Injection) canRepair(v replay.View, from, to string) bool {
	if v.IsCut(from, to) || from != in.newLeader(v) || facts.LoopsOnSnapshot(v, from, to, in.Event) {
		return false
	}
	if in.isOn(v, to) {
		return !facts.IsOpen(v.Newest(catalog.Truncate, to))
	}
	return in.isUnreplaced(v, to) && !facts.IsOpen(v.Newest(catalog.Append, to))
}

// rivalLeader returns the new leader until it has decided the entry's fate, or else "".
func (in Injection) rivalLeader(v replay.View) string {
	if leader := in.newLeader(v); leader != "" && in.fate(v) == replay.FateUndecided {
		return leader
	}
	return ""
}

// storesRival reports whether a disk write brings the new term's first entry to the leader's disk, or to that of its first follower.
func (in Injection) storesRival(v replay.View, write replay.MachineView) bool {
	leader := in.rivalLeader(v)
	if leader == "" {
		return false
	}

	term := v.Node(leader).Term
	hasStored := func(node string) bool {
		stored, _ := facts.TermAt(v, node, facts.LastStored(v, node))
		return stored == term
	}
	if write.Node() == leader {
		return !hasStored(leader)
	}
	return v.Node(write.Node()).LastTerm == term && !anyFollower(v, leader, hasStored)
}

// carriesRival reports whether a request may bring the new leader's entries to its first follower, or whether the answer to such
// entries is on its way. Each answer may complete the majority.
func (in Injection) carriesRival(v replay.View, request replay.MachineView) bool {
	from, to, _ := request.Ends()
	if request.Number(catalog.AttrEntries) == 0 || v.IsCut(from, to) || from != in.rivalLeader(v) {
		return false
	}
	return facts.IsIn(request, catalog.Answered) || facts.IsIn(request, catalog.Sent) && !hasSpread(v, from)
}

// hasSpread reports whether a follower has got an entry of a leader's term.
func hasSpread(v replay.View, leader string) bool {
	return anyFollower(v, leader, func(node string) bool { return v.Node(node).LastTerm == v.Node(leader).Term })
}

func anyFollower(v replay.View, leader string, has func(node string) bool) bool {
	return slices.ContainsFunc(v.Roster(), func(node string) bool { return node != leader && has(node) })
}
