package join_test

import (
	"maps"
	"math"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/skewtest"
	"raftscope/internal/testing/tier"
)

// end names a Send or a Receive.
type end struct {
	life calls.Life
	op   calls.Op
}

// links returns the Send of each linked Receive, and the servers.
func links(t *testing.T, paths []string) (map[end]end, []join.Server) {
	t.Helper()
	run, err := join.Open(t.Context(), paths, join.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	all := map[end]end{}
	for s, err := range run.Steps(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		if c, ok := s.Call.(calls.Receive); ok && s.Sender.Stretch != nil {
			all[end{s.Stretch.Head.Life, c.Op}] = end{s.Sender.Stretch.Head.Life, s.Sender.Op}
		}
	}
	return all, run.Servers()
}

// Real servers write, idle, lose their leader, and write again. All have the same clock, until the test changes their files.
func TestRealServersWithWrongClocks(t *testing.T) {
	tier.Slow(t)
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(4, 50)
		c.Sleep(20 * time.Second)
		old := c.Leader()
		old.Kill()
		c.Write(4, 50)
		old.Start()
		c.Sleep(20 * time.Second)
		c.Write(4, 50)
	})
	want, _ := links(t, paths)
	ahead := map[string]time.Duration{"n2": 3 * time.Second, "n3": -5 * time.Hour}
	drift := map[string]float64{"n2": 100, "n3": -40}
	got, servers := links(t, []string{paths[0], skewtest.Skew(t, paths[1], ahead["n2"], drift["n2"]), skewtest.Skew(t, paths[2], ahead["n3"], drift["n3"])})
	if !maps.Equal(got, want) || len(got) < 1000 {
		t.Errorf("%d links with wrong clocks, and %d with right ones", len(got), len(want))
	}
	for _, s := range servers {
		// The clocks drift apart until the first message.
		off := (s.Ahead - ahead[s.Node] + ahead[s.ClockOf]).Abs()
		if s.ClockOf == "" || off > time.Millisecond || math.Abs(s.Drift-drift[s.Node]+drift[s.ClockOf]) > 20 || s.Margin > 2*time.Millisecond || s.Unlinked > 0 {
			t.Errorf("%+v", s)
		}
	}
}

// The new entries contradict the old ones. That is for the rules to report, so both must be in the run.
func TestServersThatLoseEntriesAreOneCluster(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(1, 10)
		c.Sleep(time.Second)
		for _, s := range c.Servers {
			s.Kill()
			s.LoseEntries(3)
		}
		for _, s := range c.Servers {
			s.Start()
		}
		c.Write(1, 5)
	})
	all, _ := links(t, paths)
	lives := map[calls.Life]bool{}
	for receive, send := range all {
		lives[receive.life], lives[send.life] = true, true
	}
	if len(lives) <= len(paths) {
		t.Errorf("only %d lives have links", len(lives))
	}
}
