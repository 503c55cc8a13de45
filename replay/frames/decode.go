package frames

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// frameDecoder decodes frames. It reuses its memory for the next frame.
type frameDecoder struct {
	unpacker wire.Unpacker
	strings  []string
	events   []sm.Event
}

// keptMax is the largest payload in bytes whose memory is kept for the next frame.
const keptMax = 1 << 20

// decode returns the frame at offset. It fails with a *Damage, or with ErrVersion if the
// compression is unknown.
func (d *frameDecoder) decode(offset int64, h wire.FrameHeader, payload []byte) (Frame, error) {
	if err := checkPayload(h, payload, offset); err != nil {
		return Frame{}, err
	}
	if h.Unpacked > keptMax { // free the strings of the previous frame first
		clear(d.strings[:cap(d.strings)])
		clear(d.events[:cap(d.events)])
	}
	f := Frame{Kind: h.Kind, Offset: offset, Length: wire.FrameHeaderLen + h.Length, Unpacked: h.Unpacked}
	payload, err := d.unpacker.Unpack(h, payload)
	if err == nil {
		err = d.parse(&f, h, payload)
	}
	var bad *wire.Bad
	switch {
	case err == nil:
		return f, nil
	case !errors.As(err, &bad):
		return Frame{}, fmt.Errorf("frame at byte %d: %w", offset, err)
	case h.Compression == wire.CompressionNone:
		offset += wire.FrameHeaderLen + int64(bad.Offset)
	}
	return Frame{}, &Damage{Offset: offset, What: bad.What, Expected: bad.Want, Lost: eventsOf(h)}
}

func (d *frameDecoder) parse(f *Frame, h wire.FrameHeader, payload []byte) (err error) {
	switch h.Kind {
	case wire.FrameKinds:
		f.Kinds, err = wire.ParseKinds(payload, h)
		cleanKinds(f.Kinds)
	case wire.FrameStatus:
		f.Status = payload
	case wire.FrameEvents:
		var rows int
		d.strings, rows, err = wire.ParseStrings(payload, h, d.strings[:0])
		if err != nil {
			return err
		}
		for i, s := range d.strings {
			d.strings[i] = Clean(s)
		}
		d.events, err = wire.ParseRows(payload, rows, h, d.strings, slices.Grow(d.events[:0], int(h.Count)))
		f.Events = d.events
	}
	return err
}

// checkPayload compares the payload of the frame at offset with its checksum.
func checkPayload(h wire.FrameHeader, payload []byte, offset int64) error {
	if wire.Checksum(payload) == h.PayloadCRC {
		return nil
	}
	return &Damage{Offset: offset + wire.FrameHeaderLen, What: "checksum of the payload differs",
		Expected: "its CRC-32C", Lost: eventsOf(h)}
}

// eventsOf returns the number of events in a frame, according to its header.
func eventsOf(h wire.FrameHeader) uint64 {
	if h.Kind != wire.FrameEvents {
		return 0
	}
	return uint64(h.Count)
}

// Clean returns s without characters that could control a terminal, or make a line read as something else.
func Clean(s string) string { return human.Clean(s) }

func cleanHeader(h *wire.Header) {
	cleaned := make(map[string]string, len(h.Versions))
	for name, version := range h.Versions {
		cleaned[Clean(name)] = Clean(version)
	}
	h.Versions, h.Payload = cleaned, Clean(h.Payload)
}

// cleanKinds also gives states of older recordings the names that they have today.
func cleanKinds(kinds []sm.KindSpec) {
	for i := range kinds {
		k := &kinds[i]
		k.Name, k.Doc = Clean(k.Name), Clean(k.Doc)
		name := func(state string) string { return catalog.CurrentName(k.Name, Clean(state)) }
		for j := range k.States {
			s := &k.States[j]
			s.Name, s.Doc, s.Unreached = name(s.Name), Clean(s.Doc), Clean(s.Unreached)
			for n := range s.Next {
				s.Next[n] = name(s.Next[n])
			}
		}
	}
}
