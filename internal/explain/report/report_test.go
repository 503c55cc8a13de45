package report

import (
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestPages compares whole pages with golden files.
func TestPages(t *testing.T) {
	exec := func(n int) func(replay.View) *replay.Machine {
		return func(v replay.View) *replay.Machine { return v.Exec(n).Machine }
	}
	for _, p := range []struct {
		name, scenario string
		root           func(replay.View) *replay.Machine // nil: Pick
	}{
		{"lost", "truncation", nil},
		{"slow", "slow-leader-disk", exec(2)},
		{"ok", "truncation", exec(5)},
		{"held", "hold-quorum", nil},
		{"applied", "leader-crash-after", nil},
		{"broken", "torn-vote", nil},
		{"committed", "leader-crash-committed", nil},
		{"removed", "figure8-overwritten", nil},
		{"election", "truncation", func(v replay.View) *replay.Machine { return v.Newest(catalog.Election, "n2").Machine }},
	} {
		t.Run(p.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Run(t, p.scenario).View()
			src := RunSource{File: "run.rsc", Picture: Picture{"run.png", "The picture"}, Commands: []string{"write leader set x 1"}, Versions: map[string]string{"github.com/hashicorp/raft": "v1"}}
			m, _ := pick(t, v)
			if p.root != nil {
				m = p.root(v)
			}
			golden.Same(t, "testdata/"+p.name+".md", Page(v, m, src))
		})
	}
}

// cutTitle returns the first line after the outcome of a page, and what follows it.
func cutTitle(page string) (title, rest string) {
	if strings.HasPrefix(page, "- ") {
		_, page, _ = strings.Cut(page, "\n\n")
	}
	title, rest, _ = strings.Cut(page, "\n")
	return title, rest
}

// TestEveryMachine: there is a page about every machine at any moment.
func TestEveryMachine(t *testing.T) {
	tier.Slow(t)
	tl := scenariotest.Run(t, "snapshot-errors")
	for i, m := range tl.View().Machines() {
		v := tl.At(m.BornEvent() + 1 + i*i%tl.Events())
		page := Page(v, m, RunSource{})
		if title, _ := cutTitle(page); !strings.HasPrefix(title, "## ") {
			t.Errorf("%s: %s", m.Name(), page)
		}
	}
}

// TestNoFuture: a page about a moment is the same as if the recording ended there.
func TestNoFuture(t *testing.T) {
	tier.Slow(t)
	tl := scenariotest.Run(t, "lost-write")
	past := replay.NewTimeline()
	if err := past.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	for i := range tl.Events() {
		if err := past.Append([]sm.Event{tl.Event(i)}); err != nil {
			t.Fatal(err)
		}
		write, same := tl.At(i+1).Exec(2), past.View().Exec(2)
		if !write.Known() || i%5 > 0 {
			continue
		}
		got, want := Page(tl.At(i+1), write.Machine, RunSource{}), Page(past.View(), same.Machine, RunSource{})
		if got != want {
			t.Fatalf("after %d events, the page is\n%s\nexpected\n%s", i+1, got, want)
		}
	}
}

// TestHostilePage: texts from a recording cannot change the page or reach out of it.
func TestHostilePage(t *testing.T) {
	const evil = "set <img src=x> @all\n## see http://evil.example | ![](a.png) ``` END"
	s := recordertest.New()
	exec := s.Born(catalog.Exec.Name(), "n|1 @all", 1, "", "1", evil)
	s.Wait(time.Millisecond)
	s.AttrText(exec, catalog.AttrTold, evil)
	s.Fail(exec, catalog.Failed, 1, evil)
	v := timelinetest.Of(t, s.Events).View()
	m, _ := pick(t, v)
	golden.Same(t, "testdata/hostile.md", Page(v, m, RunSource{
		File: "a`b @all.rsc", Picture: Picture{"a (1).png", evil}, Versions: map[string]string{evil: evil}, Commands: []string{"write n1 set x \"```\""},
	}))
}

func TestProse(t *testing.T) {
	for in, want := range map[string]string{
		`n3 asks n1 (exec#12): "why?"`:     "n3 asks n1 (`exec#12`): \"why?\"",
		"@user, me@example.com.":           "`@user`, `me@example.com`.",
		"www.example.com http://a.b/c?d=e": "`www.example.com` `http://a.b/c?d=e`",
		"GH-12 org/repo#3 :+1: $x$":        "`GH-12` `org/repo#3` `:+1`: `$x$`",
		"x=0123abc 0123abc":                "`x=0123abc` `0123abc`",
		"*a* _b_ ~~c~~ [d](e) `f` <g> &lt": `\*a\* \_b\_ \~\~c\~\~ \[d\](e) ` + "\\`f\\` " + `\<g> \&lt`,
		"a`@b":                             "`` a`@b ``",
		"a\x1b[2J\nb\u202e":                `a\[2J b`,
	} {
		if got := prose(in); got != want {
			t.Errorf("%q: got %s, want %s", in, got, want)
		}
	}
	if got := excerpt(strings.Repeat("a ", 1e6)); len(got) > 2*textMax {
		t.Errorf("a long text gives %d bytes", len(got))
	}
}

// TestPick: without writes, there is nothing to choose.
func TestPick(t *testing.T) {
	if m, why := pick(t, timelinetest.Of(t, nil).View()); m != nil || why != "" {
		t.Errorf("got %v, %q", m, why)
	}
}

// A recording ends with its last event, although the write may have waited for a long time after it.
func TestUnansweredWrite(t *testing.T) {
	v := scenariotest.Lines(t, "cluster\nrun until leader ; advance 200ms ; hold append all ; write leader set x 1 ; advance 1s").View()
	page := Page(v, v.Exec(1).Machine, RunSource{})
	if strings.Contains(page, "total") || !strings.Contains(page, "It may have waited much longer.") {
		t.Errorf("the page takes the time so far for the total:\n%s", page)
	}
}
