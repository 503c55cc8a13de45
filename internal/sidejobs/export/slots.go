package export

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"slices"
)

// recentMax is how many slots stay in memory: 16 MiB, or three minutes at 2,000 writes a second. Tests make it tiny.
var recentMax = 1 << 21

const (
	slotBytes = 8
	pageSlots = 512 // are read together
	pagesMax  = 64  // in the cache
)

// registerSlot is what a Register knows about a machine.
type registerSlot struct {
	root       uint32
	kind, node uint16
}

func (s registerSlot) appendTo(b []byte) []byte {
	return binary.LittleEndian.AppendUint64(b, uint64(s.root)|uint64(s.kind)<<32|uint64(s.node)<<48)
}

func parseSlot(b []byte) registerSlot {
	n := binary.LittleEndian.Uint64(b)
	return registerSlot{uint32(n), uint16(n >> 32), uint16(n >> 48)}
}

// slotList is a list of any length. Its older part is in a temporary file, which only a long run needs. The zero value is empty.
type slotList struct {
	old    int            // how many are in the file
	recent []registerSlot // those after them
	file   *os.File
	noFile bool // it cannot be written, so all further slots stay in memory
	cache  [pagesMax]slotPage
	err    error // the first one that lost a slot
}

// slotPage is a part of the file.
type slotPage struct {
	number int
	data   []byte
}

func (l *slotList) len() int { return l.old + len(l.recent) }

func (l *slotList) add(s registerSlot) {
	if len(l.recent) >= recentMax && !l.noFile {
		l.noFile = l.spill(recentMax/2) != nil
	}
	l.recent = append(l.recent, s)
}

func (l *slotList) get(i int) registerSlot {
	if i >= l.old {
		return l.recent[i-l.old]
	}
	return parseSlot(l.cached(i))
}

func (l *slotList) set(i int, s registerSlot) {
	if i >= l.old {
		l.recent[i-l.old] = s
		return
	}
	_, err := l.file.WriteAt(s.appendTo(l.cached(i)[:0]), int64(i)*slotBytes)
	l.fails(err)
}

// spill moves the oldest n slots from memory to the file. If that fails, they stay.
func (l *slotList) spill(n int) error {
	if l.file == nil {
		file, err := os.CreateTemp("", "raftscope-machines-")
		if err != nil {
			return err
		}
		l.file = file
		os.Remove(file.Name()) // so a killed process leaves nothing; on Windows, close removes it
	}
	out := bufio.NewWriterSize(io.NewOffsetWriter(l.file, int64(l.old)*slotBytes), 64<<10)
	for _, s := range l.recent[:n] {
		out.Write(s.appendTo(out.AvailableBuffer())) // Flush returns the error
	}
	if err := out.Flush(); err != nil {
		return err
	}
	l.old, l.recent = l.old+n, slices.Delete(l.recent, 0, n)
	l.cache = [pagesMax]slotPage{} // the file's last page has grown
	return nil
}

// cached returns the bytes of an old slot in the cache.
func (l *slotList) cached(i int) []byte {
	number := i / pageSlots
	p := &l.cache[number%pagesMax]
	if p.data == nil || p.number != number {
		size := min(pageSlots, l.old-number*pageSlots) * slotBytes
		p.number, p.data = number, slices.Grow(p.data[:0], size)[:size]
		if _, err := l.file.ReadAt(p.data, int64(number)*pageSlots*slotBytes); l.fails(err) {
			clear(p.data)
		}
	}
	return p.data[i%pageSlots*slotBytes:]
}

// fails keeps the first error. It reports whether err is one.
func (l *slotList) fails(err error) bool {
	if err != nil && l.err == nil {
		l.err = fmt.Errorf("temporary file: %w", err)
	}
	return err != nil
}

// close removes the file, if there is one.
func (l *slotList) close() {
	if l.file != nil {
		l.file.Close()
		os.Remove(l.file.Name())
	}
}
