package health_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm"
)

const powerCut = "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 2s; disk all nosync; advance 1s; crash all power for=1s; advance 6s"

func TestTableKeepsTheLostWrites(t *testing.T) {
	tier.Slow(t)
	s := surveyOfView(t, scenariotest.Breaking(t, powerCut).View())
	lost, _ := s.Outcome.Worst(outcome.Lost)
	short, between := s.Fitted(4)

	if got := periods.Join(short.Periods...).LostLater; got == 0 || got != lost.Count || !strings.Contains(short.Text(between), "lost later") {
		t.Errorf("want %d lost writes in:\n%s", lost.Count, short.Text(between))
	}
}

func TestLiveViewCountsTheLostWrites(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Breaking(t, powerCut)

	var live health.TrafficWindow
	for at := sm.Time(0); at < run.View().Now(); at += 500e6 {
		v := run.AtTime(at)
		want, _ := surveyOfView(t, v).Outcome.Worst(outcome.Lost)
		if got := live.At(v).Lost; got != want.Count {
			t.Errorf("at %d ns: got %d lost writes, want %d", at, got, want.Count)
		}
	}

	want, _ := surveyOfView(t, run.View()).Outcome.Worst(outcome.Lost)
	for _, end := range []replay.View{run.View(), windowtest.Roll(t, run, 1000, nil).Newest().View()} {
		f := new(health.TrafficWindow).At(end)
		if !strings.HasPrefix(f.LossWords(), want.Harm()) || len(f.Wrong.Of(health.Violation)) > 0 {
			t.Errorf("got %q and %q, want %q first, and no violation", f.LossWords(), f.Wrong.Texts(), want.Harm())
		}
	}
}

func TestLiveViewNamesTheCauseOfAllLostWrites(t *testing.T) {
	tier.Slow(t)
	const cause = `^\d+ acknowledged writes were lost\. Raft cannot prevent that: n\d, n\d and n\d lost power at [\d.]+ s`
	for _, c := range []struct{ name, more, want string }{
		{"one power cut", "", cause + `, and had not synced entries \d+–\d+\. To be safe, sync before acknowledging\.$`},
		{"two", "; crash all power for=1s; advance 6s", cause + ` and n\d, n\d and n\d at [\d.]+ s, with unsynced writes\. To be safe, sync before acknowledging\.$`},
		{"and a restore", "; snapshot n1 wait; restore from=n1 wait; advance 1s", `^\d+ acknowledged writes were lost\.$`},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := new(health.TrafficWindow).At(scenariotest.Breaking(t, powerCut+c.more).View())
			if !regexp.MustCompile(c.want).MatchString(f.LossWords()) {
				t.Errorf("got  %s\nwant %s", f.LossWords(), c.want)
			}
		})
	}
}

func TestOutcomeSaysThatDataDiffers(t *testing.T) {
	const loss = "cluster leader=n1\nrun until leader; run until logs equal and idle; disk n2 nosync; cut n3; write n1 add a 1 x3 wait; " +
		"crash n2 power; heal; cut n1; restart n2; run until leader n2 or leader n3; heal; advance 2s; "
	for _, c := range []struct {
		name, commands string
		want           []string
	}{
		{"it has applied more than its log has", "set y 2 wait; advance 1s", []string{"n1"}},
		{"it is behind too", "write leader add y 1 x5 wait; advance 1s; hold fsm n1; set z 1 wait; advance 200ms", []string{"n1"}},
		{"it is only behind", "restart n1; advance 1s; set y 2 wait; advance 1s; hold fsm n1; set z 1 wait; advance 200ms", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, c.want == nil)
			tier.SlowAfterFirst(t)
			s := surveyOfView(t, scenariotest.Breaking(t, loss+c.commands).View())
			saysSo := strings.Contains(s.Outcome.Lead(), "The data on n1 differs from that on n")
			if !slices.Equal(s.Split.Nodes, c.want) || saysSo != (c.want != nil) {
				t.Errorf("got %v, want %v: %s", s.Split, c.want, s.Outcome.Lead())
			}
		})
	}
}

func TestKilledLeaderLimitsTheClaims(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(1, 3)
		c.Sleep(time.Second)
		leader := c.Leader()
		leader.Kill()
		c.Sleep(5 * time.Second)
		leader.Start()
		c.Sleep(15 * time.Second) // the new leader backs off
		for _, s := range c.Servers {
			s.Stop()
		}
	})

	text := surveyOfView(t, servertest.Join(t, paths...).View()).FullText()
	for _, want := range []string{"After ", "crashes after this moment", "At least 3 writes: 3 ok."} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in:\n%s", want, text)
		}
	}
}
