package cluster

import (
	"cmp"
	"runtime"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/engine/probe"
	"raftscope/internal/base/quantity"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// mode returns the disk for the cluster's disk-mode.
func (d *disk) mode() probe.Device {
	if d.queue.pipelined {
		return backgroundDisk{d}
	}
	return d
}

// backgroundDisk is a disk that works in the background: disk-mode=pipelined.
type backgroundDisk struct{ *disk }

// Defer implements probe.BackgroundDevice.
func (d backgroundDisk) Defer(op probe.Op, began func(due sm.Time), call func() error, ended func(error)) {
	at, o := d.enter(op)
	go func() {
		defer o.End()
		err := d.carry(at, o, op, began, call)
		ended(err)
		at.leave(err)
	}()
}

// disk simulates the disk of one life of a node. Operations wait in a queue, and each takes a
// random time. The real call comes last, so the store contains exactly what the events call
// stored. Faults take effect before that call.
//
// On the wall clock, only faults add time. A real call that has begun when the node crashes still
// completes, like a write that a killed process has passed to the kernel.
type disk struct {
	clock  *runClock
	faults *fault.Board
	node   string
	stream *fault.RandomStream
	time   fault.DurationRange
	dead   <-chan struct{}
	crash  func(reason string) // ends the node's life
	seed   func()              // called last before returning into raft
	host   func(error)         // reports that this computer's disk failed
	wall   bool                // the real call takes real time
	queue  diskQueue

	checkFiles func() // ends the run if the node's files have vanished; may be nil

	rate         quantity.Rate
	snapshotSize quantity.Size // zero: the real one
	readsFail    bool          // rules apply to the read of a snapshot that is sent

	isCached func(probe.Op) bool  // nil for a disk-queue, which always syncs
	measure  func(probe.Op) error // called after a successful real call; nil without file-size=on
}

// Do implements probe.Device. If the node dies first, the real call is never made, and Do ends the
// calling goroutine of raft.
func (d *disk) Do(op probe.Op, began func(due sm.Time), call func() error) error {
	defer d.seed()
	at, o := d.enter(op)
	defer o.End() // also if the goroutine ends
	err := d.carry(at, o, op, began, call)
	at.leave(err)
	return err
}

// SnapshotSize tells the probe how many bytes a snapshot counts for.
func (d *disk) SnapshotSize(real int64) int64 { return cmp.Or(int64(d.snapshotSize), real) }

// ReadsToSend tells the probe whether the read of a snapshot that is sent is an operation. Without a rate or a rule it takes no
// time, so that runs of earlier releases repeat.
func (d *disk) ReadsToSend() bool {
	read := fault.OpInfo{Class: fault.Disk, Kind: catalog.Restore.Name(), Node: d.node, Reads: true}
	return d.rate > 0 || d.readsFail && d.faults.HasRuleFor(read)
}

// enter adds an operation to the queue and registers it with the faults.
func (d *disk) enter(op probe.Op) (*queuePlace, *fault.Op) {
	at := d.queue.enter(op)
	o := d.faults.Begin(fault.OpInfo{Class: fault.Disk, Kind: op.Kind, Part: op.Part, Node: d.node, Reads: op.Reads, Entries: op.Entries})
	if op.Machine != nil {
		o.SetMachine(op.Machine, nil)
	}
	at.op = o
	return at, o
}

// carry runs an operation when its turn has come. If a fault ends it earlier, the operations behind
// it still wait for those before it.
func (d *disk) carry(at *queuePlace, o *fault.Op, op probe.Op, began func(due sm.Time), call func() error) error {
	if len(at.blockers) > 0 {
		showBarrier(op, catalog.DiskBarrierDraining)
	}
	for _, before := range at.blockers {
		if failsOrExits(o.Queue(before.done, d.dead)) {
			return d.failed(o, op, call)
		}
	}
	// Checked only now, so that operations that fail together fail in order.
	if err := at.inheritedErr(); err != nil {
		return err
	}
	if op.Passes {
		showBarrier(op, catalog.DiskBarrierReleased)
	} else {
		showBarrier(op, catalog.DiskBarrierBlocking)
	}
	return d.run(at, o, op, began, call)
}

// failsOrExits reports whether a wait has ended with a fault. If the life has ended, so does the goroutine.
func failsOrExits(outcome fault.Outcome) bool {
	if outcome == fault.Ended {
		runtime.Goexit()
	}
	return outcome == fault.Failed
}

func showBarrier(op probe.Op, state sm.State) {
	if op.Barrier != nil {
		op.Barrier(state)
	}
}

// run runs an operation whose turn has come, unless a fault ends it.
func (d *disk) run(at *queuePlace, o *fault.Op, op probe.Op, began func(due sm.Time), call func() error) error {
	if failsOrExits(o.Pass(d.dead)) {
		return d.failed(o, op, call)
	}
	at.begin()
	took := d.stream.Draw(d.time) + d.rate.Time(quantity.Size(op.Bytes))
	if d.isCached != nil && d.isCached(op) {
		took /= cacheSpeedup
	}
	took += o.Extra()
	if d.wall {
		began(0)
	} else {
		began(d.clock.at(time.Now().Add(took)))
	}
	if failsOrExits(o.Wait(took, d.dead)) {
		return d.failed(o, op, call)
	}
	return d.realCall(op, call)
}

// realCall makes the real call. If it fails, that is an error of this computer, unless the store
// refuses the call.
func (d *disk) realCall(op probe.Op, call func() error) error {
	d.exitIfDead()
	err := call()
	d.exitIfDead()
	if err == nil && d.measure != nil {
		err = d.measure(op)
	}
	switch {
	case err == nil:
	case !op.Reads && !isStoreError(err):
		d.host(err)
	case d.checkFiles != nil:
		d.checkFiles() // an app's store fails too if its directory is gone
	}
	return err
}

// exitIfDead ends the calling goroutine of raft if the life has ended. In virtual time, a wait notices that.
func (d *disk) exitIfDead() {
	if d.wall && isClosed(d.dead) {
		runtime.Goexit()
	}
}
