package serverlog

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"time"

	"raftscope/internal/base/files/nameless"
)

// spill holds all records, until it is known who wrote them and what the clocks say. Only long logs need its file.
type spill struct {
	file    *os.File
	flushed int64  // bytes in the file
	pending []byte // those that follow
	kinds   []Kind // the bytes have their indexes
	records int64
	weight  int64 // of their events
}

// batch is some records of one stream in a spill, by time.
type batch struct {
	offset, size int64
	at           time.Time // of its first record
	number       int       // the line of that record
	places       places
}

// places is a range of record.place.
type places struct{ low, high int }

func (p places) has(rec *record) bool { return p.low <= rec.place && rec.place <= p.high }

func placesOf(records []*record) places {
	p := places{records[0].place, records[0].place}
	for _, rec := range records {
		p = places{min(p.low, rec.place), max(p.high, rec.place)}
	}
	return p
}

// add stores at least one record.
func (s *spill) add(records []*record) batch {
	b := batch{offset: s.flushed + int64(len(s.pending)), at: records[0].At, number: records[0].Line.Number, places: placesOf(records)}
	var c coder
	var previous bases
	for _, rec := range records {
		kind := slices.Index(s.kinds, rec.Kind)
		if kind < 0 {
			kind, s.kinds = len(s.kinds), append(s.kinds, rec.Kind)
		}
		c = coder{data: c.data[:0]}
		c.record(rec, previous.of(kind))
		previous[kind], s.weight = rec, s.weight+int64(rec.Event.weight())
		for _, n := range []uint64{uint64(kind), c.changed, uint64(len(c.data))} {
			s.pending = binary.AppendUvarint(s.pending, n)
		}
		s.pending = append(s.pending, c.data...)
	}
	s.records += int64(len(records))
	b.size = s.flushed + int64(len(s.pending)) - b.offset
	return b
}

// flush moves what was added to the file.
func (s *spill) flush() (err error) {
	if s.file == nil {
		s.file, err = nameless.Create(os.TempDir())
	}
	if err == nil {
		_, err = s.file.Write(s.pending)
	}
	s.flushed, s.pending = s.flushed+int64(len(s.pending)), s.pending[:0]
	return spillError(err)
}

func (s *spill) close() {
	if s.file != nil {
		s.file.Close()
	}
}

func spillError(err error) error {
	if pathErr, ok := err.(*os.PathError); ok {
		err = pathErr.Err
	}
	if err == nil {
		return nil
	}
	return fmt.Errorf("long logs need a temporary file in %s: %w. Set TMPDIR to a folder with free space", os.TempDir(), err)
}

// batchReader reads the records of a batch.
type batchReader struct {
	in       *bufio.Reader
	kinds    []Kind
	previous bases
	data     []byte
}

func (s *spill) open(b batch) *batchReader {
	var from io.Reader = io.NewSectionReader(s.file, b.offset, b.size)
	if b.offset >= s.flushed {
		from = bytes.NewReader(s.pending[b.offset-s.flushed:][:b.size])
	}
	return &batchReader{in: bufio.NewReaderSize(from, 1<<10), kinds: s.kinds}
}

// read fills in the next record, except for its file. It returns io.EOF after the last one.
func (b *batchReader) read(rec *record) error {
	kind, err := binary.ReadUvarint(b.in)
	if err == io.EOF {
		return err
	}
	changed, err2 := binary.ReadUvarint(b.in)
	size, err3 := binary.ReadUvarint(b.in)
	b.data = slices.Grow(b.data[:0], int(size))[:size]
	_, err4 := io.ReadFull(b.in, b.data)
	if err := cmp.Or(err, err2, err3, err4); err != nil {
		return spillError(err)
	}
	base := b.previous.of(int(kind))
	c := coder{reads: true, data: b.data, changed: changed}
	c.record(base, base)
	*rec = *base
	rec.Kind, rec.Members = b.kinds[kind], parseMembers(rec.members)
	return nil
}

// bases has the previous record of each kind.
type bases []*record

func (b *bases) of(kind int) *record {
	for len(*b) <= kind {
		*b = append(*b, nil)
	}
	if (*b)[kind] == nil {
		(*b)[kind] = &record{}
	}
	return (*b)[kind]
}

// coder writes or reads how a record differs from a base. Lines of one kind are much alike, so that takes few bytes.
type coder struct {
	reads   bool
	data    []byte
	changed uint64 // a bit for each field
	field   uint64 // the bit of the current one
}

// record codes all that is known of a line once it is read. To read, pass the base twice.
func (c *coder) record(r, base *record) {
	c.time(&r.At, base.At)
	c.time(&r.Until, r.At)
	codeNumber(c, &r.place, base.place)
	codeNumber(c, &r.Line.Number, base.Line.Number)
	c.text(&r.Line.Text, base.Line.Text)
	codeNumber(c, &r.Term, base.Term)
	codeNumber(c, &r.Index, base.Index)
	codeNumber(c, &r.Last, base.Last)
	codeNumber(c, &r.Count, base.Count)
	codeNumber(c, &r.Tally, base.Tally)
	codeNumber(c, &r.Silence, base.Silence)
	c.flag(&r.PreVote, base.PreVote)
	c.text((*string)(&r.Reason), string(base.Reason))
	c.text(&r.Line.Level, base.Line.Level)
	c.text(&r.Err, base.Err)
	c.text(&r.members, base.members)
	c.ref(&r.self, base.self)
	c.ref(&r.peer, base.peer)
	c.ref(&r.leader, base.leader)
	percent := math.Float64bits(r.Percent)
	codeNumber(c, &percent, math.Float64bits(base.Percent))
	r.Percent = math.Float64frombits(percent)
	c.crash(&r.Crash)
}

// crash codes a Crash in full, because it is rare.
func (c *coder) crash(to **Crash) {
	if !c.has(*to != nil) {
		*to = nil
		return
	}
	if c.reads {
		*to = &Crash{}
	}
	crash := *to
	for _, text := range []*string{&crash.Program, &crash.Function, &crash.Caller, &crash.host} {
		c.text(text, "")
	}
	c.flag(&crash.untimed, false)
	c.flag(&crash.unnamed, false)
}

// has reports whether the data has the next field.
func (c *coder) has(differs bool) bool {
	if c.field = max(c.field<<1, 1); differs && !c.reads {
		c.changed |= c.field
	}
	return c.changed&c.field != 0
}

// varint writes n, or reads a number in its place.
func (c *coder) varint(n int64) int64 {
	if !c.reads {
		c.data = binary.AppendVarint(c.data, n)
		return n
	}
	n, size := binary.Varint(c.data)
	c.data = c.data[size:]
	return n
}

func codeNumber[T ~int | ~int64 | ~uint64](c *coder, n *T, base T) {
	if c.has(*n != base) {
		base += T(c.varint(int64(*n - base)))
	}
	*n = base
}

func (c *coder) flag(on *bool, base bool) { *on = base != c.has(*on != base) }

func (c *coder) time(t *time.Time, base time.Time) {
	seconds, nanos := t.Unix(), int64(t.Nanosecond())
	codeNumber(c, &seconds, base.Unix())
	codeNumber(c, &nanos, int64(base.Nanosecond()))
	*t = time.Unix(seconds, nanos).UTC()
}

func (c *coder) ref(to *ref, base ref) {
	c.text(&to.id, base.id)
	c.text(&to.address, base.address)
}

// text codes what lies between the beginning and the end that a text shares with its base.
func (c *coder) text(text *string, base string) {
	if c.has(!c.reads && *text != base) {
		c.difference(text, base)
	}
}

func (c *coder) difference(text *string, base string) {
	if c.reads {
		head, tail, size := c.varint(0), int(c.varint(0)), c.varint(0)
		*text, c.data = base[:head]+string(c.data[:size])+base[len(base)-tail:], c.data[size:]
		return
	}
	s, head, tail := *text, 0, 0
	most := min(len(s), len(base))
	for head+16 <= most && s[head:head+16] == base[head:head+16] {
		head += 16
	}
	for head < most && s[head] == base[head] {
		head++
	}
	for head+tail < most && s[len(s)-1-tail] == base[len(base)-1-tail] {
		tail++
	}
	c.varint(int64(head))
	c.varint(int64(tail))
	c.varint(int64(len(s) - head - tail))
	c.data = append(c.data, s[head:len(s)-tail]...)
}
