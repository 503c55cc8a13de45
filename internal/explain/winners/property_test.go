package winners_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/winners"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

var seeds = flag.Int("seeds", 21, "how many sets of logs TestRaftAgrees tries")

const lastTerm = 6

// randomLogs returns logs that match: in each term, one node appends, and copies a part of its log to some others.
func randomLogs(r *rand.Rand, nodes int) [][]uint64 {
	logs := slices.Repeat([][]uint64{{1, 1}}, nodes)
	for term := uint64(2); term <= lastTerm; term++ {
		leader := r.IntN(nodes)
		log := slices.Concat(logs[leader], slices.Repeat([]uint64{term}, r.IntN(4)))
		for range r.IntN(nodes) {
			logs[r.IntN(nodes)] = log[:max(2, len(log)-r.IntN(3))]
		}
		logs[leader] = log
	}
	return logs
}

// Each node in turn is the only one whose timer expires. Raft must elect exactly the listed ones, with the predicted effects.
func TestRaftAgrees(t *testing.T) {
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if seed >= 7 {
				tier.FullOnly(t)
			}
			tier.SlowIf(t, seed != 5) // its logs conflict

			r := rand.New(rand.NewPCG(uint64(seed), 1))
			nodes := 1 + seed%7
			nonvoters := r.IntN(1 + nodes/3)
			var logs []string
			for _, terms := range randomLogs(r, nodes) {
				snapshot := []string{"", "", "snapshot=2", "snapshot=1 from-index=2"}[r.IntN(4)]
				logs = append(logs, fmt.Sprintf("terms=%s term=%d %s", grammar.TermsText(terms), lastTerm, snapshot))
			}
			setup := forged(fmt.Sprintf("seed=%d voters=%d nonvoters=%d PreVoteDisabled=%t", seed+1, nodes-nonvoters, nonvoters, seed%2 == 0), logs...)
			t.Log(setup)

			o := winners.At(scenariotest.Lines(t, setup).View())
			if len(o.Candidates) != nodes || o.Safe < 2 {
				t.Fatal(answer(t, o.View))
			}
			for _, c := range o.Candidates {
				lines := setup
				for _, other := range o.Candidates {
					if other.Name != c.Name {
						lines += "timeouts " + other.Name + " x100\n"
					}
				}
				checkCampaign(t, o, c, scenariotest.Lines(t, lines+"start all ; advance 3s").View())
			}

			free := scenariotest.Lines(t, setup+"start all ; run until leader ; advance 1s").View()
			winner := slices.IndexFunc(o.Candidates, func(c winners.Candidate) bool { return c.Name == free.NewestLeader() })
			checkRemovals(t, o, o.Candidates[winner], free)
		})
	}
}

func checkCampaign(t *testing.T, o *winners.ElectionOutlook, c winners.Candidate, after replay.View) {
	if after.NewestLeader() != c.Name {
		if c.CanWin() {
			t.Errorf("%s is listed, and has not won", c.Name)
		}
		return
	}

	checkRemovals(t, o, c, after)
	for _, node := range after.Roster() {
		voted := node == c.Name || after.CountOn(catalog.Vote, node, catalog.Done) > 0
		if voted != slices.Contains(c.Voters, node) {
			t.Errorf("%s has the vote of %s: %t, but its voters are %v", c.Name, node, voted, c.Voters)
		}
	}
}

func checkRemovals(t *testing.T, o *winners.ElectionOutlook, winner winners.Candidate, after replay.View) {
	if !winner.CanWin() {
		t.Errorf("%s has won, and is not listed", winner.Name)
	}

	for _, node := range after.Roster() {
		var removed winners.RemovedSuffix
		if cut := after.Newest(catalog.Truncate, node); cut.Known() {
			removed.First, removed.Last, _ = cut.Range()
		}
		if want := winner.Removals[node]; removed != want {
			t.Errorf("under %s, %s has removed %v, want %v", winner.Name, node, removed, want)
		}
	}

	safe := o.KeptAt(o.Safe)[0]
	if !after.Entry(winner.Name, safe.Term, o.Safe).Known() {
		t.Errorf("%s has won without the safe entry %d", winner.Name, o.Safe)
	}
}

func TestWindowsGiveTheSameAnswer(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, `cluster nodes=5 leader=n1 TrailingLogs=3
		run until leader ; client rate=20 set=1 ; advance 1s ; crash n5 ; advance 1s ; snapshot n2 ; advance 500ms
		cut n1 n2 | n3 n4 n5 ; advance 8s ; restart n5 ; advance 4s ; crash leader ; advance 5s`)

	removals := 0
	windowtest.Roll(t, whole, 600, func(part window.Part) error {
		got := answer(t, part.View)
		if want := answer(t, whole.At(part.View.Events())); got != want {
			t.Errorf("after %d events:\n got %s\nwant %s", part.View.Events(), got, want)
		}
		removals += strings.Count(got, "removes entr")
		return nil
	})
	if removals == 0 {
		t.Error("no winner would have removed anything")
	}
}
