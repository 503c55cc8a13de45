package tier

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// suite has a test for each way to use the gates. It returns the names of those that run.
func suite(t *testing.T) (ran []string) {
	run := func(name string, gates ...func(testing.TB)) bool {
		test := &spy{TB: t, name: name}
		for _, gate := range gates {
			if gate(test); test.skipped {
				return false
			}
		}
		return true
	}
	leaf := func(name string, gates ...func(testing.TB)) {
		if run(name, gates...) {
			ran = append(ran, name)
		}
	}
	cases := func(parent string) {
		for i := range 40 {
			leaf(fmt.Sprint(parent, "/seed-", i), func(t testing.TB) { Sample(t, i) })
			leaf(fmt.Sprint(parent, "/", i, "-few"), func(t testing.TB) { SampleFew(t, i) })
			leaf(fmt.Sprint(parent, "/both/", i), func(t testing.TB) { QuickIf(t, i < 4) }, func(t testing.TB) { SlowIf(t, i > 0) })
		}
	}

	for _, name := range []string{"A", "B", "C", "D", "E"} {
		leaf("TestSlow"+name, Slow)
		leaf("TestFullOnly"+name, FullOnly)
		leaf("TestOneShard"+name, OneShard)
	}
	cases("TestSweep")
	if run("TestSlowSweep", SlowSweep) {
		cases("TestSlowSweep")
	}
	if run("TestUndivided", Slow) {
		cases("TestUndivided")
	}
	return ran
}

func TestShardsAreTheFullTier(t *testing.T) {
	invoke(t, "full", "")
	want := slices.Sorted(slices.Values(suite(t)))

	for _, count := range []int{1, 2, 7, 12, 100} {
		var got []string
		for index := 1; index <= count; index++ {
			invoke(t, fmt.Sprint(index, "/", count), "")
			got = append(got, suite(t)...)
			if !Full() || Size(6) != 6 || !Has(1) {
				t.Errorf("shard %d/%d samples its loops", index, count)
			}
		}

		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%d shards run %d tests, expected each of the %d once", count, len(got), len(want))
		}
	}
}

func TestShardsAreEven(t *testing.T) {
	const count = 8
	undivided := map[int]bool{}
	for index := 1; index <= count; index++ {
		invoke(t, fmt.Sprint(index, "/", count), "")
		seeds := 0
		for _, name := range suite(t) {
			switch {
			case strings.HasPrefix(name, "TestSlowSweep/seed-"):
				seeds++
			case strings.HasPrefix(name, "TestUndivided/"):
				undivided[index] = true
			}
		}
		if seeds != 40/count {
			t.Errorf("shard %d has %d of 40 seeds", index, seeds)
		}
	}

	if len(undivided) != 1 {
		t.Errorf("the subtests behind one gate run in the shards %v", slices.Sorted(maps.Keys(undivided)))
	}
}

func TestBadShardsAreRefused(t *testing.T) {
	for _, text := range []string{"0/12", "13/12", "3/0", "3", "3/", "/12", "-1/12", "3/12x", "3/12/2", " 3/12"} {
		if s, ok := parseShard(text); ok {
			t.Errorf("%q is shard %s", text, s)
		}
	}
}

// resultVariable makes the subtests of TestOwnProcess run, and fail if it is "fail".
const resultVariable = "RAFTSCOPE_TEST_RESULT"

func TestOwnProcess(t *testing.T) {
	if result := os.Getenv(resultVariable); result != "" {
		t.Run("seed+1", func(t *testing.T) {
			if !OwnProcess(t) {
				return
			}
			t.Setenv("ANY", "a parallel test may not do this")
			t.Run("wanted", func(t *testing.T) {
				if t.Log("it ran"); result == "fail" {
					t.Fail()
				}
			})
			t.Run("other", func(t *testing.T) { t.Error("-run has not selected this") })
		})
		return
	}

	for _, result := range []string{"pass", "fail"} {
		child := exec.Command(os.Args[0], "-test.v", "-test.run=^TestOwnProcess$/seed/wanted")
		child.Env = append(os.Environ(), resultVariable+"="+result)
		out, err := child.CombinedOutput()
		if (err == nil) != (result == "pass") || !strings.Contains(string(out), "it ran") {
			t.Errorf("a subtest that should %s gives %v:\n%s", result, err, out)
		}
	}
}
