package facts_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
)

// inEachReading checks a write at the end of a run: as it ran, from a recording, and in windows with a new and a cached index.
func inEachReading(t *testing.T, run *replay.Timeline, write int, check func(*testing.T, replay.View, *replay.Machine)) {
	t.Helper()
	visit := func(way string, end replay.View) {
		t.Run(way, func(t *testing.T) {
			visits := 0
			err := window.VisitMachines(t.Context(), end, []cond.Ref{run.View().Exec(write).Ref()}, func(v replay.View, m *replay.Machine) {
				visits++
				check(t, v, m)
			})
			if err != nil || visits != 1 {
				t.Errorf("got %d visits: %v", visits, err)
			}
		})
	}

	path := windowtest.Save(t, run)
	visit("live", run.View())
	visit("recorded", timelinetest.Recorded(t, path).View())

	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, way := range []string{"first read", "second read"} {
		r, err := window.Open(path, window.Options{Size: 100})
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Read(t.Context()); err != nil {
			t.Fatal(err)
		}
		end, err := r.Run().End(t.Context())
		if err != nil || end.Timeline().FirstEvent() == 0 {
			t.Fatalf("got no later window: %v", err)
		}

		visit(way, end)
		r.Close()
	}
}

// Writes 1 and 2 have the same command, term and index.
const twins = `disk all nosync
run until leader ; advance 1s
write leader add c 1 wait ; advance 200ms
crash all power ; restart all ; run until leader ; advance 1s
write leader add c 1 wait ; advance 200ms
`

func TestTwinsHaveTheirOwnFates(t *testing.T) {
	for name, sequel := range map[string]string{
		"at once":        "",
		"after restarts": "disk all heal ; write leader set z 1 x80 wait ; crash all ; restart all ; advance 4s",
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Breaking(t, twins+sequel)
			end := run.View()
			if end.Outcome(end.Exec(1).Machine).Entry.Subject() != end.Outcome(end.Exec(2).Machine).Entry.Subject() {
				t.Fatal("the writes are no twins")
			}

			inEachReading(t, run, 1, func(t *testing.T, v replay.View, write *replay.Machine) {
				p, _ := facts.ProgressOf(v, v.Of(write))
				if p.Fate != replay.FateOverwritten || len(p.Weak.Forgotten) != 3 || v.CopyOn(p.Leader, p.Entry).Machine != p.Entry {
					t.Errorf("the lost write has %+v", p)
				}
			})
			inEachReading(t, run, 2, func(t *testing.T, v replay.View, write *replay.Machine) {
				if o := v.Outcome(write); o.Fate != replay.FateApplied || facts.FirstCopy(v, o.Entry) != o.Entry {
					t.Errorf("the later write has %+v", o)
				}
			})
		})
	}
}

// n1 wins with the votes of n2 and n3. n5 has that of n4, and its request to n3 is held. The long timeouts let its campaign
// last into a later window.
const splitVote = `cluster nodes=5 leader=n1 PreVoteDisabled=true HeartbeatTimeout=10s ElectionTimeout=10s rpc-timeout=10s retransmit=off
run until leader ; run until logs equal and idle
BEFORE
crash all ; restart all ; advance 10ms
hold vote-rpc n5>n3
cut n1 n2 | n5 ; hold vote-rpc n1>n4
timeout n1 ; timeout n5
run until leader n1 ; advance 50ms
`

func TestCachedVoteLeavesAnEntryUnsafe(t *testing.T) {
	const (
		noSync   = "disk n3 nosync ; "
		write    = "write n1 set x 1 wait ; "
		oldWrite = "cut n1 ; write n1 set x 1 ; advance 10ms ; crash n1 ; heal ; "
		powerCut = "cut n1 | n3 ; crash n3 power ; restart n3 ; "
		load     = "client rate=10 set=1 ; advance 4s" // fills the windows
	)
	for name, c := range map[string]struct {
		before, after string
		isSafe        bool
	}{
		"cached vote":                 {noSync, write, false},
		"forgotten vote":              {noSync, write + powerCut, false},
		"older entry":                 {noSync + oldWrite, "", false},
		"older entry, forgotten vote": {noSync + oldWrite, powerCut, false},

		"synced vote":     {"", noSync + write, true},
		"flushed vote":    {noSync, write + "disk n3 heal ; ", true},
		"denied request":  {noSync, write + "clear 1 ; ", true},
		"rival is down":   {noSync, write + "crash n5 ; ", true},
		"rival lacks one": {noSync + "cut n4 | n5 ; ", write, true},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Breaking(t, strings.Replace(splitVote, "BEFORE", c.before+"advance 1ms", 1)+c.after+load)
			inEachReading(t, run, 1, func(t *testing.T, v replay.View, write *replay.Machine) {
				p, _ := facts.ProgressOf(v, v.Of(write))
				holds := v.Holds(cond.Safe{Machine: write.Ref()})
				if p.Safe.Reached != c.isSafe || holds != c.isSafe {
					t.Errorf("the milestone is %t and the condition %t, want %t", p.Safe.Reached, holds, c.isSafe)
				}
			})
		})
	}
}

// Writes 1 and 2 are only on n1, as entries 3 and 4. n2 has won, and is about to store its own entry 3.
const deposed = `cluster leader=n1 PreVoteDisabled=true
run until leader ; run until logs equal and idle ; advance 1s
cut n1 ; write n1 set x 1 ; advance 10ms ; write n1 set y 1 ; advance 10ms
crash n3 ; restart n3 ; advance 10ms ; timeout n2 ; run until leader n2
`

func TestProspectFollowsTheRival(t *testing.T) {
	const unconfirmed = "run until last n3 = 3 ; freeze n2 fully ; advance 3s"
	for name, c := range map[string]struct {
		sequel string
		want   facts.EntryProspect
	}{
		"on one disk":  {"hold append n3 ; advance 3s", facts.MayTakeEffect},
		"on two disks": {unconfirmed, facts.CannotTakeEffect},
		"in a cache":   {"disk n3 nosync ; " + unconfirmed, facts.MayTakeEffect},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			run := scenariotest.Lines(t, deposed+c.sequel)
			for write := 1; write <= 2; write++ {
				inEachReading(t, run, write, func(t *testing.T, v replay.View, write *replay.Machine) {
					o := v.Outcome(write)
					if got := facts.ProspectOf(v, o.Entry); got != c.want || o.Fate != replay.FateUndecided {
						t.Errorf("got the prospect %d and the fate %s, want %d and undecided", got, o.Fate, c.want)
					}
				})
			}
		})
	}
}

func TestRestoreLeavesTheProspectOpen(t *testing.T) {
	const storedOnAll = "cluster leader=n1 snapshot-size=50MB disk-rate=100MB/s\n" +
		"run until leader ; write n1 set a 1 wait ; advance 200ms ; snapshot n2 wait ; " +
		"hold append-rpc n1>all answers ; write n1 set x 1 ; advance 20ms"
	for sequel, want := range map[string]facts.EntryProspect{"": facts.WillTakeEffect, " ; restore from=n2 ; advance 100ms": facts.MayTakeEffect} {
		v := scenariotest.Lines(t, storedOnAll+sequel).View()
		if got := facts.ProspectOf(v, v.Outcome(v.LastExec().Machine).Entry); got != want {
			t.Errorf("%q: got the prospect %d, want %d", sequel, got, want)
		}
	}
}
