package wire

import (
	"encoding/hex"
	"fmt"
	"math/bits"
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/sm"
)

func formatDoc(t *testing.T) string {
	t.Helper()
	b, err := os.ReadFile("../../docs/formats/recordings.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestFormatDocNumbers compares the documented limits, kinds of frames and types of events with the code.
func TestFormatDocNumbers(t *testing.T) {
	doc := formatDoc(t)
	want := func(format string, numbers ...any) {
		t.Helper()
		if text := fmt.Sprintf(format, numbers...); !strings.Contains(doc, text) {
			t.Errorf("docs/formats/recordings.md lacks %q", text)
		}
	}
	want("version of the format: %d.", Version)
	want("length of the body, at most %d |\n| %d | length | body |", HeaderBodyMax, HeaderFixedLen)
	want("number of versions (uvarint, at most %d)", versionsMax)
	want("| %d | length | payload |", FrameHeaderLen)
	want("payload as stored, at most %d |", PayloadMax)
	want("kind: %d kinds, %d events, %d status, %d index, %d end, %d calls, %d investigation, %d journal, %d summary, %d keyframe, %d branch |",
		FrameKinds, FrameEvents, FrameStatus, FrameIndex, FrameEnd, FrameCalls, FrameInvestigation, FrameJournal, FrameSummary, FrameKeyframe, FrameBranch)
	want("compression: %d none, %d zstd |", CompressionNone, CompressionZstd)
	want("at most %d per event", stringsPerEvent)
	want("first event, 1 to 2^%d |", bits.TrailingZeros64(SeqMax))
	want("one per event, at most %d.", eventsMax)
	want("records, at most %d in %d bytes", kindsMax, KindsBytesMax)
	want("kind or state has at most %d bytes", NameMax)
	want("entries, at most %d,", IndexEntriesMax)
	want("at most %d frames", FramesMax)
	want("the frame has at most %d bytes", EndMax)
	want("| length - %d | 4 | length of the whole end frame", TrailerLen)
	for typ := sm.Born; typ <= sm.Violation; typ++ {
		want("| %d | `%s` | %02x |", uint8(typ), typ, usual[typ])
	}
	for _, magic := range []string{Magic, ServerMagic, FrameMagic, endMagic} {
		want("`% X`", magic)
	}
}

// TestFormatDocBits compares the documented bits of head and mask with the code.
func TestFormatDocBits(t *testing.T) {
	doc := formatDoc(t)
	for text, bit := range map[string]int{
		"bits 0 to 3 (`%02x`)": headType, "`%02x`: time follows": headTime, "`%02x`: place": headPlace,
		"`%02x`: machine": headMachine, "`%02x`: mask": headMask,
		"| due | varint | mask `%02x`": maskDue, "| states | u8, u8 | mask `%02x`": maskStates,
		"| other | varint | mask `%02x`": maskOther, "| kind | uvarint | mask `%02x`": maskKind,
		"| key | uvarint | mask `%02x`": maskKey, "| text | uvarint | mask `%02x`": maskText,
		"| num | varint | mask `%02x`": maskNum, "| is text | nothing | mask `%02x`": maskIsText,
	} {
		if line := fmt.Sprintf(text, bit); !strings.Contains(doc, line) {
			t.Errorf("docs/formats/recordings.md lacks %q", line)
		}
	}
}

// TestFormatDocExample checks the documented example.
func TestFormatDocExample(t *testing.T) {
	b, err := AppendHeader(nil, Header{Seed: 7, Start: time.Unix(0, 0), Versions: map[string]string{"raft": "v1"}})
	if err != nil {
		t.Fatal(err)
	}
	start := len(b)
	if b, err = AppendKinds(b, nil); err != nil {
		t.Fatal(err)
	}
	var w EventsWriter
	w.Add(&sm.Event{Seq: 1, At: 5, Wall: 3, Type: sm.Command, Text: "heal"})
	b = append(b, w.Finish()...)
	var entries []IndexEntry
	for at := start; at < len(b); {
		h, err := ParseFrameHeader(b[at:])
		if err != nil {
			t.Fatal(err)
		}
		entries = append(entries, EntryOf(h))
		at += FrameHeaderLen + int(h.Length)
	}
	s := Summary{Index: int64(len(b)), Frames: 2, Events: 1, Seed: 7, Digest: 0x1122334455667788, Last: 5}
	if b, err = AppendIndex(b, int64(start), entries); err != nil {
		t.Fatal(err)
	}
	b = AppendEnd(b, s)
	var lines []string
	for digits := hex.EncodeToString(b); digits != ""; {
		n := min(64, len(digits))
		lines = append(lines, digits[:n])
		digits = digits[n:]
	}
	if example := "```hex\n" + strings.Join(lines, "\n") + "\n```"; !strings.Contains(formatDoc(t), example) {
		t.Errorf("the example of docs/formats/recordings.md should be\n%s", example)
	}
}
