package frames_test

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
)

// FuzzReader: no input makes a Reader panic or loop forever, and all strings are clean. With fix, the
// checksums are corrected, so that the fuzzer also reaches the code after them.
func FuzzReader(f *testing.F) {
	whole, parts := stream(f)
	f.Add(whole, false)
	for _, p := range parts {
		f.Add(whole[:p.end], true)
	}
	f.Fuzz(func(t *testing.T, b []byte, fix bool) {
		if fix {
			b = repaired(b)
		}
		events, damages, _ := drain(frames.NewReader(bytes.NewReader(b)))
		if len(damages) > len(b)+1 {
			t.Fatalf("%d damages in %d bytes", len(damages), len(b))
		}
		for i := range events {
			for _, s := range texts(&events[i]) {
				if !clean(s) {
					t.Fatalf("string %q", s)
				}
			}
		}
	})
}

// repaired returns b with correct checksums in the header and in all frames that follow each other.
func repaired(b []byte) []byte {
	b = bytes.Clone(b)
	n, err := wire.ParseHeaderLen(b)
	if err != nil || n > len(b) {
		return b
	}
	binary.LittleEndian.PutUint32(b[n-4:], wire.Checksum(b[:n-4]))
	for rest := b[n:]; len(rest) >= wire.FrameHeaderLen; {
		copy(rest, wire.FrameMagic)
		length := int(binary.LittleEndian.Uint32(rest[4:])) % (len(rest) - wire.FrameHeaderLen + 1)
		binary.LittleEndian.PutUint32(rest[4:], uint32(length))
		if rest[9] == 0 {
			binary.LittleEndian.PutUint32(rest[16:], uint32(length))
		}
		payload := rest[wire.FrameHeaderLen:][:length]
		binary.LittleEndian.PutUint32(rest[48:], wire.Checksum(payload))
		binary.LittleEndian.PutUint32(rest[52:], wire.Checksum(rest[:52]))
		rest = rest[wire.FrameHeaderLen+length:]
	}
	return b
}

// FuzzFile: no input makes a File panic, fail, or return events in the wrong order.
func FuzzFile(f *testing.F) {
	events := recordertest.Workload(40)[:40]
	whole := recording(f, true, split(events, 20)...)
	f.Add(whole, false)
	f.Add(whole[:len(whole)-20], true)
	f.Add(recording(f, false, split(events, 7)...), true)
	f.Fuzz(func(t *testing.T, b []byte, fix bool) {
		if fix {
			b = repaired(b)
		}
		file, err := frames.Open(bytes.NewReader(b))
		if err != nil {
			return
		}
		kinds, err := file.Kinds()
		if err != nil {
			t.Fatal(err)
		}
		for _, k := range kinds {
			if !clean(k.Name) || !clean(k.Doc) {
				t.Fatalf("kind %q", k.Name)
			}
		}
		last := uint64(0)
		var starts []uint64
		err = file.EachFrame(1, func(frame frames.Frame) error {
			events := frame.Events
			starts = append(starts, events[0].Seq)
			for i := range events {
				if events[i].Seq <= last {
					t.Fatalf("event %d after %d", events[i].Seq, last)
				}
				last = events[i].Seq
				for _, s := range texts(&events[i]) {
					if !clean(s) {
						t.Fatalf("string %q", s)
					}
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, seq := range starts {
			if got := firstFrom(t, file, seq).Seq; got != seq {
				t.Fatalf("from event %d on, the first is %d", seq, got)
			}
		}
		if err := file.Follow(); err != nil {
			t.Fatal(err)
		}
		if file.Last() < last {
			t.Fatalf("the last event is %d, expected at least %d", file.Last(), last)
		}
	})
}

// FuzzHeader: a header is either refused, or all its strings are clean.
func FuzzHeader(f *testing.F) {
	for _, h := range []wire.Header{
		{}, {Seed: 1<<64 - 1, Versions: map[string]string{"raft": "v1.7.3", "": "\x1b[31m"}, Payload: "prefix=9"},
	} {
		b, err := wire.AppendHeader(nil, h)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b, false)
		f.Add(b, true)
	}
	f.Fuzz(func(t *testing.T, b []byte, fix bool) {
		if fix {
			b = repaired(b)
		}
		h, err := frames.NewReader(bytes.NewReader(b)).Header()
		if err != nil {
			return
		}
		for name, version := range h.Versions {
			if !clean(name) || !clean(version) {
				t.Fatalf("version %q %q", name, version)
			}
		}
		if !clean(h.Payload) {
			t.Fatalf("payload %q", h.Payload)
		}
	})
}

// FuzzIndex: an index is either refused, or can be written and read again without a difference.
func FuzzIndex(f *testing.F) {
	b, err := wire.AppendIndex(nil, 99, []wire.IndexEntry{
		{Length: 100, Kind: wire.FrameKinds, Count: 9},
		{Length: 70, Kind: wire.FrameEvents, Count: 2, First: 1, From: -3, To: 5},
		{Length: 4000, Kind: wire.FrameEvents, Count: 4096, First: 3, From: 5, To: 1 << 40},
	})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(b[wire.FrameHeaderLen:], uint32(3))
	f.Fuzz(func(t *testing.T, payload []byte, count uint32) {
		offset, entries, err := wire.ParseIndex(payload, wire.FrameHeader{Kind: wire.FrameIndex, Count: count})
		if err != nil {
			return
		}
		again, err := wire.AppendIndex(nil, offset, entries)
		if err != nil {
			t.Fatal(err)
		}
		h, err := wire.ParseFrameHeader(again)
		if err != nil {
			t.Fatal(err)
		}
		offset2, entries2, err := wire.ParseIndex(again[wire.FrameHeaderLen:], h)
		if err != nil || offset2 != offset || !slices.Equal(entries, entries2) {
			t.Fatalf("%d %+v became %d %+v, %v", offset, entries, offset2, entries2, err)
		}
	})
}
