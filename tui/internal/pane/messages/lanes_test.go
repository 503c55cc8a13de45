package messages

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// firstAnswers returns the voters that accepted a machine's requests of one kind, up to a majority, in the order of their answers.
func firstAnswers(v replay.View, m replay.MachineView, kind *sm.Kind) (nodes []string) {
	var requests []replay.MachineView
	for link := range m.EffectsBack {
		if r := v.Of(link.Machine); facts.IsKind(r, kind) && facts.IsIn(r, catalog.Done) {
			requests = append(requests, r)
		}
	}
	slices.SortFunc(requests, func(a, b replay.MachineView) int { return facts.LastMove(a) - facts.LastMove(b) })

	for _, r := range requests {
		if _, to, _ := r.Ends(); slices.Contains(v.Voters(m.Node()), to) {
			nodes = append(nodes, to)
		}
	}
	return nodes[:v.Quorum(m.Node()).Needs()-1]
}

// checkLanes checks that the last of some answers has a lane, and that no other follower takes the place of the rest.
func checkLanes(t *testing.T, v replay.View, answers []string) {
	t.Helper()
	for w, room := range map[int]int{50: 2, 60: 3, 80: 5} {
		var shown []string
		for _, l := range lanes(sceneAt(v), w, 0) {
			if slices.Contains(answers, l.node) {
				shown = append(shown, l.node)
			}
		}
		if len(shown) < min(len(answers), room-1) || !slices.Contains(shown, answers[len(answers)-1]) {
			t.Errorf("at %v, %d columns only have %v of the majority %v", v.Now(), w, shown, answers)
		}
	}
}

func TestLanesPreferTheMajority(t *testing.T) {
	writes := strings.Repeat("; advance 300ms; write leader set x 1 wait; advance 20ms", 3)
	for nodes := 5; nodes <= 9; nodes++ {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			tier.Slow(t)
			run := scenariotest.Lines(t, fmt.Sprintf("cluster nodes=%d seed=%[1]d leader=n2; run until leader", nodes)+writes+
				"; demote n1"+writes+"; crash n2; run until leader"+writes)
			end := run.View()

			for _, write := range end.ByKind(catalog.Exec) {
				v := run.AtTime(end.Of(write).Since() + 10e6) // the late answers have arrived too
				checkLanes(t, v, firstAnswers(v, v.Of(v.Outcome(write).Entry), catalog.AppendRPC))
			}

			election := end.Newest(catalog.Election, end.Leader())
			won := run.AtTime(election.Since())
			checkLanes(t, won, firstAnswers(won, won.Of(election.Machine), catalog.VoteRPC))

			checkEveryNodeIsInReach(t, end)
		})
	}
}

func checkEveryNodeIsInReach(t *testing.T, v replay.View) {
	scrolledTo := map[string]bool{}
	for i, node := range v.Roster() {
		s := sceneAt(v)
		for _, l := range lanes(s, 50, i) {
			scrolledTo[l.node] = true
		}

		s.Choose(pane.SelectNode(v, node))
		if !slices.ContainsFunc(lanes(s, 50, 0), func(l nodeLane) bool { return l.node == node }) {
			t.Errorf("%s is selected, but has no lane", node)
		}
	}
	if len(scrolledTo) != len(v.Roster()) {
		t.Errorf("scrolling only reaches %v", scrolledTo)
	}
}
