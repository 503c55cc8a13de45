package tier

import (
	"flag"
	"strconv"
	"strings"
	"testing"
	"time"
)

// invoke pretends that the tests were started with a value of the variable and with arguments.
func invoke(t *testing.T, value, args string) {
	t.Setenv(variable, value)
	actual := flag.CommandLine
	t.Cleanup(func() { flag.CommandLine = actual })
	flag.CommandLine = flag.NewFlagSet("", flag.ContinueOnError)
	flag.String("test.run", "", "")
	flag.Duration("test.timeout", 0, "")
	flag.Bool("update", false, "")
	if err := flag.CommandLine.Parse(strings.Fields(args)); err != nil {
		t.Fatal(err)
	}
}

// spy is a test that only notes that it was skipped.
type spy struct {
	testing.TB
	name    string
	skipped bool
}

func (s *spy) Name() string         { return s.name }
func (s *spy) Skipf(string, ...any) { s.skipped = true }

func TestWhatRuns(t *testing.T) {
	for _, c := range []struct {
		name, value, args string
		cases             string
		rounds            int
		skipsSlow         bool
	}{
		{"default", "", "", "04", 2, true},
		{"variable", "full", "", "012345", 6, false},
		{"own flag", "", "-update", "012345", 6, false},
		{"named test", "", "-test.run=TestA", "04", 2, false},
		{"named subtests", "", "-test.run=TestA/case", "012345", 2, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			invoke(t, c.value, c.args)
			cases := ""
			for i := range 6 {
				sub := &spy{TB: t, name: "TestA/case"}
				if Sample(sub, i); !sub.skipped {
					cases += strconv.Itoa(i)
				}
			}
			if cases != c.cases || Size(6) != c.rounds {
				t.Errorf("cases %s and %d rounds run, expected %s and %d", cases, Size(6), c.cases, c.rounds)
			}
			slow := &spy{TB: t, name: "TestA"}
			if FullOnly(slow); slow.skipped != c.skipsSlow {
				t.Errorf("a slow test is skipped: %v", slow.skipped)
			}
		})
	}
}

func TestSampleFew(t *testing.T) {
	for value, want := range map[string]int{"": 3, "full": 33} {
		invoke(t, value, "")
		ran := 0
		for i := range 33 {
			sub := &spy{TB: t, name: "TestA/case"}
			if SampleFew(sub, i); !sub.skipped {
				ran++
			}
		}
		if ran != want {
			t.Errorf("with %q, %d cases run, expected %d", value, ran, want)
		}
	}
}

func TestTypoIsRefused(t *testing.T) {
	invoke(t, "ful", "")
	defer func() {
		if got := recover(); got != `RAFTSCOPE_TESTS: got "ful", expected full, a shard like 3/12, or nothing` {
			t.Errorf("got %v", got)
		}
	}()
	Full()
}

func TestPatienceFollowsTheTimeout(t *testing.T) {
	for timeout, want := range map[string]time.Duration{"10m": 5 * time.Minute, "2h": time.Hour, "0": 24 * time.Hour} {
		invoke(t, "", "-test.timeout="+timeout)
		if got := Patience(); got != want {
			t.Errorf("-timeout %s: got %v, expected %v", timeout, got, want)
		}
	}
}

func TestOnlyTheQuickTierSkipsSlowTests(t *testing.T) {
	actual := buildTags
	defer func() { buildTags = actual }()

	for name, c := range map[string]struct {
		tags, value, args string
		skips             bool
		rounds            int
	}{
		"default":     {skips: true, rounds: 2},
		"another tag": {tags: "slower", skips: true, rounds: 2},
		"named test":  {args: "-test.run=TestA", rounds: 2},
		"tag":         {tags: "netgo slow", rounds: 6},
		"variable":    {value: "full", rounds: 6},
		"own flag":    {args: "-update", rounds: 6},
	} {
		t.Run(name, func(t *testing.T) {
			invoke(t, c.value, c.args)
			buildTags = strings.Fields(c.tags)

			test := &spy{TB: t, name: "TestA"}
			SlowIf(test, false)
			if test.skipped {
				t.Error("a quick case is skipped")
			}

			Slow(test)
			if test.skipped != c.skips || Rounds(6) != c.rounds {
				t.Errorf("skipped: %t, with %d rounds; expected %t and %d", test.skipped, Rounds(6), c.skips, c.rounds)
			}
		})
	}
}
