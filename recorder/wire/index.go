package wire

import (
	"encoding/binary"
	"fmt"
	"slices"

	"raftscope/sm"
)

// FramesMax is the largest number of frames in a recording. It limits the memory
// for the index, and allows three days at four frames per second.
const FramesMax = 1 << 20

// IndexEntry describes a frame in the index.
type IndexEntry struct {
	Length   uint32 // of the whole frame, header included
	Kind     FrameKind
	Count    uint32
	First    uint64
	From, To sm.Time
}

// EntryOf returns the index entry for a frame with the header h.
func EntryOf(h FrameHeader) IndexEntry {
	return IndexEntry{Length: FrameHeaderLen + h.Length, Kind: h.Kind, Count: h.Count, First: h.First, From: h.From, To: h.To}
}

// Next returns the first sequence number after the frame.
func (e *IndexEntry) Next() uint64 { return e.First + uint64(e.Count) }

// AppendIndex appends a whole index frame to b. The entries are of consecutive
// frames, the first at offset. With more than IndexEntriesMax entries, it fails
// with ErrTooLarge and appends nothing.
func AppendIndex(b []byte, offset int64, entries []IndexEntry) ([]byte, error) {
	if len(entries) > IndexEntriesMax {
		return b, fmt.Errorf("index frame of %d entries: %w", len(entries), ErrTooLarge)
	}
	payload := binary.AppendUvarint(nil, uint64(offset))
	prev := IndexEntry{}
	for _, e := range entries {
		payload = append(payload, byte(e.Kind))
		payload = binary.AppendUvarint(payload, uint64(e.Length))
		payload = binary.AppendUvarint(payload, uint64(e.Count))
		payload = binary.AppendVarint(payload, int64(e.First-prev.Next()))
		payload = binary.AppendVarint(payload, int64(e.From-prev.To))
		payload = binary.AppendVarint(payload, int64(e.To-e.From))
		prev = e
	}
	return AppendFrame(b, FrameIndex, len(entries), payload), nil
}

// ParseIndex parses the uncompressed payload of an index frame. It fails with a
// *Bad. The entries may be wrong, so compare each one with its frame before you
// rely on it.
func ParseIndex(payload []byte, h FrameHeader) (offset int64, entries []IndexEntry, err error) {
	c := payloadCursor{b: payload}
	if offset = int64(c.uvarint()); offset < 0 {
		c.fail("offset out of range", "below 2^63")
	}
	prev := IndexEntry{}
	entries = make([]IndexEntry, 0, min(h.Count, IndexEntriesMax))
	for range min(h.Count, IndexEntriesMax) {
		e := IndexEntry{Kind: FrameKind(c.byte()), Length: c.uint32(), Count: c.uint32()}
		e.First = prev.Next() + uint64(c.varint())
		e.From = prev.To + sm.Time(c.varint())
		e.To = e.From + sm.Time(c.varint())
		e.check(&c)
		if c.bad != nil {
			return 0, nil, c.bad
		}
		entries = append(entries, e)
		prev = e
	}
	if c.left() != 0 {
		return 0, nil, &Bad{Offset: c.i, What: "bytes after the last entry", Want: "the end"}
	}
	return offset, entries, nil
}

func (e *IndexEntry) check(c *payloadCursor) {
	if e.Length < FrameHeaderLen || e.Length > FrameHeaderLen+PayloadMax {
		c.fail("length of a frame out of range", "56 bytes to 16 MiB")
		return
	}
	h := FrameHeader{Kind: e.Kind, Count: e.Count, First: e.First, From: e.From, To: e.To, Unpacked: PayloadMax}
	if e.Kind == FrameEvents {
		if err := h.checkEvents(); err != nil {
			c.fail("entry of an events frame out of range", "count, sequence numbers and times that such a frame can have")
		}
	}
}

// Summary is the content of the end frame, which only a closed recording has.
type Summary struct {
	Index      int64  // offset of the first index frame
	Frames     uint64 // in the index
	Events     uint64 // and the number of the last one
	Machines   uint64
	Links      uint64
	Attributes uint64
	Violations uint64
	Seed       uint64
	Digest     sm.Digest // of all events
	Last       sm.Time   // of the newest event
	End        sm.Time   // when the run ended; 0: not stored
}

const (
	// endMagic is the end of a recording that was closed.
	endMagic = "RSE\xf5"
	// TrailerLen is the length of the trailer of an end frame: the length of the
	// frame (u32) and endMagic.
	TrailerLen = 8
	// EndMax is the largest end frame in bytes.
	EndMax = 4096

	endFieldsLen = 10 * 8
)

// AppendEnd appends a whole end frame to b.
func AppendEnd(b []byte, s Summary) []byte {
	var payload []byte
	for _, x := range [...]uint64{uint64(s.Index), s.Frames, s.Events, s.Machines, s.Links, s.Attributes,
		s.Violations, s.Seed, uint64(s.Digest), uint64(s.Last)} {
		payload = binary.LittleEndian.AppendUint64(payload, x)
	}
	if s.End > 0 {
		payload = binary.LittleEndian.AppendUint64(payload, uint64(s.End))
	}
	payload = binary.LittleEndian.AppendUint32(payload, uint32(FrameHeaderLen+len(payload)+TrailerLen))
	return AppendFrame(b, FrameEnd, 0, append(payload, endMagic...))
}

// ParseEnd parses the payload of an end frame. It fails with a *Bad.
func ParseEnd(payload []byte) (Summary, error) {
	if len(payload) < endFieldsLen+TrailerLen {
		return Summary{}, &Bad{Offset: len(payload), What: "end frame cut short", Want: "at least 88 bytes"}
	}
	if n, ok := ParseTrailer(payload[len(payload)-TrailerLen:]); !ok || n != FrameHeaderLen+len(payload) {
		return Summary{}, &Bad{Offset: len(payload) - TrailerLen, What: "end frame without its trailer", Want: "its length and the magic R S E F5"}
	}
	c := payloadCursor{b: payload}
	s := Summary{Index: int64(c.uint64()), Frames: c.uint64(), Events: c.uint64(), Machines: c.uint64(), Links: c.uint64(),
		Attributes: c.uint64(), Violations: c.uint64(), Seed: c.uint64(), Digest: sm.Digest(c.uint64()), Last: sm.Time(c.uint64())}
	if len(payload) >= endFieldsLen+8+TrailerLen {
		s.End = max(0, sm.Time(c.uint64()))
	}
	if s.Index < 0 || s.Events > SeqMax {
		return Summary{}, &Bad{Offset: 0, What: "end frame with numbers out of range", Want: "below 2^63"}
	}
	return s, nil
}

// ParseTrailer returns the length of an end frame, and whether its last bytes b
// are a valid trailer.
func ParseTrailer(b []byte) (int, bool) {
	n := binary.LittleEndian.Uint32(b)
	return int(n), string(b[4:TrailerLen]) == endMagic && n >= FrameHeaderLen+endFieldsLen+TrailerLen && n <= EndMax
}

// Footer returns the index frames and the end frame of a recording whose first frame is at offset. It sets s.Index and s.Frames.
func Footer(offset int64, index []IndexEntry, s Summary) ([]byte, error) {
	var tail []byte
	var packer Packer
	for part := range slices.Chunk(index, IndexEntriesMax) {
		frame, err := AppendIndex(nil, offset, part)
		if err != nil {
			return nil, err
		}
		for _, e := range part {
			offset += int64(e.Length)
		}
		packed, err := packer.Pack(frame)
		if err != nil {
			return nil, err
		}
		tail = append(tail, packed...)
	}
	s.Index, s.Frames = offset, uint64(len(index))
	return AppendEnd(tail, s), nil
}
