package health_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

const (
	leads  = " leader=n1\nrun until leader; advance 200ms\n"
	loaded = leads + "client rate=20 set=1; advance 1s\n"
)

func TestKinds(t *testing.T) {
	for _, c := range []struct{ name, scenario, want string }{
		{"clients wait for the first election", "\nclient rate=20 set=1; advance 3s", "stall"},
		{"idle clients", loaded + "client stop; advance 20s; write n1 set a 1 wait", ""},
		{"wrong node", leads + "client rate=20 set=1 node=n2; advance 2s", "stall"},
		{"slow disks", " disk=300ms rpc-timeout=5s HeartbeatTimeout=5s ElectionTimeout=5s LeaderLeaseTimeout=5s" + leads + "advance 3s; write n1 set a 1 wait; write n1 set a 2 wait", ""},
		{"one burst", " MaxAppendEntries=2" + leads + "write n1 set a 1 x40 wait; advance 1s", ""},
		{"final shutdown", leads + "write n1 set a 1 wait; advance 1s; stop n1; stop n2; stop n3; advance 1s", ""},
		{"transfers", leads + "transfer n2 wait; advance 1s; transfer n3 wait; advance 1s; transfer n1 wait; advance 1s", "leader-change leader-change leader-change"},
		{"failover without clients", leads + "crash n1; advance 5s; restart n1; advance 12s", "leader-change down"},
		{"follower cut off", loaded + "cut n3 | n1 n2; advance 3s", "lag"},
		{"disk hangs", loaded + "hold append n1; advance 2s", "stall"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Lines(t, "cluster"+c.scenario).View()
			s := surveyOfView(t, v)
			table := s.Table(health.PeriodsMax)
			var kinds []string
			for _, x := range s.AllIncidents(&table) {
				kinds = append(kinds, string(x.Kind))
			}
			if got := strings.Join(kinds, " "); got != c.want {
				t.Errorf("got %q, want %q:\n%s", got, c.want, s.FullText())
			}
		})
	}
}

// The incidents depend only on the moment, and not on where a tracker has been before.
func TestAnyOrder(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, "cluster"+leads+"client rate=200 set=1 retry=on; advance 1s; crash n1; advance 4s; restart n1; delay append all by=700ms count=1; advance 2s")
	var moved health.IncidentTracker
	for _, ms := range []sm.Time{2000, 3300, 3400, 9000, 3350, 7000, 0, 5000, 4200, 9000} {
		v := run.AtTime(ms * 1e6)
		if got, want := linesOf(v, moved.At(v)), linesOf(v, new(health.IncidentTracker).At(v)); !slices.Equal(got, want) || ms > 3000 && len(got) == 0 {
			t.Errorf("at %d ms:\n got %q\nwant %q", ms, got, want)
		}
	}
}

func linesOf(v replay.View, all health.Incidents) (lines []string) {
	for _, x := range all {
		lines = append(lines, health.TextOf(v, x))
	}
	return lines
}

// A crash begins the time without a leader, but it does not explain its length.
func TestTriggerIsNoCause(t *testing.T) {
	const crash = `^the leader n1 crashed at [\d.]+ s`
	run := scenariotest.Lines(t, "cluster"+leads+"delay meta all by=400ms for=8s; crash n1 for=500ms; advance 12s")
	for at, want := range map[sm.Time]string{4e9: crash + "$", 13e9: crash + `, and n\d won an election at [\d.]+ s$`} {
		v := run.AtTime(at)
		if got := health.TextOf(v, new(health.IncidentTracker).At(v).Last(health.Failover)); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}

// The writes before and after the command wait for the same links.
func TestStallBeginsAtItsCommand(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, "cluster bandwidth=100Mbit rpc-timeout=10s"+leads+
		"write n1 set dump x size=15MB wait; client concurrency=12 set=1 size=15MB; advance 1m").View()
	s := surveyOfView(t, v)
	table := s.Table(health.PeriodsMax)

	all := s.AllIncidents(&table)
	if len(all) != 1 || all[0].Kind != health.Stall || all[0].To-all[0].From != 60e9 {
		t.Errorf("want one stall of a minute, got %+v in:\n%s", all, s.FullText())
	}
}
