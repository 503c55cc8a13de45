//go:build slow

package export_test

import (
	"testing"

	"raftscope/internal/sidejobs/export"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// All copies of a write's entry are in the tree of that write, even if it shares its requests with other writes.
func TestAWriteIsOneTree(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"batching", "follower-batch", "truncation", "stress"} {
		timeline := scenariotest.Run(t, name)
		roots, copies := map[string]sm.ID{}, 0
		x := start(t, func(m *export.Machine) error {
			if m.Kind.Name() != catalog.Entry.Name() || timeline.View().Machine(m.ID).Text(catalog.AttrType) != "command" {
				return nil
			}
			root := timeline.View().Machine(m.Root).Kind().Name()
			if len(m.Causes) > 0 && m.Causes[0].Role == catalog.Becomes && root != catalog.Exec.Name() {
				t.Errorf("%s: the root of %s is a %s", name, m.Name(), root)
			}
			if len(m.Causes) == 0 || root != catalog.Exec.Name() {
				return nil // a restarted node has loaded it
			}
			if root, seen := roots[m.Subject]; seen && root != m.Root {
				t.Errorf("%s: the entry %s has the roots %d and %d", name, m.Subject, root, m.Root)
			} else if seen {
				copies++
			}
			roots[m.Subject] = m.Root
			return nil
		})
		for i := range timeline.View().Events() {
			must(t, x.Take([]sm.Event{timeline.Event(i)}))
		}
		must(t, x.End(export.Ending{}))
		if copies < 2 {
			t.Errorf("%s: only %d entries reached a follower", name, copies)
		}
	}
}
