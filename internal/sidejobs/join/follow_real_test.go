package join_test

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/servertest"
)

// While a write hangs on the leader's disk, the followers are idle. Unless they are asked, they only write once a second.
func TestFollowedCallComesSoon(t *testing.T) {
	servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		leader := c.Leader()
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		r, err := join.Open(ctx, nil, join.Options{Follow: true, Watch: []string{filepath.Dir(leader.Path())}})
		if err != nil {
			t.Error(err)
			return
		}

		stores := make(chan struct{}, 100)
		go func() {
			defer r.Close()
			for s := range r.Steps(ctx) {
				if _, ok := s.Call.(calls.Store); ok && s.Stretch.Node == leader.ID() {
					stores <- struct{}{}
				}
			}
		}()

		leader.SlowDisk(700 * time.Millisecond)
		for i := range 4 {
			c.Sleep(1300*time.Millisecond + time.Duration(i)*250*time.Millisecond)
			before := len(stores)
			wait := leader.Write(1, 1)
			c.Sleep(500 * time.Millisecond)
			if len(stores) == before {
				t.Errorf("write %d is not there after 0.5 s of virtual time", i)
			}
			wait()
		}
	})
}
