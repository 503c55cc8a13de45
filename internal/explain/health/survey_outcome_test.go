package health_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestOutcomeBeginsWithTheHarm(t *testing.T) {
	for i, c := range []struct{ name, commands, want string }{
		{"lost write", "write n1 set x 1 wait; cut n1 for=3s; write n1 set y 7; advance 5s",
			`^set y 7 failed with "leadership lost" and was lost, after "cut n1 .*"\. At .* n1 stepped down: its lease`},
		{"fault right after an error", "write n2 set x 1 wait; crash n3", `^set x 1 failed with .* and was never stored\.$`},
		{"healthy handful", "write n1 set x 1 wait; write n1 set y 2 wait", `^2 writes: all ok\. set x 1 and set y 2 took [^%]*$`},
		{"held write", "hold append n1 for=400ms; write n1 set x 1 wait", `^set x 1 took 4[01]\d ms, after "hold .*"\. It mostly waited for n1's disk\.$`},
		{"safe write", "cut n2 n3 > n1; write n1 set y 7; run until exec@1 FAILED", `set y 7 failed with .* can no longer be lost`},
		{"write at risk", "cut n1; write n1 set y 7 wait", `set y 7 failed with .* may still be applied`},
		{"leader without clients", "cut n1; advance 900ms", `^At .* n1 stepped down: its lease .* That came after "cut n1 `},
		{"flapping", "client rate=15 set=1 retry=on; advance 1s; drop heartbeat all>all for=9s; drop append-rpc all>all for=9s; advance 13s",
			`^No write succeeded for (9|1\d)\.\d+ s, .* after "drop heartbeat .*" and "drop append-rpc .* its lease .* \d+ more step-downs followed`},
		{"crash that ends before any timer fires", load + "crash n1 n3; advance 500ms; restart n3; advance 5s", `^No write succeeded for .* after the crash of n3 and the leader n1\.`},
		{"crashes", load + "crash n1 n3; advance 4s; restart n3; advance 5s", `^No write succeeded for .* after the crash of n3 and the leader n1\.`},
		{"repaired fault", load + "delay append n3 by=1ms; advance 1s; clear 1; advance 1s; crash n1; advance 5s", `s, after the crash of the leader n1\.`},
		{"stall that ends with the run", load + "client stop 1; hold append n1 for=800ms; write n1 set x 1 wait", `^No write succeeded for `},
		{"failed transfer", load + "drop timeout-now n1>n2; transfer n2; advance 3s", `"transfer n2"\. At .* n1's leadership transfer failed with`},
		{"recovery", load + "crash n2; advance 1s; crash n1 n3; recover n2; start n2; advance 4s; " +
			"expect violation leader-completeness; expect violation acknowledged-write; expect violation state-machine-safety", `^\d\d acknowledged writes were lost, after .*"recover n2"\.`},
		{"wipe while the last copy is down", load + "cut n3; advance 1s; crash n1 n2; forge n2 empty; start n2; heal; advance 5s; " +
			"expect violation leader-completeness; expect violation acknowledged-write; expect violation state-machine-safety",
			`^[345]\d acknowledged writes were lost, after "cut n3 .*"forge n2 `},
		{"wrong data before an edit", load + "corrupt apply n2 count=1; client stop 1; write n1 set z 1 wait; advance 1s; crash n3; forge n3 snapshots=none", `^n2's data has diverged[^"]*$`},
		{"restart", load + "restart n1; advance 5s", `^No write succeeded for .* after the shutdown of the leader n1\.`},
		{"one success in a stall", load + "delay fsm n1 by=1s count=2; advance 4s", `^Only 1 write succeeded in (1\.9|2\.0)\d s`},
		{"burst", load + "write n1 incr c x40; advance 2s", `, after "write n1 incr c x40"`},
		{"fewer members", load + "remove n2 wait; remove n3 wait; advance 3s", `^\d+ writes: `},
		{"worst of three", load + "delay disk n1 by=60ms for=1s; advance 3s; delay message n1>all by=150ms for=2s; advance 5s",
			`^Writes were slow from 5\.615 to 7\.\d+ s \(median 1\d\d ms\), after "delay message [^"]*"\.`},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, i > 3)
			tier.SlowAfterFirst(t)
			s := surveyOf(t, c.commands)
			if got := s.Outcome.Lines(1)[0]; !regexp.MustCompile(c.want).MatchString(got) {
				t.Errorf("want %s at the start of\n%s", c.want, s.FullText())
			}
		})
	}
}

func TestOrderWithinAnInstantDecidesThePeriod(t *testing.T) {
	for _, fault := range []string{"cut n1", "crash n1", "hold append n1"} {
		table := surveyOf(t, "write n1 set x 1 wait; "+fault+"; write n1 set y 2; advance 1500ms").Table(health.PeriodsMax)
		if first := table.Periods[0]; first.OK != 1 || periods.Join(table.Periods[1:]...).OK != 0 {
			t.Errorf("%s: want the success in the first row of\n%s", fault, table.Text(9))
		}
	}
}

func TestBehindLastsWhileTheLeaderStoresNothing(t *testing.T) {
	tier.Slow(t)
	table := surveyOf(t, "crash n3; "+load+"hold append n1; advance 2s").Table(health.PeriodsMax)
	if last := table.Periods[len(table.Periods)-1]; !last.Lags() || last.OK > 1 {
		t.Errorf("want n3 behind in the stall of\n%s", table.Text(9))
	}
}

// randomRun returns a run with some faults. An even seed steps a few writes, and an odd one has a client.
func randomRun(t *testing.T, seed int) *replay.Timeline {
	r := rand.New(rand.NewPCG(uint64(seed), 94))
	faults := []string{"cut %s", "crash %s", "hold append %s", "hold fsm %s", "delay disk %s by=80ms", "freeze %s", "fail append %s"}
	text := fmt.Sprintf("cluster seed=%d leader=n1\nrun until leader; advance 200ms\n", seed+1)
	if seed%2 == 1 {
		text += "client rate=15 set=1 retry=" + []string{"on", "off"}[r.IntN(2)] + "; advance 1s\n"
	}

	for i := range 3 {
		node := fmt.Sprint("n", 1+r.IntN(i+1))
		lasts := 300 + r.IntN(2500)
		text += fmt.Sprintf(faults[r.IntN(len(faults))]+" for=%dms\n", node, lasts)
		text += fmt.Sprintf("write %s set x %d; advance %dms\n", node, i, lasts+1+r.IntN(3000))
	}
	t.Log(text)
	return scenariotest.Lines(t, text)
}

func TestOutcomeOfRandomRuns(t *testing.T) {
	for seed := range 2 * tier.Size(16) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 0)
			run := randomRun(t, seed)
			s := surveyOfView(t, run.View())
			checkAgainstNaiveCount(t, run.View(), &s.Outcome)
			checkEveryWidth(t, s)

			var inParts health.Survey
			end := windowtest.Roll(t, run, 700, nil).Newest().View()
			if err := window.Scan(t.Context(), end, func(p window.Part) error { return inParts.Add(t.Context(), p) }); err != nil {
				t.Fatal(err)
			}
			got, _ := json.Marshal(inParts.Outcome.JSON())
			want, _ := json.Marshal(s.Outcome.JSON())
			if string(got) != string(want) {
				t.Errorf("in windows:\n%s\nwhole:\n%s", got, want)
			}
		})
	}
}

// checkAgainstNaiveCount compares an outcome with the answer to each attempt.
func checkAgainstNaiveCount(t *testing.T, v replay.View, o *outcome.Outcome) {
	t.Helper()
	var ok, failed []sm.Time
	calls := 0
	for _, exec := range v.ByKind(catalog.Exec) {
		attempt := v.Of(exec)
		if !v.RetryOf(exec).Known() {
			calls++
		}
		if told := attempt.Text(catalog.AttrTold); told == catalog.ToldOK {
			ok = append(ok, attempt.Since())
		} else if told != "" && attempt.Number(catalog.AttrRetry) == 0 {
			failed = append(failed, attempt.Since())
		}
	}
	if c := o.Counts; c.OK != len(ok) || c.Failed != len(failed) || c.All() != calls {
		t.Errorf("got %+v, want %d ok and %d failed of %d", c, len(ok), len(failed), calls)
	}

	between := func(all []sm.Time, from, to sm.Time) (n int) {
		for _, at := range all {
			if from <= at && at <= to {
				n++
			}
		}
		return n
	}
	for _, x := range o.Items {
		if x.Kind == outcome.Stall && between(ok, x.From+1, x.To-1) != x.Count {
			t.Errorf("%d writes succeeded, but: %s", between(ok, x.From+1, x.To-1), x.Text())
		}
		if x.Kind == outcome.Failed && len(x.Writes) == 0 && between(failed, x.From, x.To) != x.Count {
			t.Errorf("%d writes failed, but: %s", between(failed, x.From, x.To), x.Text())
		}
		if x.Kind.IsHarm() && !v.Timeline().At(x.Events).Find(x.Operation).Known() {
			t.Errorf("%v does not exist after %d events: %s", x.Operation, x.Events, x.Text())
		}
	}

	inItems := 0
	for _, x := range o.JSON().Items {
		if x.Kind == outcome.Failed {
			inItems += x.Count
		}
	}
	if inItems != len(failed) {
		t.Errorf("the items have %d of %d failed writes", inItems, len(failed))
	}
}

// checkEveryWidth checks that a text fits its screen, begins with the outcome, and hides no fault.
func checkEveryWidth(t *testing.T, s *health.Survey) {
	t.Helper()
	for _, width := range []int{80, 100, 200} {
		text := s.Text(health.ScreenOptions{Width: width})
		lines := strings.Split(text, "\n")
		for _, line := range lines {
			if utf8.RuneCountInString(line) > width || len(lines) > 24 {
				t.Fatalf("it does not fit into %dx24:\n%s", width, text)
			}
		}

		unwrapped := strings.Join(strings.Fields(text), " ")
		if !strings.HasPrefix(unwrapped, s.Outcome.Lines(1)[0]) {
			t.Errorf("at %d columns, it does not begin with the outcome:\n%s", width, text)
		}
		for _, e := range s.Outcome.Events {
			if e.IsFault() && !strings.Contains(unwrapped, e.String()) {
				t.Errorf("at %d columns, it hides %q:\n%s", width, e, text)
			}
		}
	}
}

func TestLostWritesCountAfterAllServersHaveStopped(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(1, 10)
		c.Sleep(time.Second)
		for _, s := range c.Servers {
			s.Stop()
			s.LoseEntries(2)
		}
		for _, s := range c.Servers {
			s.Start()
		}
		c.Write(1, 3)
		c.Sleep(time.Second)
		for _, s := range c.Servers {
			s.Stop()
		}
	})

	o := surveyOfView(t, servertest.Join(t, paths...).View()).Outcome
	if worst, _ := o.Worst(); worst.Kind != outcome.Lost || worst.Count != 2 {
		t.Errorf("got %q, want 2 lost writes first", o.Texts())
	}
}
