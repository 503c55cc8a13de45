package main

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// watch asks a real node every millisecond whether it leads and where its log
// ends. Raft reports neither a shorter log nor the moment of a change.
type watch struct {
	node    *realNode
	appends int // how many writes its disk had before
	start   time.Time
	stop    chan struct{}
	done    sync.WaitGroup
	found   []change
	catchUp time.Duration
	stall   time.Duration // the longest time without a look
}

func newWatch(n *realNode) *watch {
	w := &watch{node: n, appends: len(n.disk.counted()), start: time.Now(), stop: make(chan struct{})}
	r := n.raft // of this life: the workload may restart the node
	w.done.Go(func() { w.run(r) })
	return w
}

func (w *watch) run(r *raft.Raft) {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	before := w.start
	led, last := r.State() == raft.Leader, r.LastIndex()
	for {
		select {
		case <-w.stop:
			return
		case <-tick.C:
		}
		leads, now, at := r.State() == raft.Leader, r.LastIndex(), time.Since(w.start)
		if led && !leads && r.State() != raft.Shutdown {
			w.found = append(w.found, change{What: stepsDown, At: at})
		}
		if now < last {
			w.found = append(w.found, change{falls, last, now, at})
		}
		led, last = leads, now
		w.stall, before = max(w.stall, time.Since(before)), time.Now()
	}
}

// follow measures how long the node needs to catch up with the leader, after a restart.
func (w *watch) follow(leader *raft.Raft, restart time.Time) {
	r := w.node.raft
	w.catchUp = never
	w.done.Go(func() {
		for r.LastIndex() < leader.CommitIndex() {
			select {
			case <-w.stop:
				return
			case <-time.After(time.Millisecond):
			}
		}
		w.catchUp = time.Since(restart)
	})
}

// end stops watching. After it, found, catchUp and stall may be read.
func (w *watch) end() {
	close(w.stop)
	w.done.Wait()
}
