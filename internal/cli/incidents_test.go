package cli

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
)

// TestViewsAgreeOnIncidents checks that every summary of a run has the same words, with the same numbers.
func TestViewsAgreeOnIncidents(t *testing.T) {
	const leads = " leader=n1\nrun until leader; advance 200ms\n"
	for i, c := range []struct {
		name, scenario string
		want           []string // # is a number
	}{
		{
			"short lease", "cluster net=30ms..60ms HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=50ms" + leads + "client rate=10 set=1; advance 4s",
			[]string{"eaders keep stepping down, # times in # s", "its lease (LeaderLeaseTimeout=50ms) expired", "A round trip takes # ms, which is longer than the lease"},
		},
		{
			"short lease on five nodes", "cluster nodes=5 seed=7 net=70ms..90ms HeartbeatTimeout=400ms ElectionTimeout=400ms LeaderLeaseTimeout=100ms" + leads + "advance 8s",
			[]string{"stepping down, # times in # s", "LeaderLeaseTimeout=100ms", "A round trip takes # ms, which is longer than the lease"},
		},
		{
			"rolling restart", "cluster" + leads + "client rate=5 set=1; crash n2; advance 12s; restart n2; advance 1s; crash n3; advance 12s",
			[]string{"rites stopped for # s because of the backoff for n2"},
		},
		{
			"disk pauses", "cluster nodes=5 seed=3" + leads + "client rate=20 set=1; advance 1s; delay append n1 by=1500ms count=1; advance 3s",
			[]string{"rites stopped for 1.5 s because of n1's disk"},
		},
		{
			"retries", "cluster" + leads + "cut n2 n3 > n1; write n1 add a retry; advance 20ms; cut n1 | n2 n3; write n1 add b retry; advance 6s; heal; advance 2s",
			[]string{"2 writes were retried: 2 succeeded and 1 was applied more than once", "Their clients waited up to # s"},
		},
		{"leader crashes", "cluster seed=4" + leads + "client rate=20 set=1; advance 1s; crash n1; advance 5s", []string{"rites stopped for # s after n1 crashed"}},
		{
			"lease expires once", "cluster" + leads + "delay message n1>all answers by=900ms; write n1 set x 1 wait; clear all; advance 5s",
			[]string{"its lease (LeaderLeaseTimeout=500ms)"},
		},
		{
			"timeout in the buffer", "cluster BatchApplyCh=true" + leads + "delay append n1 by=3s count=1; write n1 set a 1; advance 9ms; write n1 set b 2 x4 timeout=1s; advance 4s",
			[]string{"outlasted their timeout, which no longer counts in the buffer of BatchApplyCh=true"},
		},
		{
			"full batch", "cluster MaxAppendEntries=2 net=10ms" + leads + "client rate=300 set=1; advance 2s",
			[]string{"very AppendEntries is full (MaxAppendEntries=2), which allows about # writes a second"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SampleFew(t, i)
			views := summariesOf(t, c.scenario)
			for _, want := range c.want {
				pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(want), "#", `[\d,.]+`))
				for name, text := range views {
					if got, other := pattern.FindString(text), pattern.FindString(views["slow"]); got == "" || got != other {
						t.Errorf("%s has %q, and slow has %q, want %q", name, got, other, want)
					}
				}
			}
		})
	}
}

// The live view only tells of a lag that lasts.
func TestViewsAgreeOnPastLag(t *testing.T) {
	views := summariesOf(t, "cluster leader=n1\nrun until leader; advance 200ms; crash n3; write n1 set a 1 x30 wait; advance 24s; restart n3; advance 12s")
	delete(views, "live view")
	for name, text := range views {
		if want := "n3 was up to 30 entries behind because of the leader's backoff"; !strings.Contains(text, want) {
			t.Errorf("%s lacks %q:\n%s", name, want, text)
		}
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
	_, findings, _ := strings.Cut(string(page), `<ul class="findings">`)
	findings, _, _ = strings.Cut(findings, "</ul>")
	views["HTML"] = html.UnescapeString(findings)
	views["live view"] = strings.Join(new(health.TrafficWindow).At(timelinetest.Recorded(t, "story.rsc").View()).Findings, " ")
	return views
}

func TestNoViewHidesWhatIsWrong(t *testing.T) {
	const start = "cluster leader=n1\nrun until leader; client rate=50 set=1; advance 1s; "
	for commands, want := range map[string]string{
		"corrupt apply n2; advance 200ms": "n2's data has diverged",
		"hold append n1; advance 2s":      "have had no answer",
	} {
		views := summariesOf(t, start+commands)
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
	t.Chdir(t.TempDir())
	answers(t, "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; cut n1 for=3s; advance 6s", "run --record a.rsc -", "")
	for _, part := range []string{"", " --from 3500ms", " --from 7s"} {
		s := slowOf(t, answers(t, "", "slow --json a.rsc"+part, ""))
		failed := s.Failed + s.Unknown
		want := fmt.Sprintf("%d of %d writes got an error", failed, s.OK+failed+s.Pending)
		if failed == 0 {
			want = fmt.Sprintf(" %d writes succeeded", s.OK+s.Pending)
		}
		_, page, _ := command(t, strings.Fields("export a.rsc --to html -o -"+part)...)
		if !strings.Contains(page, want) || strings.Contains(page, "Writes stopped") != (failed > 0) {
			t.Errorf("with %q, the page lacks %q, or differs about the outage", part, want)
		}
	}
}

func TestReportOnlyTellsItsOwnTime(t *testing.T) {
	t.Chdir(t.TempDir())
	answers(t, "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; crash n1; advance 5s", "run --record a.rsc -", "")
	answers(t, "", "report a.rsc", "Writes stopped")
	if page := answers(t, "", "report a.rsc exec@1", "at other times"); strings.Contains(page, "Writes stopped") {
		t.Error(page)
	}
}
