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
	stop    chan struct{}
	done    sync.WaitGroup
	found   []change
	stall   time.Duration // the longest time without a look
}

func newWatch(n *realNode) *watch {
	w := &watch{node: n, appends: len(n.disk.counted()), stop: make(chan struct{})}
	r := n.raft // of this life: the workload may restart the node
	w.done.Go(func() { w.run(r) })
	return w
}

func (w *watch) run(r *raft.Raft) {
	start, tick := time.Now(), time.NewTicker(time.Millisecond)
	defer tick.Stop()
	before := start
	led, last := r.State() == raft.Leader, r.LastIndex()
	for {
		select {
		case <-w.stop:
			return
		case <-tick.C:
		}
		leads, now, at := r.State() == raft.Leader, r.LastIndex(), time.Since(start)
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

// end stops watching. After it, found and stall may be read.
func (w *watch) end() {
	close(w.stop)
	w.done.Wait()
}
