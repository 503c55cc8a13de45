package cluster

import (
	"encoding/binary"
	"iter"

	"raftscope/replay/window"
	"raftscope/sm"
)

// pageBytes is how much of an outline stays in memory.
const pageBytes = 1 << 20

// instantIndex lists the borders between the instants of waiting events, in about four bytes each. Reading it is a hundred times
// faster than decoding the events. The zero value is ready.
type instantIndex struct {
	pages []instantIndexPage
	disk  window.Spool
	size  int64 // on disk
}

// instantIndexPage has the differences between successive borders. The first one follows the zero border.
type instantIndexPage struct {
	last   window.InstantBorder
	data   []byte // nil once it is on disk
	offset int64
	size   int
}

func (o *instantIndex) add(b window.InstantBorder) {
	if len(o.pages) == 0 {
		o.pages = make([]instantIndexPage, 1)
	}
	page := &o.pages[len(o.pages)-1]

	events := uint64(b.Events-page.last.Events) << 1
	if b.Unsure {
		events |= 1
	}
	page.data = binary.AppendUvarint(page.data, events)
	page.data = binary.AppendUvarint(page.data, uint64(b.At-page.last.At))
	page.last = b

	if len(page.data) >= pageBytes {
		o.store(page)
		o.pages = append(o.pages, instantIndexPage{})
	}
}

// store moves a page to the disk. If that is full, the page stays.
func (o *instantIndex) store(page *instantIndexPage) {
	size, err := o.disk.WriteAt(page.data, o.size)
	if err == nil {
		*page = instantIndexPage{last: page.last, offset: o.size, size: size}
		o.size += int64(size)
	}
}

// from returns the borders from a position on. They end early if the disk fails.
func (o *instantIndex) from(position int) iter.Seq[window.InstantBorder] {
	return func(yield func(window.InstantBorder) bool) {
		for _, page := range o.pages {
			if page.last.Events < position {
				continue
			}
			data, err := o.read(page)
			if err != nil {
				return
			}

			for b := (window.InstantBorder{}); len(data) > 0; {
				events, n := binary.Uvarint(data)
				passed, m := binary.Uvarint(data[n:])
				data = data[n+m:]
				b = window.InstantBorder{Events: b.Events + int(events>>1), At: b.At + sm.Time(passed), Unsure: events&1 == 1}
				if b.Events >= position && !yield(b) {
					return
				}
			}
		}
	}
}

func (o *instantIndex) read(page instantIndexPage) ([]byte, error) {
	if page.data != nil {
		return page.data, nil
	}
	data := make([]byte, page.size)
	_, err := o.disk.ReadAt(data, page.offset)
	return data, err
}
