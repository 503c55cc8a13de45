package frames

import (
	"errors"
	"fmt"

	"raftscope/recorder/wire"
)

var (
	// ErrNotRecording: this is not a recording.
	ErrNotRecording = wire.ErrNotRecording
	// ErrVersion: the recording, or one of its frames, needs another version of raftscope.
	ErrVersion = wire.ErrVersion
	// ErrShrunk: the file became shorter, because somebody cut or overwrote it.
	ErrShrunk = errors.New("the recording became shorter while raftscope read it")
	// ErrReplaced: the file was removed or replaced, or now has another recording. Everything
	// read before that is fine.
	ErrReplaced = errors.New("the recording was replaced while raftscope read it")
	// ErrDamaged: the recording has wrong bytes, or ends too early. Every such error is a *Damage.
	ErrDamaged = errors.New("recording damaged")
)

// Damage is one damaged place in a recording or a stream.
type Damage struct {
	Offset   int64  // in bytes from the start
	What     string // what is there
	Expected string // what should be there
	First    uint64 // number of the first lost event, or 0 if it is unknown
	Lost     uint64 // number of events that are known to be lost
	Cut      bool   // it ends inside a frame: the writer crashed, or still writes
}

// Error returns everything in one line.
func (d *Damage) Error() string {
	s := fmt.Sprintf("%v at byte %d: %s, expected %s", ErrDamaged, d.Offset, d.What, d.Expected)
	if d.Cut {
		s = fmt.Sprintf("recording ends too early, at byte %d: %s", d.Offset, d.What)
	}
	if d.Lost > 0 {
		s += fmt.Sprintf(" (%d events missing)", d.Lost)
	}
	return s
}

// Unwrap returns ErrDamaged.
func (d *Damage) Unwrap() error { return ErrDamaged }

// damage turns a *wire.Bad into a *Damage. base is the offset of the parsed bytes. Other errors
// stay as they are.
func damage(err error, base int64) error {
	var bad *wire.Bad
	if !errors.As(err, &bad) {
		return err
	}
	return &Damage{Offset: base + int64(bad.Offset), What: bad.What, Expected: bad.Want}
}
