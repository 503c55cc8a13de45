package probe

import (
	"raftscope/engine/internal/rawio"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Op is an operation on a node's disk.
type Op struct {
	Kind  string // append, truncate, compact, meta, snapshot or restore
	Part  string // a narrower name if there is one; for meta, the key, like last-vote-term
	Bytes int    // how much it writes or reads; zero for a removal
	Reads bool   // it only reads

	// Machine shows the operation. The device can add attributes.
	Machine *sm.Machine
	// Main means that raft's main goroutine waits for the operation.
	Main bool

	// Entries is how many entries a write has. First writes only the first n of them. Raft expects
	// all or nothing, but a device can use First to inject a fault.
	Entries int
	First   func(n int) error

	// Unreported records what the operation changed on the disk. A device calls it if the operation
	// is done, but the node is about to crash before raft learns that. It is nil if there is nothing
	// to show.
	Unreported func()

	// Barrier reports the states of the removal's barrier (catalog.DiskBarrier), except for its
	// release. It is nil if there is no barrier.
	Barrier func(state sm.State)
	// Passes means that later operations need not wait for the removal: a snapshot covers what it
	// removes.
	Passes bool
}

// Device runs a node's disk operations. It decides when each begins and how long it takes. When an
// operation begins, Do calls began with the time at which it will be done, or zero. Then it calls
// call and returns its error.
type Device interface {
	Do(op Op, began func(due sm.Time), call func() error) error
}

// BackgroundDevice is a Device on which raft need not wait for removals. A removal goes into a
// queue with a barrier (Op.Barrier), and later operations wait for it.
type BackgroundDevice interface {
	Device
	// Defer queues a removal and returns at once. When it is done, Defer calls ended with its error
	// before the next operation begins. If the node's life ends first, ended is not called.
	Defer(op Op, began func(due sm.Time), call func() error, ended func(error))
}

// background returns the probe's device if it works in the background, or nil.
func (p *Probe) background() BackgroundDevice {
	l, _ := p.opt.Device.(BackgroundDevice)
	return l
}

// sizedDevice is a Device on which a snapshot can count for more bytes than it has.
type sizedDevice interface{ SnapshotSize(real int64) int64 }

func snapshotSize(on sizedDevice, real int64) int64 {
	if on == nil {
		return real
	}
	return on.SnapshotSize(real)
}

// showBytes shows how many bytes something counts for, and how many of them are not real.
func showBytes(m *sm.Machine, bytes, modeled int64) {
	if m.Attr(catalog.AttrBytes, bytes); modeled != 0 {
		m.Attr(catalog.AttrModeled, modeled)
	}
}

// do runs an operation on the probe's device, and adds the real duration of call to the machine.
func (p *Probe) do(op Op, m *sm.Machine, running sm.State, call func() error) error {
	op.Machine = m
	if p.opt.Device == nil {
		m.Move(running)
		return timed(m, call)()
	}
	return p.opt.Device.Do(op, onBegin(m, running), timed(m, call))
}

// timed returns call with a measurement of its real duration.
func timed(m *sm.Machine, call func() error) func() error {
	return func() error {
		start := rawio.Now()
		err := call()
		m.Attr(catalog.AttrReal, rawio.Now()-start)
		return err
	}
}

// onBegin returns what a Device calls when the operation of a machine begins.
func onBegin(m *sm.Machine, running sm.State) func(due sm.Time) {
	return func(due sm.Time) { m.MoveDue(running, due) }
}
