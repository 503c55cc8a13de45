package cli

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

const leadsAndRests = " leader=n1\nrun until leader; advance 200ms\n"

// troubledRuns are runs under load, each with a pattern for a line of its table. In that, # is a number.
var troubledRuns = []struct{ name, scenario, line string }{
	{"leader crashes", "cluster seed=4" + leadsAndRests + "client rate=20 set=1; advance 1s; crash n1; advance 5s", `#–# 0 # – 0.0 no leader; # got "node is down"`},
	{
		"rolling restart", "cluster" + leadsAndRests + "client rate=5 set=1; crash n2; advance 12s; restart n2; advance 1s; crash n3; advance 12s",
		"the offline node n3 or the backoff for n2 100 %",
	},
	{
		"disk pauses", "cluster nodes=5 seed=3" + leadsAndRests + "client rate=20 set=1; advance 1s; delay append n1 by=1500ms count=1; advance 3s",
		"#–# 0 0 – # n1's disk # %",
	},
	{"full batches", "cluster MaxAppendEntries=2 net=10ms" + leadsAndRests + "client rate=300 set=1; advance 2s", "full batches to n2 # %"},
	{
		"retries", "cluster" + leadsAndRests + "client rate=20 set=1 retry=on; advance 1s; crash n1; advance 8s",
		`no leader; # got "node is down"`,
	},
	{
		"backup", "cluster" + leadsAndRests + "client rate=20 set=1; advance 500ms; snapshot n1 wait; advance 1s; restore from=n1 wait; advance 500ms",
		"n1 restores a backup of entry #, which undoes # acknowledged writes",
	},
}

var periodRow = regexp.MustCompile(`(?m)^ *\d+\.\d{3}–\d+\.\d{3} .*`)

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// TestViewsShowTheSameRows checks that every summary of a run has the rows of slow, and that those with a headline have the same one.
func TestViewsShowTheSameRows(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	for i, c := range troubledRuns {
		t.Run(c.name, func(t *testing.T) {
			tier.SampleFew(t, i)
			views := summariesOf(t, c.scenario)
			headline := decode[struct{ Outcome struct{ Text string } }](t, views["slow --json"]).Outcome.Text
			delete(views, "slow --json") // it does not join periods to fit a screen
			_, slow, _ := command(t, "slow", "story.rsc")
			line := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(c.line), "#", `[\d,.]+`)).FindString(oneLine(slow))
			if line == "" {
				t.Fatalf("slow lacks %q:\n%s", c.line, slow)
			}

			for name, text := range views {
				for _, row := range append(periodRow.FindAllString(slow, -1), line) {
					if !strings.Contains(text, oneLine(row)) {
						t.Errorf("%s lacks %q:\n%s", name, oneLine(row), text)
					}
				}
			}

			if headline == "" || !strings.HasPrefix(oneLine(slow), headline) {
				t.Errorf("slow does not begin with %q:\n%s", headline, slow)
			}

			settings := answers(t, "", "run --with rpc-timeout=500ms --seeds 1 story.txt", "")
			rejoin := strings.NewReplacer(". That came after ", ", after ", ". That began after ", ", after ").Replace // a title ends there
			if !strings.Contains(rejoin(views["HTML"]), rejoin(headline)) {
				t.Errorf("the page lacks %q:\n%s", headline, views["HTML"])
			}
			if isSameRun := !strings.Contains(c.scenario, "seed="); isSameRun && !strings.Contains(settings, headline) {
				t.Errorf("the table of settings lacks %q:\n%s", headline, settings)
			}
		})
	}
}

// Only the outcome, crashes and lost writes may take more room.
func TestSlowFitsOneScreen(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	scenarios := []string{
		"cluster net=30ms..60ms HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=50ms" + leadsAndRests + "client rate=10 set=1; advance 4s",
		"cluster" + leadsAndRests + "client rate=10 set=1; " + strings.Repeat("advance 1s; cut n3 for=200ms; ", 12) +
			strings.Repeat("advance 1s; delay append n1 by=600ms count=1; advance 1s; crash n3 for=300ms; ", 2) + "advance 1s",
	}
	for _, c := range troubledRuns {
		scenarios = append(scenarios, c.scenario)
	}

	for i, scenario := range scenarios {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			tier.QuickIf(t, i < 2)
			t.Chdir(t.TempDir())
			answers(t, scenario, "run --record a.rsc -", "digest")
			if _, out, _ := command(t, "slow", "a.rsc"); strings.Count(out, "\n") > 24 || !periodRow.MatchString(out) {
				t.Errorf("got %d lines, want a table within 24:\n%s", strings.Count(out, "\n"), out)
			}
		})
	}
}

// The table only has the step-downs. JSON also says that they are a series.
func TestJSONHasFlapping(t *testing.T) {
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	answers(t, "cluster net=30ms..60ms HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=50ms"+leadsAndRests+"advance 4s", "run --record a.rsc -", "")
	answers(t, "", "slow a.rsc", "steps down: its lease (LeaderLeaseTimeout=50ms) expired")
	for _, want := range []string{`"kind": "flapping"`, "stepping down"} {
		answers(t, "", "slow --json a.rsc", want)
	}
}

// summariesOf runs a scenario, and returns what each view says about it.
func summariesOf(t *testing.T, scenario string) map[string]string {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("story.txt", []byte(scenario+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	views := map[string]string{"run": answers(t, "", "run --record story.rsc story.txt", "digest")}
	for _, name := range []string{"slow", "slow --json"} {
		views[name] = answers(t, "", name+" story.rsc", "")
	}
	views["report"] = answers(t, "", "report story.rsc election@1", "")
	answers(t, "", "export story.rsc --to html -o story.html", "")
	page, err := os.ReadFile("story.html")
	if err != nil {
		t.Fatal(err)
	}
	_, top, _ := strings.Cut(string(page), `<section id="summary">`)
	top, _, _ = strings.Cut(top, "</section>")
	views["HTML"] = oneLine(html.UnescapeString(anyTag.ReplaceAllString(top, " ")))
	return views
}

func TestNoViewHidesWhatIsWrong(t *testing.T) {
	tier.Slow(t)
	const start = "cluster leader=n1\nrun until leader; client rate=50 set=1; advance 1s; "
	for commands, want := range map[string]string{
		"corrupt apply n2; advance 200ms": "n2's data has diverged",
		"hold append n1; advance 2s":      "have had no response",
	} {
		views := summariesOf(t, start+commands)
		views["live view"] = liveText(t, "story.rsc")
		views["table"] = answers(t, "", "run --seeds 1 story.txt", "")
		views["check"] = answers(t, "", "check story.rsc", "")
		for name, text := range views {
			if !strings.Contains(text, want) || strings.Contains(text, "✓") || strings.Contains(text, "all ok") {
				t.Errorf("%s lacks %q, or gives an all-clear:\n%s", name, want, text)
			}
		}
	}
}

func TestViewsTellViolations(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	for _, line := range []string{"run torn-vote --record a.rsc", "slow a.rsc", "report a.rsc", "export a.rsc --to html -o -"} {
		answers(t, "", line, "see raftscope bug torn-vote")
	}
	answers(t, "", "slow --json a.rsc", `"rule": "leader-completeness"`)
	answers(t, "", "run --seeds 1 torn-vote", "Broke an invariant: leader-completeness")
	if info := answers(t, "", "info a.rsc", "bad moves"); strings.Contains(info, "violations") {
		t.Errorf("info does not check the rules, but says: %s", info)
	}
}

func TestPageCountsLikeSlow(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	answers(t, "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; cut n1 for=3s; advance 6s", "run --record a.rsc -", "")
	for _, part := range []string{"", " --from 3500ms", " --from 7s", " --from 2500ms --to 3200ms"} {
		_, page, _ := command(t, strings.Fields("export a.rsc --to html -o -"+part)...)
		page = oneLine(html.UnescapeString(anyTag.ReplaceAllString(page, " ")))

		_, slow, _ := command(t, strings.Fields("slow a.rsc"+part)...)
		want := periodRow.FindAllString(slow, -1)
		if len(want) == 0 {
			t.Fatalf("with %q, slow has no row:\n%s", part, slow)
		}
		s := slowOf(t, answers(t, "", "slow --json a.rsc"+part, ""))
		if failed := s.Failed + s.Unknown; failed > 0 {
			totals := fmt.Sprintf("%d writes: %d ok, %d failed", s.OK+failed+s.Pending, s.OK, failed)
			want = append(want, strings.Replace(totals, " 0 ok,", "", 1))
		}

		for _, text := range want {
			if !strings.Contains(page, oneLine(text)) {
				t.Errorf("with %q, the page lacks %q", part, oneLine(text))
			}
		}
	}
}

func TestReportOnlyTellsItsOwnTime(t *testing.T) {
	tier.Slow(t)
	const outage = `got "node is down"`
	t.Chdir(t.TempDir())
	answers(t, "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; crash n1; advance 5s", "run --record a.rsc -", "")
	answers(t, "", "report a.rsc", outage)
	if page := answers(t, "", "report a.rsc exec@1", "No write succeeded for"); strings.Contains(page, outage) {
		t.Error(page)
	}
}
