// Package tier selects how much the tests try. Each tier includes the one before it:
//
//   - The quick tier is the default. It skips slow tests, and costly sweeps run one case or a few.
//   - The slow tier, with -tags slow, adds the tests that call [Slow], and the files with that build tag. CI runs it.
//   - The full tier, with RAFTSCOPE_TESTS=full as well, runs every case.
//
// A shard, like RAFTSCOPE_TESTS=3/12, is a part of the full tier: see shard.go.
// See docs/dev/testing.md.
package tier

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"testing"
)

const variable = "RAFTSCOPE_TESTS"

// stride is how many cases of a sweep there are for each one that runs by default.
const stride = 4

// Full reports whether a test that runs tries all its cases, as it does in a shard too. Any flag that the tests declare themselves
// implies it: -update must write all files, and -runs 100 must make 100 runs.
//
// Call it inside a test. The cache of go test only notices the variables that are read there.
func Full() bool { return value() != "" || hasOwnFlag() }

// value returns the value of RAFTSCOPE_TESTS. It panics on an unknown one, so that a typo cannot turn checks off.
func value() string {
	text := os.Getenv(variable)
	if _, isShard := parseShard(text); text != "" && text != "full" && !isShard {
		panic(fmt.Sprintf("%s: got %q, expected full, a shard like 3/12, or nothing", variable, text))
	}
	return text
}

func hasOwnFlag() (found bool) {
	flag.Visit(func(f *flag.Flag) { found = found || isOwn(f) })
	return found
}

// isOwn reports whether the tests declare a flag, and not package testing.
func isOwn(f *flag.Flag) bool { return !strings.HasPrefix(f.Name, "test.") }

// Size returns how many of a loop's n rounds run. It rounds up.
func Size(n int) int {
	if Full() {
		return n
	}
	return (n + stride - 1) / stride
}

// Has reports whether case i of a sweep runs. Case 0 always does. In a subtest, use Sample.
func Has(i int) bool { return Full() || i%stride == 0 }

// Sample skips the subtest for case i of a sweep, unless the tier has it or -run selects it.
func Sample(t testing.TB, i int) {
	t.Helper()
	QuickIf(t, Has(i))
}

// SampleFew is Sample for a costly sweep. By default, it runs one case in 16.
func SampleFew(t testing.TB, i int) {
	t.Helper()
	QuickIf(t, i%(stride*stride) == 0)
}

// QuickIf keeps a chosen subtest in the quick tier. For the others, it is FullOnly.
func QuickIf(t testing.TB, chosen bool) {
	t.Helper()
	if !chosen && !Full() && !isSelected(t.Name()) {
		t.Skipf("it runs with %s=full, or if -run names it", variable)
	}
	OneShard(t)
}

// FullOnly skips a test or subtest, unless everything runs or -run selects it.
func FullOnly(t testing.TB) {
	t.Helper()
	QuickIf(t, false)
}

// isSelected reports whether -run has a pattern for the level of a running test. Package testing has already matched it.
func isSelected(name string) bool {
	pattern := flag.Lookup("test.run").Value.String()
	if isSubtest := strings.Contains(name, "/"); isSubtest {
		return strings.Contains(pattern, "/")
	}
	return pattern != ""
}

// RelaxGC makes garbage collections rare, unless GOGC is set. Tests that build many short-lived timelines spend much of
// their time in them. Call it in TestMain, after engine.MaybeDebuggee.
func RelaxGC() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
}
