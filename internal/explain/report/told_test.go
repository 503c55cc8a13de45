package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

var (
	fenced    = regexp.MustCompile("(?s)```.*?```")
	lineStart = regexp.MustCompile(`^(#+ |- |!\[)|\]\(.*\)$`)
	label     = regexp.MustCompile(`^(An invariant is broken|Cause|Raft cannot prevent that|[a-z-]+): `)
	longValue = regexp.MustCompile(`the-quick-brown-fox\S*…`) // the only one in the scenarios
)

// flawsOf returns the sentences of a page that are cut off or repeated. It shares no code with the page. A step of the course has
// its time, so that the same words at another time are another sentence.
func flawsOf(page string) (flaws []string) {
	for line := range strings.Lines(longValue.ReplaceAllString(page, "")) {
		if strings.Contains(line, "…") {
			flaws = append(flaws, "cut off: "+line)
		}
	}

	seen := map[string]bool{"": true}
	for line := range strings.SplitSeq(fenced.ReplaceAllString(page, ""), "\n") {
		if strings.HasPrefix(line, "|") || strings.HasPrefix(line, "- **") {
			continue
		}
		for sentence := range strings.SplitSeq(lineStart.ReplaceAllString(line, ""), ". ") {
			sentence = label.ReplaceAllString(strings.TrimSuffix(sentence, "."), "")
			if seen[sentence] && sentence != "" {
				flaws = append(flaws, "repeated: "+sentence)
			}
			seen[sentence] = true
		}
	}
	return flaws
}

func TestFlawsOf(t *testing.T) {
	const page = "- An invariant is broken: n1 voted twice. It is bad.\n\n## n1 led\n\nA majority keeps …\n\n- one-vote: n1 voted twice\n\n![n1 led](a.png)\n"
	want := []string{"cut off: A majority keeps …\n", "repeated: n1 voted twice", "repeated: n1 led"}
	if got := flawsOf(page); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// checkSentences checks the page about the worst problem, and those about the newest operations of some kinds.
func checkSentences(t *testing.T, v replay.View) {
	t.Helper()
	src := RunSource{File: "run.rsc", Picture: Picture{"run.png", "The picture"}}
	worst, _ := pick(t, v)
	for _, m := range []*replay.Machine{worst, v.LastExec().Machine, v.Newest(catalog.Truncate, "").Machine, v.Newest(catalog.Vote, "").Machine} {
		if m == nil {
			continue
		}
		page := Page(v, m, src)
		if flaws := flawsOf(page); len(flaws) > 0 {
			t.Errorf("%s: %q in\n%s", m.Name(), flaws, page)
		}
	}
}

func TestNoSentenceIsCutOrRepeated(t *testing.T) {
	// Each of these has a repetition of its own kind if the parts of a page ignore each other.
	for _, name := range []string{"forgotten-vote", "recover", "truncations", "stuck-removal", "hung-disk", "linearizable", "stale-read"} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			checkSentences(t, scenariotest.Run(t, name).View())
		})
	}

	for _, way := range []string{"power", "wipe"} {
		t.Run(way, func(t *testing.T) {
			tier.Slow(t)
			checkSentences(t, scenariotest.Breaking(t, "cluster\nrun until leader ; advance 200ms ; truncate acknowledged="+way+" ; advance 1s").View())
		})
	}
	eachLostWrite(t, func(t *testing.T, w scenariotest.LostWrite) {
		tier.Slow(t)
		checkSentences(t, scenariotest.Breaking(t, w.Whole()).View())
	})
}

func TestSentencesOfAllScenarios(t *testing.T) {
	tier.Slow(t)
	var names []string
	for _, topic := range scenario.Topics {
		names = append(names, topic.Scenarios...)
	}
	for i, name := range names {
		t.Run(name, func(t *testing.T) {
			tier.Sample(t, i)
			checkSentences(t, scenariotest.Run(t, name).View())
		})
	}
}

func TestFresh(t *testing.T) {
	said := toldSentences{nodes: []string{"n1"}}
	for _, c := range []struct{ text, want string }{
		{"At 1 s, n1 stepped down. 2 more step-downs followed.", "At 1 s, n1 stepped down. 2 more step-downs followed."},
		{"A read has failed. At 1 s, n1 stepped down. 3 more step-downs followed. n1's disk was full.", "A read has failed. n1's disk was full."},
		{"n1's disk was full", ""},
		{"n1 has crashed. n1 has crashed.", "n1 has crashed. n1 has crashed."},

		// The periods of keys and values end no sentence.
		{"set greeting Hello. failed.", "set greeting Hello. failed."},
		{"set greeting Hello. is lost.", "set greeting Hello. is lost."},
		{"set a. 1 failed.", "set a. 1 failed."},
		{"set a. 1 is lost.", "set a. 1 is lost."},
		{`set x "Hi \"you\". Bye" failed.`, `set x "Hi \"you\". Bye" failed.`},
		{`set x "Hi \"you\". Bye" is lost.`, `set x "Hi \"you\". Bye" is lost.`},
	} {
		if got := said.fresh(c.text); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}
