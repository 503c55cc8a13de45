//go:build slow

package replay

import (
	"testing"

	"raftscope/internal/testing/persisttest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/persist"
	"raftscope/replay/rules"
)

func TestEveryFieldOfTheChecksPersists(t *testing.T) {
	tier.OneShard(t)
	watcher := rules.NewWatcher() // its package has the same test
	fields := func(s *invariantChecks, c *persist.Codec) {
		s.watcher = watcher
		s.persist(c)
	}
	persisttest.Complete(t, fields, persisttest.Options{Constants: []any{watcher}})
}
