package injected_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/injected"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestArmedRulesSaySo(t *testing.T) {
	const write = " ; write n1 set x 1 ; advance 50ms"
	for _, c := range []struct{ commands, want string }{
		{"hold truncate n2" + write, "n2: will hold truncation"},
		{"fail truncate n2" + write, "n2: truncation will fail"},
		{"crash truncate n2 after" + write, "n2: will crash at truncation"},
		{"delay truncate n2 by=1s" + write, "n2: will delay truncation"},
		{"delay append n2 by=1s", "n2: slow disk"},
		{"hold append n2", "n2: " + injected.DiskArmed},
		{"hold append n2" + write, "n2: disk held"},
		{"hold append all" + write, "n1: disk held, n2: will hold disk, n3: will hold disk"},
		{"fail append n2", "n2: disk write will fail"},
		{"fail append n2" + write, "n2: disk write fails"},
		{"hold vote-rpc n2>n1", "n2: will hold vote request to n1"},
		{"hold heartbeat n1>n2 ; advance 300ms", "n1: heartbeat to n2 held"},
	} {
		t.Run(c.commands, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+c.commands).View()

			var all []string
			for _, mark := range injected.Active(v).Marks(v.Roster()) {
				all = append(all, mark.Node+": "+mark.Words(sameName))
			}
			if got := strings.Join(all, ", "); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
