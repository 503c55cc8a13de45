package stuck

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// FailedElections returns the item of the kind Elections that At has if campaigns keep failing, at less cost.
func FailedElections(v replay.View) (x Item, ok bool) {
	m, ok := momentOf(v)
	if !ok {
		return x, false
	}
	all := m.failedElections()
	if len(all) == 0 {
		return x, false
	}
	x = all[0]
	x.Line = human.Clean(x.Line)
	return x, true
}

// elections reports a cluster that does not get a leader.
func (m stuckCheck) elections() []Item {
	if failed := m.failedElections(); failed != nil {
		return failed
	}
	return m.missingVoters()
}

// leaderlessSince returns the moment from which no node has led. ok is false unless a leader is overdue.
func (m stuckCheck) leaderlessSince() (began replay.View, ok bool) {
	if m.leader != "" || m.UnseenLeader() != "" {
		return began, false
	}
	won := m.Count(catalog.Election, catalog.Won)
	began = facts.FirstView(m.View, 0, func(v replay.View) bool {
		return v.Count(catalog.Election, catalog.Won) == won && leaderOf(v) == ""
	})
	return began, began.Now() <= m.due
}

// missingVoters reports members that wait for a leader, while too few voters run to elect one. A running voter soon shows that by
// its failed elections, but nonvoters never campaign, and a test gives up sooner.
func (m stuckCheck) missingVoters() []Item {
	members := m.Cluster()
	if members == nil || m.TooFewVoters() == "" || m.then.TooFewVoters() == "" {
		return nil
	}

	waits := func(node string) bool { return m.Node(node).Up && m.then.Node(node).Up }
	mayRun := func(node string) bool { return m.Node(node).Up || m.Unseen(node) }
	isWaiting := slices.ContainsFunc(members.Voters, waits) || slices.ContainsFunc(members.Others, waits)
	electionsWillShow := slices.ContainsFunc(members.Voters, mayRun) && !facts.IsTest(m.View)
	if !isWaiting || electionsWillShow {
		return nil
	}
	began, ok := m.leaderlessSince()
	if !ok {
		return nil
	}

	failed := 0
	for _, node := range m.Nodes() {
		failed += inVain(m.View, node) - inVain(began, node)
	}
	line := fmt.Sprintf("the cluster has had no leader for %s: %s%s", m.since(began.Now()), m.TooFewVoters(), m.runningNonvoters())
	return m.item(Elections, "", failed, began.Now(), line, replay.MachineView{})
}

// runningNonvoters continues a clause about too few voters: ", and n4 is a nonvoter". It is empty if none runs.
func (m stuckCheck) runningNonvoters() string {
	var running []string
	if members := m.Cluster(); members != nil {
		running = slices.DeleteFunc(slices.Clone(members.Others), func(node string) bool { return !m.Node(node).Up })
	}
	if len(running) == 0 {
		return ""
	}
	return ", and " + human.JoinAnd(running) + human.Pick(len(running), " is a nonvoter", " are nonvoters")
}

// failedElections reports a cluster without a leader, in which a node has campaigned in vain again and again.
func (m stuckCheck) failedElections() []Item {
	began, ok := m.leaderlessSince()
	if !ok {
		return nil
	}

	var total, most int
	var candidate string
	for _, node := range m.Nodes() {
		n := inVain(m.View, node) - inVain(began, node)
		if total += n; n > most && m.Node(node).Up {
			most, candidate = n, node
		}
	}
	if most < again {
		return nil
	}
	why, op := m.whyNoWinner(candidate)
	line := fmt.Sprintf("%s in %s had no winner. Now %s", human.Count(total, "election"), m.since(began.Now()), why)
	return m.item(Elections, "", total, began.Now(), line, op)
}

func inVain(v replay.View, node string) int {
	return v.CountOn(catalog.Election, node, catalog.Lost) + v.CountOn(catalog.Election, node, catalog.TimedOut)
}

// electionsBack is how many of the newest elections whyNoWinner looks at. Some of them still run.
const electionsBack = 6

// whyNoWinner says what the cluster lacks, or else what became of a candidate's last requests for votes.
func (m stuckCheck) whyNoWinner(candidate string) (string, replay.MachineView) {
	if few := m.TooFewVoters(); few != "" {
		return few + m.runningNonvoters(), replay.MachineView{}
	}
	for _, node := range m.Nodes() {
		if why, op := m.decidingVoter(node); why != "" {
			return why, op
		}
	}
	reaches := func(node string) bool { q := m.Quorum(node); return q.HasVote() && q.Majority(q.Reaches) }
	if m.records.Faults && !slices.ContainsFunc(m.Nodes(), reaches) {
		return "no voter can reach a majority", replay.MachineView{}
	}
	if op := m.Newest(catalog.Meta, candidate); op.Known() && op.Failed() {
		return candidate + " cannot store its term and vote: " + quote(op.Reason()) + ByUser(m.View, op), op
	}
	// A voter may only refuse because it campaigns too. A request that gets no answer says more.
	for _, state := range []string{catalog.Failed, catalog.Rejected} {
		for election := range m.Recent(catalog.Election, "", electionsBack) {
			if why, op := m.missingVote(election, state); why != "" {
				return why, op
			}
		}
	}
	return candidate + " gets no majority within its ElectionTimeout", replay.MachineView{}
}

// decidingVoter says why a voter cannot answer, if a candidate has a majority with such voters and none without them.
// It goes by their state, so the answer does not depend on which request has failed last.
func (m stuckCheck) decidingVoter(candidate string) (why string, op replay.MachineView) {
	q := m.Quorum(candidate)
	isThere := func(voter string) bool {
		return q.Reaches(voter) || facts.AbsenceOf(m.View, candidate, voter) == facts.Misplaced
	}
	var silent []string
	for _, voter := range slices.Backward(m.Voters(candidate)) {
		if text, blocker := m.whySilent(candidate, voter); text != "" && voter != candidate && isThere(voter) {
			why, op, silent = text, blocker, append(silent, voter)
		}
	}
	answers := func(voter string) bool { return isThere(voter) && !slices.Contains(silent, voter) }
	if m.Node(candidate).Role != catalog.Candidate || !q.Majority(isThere) || q.Majority(answers) {
		return "", replay.MachineView{}
	}
	return why, op
}

// whySilent says what keeps a running voter from answering a candidate. It is empty if its state shows nothing.
func (m stuckCheck) whySilent(candidate, voter string) (string, replay.MachineView) {
	if detour, wrong := m.Detour(candidate, voter); wrong {
		return detour.String(), replay.MachineView{}
	}
	if op := m.blocker(voter); op.Known() && op.Born() <= m.due {
		return voter + " does not answer " + candidate + ": " + m.busyText(op), op
	}
	return "", replay.MachineView{}
}

// missingVote says why a request for the vote of a running node has ended in a state. It is empty if none has.
func (m stuckCheck) missingVote(election replay.MachineView, state string) (string, replay.MachineView) {
	for l := range election.EffectsBack {
		request := m.Of(l.Machine)
		if l.Role != catalog.Asks || request.StateName() != state {
			continue
		}
		candidate, voter, _ := request.Ends()
		switch why, op := m.whySilent(candidate, voter); {
		case !m.Node(voter).Up && !m.Unseen(voter):
		case facts.AbsenceOf(m.View, candidate, voter).IsCut(): // some voter reaches a majority without that link
		case state == catalog.Rejected:
			return voter + " refuses to vote for " + candidate + ": " + m.why(request), request
		case why != "":
			return why, op
		default:
			return voter + " does not answer " + candidate + ": " + m.why(request), request
		}
	}
	return "", replay.MachineView{}
}
