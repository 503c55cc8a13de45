package cli

import (
	"flag"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/traffic"
	"raftscope/internal/testing/tier"
)

var (
	blameFrom  = flag.Int("blame-from", 0, "the first seed of TestBlame")
	blameSeeds = flag.Int("blame-seeds", 14, "how many seeds TestBlame tries")
)

// suspect is a fault or a setting, with a pattern for the words that name it.
type suspect struct{ command, words string }

func slowDisk(node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay disk %s by=%dms", node, ms),
		strings.ReplaceAll(`@'s (slow )?(disk|write of|main goroutine, which \w+ writing)|@ is .* its disk`, "@", node)}
}

func slowFSM(node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay fsm %s by=%dms", node, ms), node + `'s (full )?(FSM|state machine)`}
}

func slowLink(leader, node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay message %s>%s by=%dms", leader, node, ms), `(network to|way to|way back from) ` + node}
}

// blameCase is a cluster under load with something that slows its writes down, and a fault that cannot.
type blameCase struct {
	scenario string
	harmful  []suspect
	harmless suspect
}

func newBlameCase(seed int) (c blameCase) {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	voters := 3 + r.IntN(3)
	var nodes []string
	for _, i := range r.Perm(voters) {
		nodes = append(nodes, fmt.Sprint("n", i+1))
	}
	leader, followers, nonvoter := nodes[0], nodes[1:], fmt.Sprint("n", voters+1)
	needed := followers[r.IntN(voters/2):] // the others are no majority
	delay := func() int { return 25 + r.IntN(50) }
	options, rate := fmt.Sprint("inflight=", []int{1, 2, 2, 8}[r.IntN(4)]), 30+r.IntN(40)
	harmless := []suspect{
		slowDisk(nonvoter, 3*delay()), slowLink(leader, nonvoter, 2*delay()), slowFSM(nonvoter, delay()),
		{"hold snapshot " + leader + "; snapshot " + leader, `(?i)snapshot`},
		{"hold compact " + nonvoter + "; snapshot " + nonvoter, `compact`},
	}
	minority := []suspect{slowDisk(followers[0], 3*delay()), slowLink(leader, followers[0], 2*delay()), slowFSM(followers[0], delay())}
	switch kind := seed % 7; kind {
	case 0:
		c.harmful, harmless = []suspect{slowDisk(leader, delay())}, append(harmless, minority...)
	case 1:
		c.harmful, harmless = []suspect{slowFSM(leader, delay()/2)}, append(harmless, minority...)
	case 2, 3, 4: // disks, links, or some of each
		for i, node := range needed {
			if kind == 2 || kind == 4 && i%2 == 0 {
				c.harmful = append(c.harmful, slowDisk(node, delay()))
			} else {
				c.harmful = append(c.harmful, slowLink(leader, node, delay()))
			}
		}
	case 5: // a slow follower matters because the others are down
		c.harmful = []suspect{slowDisk(followers[0], delay())}
		for _, node := range followers[voters/2:] {
			c.harmful[0].command += "; crash " + node
		}
	case 6:
		size := 1 + r.IntN(2)
		setting := fmt.Sprint("MaxAppendEntries=", size)
		options, rate = fmt.Sprint(setting, " net=20ms..30ms inflight=", 1+r.IntN(2)), size*(55+r.IntN(15))
		c.harmful = []suspect{{words: setting}}
	}
	c.harmless = harmless[r.IntN(len(harmless))]
	c.scenario = fmt.Sprintf("cluster seed=%d nodes=%d nonvoters=1 leader=%s TrailingLogs=2 disk-mode=%s %s\n", seed, voters+1, leader, []string{"sync", "pipelined"}[r.IntN(2)], options) +
		fmt.Sprintf("run until leader; write %s set a 1 x4 wait; advance 500ms\n%s\n", leader, c.harmless.command) +
		fmt.Sprintf("client rate=%d set=1; advance %dms\n", rate, 1+r.IntN(3)*700)
	for _, s := range c.harmful {
		c.scenario += s.command + "\n"
	}
	c.scenario += "advance 2500ms\n"
	return c
}

var (
	sentenceEnd = regexp.MustCompile(`\n|\. `)
	givesCause  = regexp.MustCompile(`(?i)\b(writes?|took|it|exec#\d+)\b.*(because|wait(s|ed)? .*for|spent)|of (that is|it was)|slowed down`)
	deniesCause = regexp.MustCompile(`not wait for|it writes`) // the latter is about a node
	blockTag    = regexp.MustCompile(`(?s)<(style|script).*?</(style|script)>|</(p|li|h\d|div|td|th|summary|text|title)>`)
	anyTag      = regexp.MustCompile(`<[^>]*>`)
)

// causesIn returns the sentences of a text that say what writes spent their time on. A list of the injected faults says nothing of that.
func causesIn(text string) (causes string) {
	for _, sentence := range sentenceEnd.Split(text, -1) {
		if givesCause.MatchString(sentence) && !deniesCause.MatchString(sentence) {
			causes += sentence + "\n"
		}
	}
	return causes
}

// viewsOf runs a scenario, and returns the text of each view.
func viewsOf(t *testing.T, scenario string) map[string]string {
	t.Chdir(t.TempDir())
	output := func(in string, args ...string) string {
		status, out, errs := call(t.Context(), in, args...)
		if status != 0 {
			t.Fatalf("%v: status %d: %s\n%s", args, status, errs, scenario)
		}
		return out
	}
	_, summary, _ := strings.Cut(output(scenario, "run", "--record", "a.rsc", "-"), "\n= ")
	r, err := readRecording(t.Context(), []string{"a.rsc"}, readFlags{}, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	findings := new(traffic.Window).At(r.view).Findings
	page := output("", "export", "a.rsc", "--to", "html", "-o", "-")
	return map[string]string{
		"cockpit": strings.Join(findings[:min(2, len(findings))], "\n"), // it has no room for more
		"run":     summary,
		"slow":    output("", "slow", "a.rsc"),
		"report":  output("", "report", "a.rsc"),
		"html":    html.UnescapeString(anyTag.ReplaceAllString(blockTag.ReplaceAllString(page, "\n"), "")),
	}
}

// TestBlame checks that every view names all that slows the writes down, and no fault that cannot matter. With -v, it prints the scores.
func TestBlame(t *testing.T) {
	needsEqualRuns(t)
	type score struct{ runs, right, incomplete, wrong int }
	scores := map[string]score{}
	for seed := *blameFrom; seed < *blameFrom+*blameSeeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SampleFew(t, seed)
			c := newBlameCase(seed)
			for view, text := range viewsOf(t, c.scenario) {
				causes, named, s := causesIn(text), 0, scores[view]
				for _, x := range c.harmful {
					if regexp.MustCompile(x.words).MatchString(causes) {
						named++
					}
				}
				switch s.runs++; {
				case regexp.MustCompile(c.harmless.words).MatchString(causes):
					s.wrong++
					t.Errorf("%s blames %q:\n%s", view, c.harmless.command, causes)
				case named < len(c.harmful):
					s.incomplete += min(named, 1)
					t.Errorf("%s names %d of %d causes:\n%s", view, named, len(c.harmful), causes)
				default:
					s.right++
				}
				scores[view] = s
			}
			t.Log(c.scenario)
		})
	}
	t.Logf("%+v", scores)
}

func TestViewsNameTheLimitFirst(t *testing.T) {
	tier.FullOnly(t)
	needsEqualRuns(t)
	views := viewsOf(t, "cluster MaxAppendEntries=1 net=20ms\nrun until leader; advance 1s; client rate=120 set=1; advance 3s\n")
	for _, view := range []string{"cockpit", "slow", "report", "run"} {
		causes := causesIn(views[view])
		if first, _, _ := strings.Cut(causes, "\n"); !strings.Contains(first, "MaxAppendEntries=1") || strings.Contains(causes, "network") {
			t.Errorf("%s:\n%s", view, causes)
		}
	}
}

// A crash gets no number, and a cleared rule keeps its own.
func TestViewsSayWhichRule(t *testing.T) {
	needsEqualRuns(t)
	views := viewsOf(t, "cluster leader=n2\nrun until leader; crash n1; hold fsm n3; clear 1; delay disk n2 by=90ms; write n2 set a 1 wait\n")
	for _, view := range []string{"slow", "report", "html"} {
		if !regexp.MustCompile(`(?i)rule 2: delay disk n2 by=90ms|by=90ms” at [^,]* \(rule 2\)`).MatchString(views[view]) {
			t.Errorf("%s:\n%s", view, views[view])
		}
	}
}
