package probe_test

import (
	"runtime"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// busyNode has a probe, but neither a log nor data.
type busyNode struct {
	tracker *sm.Tracker
	buffer  *sm.Buffer
	log     raft.LogStore
	fsm     raft.BatchingFSM
	data    *noData
}

type noLog struct{ raft.LogStore }

func (noLog) StoreLogs([]*raft.Log) error   { return nil }
func (noLog) DeleteRange(_, _ uint64) error { return nil }

type noData struct {
	raft.FSM
	onApply func()
}

func (d *noData) ApplyBatch([]*raft.Log) []any {
	d.onApply()
	return nil
}

func newBusyNode() *busyNode {
	n := &busyNode{tracker: sm.NewTracker(sm.Options{Clock: &ticks{}}), data: &noData{onApply: func() {}}}
	n.buffer = n.tracker.Buffer("n1", 1)

	p := probe.New(probe.Options{Buffer: n.buffer, Node: "n1"})
	n.log = p.LogStore(noLog{})
	n.fsm = p.FSM(n.data).(raft.BatchingFSM)
	return n
}

// write stores and applies a range of entries. Without a flush, the probe cannot park any.
func (n *busyNode) write(first, last uint64, flush bool) {
	for index := first; index <= last; index++ {
		logs := entries(index, 1)
		n.log.StoreLogs(logs)
		n.fsm.ApplyBatch(logs)
		if flush {
			n.tracker.Flush()
		}
	}
}

func TestAppliedEntriesAreSmall(t *testing.T) {
	const warm, count, bytesMax = 2000, 8000, 90
	n := newBusyNode()
	n.write(1, warm, true)

	before := heaptest.Live()
	n.write(warm+1, warm+count, true)
	each := (heaptest.Live() - before) / count
	runtime.KeepAlive(n)

	t.Logf("an applied entry takes %d bytes", each)
	if each > bytesMax {
		t.Errorf("want at most %d", bytesMax)
	}
}

func TestParkedEntriesHaveTheSameEvents(t *testing.T) {
	tier.Slow(t)
	const last = 1200
	for name, act := range map[string]func(*busyNode){
		"compact":     func(n *busyNode) { n.log.DeleteRange(1, 50) },
		"remove":      func(n *busyNode) { n.log.DeleteRange(50, last) },
		"overwrite":   func(n *busyNode) { n.log.StoreLogs(entries(50, 2, 2)) },
		"apply again": func(n *busyNode) { n.fsm.ApplyBatch(entries(50, 1, 1)) },
		"crash": func(n *busyNode) {
			n.data.onApply = n.buffer.Abort
			n.fsm.ApplyBatch(entries(50, 1, 1))
		},
	} {
		digest := func(park bool) sm.Digest {
			n := newBusyNode()
			n.write(1, last, park)
			act(n)
			n.log.DeleteRange(1, last)
			n.tracker.Flush()
			return n.tracker.Digest()
		}
		if got, want := digest(true), digest(false); got != want {
			t.Errorf("%s: the digest is %s, but %s without parking", name, got, want)
		}
	}
}
