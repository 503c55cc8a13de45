package frames

import (
	"errors"
	"fmt"
	"slices"
	"sort"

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

// damageMax is how many damaged places a File lists. It only counts the rest.
const damageMax = 1000

// damageReport collects the damage of a file.
type damageReport struct {
	list []Damage // by offset
	more int      // number of places that are not in list
	lost uint64   // events
}

func (r *damageReport) add(d Damage) {
	r.lost += d.Lost
	if len(r.list) >= damageMax {
		r.more++
		return
	}
	at := sort.Search(len(r.list), func(i int) bool { return r.list[i].Offset > d.Offset })
	r.list = slices.Insert(r.list, at, d)
}

// missing reports lost events between two offsets. If there is already damage between them, that
// is the reason, and it gets the events.
func (r *damageReport) missing(first, count uint64, from, to int64) {
	for i := range r.list {
		if d := &r.list[i]; d.Offset >= from && d.Offset < to && d.Lost == 0 {
			d.First, d.Lost = first, count
			r.lost += count
			return
		}
	}
	r.add(Damage{Offset: to, What: "events are missing before this", Expected: "the next one", First: first, Lost: count})
}

// Damage returns the damage that was found so far, by offset, but at most 1000 places. It includes
// the tail. The slice belongs to the caller.
func (f *File) Damage() []Damage {
	all := slices.Clone(f.report.list)
	if f.tail != nil {
		all = append(all, *f.tail)
	}
	return all
}

// Tail returns what is wrong after the last complete frame, and whether anything is. While the file
// is written, this may still become a frame.
func (f *File) Tail() (Damage, bool) {
	if f.tail == nil {
		return Damage{}, false
	}
	return *f.tail, true
}

// Damaged returns the number of damaged places. Damage may list fewer.
func (f *File) Damaged() int {
	n := len(f.report.list) + f.report.more
	if f.tail != nil {
		n++
	}
	return n
}

// Lost returns the number of events that are known to be lost.
func (f *File) Lost() uint64 {
	tail, _ := f.Tail()
	return f.report.lost + tail.Lost
}
