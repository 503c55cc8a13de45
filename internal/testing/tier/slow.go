package tier

import (
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
)

// slowTag is the build tag that selects the slow tier.
const slowTag = "slow"

// buildTags are those of the test binary. A constant behind the tag would make Go compile every test once for each tier.
var buildTags = readBuildTags()

func readBuildTags() []string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return nil
	}

	for _, setting := range info.Settings {
		if setting.Key == "-tags" {
			return strings.Split(setting.Value, ",")
		}
	}
	return nil
}

// Quick reports whether only the quick tier runs.
func Quick() bool { return !Full() && !slices.Contains(buildTags, slowTag) }

// Slow skips a test or subtest in the quick tier, unless -run selects it.
func Slow(t testing.TB) {
	t.Helper()
	SlowIf(t, true)
}

// SlowIf is Slow for some cases of a sweep.
func SlowIf(t testing.TB, slow bool) {
	t.Helper()
	if slow {
		SlowSweep(t)
	}
	OneShard(t)
}

// SlowSweep is Slow for a test whose subtests call Sample or a variant of it. Each shard then runs some of them.
func SlowSweep(t testing.TB) {
	t.Helper()
	if Quick() && !isSelected(t.Name()) {
		t.Skipf("it runs with -tags %s, or if -run names it", slowTag)
	}
}

// Rounds returns how many of a loop's n rounds run. The quick tier runs one in four, rounded up, and the others run all.
func Rounds(n int) int {
	if Quick() {
		return (n + stride - 1) / stride
	}
	return n
}

// sampled has the names of the sweeps that have run a case.
var sampled sync.Map

// SlowAfterFirst keeps only the first case of a sweep in the quick tier. Call it in each subtest, before t.Parallel.
func SlowAfterFirst(t testing.TB) {
	t.Helper()
	sweep, _, _ := strings.Cut(t.Name(), "/")
	if first, _ := sampled.LoadOrStore(sweep, t.Name()); first != t.Name() {
		SlowSweep(t)
	}
}
