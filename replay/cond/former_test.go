package cond_test

import (
	"strings"
	"testing"

	"raftscope/replay/cond"
)

func TestFormerStateName(t *testing.T) {
	today := cond.Scope{Kinds: []cond.Kind{{Name: "entry", States: []string{"created", "stored"}}, {Name: "append", States: []string{"DONE"}}}}
	own := cond.Scope{Kinds: append(today.Kinds[:2:2], cond.Kind{Name: "job", States: []string{"durable"}})}
	for _, tc := range []struct {
		scope      cond.Scope
		text, want string
	}{
		{today, "count entry durable >= 1", "count entry stored >= 1"},
		{today, "count entry n1 DURABLE = 0", "count entry n1 stored = 0"},
		{today, "entry@n1 durable", "entry@n1 stored"},
		{today, "order entry@n1 durable < entry@n2 durable", "order entry@n1 stored < entry@n2 stored"},
		{today, "state:durable and state:stored", "state:stored state:stored"},
		{today, "kind:entry and move:created>durable", "kind:entry move:created>stored"},
		{cond.Scope{}, "move:durable>", "move:stored>"},
		{own, "state:durable", "state:durable"},
		{own, "entry@n1 durable", "entry@n1 stored"},
		{today, "kind:append and state:durable", `1:23: got "durable", expected a state of append`},
		{today, "move:durable>xyz", `1:14: got "xyz"`},
	} {
		var got string
		if c, err := cond.Parse(1, tc.text, tc.scope); err != nil {
			got = err.Error()
		} else {
			got = c.String()
		}
		if !strings.HasPrefix(got, tc.want) {
			t.Errorf("%s: got %s, want %s", tc.text, got, tc.want)
		}
	}
}
