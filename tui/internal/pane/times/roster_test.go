package times_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/times"
)

// troubled has a stall that ends with errors, a write with retries, and writes that still wait at the end.
const troubled = `cluster leader=n1
run until leader; client rate=20 set=1; advance 1s
hold append n1 count=1; advance 1s; fail append@n1; advance 100ms; write n1 set again 1 retry; advance 4s
hold append all; advance 400ms`

func drawn(p *times.Pane, s *pane.Scene, w, h int) string {
	g := grid.New(w, h)
	p.Draw(g.All(), s, true)
	return g.Plain()
}

// listed opens the period under the cursor, and returns its writes from the top down.
func listed(p *times.Pane, s *pane.Scene) (all []sm.ID) {
	p.Do(pane.Open, s)
	work(p, s)
	for {
		id := visited(p.Do(pane.Open, s))
		if id == 0 || slices.Contains(all, id) {
			return all
		}
		all = append(all, id)
		p.Do(pane.Down, s)
	}
}

// writesIn looks at every write of a whole run, and returns those of a period, the slowest first.
func writesIn(v replay.View, span latency.TimeSpan) (all []sm.ID) {
	took := map[sm.ID]sm.Time{}
	for _, exec := range v.ByKind(catalog.Exec) {
		call := facts.CallOf(v, exec)
		if call.Attempts[0].Machine == exec && exec.Born() < span.To && exec.Born()+call.Took >= span.From {
			all = append(all, exec.ID())
			took[exec.ID()] = call.Took
		}
	}
	slices.SortStableFunc(all, func(a, b sm.ID) int { return int(took[b] - took[a]) })
	return all
}

func TestEnterListsTheWritesOfAPeriod(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, troubled)
	long := windowtest.Roll(t, whole, 500, nil).Newest()
	if window.IsExactFrom(long.View(), whole.AtTime(4e9).Events()) {
		t.Fatal("the stall is loaded")
	}
	servers := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		for range 20 { // long enough for a period of their own, whenever the election ends
			c.Write(1, 1)
			c.Sleep(50 * time.Millisecond)
		}
		c.Leader().SlowApply(100 * time.Millisecond)
		c.Write(1, 10)
	})...)

	for name, run := range map[string][2]*replay.Timeline{"short": {whole, whole}, "long": {long, whole}, "servers": {servers, servers}} {
		var survey health.Survey
		if err := survey.Add(t.Context(), window.OnlyPart(run[1].View())); err != nil {
			t.Fatal(err)
		}
		table := survey.Table(health.PeriodsMax)
		if len(table.Periods) < 2 {
			t.Fatalf("%s: the table is\n%s", name, table.Text(2))
		}

		p, s := &times.Pane{}, scene(run[0].View())
		work(p, s)
		p.Do(pane.Top, s)
		for i, period := range table.Periods {
			if period.IsIdle() {
				continue
			}
			span := period.TimeSpan
			if i == len(table.Periods)-1 {
				span.To++
			}
			onPeriod := p.Bookmark()
			got, want := listed(p, s), writesIn(run[1].View(), span)
			if !slices.Equal(got, want) || len(got) < period.OK+period.Failed+period.Open {
				t.Errorf("%s: %s\n got %v\nwant %v", name, table.Sentence(&period), got, want)
			}
			if p.Return(onPeriod, s); p.IsOpen() || p.Copy(s) != table.Sentence(&period) {
				t.Errorf("%s: back from %v, the cursor is on %q", name, span, p.Copy(s))
			}
			p.Do(pane.Down, s)
		}
	}
}

func TestPeriodShowsErrorsAndWaits(t *testing.T) {
	tier.Slow(t)
	p, s := &times.Pane{}, scene(scenariotest.Lines(t, troubled).View())
	work(p, s)
	for _, c := range []struct{ row, list string }{
		{`›2\.415–3\.415 +0 +0 .* n1's disk 100 %`, `›set k\d+ c1-\d+ +✗ +2\.4\d\d s +\S.* 9\d\d\n`},
		{`›3\.415–\S+ +0 +\d\d .* no leader`, `✗ .* node is not the leader`},
		{`›7\.\d+–7\.915 +0 +0 `, `in flight: n\d's disk`},
	} {
		p.Do(pane.Top, s)
		for i := 0; i < 8 && !regexp.MustCompile(c.row).MatchString(drawn(p, s, 140, 80)); i++ {
			p.Do(pane.Down, s)
		}
		before, table := drawn(p, s, 140, 80), p.Bookmark()
		p.Do(pane.Open, s)
		work(p, s)
		if text := drawn(p, s, 140, 80); !regexp.MustCompile(c.list).MatchString(text) || !p.IsOpen() {
			t.Errorf("the row %s does not list %s:\n%s\n%s", c.row, c.list, before, text)
		}
		p.Return(table, s)
	}
}

func TestLongListSaysThatItIsBounded(t *testing.T) {
	tier.Slow(t)
	p, s := &times.Pane{}, scene(timelinetest.Large(t, 10_000).View())
	work(p, s)
	p.Do(pane.Open, s)
	work(p, s)
	text := drawn(p, s, 80, 14)
	found := regexp.MustCompile(`Of its ([\d,]+) writes, these are the (500 slowest|slowest \d+ that failed, and the\s+slowest\s+500)`).FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("got\n%s", text)
	}
	if n, _ := strconv.Atoi(strings.ReplaceAll(found[1], ",", "")); n <= 500 {
		t.Errorf("got\n%s", text)
	}
}

// The cursor can reach every row at every size, and a click on its row keeps it there.
func TestCursorIsAlwaysVisible(t *testing.T) {
	tier.Slow(t)
	s := scene(scenariotest.Lines(t, troubled).View())
	for _, size := range [][2]int{{60, 5}, {60, 7}, {80, 14}, {100, 18}, {200, 30}} {
		p := &times.Pane{}
		work(p, s)
		p.Do(pane.Top, s)
		for range 14 {
			text := drawn(p, s, size[0], size[1])
			above, _, _ := strings.Cut(text, "›")
			on := p.Copy(s)
			p.Click(3, strings.Count(above, "\n"), s)
			if strings.Count(text, "›") != 1 || p.Copy(s) != on {
				t.Fatalf("%v: the cursor is on %q, and after a click on %q:\n%s", size, on, p.Copy(s), text)
			}
			p.Do(pane.Down, s)
		}
	}
}
