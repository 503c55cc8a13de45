//go:build slow

package facts_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestTheFirstOfManyInstallsRemovesAnEntry(t *testing.T) {
	tier.Slow(t)
	const install = "cut n1 ; write leader set y 2 x20 wait ; snapshot leader wait ; heal ; advance 3s\n"
	const lost = "cluster leader=n1 TrailingLogs=5\nrun until leader ; advance 200ms\ncut n1 ; write n1 set x 1 ; advance 3s\n"
	v := scenariotest.Lines(t, lost+strings.Repeat(install, 10)).View()

	restores := v.ByKindOn(catalog.Restore, "n1")
	removed := facts.AccountOf(v, v.Outcome(v.Exec(1).Machine).Entry).On("n1").Removed
	if first := v.Of(restores[0]).Since(); len(restores) < 10 || removed.At != first {
		t.Errorf("it is removed at %d, but the first of %d installs ends at %d", removed.At, len(restores), first)
	}
}
