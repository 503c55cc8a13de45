package probe

import (
	"errors"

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

// DoneError is the error of a disk operation that failed although it was done, completely or in
// part. Raft treats it as not done. The probe shows what is on the disk.
type DoneError struct {
	Err   error // what raft gets
	Wrote int   // for a write of entries: how many of them are on the disk
}

func (e *DoneError) Error() string { return e.Err.Error() }

func (e *DoneError) Unwrap() error { return e.Err }

// wroteOf returns how many entries of a write are on the disk.
func wroteOf(err error, entries int) int {
	var done *DoneError
	switch {
	case err == nil:
		return entries
	case errors.As(err, &done):
		return min(done.Wrote, entries)
	}
	return 0
}

// isDone reports whether an operation was done, even if it returned an error.
func isDone(err error) bool {
	return err == nil || errors.As(err, new(*DoneError))
}

// onDisk records which entries of a write are on the disk, even if raft got an error. p.mu is held.
func (p *Probe) onDisk(w *appendCall, err error) {
	wrote := wroteOf(err, len(w.entries))
	if err != nil && wrote > 0 {
		w.machine.Attr(catalog.AttrWrote, int64(wrote))
	}
	for i, e := range w.entries {
		p.storedConfig(e, w, err)
		if i >= wrote {
			e.machine.Fail(catalog.EntryFailed, 0, err.Error())
			continue
		}
		p.store(e)
		if e.apply != nil && err == nil {
			e.apply.machine.Move(catalog.ApplyReplicating)
		}
	}
}

// store records that an entry is on the disk. p.mu is held.
func (p *Probe) store(e *entry) {
	if old := p.entries.get(e.index); old != nil {
		old.machine.Move(catalog.EntryOverwritten)
	}
	p.keep(e)
	e.machine.Move(catalog.EntryStored)
}
