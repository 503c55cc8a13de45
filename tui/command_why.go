package tui

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/voters"
	"raftscope/internal/explain/winners"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/place"
	"raftscope/tui/internal/prompt"
)

// whyCommand opens what answers a question.
func whyCommand(m *Model, q prompt.WhyQuestion) {
	v := m.scene.View
	node := nodeIn(q.Words, &m.scene)
	hasElections := v.Records().Raft

	switch {
	case q.Topic == prompt.Winners:
		m.explainWinners(node)
	case m.display.derived():
		m.back() // the findings are the explanation of server logs
	case q.Topic == prompt.Slowness:
		m.showView(viewTime)
	case q.Topic == prompt.Failure:
		m.explainFailure(node)
	case q.Topic != prompt.OnScreen && hasElections:
		m.explainElection(q.Topic, node)
	case node != "":
		m.explain(pane.SelectNode(v, node))
	case m.display.page() == pageVoters:
		m.display.focusOn(regionSubject)
		m.message.say("each voter's row has its reason. To see more about a voter, press i")
	case voters.CanShow(v, v.Machine(m.scene.Subject)):
		m.openVoters(m.scene.Subject)
	case facts.IsLeaderless(v):
		m.explainElection(prompt.Elections, "")
	default:
		m.explainSelection()
	}
}

// nodeIn returns the first node that some words name, or "".
func nodeIn(words []string, s *pane.Scene) string {
	nodes := s.View.Roster()
	for _, word := range words {
		if i := slices.IndexFunc(nodes, func(node string) bool { return word == node || word == s.Alias.Of(node) }); i >= 0 {
			return nodes[i]
		}
	}
	return ""
}

// explain selects something, and moves the cursor into its explanation.
func (m *Model) explain(a pane.Select) {
	m.scene.Choose(a)
	m.display.inspectSelection()
}

func (m *Model) explainSelection() {
	m.display.selectCursor()
	if m.scene.Selection() == (pane.Select{}) {
		m.message.say("nothing is selected. Try: why slow, why leader or why failed")
		return
	}
	m.display.inspectSelection()
}

// explainElection opens the election that a question means. node is empty if that names none.
func (m *Model) explainElection(topic prompt.WhyTopic, node string) {
	v := m.scene.View
	isAboutNow := node == "" && topic != prompt.WonElection && facts.IsLeaderless(v)
	switch election := electionFor(v, topic, node); {
	case isAboutNow:
		m.openVoters(0)
	case election.Known():
		m.openVoters(election.ID())
	case topic == prompt.LostElection && node != "" && facts.IsLeaderless(v): // as in "why can't n2 win"
		m.explainWinners(node)
	case v.Timeline().Joined() || m.currentBranch().Whole().Long():
		m.message.say("the events up to here show no such election. E goes back to earlier ones, and e to later ones")
	default:
		m.message.say("there has been no such election so far")
	}
}

// explainWinners shows who can win the next election. node is empty if the question names none.
func (m *Model) explainWinners(node string) {
	d := &m.display
	view, hasLogs := d.panes.views[viewLogs].(*logs.View)
	switch outlook := winners.At(m.scene.View); {
	case d.files.view != nil: // the files have their own answer
		m.showView(viewLogs)
	case !hasLogs || !outlook.IsKnown():
		m.message.say(outlook.Headline().Text)
	case d.presents && m.slides().HasFigure(): // that has the place of the logs
		printCommand(m, grammar.Print{What: grammar.PrintWinners}, m.scene.View, nothing)
	default:
		m.showView(viewLogs)
		d.placeFigure(m.walkState())
		if a, ok := view.AskWhoCanWin(&m.scene, node).(pane.Select); ok {
			m.scene.Choose(a)
		}
	}
}

// electionFor returns the newest election of a node, or of any, that fits a topic. It may be the zero view.
func electionFor(v replay.View, topic prompt.WhyTopic, node string) replay.MachineView {
	leader := v.NewestLeader()
	isAboutLeader := leader != "" && (node == "" || node == leader) // then an open question means the election that it won
	wantsWinner := topic == prompt.WonElection || topic != prompt.LostElection && isAboutLeader
	for election := range v.Recent(catalog.Election, node, searchedMax) {
		isWon := election.StateName() == catalog.Won
		if isWon == wantsWinner || topic != prompt.LostElection && !wantsWinner {
			return election
		}
	}
	return replay.MachineView{}
}

// searchedMax is among how many of the newest machines of a kind why looks.
const searchedMax = 10_000

// openVoters shows the table of an election. For 0, it shows the voters of a cluster without a leader.
func (m *Model) openVoters(election sm.ID) {
	to := m.display.currentPlace().Opening(election, place.Page(noPage))
	if v := m.scene.View; election == 0 {
		to.Wish = place.ViewRequest{Page: place.Page(pageVoters), Since: v.Events()}
		to.Cursor.Selected.Machine = idOf(voters.Campaign(v))
	}
	m.goTo(to)
}

// explainFailure explains what is selected if that has failed, or else the newest call that has. node is empty for that of any node.
func (m *Model) explainFailure(node string) {
	v := m.scene.View
	if n := v.Node(node); node != "" && n.Life > 0 && !n.Up {
		m.explain(pane.SelectNode(v, node))
		return
	}

	selected, subject := m.scene.Machine(), v.Machine(m.scene.Subject)
	switch failed := newestFailedCall(v, node); {
	case node == "" && selected.Known() && selected.Failed():
		m.display.inspectSelection()
	case node == "" && subject.Known() && subject.Failed():
		m.explain(pane.Select{Machine: subject.ID()})
	case failed.Known():
		m.openSubject(failed.ID())
		m.explain(pane.Select{Machine: failed.ID()})
	case facts.IsLeaderless(v):
		m.explainElection(prompt.Elections, "")
	default:
		m.message.say("none of the recent calls has failed")
	}
}

// newestFailedCall returns the call to a node, or to any, that began last among those that have failed. It may be the zero view.
func newestFailedCall(v replay.View, node string) (newest replay.MachineView) {
	for _, kind := range catalog.UserRequestKinds() {
		for call := range v.Recent(kind, node, searchedMax) {
			if !call.Failed() {
				continue
			}
			if !newest.Known() || call.BornEvent() > newest.BornEvent() {
				newest = call
			}
			break
		}
	}
	return newest
}
