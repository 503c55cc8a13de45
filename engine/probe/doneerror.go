package probe

import (
	"errors"

	"raftscope/sm/catalog"
)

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
