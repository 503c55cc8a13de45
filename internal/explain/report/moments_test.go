package report

import (
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

func momentsOf(t *testing.T, v replay.View, m *replay.Machine) []replay.View {
	t.Helper()
	all, err := Moments(t.Context(), v, m)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// leadersAt names the newest leader of each moment, and says if it has only just won.
func leadersAt(moments []replay.View) (all []string) {
	for _, v := range moments {
		leader := v.NewestLeader()
		if leader != "" && v.Newest(catalog.Node, leader).Since() == v.Now() {
			leader = fmt.Sprint(leader, " wins ", v.Node(leader).Term)
		}
		all = append(all, leader)
	}
	return all
}

func TestMomentsHaveTheDecidingElection(t *testing.T) {
	for _, c := range []struct {
		scenario string
		want     []string
	}{
		{"truncation", []string{"", "n2 wins 3", "n2"}},
		{"figure8-overwritten", []string{"n5 wins 5", "n5", "n5"}}, // n1's term 4 has decided nothing
		{"torn-vote", []string{"n2", "n3 wins 4", "n3"}},
	} {
		t.Run(c.scenario, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Run(t, c.scenario).View()
			m, _ := pick(t, v)
			if got := leadersAt(momentsOf(t, v, m)); !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

// That also holds while a node that is cut off still has the entry.
func TestMomentsOfAnAcknowledgedWrite(t *testing.T) {
	eachLostWrite(t, func(t *testing.T, w scenariotest.LostWrite) {
		for _, text := range []string{w.Whole(), w.UntilElected() + "advance 1s"} {
			v := scenariotest.Breaking(t, text).View()
			write := paidOrder(v)
			term, index, _ := v.Outcome(write).Entry.Position()
			holders := func(then replay.View) []string {
				return slices.DeleteFunc(slices.Clone(then.Nodes()), func(node string) bool {
					has, _ := facts.TermAt(then, node, index)
					return has != term
				})
			}

			moments := momentsOf(t, v, write)
			if len(moments) != 3 {
				t.Fatalf("the leaders are %q", leadersAt(moments))
			}
			if got := holders(moments[0]); len(got) <= w.Nodes/2 {
				t.Errorf("at the ok, only %v have the entry", got)
			}
			winner := moments[1].NewestLeader()
			if got := leadersAt(moments)[1]; got == winner || slices.Contains(holders(moments[1]), winner) {
				t.Errorf("the second moment has %q, and %v have the entry", got, holders(moments[1]))
			}
		}
	})
}

func TestElectionLongBeforeTheWrite(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `cluster leader=n1 HeartbeatTimeout=20s ElectionTimeout=20s LeaderLeaseTimeout=20s
run until leader timeout=2m ; advance 200ms ; cut n1 ; crash n2 n3 ; timeouts n2 x0.05 ; restart n2 n3
run until leader n2 ; client rate=40 set=1 ; advance 4s
client stop ; write n1 set order paid ; advance 100ms ; heal ; run until logs equal timeout=1m
client rate=40 set=1 ; advance 3s`)
	write := paidOrder(run.View())
	want := leadersAt(momentsOf(t, run.View(), write))
	if len(want) < 2 || want[0] != "n2 wins 3" {
		t.Fatalf("the leaders are %q", want)
	}

	v, _, err := window.WithLifetime(t.Context(), windowtest.Roll(t, run, 3000, nil).Newest().View(), write.Ref())
	if err != nil {
		t.Fatal(err)
	}
	moments := momentsOf(t, v, v.Find(write.Ref()).Machine)
	if got := leadersAt(moments); !slices.Equal(got, want) {
		t.Fatalf("a long run has %q, want %q", got, want)
	}
	if won := moments[0]; !won.Timeline().IsLoaded(won.Events() - 1) {
		t.Error("the events of the election are not loaded")
	}
}
