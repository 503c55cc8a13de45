package copies

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestCompactedCopyAwaitsNoRemoval(t *testing.T) {
	tier.Slow(t)
	const lost = "cluster leader=n1\nrun until leader ; advance 200ms ; cut n1 ; write n1 set x 1 ; advance 50ms ; crash all ; heal\n"
	for commands, want := range map[string]StatusDetail{
		"start n2 n3 ; run until leader ; advance 1s":                               Kept,
		"recover n1 n2 n3 ; start n2 n3 ; run until leader ; start n1 ; advance 1s": NoDetail,
	} {
		v := scenariotest.Breaking(t, lost+commands).View()
		table := tableOf(v, v.LastExec().Machine)
		if got := table.On("n1").Cells[Removed]; !table.IsLost || got.Detail != want {
			t.Errorf("%s: n1 has %q", commands, table.text("n1"))
		}
	}
}
