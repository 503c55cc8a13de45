package wire

import (
	"encoding/binary"

	"raftscope/sm"
)

// Bits of a row's head above the type.
const (
	headType    = 0x0f
	headEscape  = 0x0f // the type is in the next byte
	headTime    = 0x10
	headPlace   = 0x20
	headMachine = 0x40
	headMask    = 0x80
)

// Bits of a row's mask.
const (
	maskDue = 1 << iota
	maskStates
	maskOther
	maskKind
	maskKey
	maskText
	maskNum
	maskIsText
)

const (
	// rowMax is the largest size of a row in bytes, without its strings.
	rowMax = 5 + 11*binary.MaxVarintLen64
)

// usual is the mask of a row that has none, by type.
var usual = [headEscape]byte{
	sm.Born:       maskKind | maskKey | maskText,
	sm.Moved:      maskStates,
	sm.Failed:     maskStates | maskText,
	sm.Linked:     maskOther | maskKey,
	sm.Attributed: maskKey | maskNum,
	sm.Closed:     maskStates,
	sm.Abandoned:  maskStates,
	sm.Note:       maskText,
	sm.Command:    maskText,
	sm.Log:        maskKey | maskText,
	sm.Violation:  maskText,
}

// EventsWriter builds events frames. It reuses its memory. The zero value is
// ready.
type EventsWriter struct {
	frame   []byte // room for the header, then the string table
	rows    []byte
	strings map[string]uint32
	head    FrameHeader
	prev    previousRow
	recent  Recent[uint32] // in front of strings
}

// previousRow holds the values that a row's differences refer to.
type previousRow struct {
	at      sm.Time
	wall    int64
	machine sm.ID
	node    string
	life    uint32
}

// Len returns the number of events in the frame so far.
func (w *EventsWriter) Len() int { return int(w.head.Count) }

// Fits reports whether e can be in the current frame. There must be room, e must
// have the next sequence number, and it must not be earlier than the first event.
// An event that does not fit an empty frame fits none.
func (w *EventsWriter) Fits(e *sm.Event) bool {
	if len(e.Node) > NameMax {
		return false
	}
	if w.head.Count == 0 {
		return needed(e) <= PayloadMax && e.Seq != 0 && e.Seq <= SeqMax
	}
	return w.head.Count < eventsMax &&
		e.Seq == w.head.First+uint64(w.head.Count) && e.Seq <= SeqMax && e.At >= w.head.From &&
		len(w.frame)-FrameHeaderLen+len(w.rows)+needed(e) <= PayloadMax
}

func needed(e *sm.Event) int {
	return rowMax + stringsPerEvent*binary.MaxVarintLen64 + len(e.Node) + len(e.Kind) + len(e.Key) + len(e.Text)
}

// Add adds e, which must fit.
func (w *EventsWriter) Add(e *sm.Event) {
	if w.head.Count == 0 {
		w.begin(e)
	}
	w.head.Count++
	w.head.To = max(w.head.To, e.At)
	w.rows = w.appendRow(w.rows, e)
}

func (w *EventsWriter) begin(e *sm.Event) {
	if w.strings == nil {
		w.strings = make(map[string]uint32)
		w.frame = make([]byte, FrameHeaderLen, 4<<10)
	}
	w.frame = w.frame[:FrameHeaderLen]
	w.rows = w.rows[:0]
	w.head = FrameHeader{Kind: FrameEvents, First: e.Seq, From: e.At, To: e.At}
	w.prev = previousRow{at: e.At}
}

// Finish returns the whole frame and starts a new one. The frame is valid until
// the next Add. Without events, Finish returns nil.
func (w *EventsWriter) Finish() []byte {
	if w.head.Count == 0 {
		return nil
	}
	w.head.Strings = uint32(len(w.strings))
	w.frame = append(w.frame, w.rows...)
	w.head.Unpacked = uint32(len(w.frame) - FrameHeaderLen)
	Seal(w.frame, w.head)
	clear(w.strings)
	clear(w.recent[:])
	w.head.Count = 0
	return w.frame
}

func (w *EventsWriter) appendRow(b []byte, e *sm.Event) []byte {
	p := &w.prev
	mask := maskOf(e)
	head, escaped := byte(e.Type), false
	if e.Type == 0 || e.Type >= headEscape {
		head, escaped = headEscape, true
	}
	hasMask := escaped || usual[head] != mask
	if hasMask {
		head |= headMask
	}
	if e.At != p.at {
		head |= headTime
	}
	if e.Node != p.node || e.Life != p.life {
		head |= headPlace
	}
	if e.Machine != p.machine {
		head |= headMachine
	}
	b = append(b, head)
	if escaped {
		b = append(b, byte(e.Type))
	}
	if hasMask {
		b = append(b, mask)
	}
	b = binary.AppendVarint(b, e.Wall-p.wall)
	p.wall = e.Wall
	if head&headTime != 0 {
		b = binary.AppendVarint(b, int64(e.At-p.at))
		p.at = e.At
	}
	if head&headPlace != 0 {
		b = binary.AppendUvarint(b, w.intern(e.Node))
		b = binary.AppendUvarint(b, uint64(e.Life))
		p.node, p.life = e.Node, e.Life
	}
	if head&headMachine != 0 {
		b = binary.AppendVarint(b, int64(e.Machine-p.machine))
		p.machine = e.Machine
	}
	return w.appendMasked(b, e, mask)
}

func (w *EventsWriter) appendMasked(b []byte, e *sm.Event, mask byte) []byte {
	if mask&maskDue != 0 {
		b = binary.AppendVarint(b, int64(e.Due-e.At))
	}
	if mask&maskStates != 0 {
		b = append(b, byte(e.From), byte(e.State))
	}
	if mask&maskOther != 0 {
		b = binary.AppendVarint(b, int64(e.Other-e.Machine))
	}
	if mask&maskKind != 0 {
		b = binary.AppendUvarint(b, w.intern(e.Kind))
	}
	if mask&maskKey != 0 {
		b = binary.AppendUvarint(b, w.intern(e.Key))
	}
	if mask&maskText != 0 {
		b = binary.AppendUvarint(b, w.intern(e.Text))
	}
	if mask&maskNum != 0 {
		b = binary.AppendVarint(b, e.Num)
	}
	return b
}

// intern returns the number of s in the frame's string table.
func (w *EventsWriter) intern(s string) uint64 {
	if s == "" {
		return 0
	}
	if n, ok := Recall(&w.recent, s); ok {
		return uint64(n)
	}
	if n, ok := w.strings[s]; ok {
		Remember(&w.recent, s, n)
		return uint64(n)
	}
	n := uint32(len(w.strings) + 1)
	w.strings[s] = n
	w.frame = appendString(w.frame, s)
	return uint64(n)
}

func maskOf(e *sm.Event) byte {
	var m byte
	if e.Due != 0 {
		m |= maskDue
	}
	if e.From|e.State != 0 {
		m |= maskStates
	}
	if e.Other != 0 {
		m |= maskOther
	}
	if e.Kind != "" {
		m |= maskKind
	}
	if e.Key != "" {
		m |= maskKey
	}
	if e.Text != "" {
		m |= maskText
	}
	if e.Num != 0 {
		m |= maskNum
	}
	if e.IsText {
		m |= maskIsText
	}
	return m
}
