package serverlog

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
)

// spillFile holds all entries, until it is known who wrote them and what the clocks say. Only long logs need its file.
type spillFile struct {
	file    *os.File
	flushed int64  // bytes in the file
	pending []byte // those that follow
	records int64
	weight  int64 // of their events
}

// spillBatch is some records of one stream in a spill, by time.
type spillBatch struct {
	offset, size int64
	at           time.Time // of its first record
	number       int       // the line of that record
	places       placeRange
}

// placeRange is a range of lineRecord.place.
type placeRange struct{ low, high int }

func (p placeRange) has(rec *lineRecord) bool { return p.low <= rec.place && rec.place <= p.high }

// placesOf needs records in the order of their lines, or in reverse.
func placesOf(records []*lineRecord) placeRange {
	first, last := records[0].place, records[len(records)-1].place
	return placeRange{min(first, last), max(first, last)}
}

// entryHeader is the numbers of an entry. A batch has them as varints, each as the difference from that of the entry before.
//
// The bytes from changeStart to changeEnd of the text follow. The others are as in the last text of the same length, because
// such lines are much alike.
type entryHeader [headerFields]int64

const (
	atSeconds = iota
	atNanos
	repeatNanos
	silenceNanos
	lineNumber
	lineCount
	linePlace
	lineLevel
	textLength
	changeStart
	changeEnd
	headerFields
)

// lengthSlots is how many texts of different lengths a batch can refer to.
const lengthSlots = 64

var levels = []string{"INFO", "ERROR", "WARN", "DEBUG", "TRACE", ""}

// add stores at least one entry.
func (s *spillFile) add(entries []*compactRecord) spillBatch {
	first, data := entries[0], s.pending
	b := spillBatch{offset: s.flushed + int64(len(data)), at: first.at, number: first.number, places: placeRange{first.place, first.place}}
	var previous entryHeader
	var texts [lengthSlots]string
	for _, e := range entries {
		text := e.packedText()
		start, end := changedPart(texts[len(text)%lengthSlots], text)
		texts[len(text)%lengthSlots] = text
		for i, n := range (entryHeader{
			atSeconds: e.at.Unix(), atNanos: int64(e.at.Nanosecond()), repeatNanos: e.until.UnixNano() - e.at.UnixNano(), silenceNanos: int64(e.silence),
			lineNumber: int64(e.number), lineCount: int64(e.count), linePlace: int64(e.place), lineLevel: int64(slices.Index(levels, e.level)),
			textLength: int64(len(text)), changeStart: int64(start), changeEnd: int64(end),
		}) {
			data, previous[i] = binary.AppendVarint(data, n-previous[i]), n
		}
		data = append(data, text[start:end]...)
		b.places = placeRange{min(b.places.low, e.place), max(b.places.high, e.place)}
		s.weight += int64(e.weight - recordExtra)
	}
	s.records += int64(len(entries))
	b.size, s.pending = int64(len(data)-len(s.pending)), data
	return b
}

// changedPart returns a part of a text outside which it is the same as an old one.
func changedPart(old, text string) (start, end int) {
	const step = 8
	if end = len(text); len(old) != end {
		return 0, end
	} else if old == text {
		return 0, 0
	}
	for start+step <= end && old[start:][:step] == text[start:][:step] {
		start += step
	}
	for old[end-1] == text[end-1] {
		end--
	}
	return start, end
}

// packedText returns the message. The texts of an alarm come with it, each after a line break, which no clean text has.
func (e *compactRecord) packedText() string {
	a := e.alarm
	if a == nil {
		return e.text
	}
	parts := []string{"", e.text, string(a.kind), string(a.reason), a.err, strconv.FormatBool(a.undated)}
	if c := a.crash; c != nil {
		parts = append(parts, c.Program, c.Function, c.Caller, c.host, strconv.FormatBool(c.untimed), strconv.FormatBool(c.unnamed))
	}
	return strings.Join(parts, "\n")
}

// unpackAlarm undoes packedText.
func (e *compactRecord) unpackAlarm(packed string) {
	parts := strings.Split(packed, "\n")
	e.text, e.alarm = parts[1], &alarmDetails{kind: Kind(parts[2]), reason: Reason(parts[3]), err: parts[4], undated: parts[5] == "true"}
	if c := parts[6:]; len(c) > 0 {
		e.alarm.crash = &Crash{c[0], c[1], c[2], c[3], c[4] == "true", c[5] == "true"}
	}
}

// flush moves what was added to the file.
func (s *spillFile) flush() (err error) {
	if s.file == nil {
		s.file, err = fsutil.CreateNameless(os.TempDir())
	}
	if err == nil {
		_, err = s.file.Write(s.pending)
	}
	s.flushed, s.pending = s.flushed+int64(len(s.pending)), s.pending[:0]
	return spillError(err)
}

func (s *spillFile) close() {
	if s.file != nil {
		s.file.Close()
	}
}

func spillError(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("long logs need a temporary file in %s: %w. Set TMPDIR to a directory with free space", os.TempDir(), fsutil.Reason(err))
}

// batchReader reads the records of a batch.
type batchReader struct {
	in     *bufio.Reader
	words  *messageCache
	header entryHeader
	texts  [lengthSlots][]byte
}

func (s *spillFile) open(b spillBatch, words *messageCache) *batchReader {
	var from io.Reader = io.NewSectionReader(s.file, b.offset, b.size)
	if b.offset >= s.flushed {
		from = bytes.NewReader(s.pending[b.offset-s.flushed:][:b.size])
	}
	return &batchReader{in: bufio.NewReaderSize(from, 4<<10), words: words}
}

// read fills in the next record, except for its file. It returns io.EOF after the last one.
func (b *batchReader) read(rec *lineRecord) error {
	h := &b.header
	data, err := b.in.Peek(headerFields * binary.MaxVarintLen64)
	if err != nil && err != io.EOF {
		return spillError(err)
	} else if len(data) == 0 {
		return io.EOF
	}
	used := 0
	for i := range h {
		n, size := binary.Varint(data[used:])
		h[i], used = h[i]+n, used+size
	}
	b.in.Discard(used) // they are in its buffer
	text := &b.texts[h[textLength]%lengthSlots]
	*text = slices.Grow((*text)[:0], int(h[textLength]))[:h[textLength]]
	if _, err := io.ReadFull(b.in, (*text)[h[changeStart]:h[changeEnd]]); err != nil {
		return spillError(err)
	}
	e := compactRecord{
		at: time.Unix(h[atSeconds], h[atNanos]).UTC(), until: time.Unix(h[atSeconds], h[atNanos]+h[repeatNanos]).UTC(),
		silence: time.Duration(h[silenceNanos]), level: levels[h[lineLevel]],
		number: int(h[lineNumber]), count: int(h[lineCount]), place: int(h[linePlace]),
	}
	if bytes.HasPrefix(*text, []byte("\n")) {
		e.unpackAlarm(string(*text))
	} else {
		parsed := b.words.recordOf(*text)
		wordsOf(&parsed.Event) // once for all its lines
		*rec = *parsed
	}
	e.fill(rec)
	return nil
}
