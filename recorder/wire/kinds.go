package wire

import (
	"encoding/binary"
	"fmt"
	"strconv"

	"raftscope/sm"
)

// AppendKinds appends a whole kinds frame to b. If it fails with ErrTooLarge, it
// appends nothing.
func AppendKinds(b []byte, kinds []sm.KindSpec) ([]byte, error) {
	var payload []byte
	for i := range kinds {
		k := &kinds[i]
		if len(k.States) > sm.StatesMax || len(k.Name) > NameMax {
			return b, fmt.Errorf("kind %.*s with %d states: %w", NameMax, k.Name, len(k.States), ErrTooLarge)
		}
		record, err := kindRecord(k)
		if err != nil {
			return b, err
		}
		payload = appendString(payload, string(record))
	}
	n := len(payload)
	if len(kinds) > kindsMax || n > KindsBytesMax {
		return b, fmt.Errorf("%d kinds in %d bytes: %w", len(kinds), n, ErrTooLarge)
	}
	return AppendFrame(b, FrameKinds, len(kinds), payload), nil
}

func kindRecord(k *sm.KindSpec) ([]byte, error) {
	b := appendString(nil, k.Name)
	b = appendString(b, k.Doc)
	b = binary.AppendUvarint(b, uint64(len(k.States)))
	for i := range k.States {
		s := &k.States[i]
		if len(s.Next) > sm.StatesMax || len(s.Name) > NameMax {
			return nil, fmt.Errorf("state %.*s of kind %s with %d moves: %w", NameMax, s.Name, k.Name, len(s.Next), ErrTooLarge)
		}
		record := appendString(nil, s.Name)
		record = appendString(record, s.Doc)
		record = append(record, byte(s.Flags))
		record = binary.AppendUvarint(record, uint64(len(s.Next)))
		for _, next := range s.Next {
			record = appendString(record, next)
		}
		record = appendString(record, s.Unreached)
		b = appendString(b, string(record))
	}
	return b, nil
}

// ParseKinds parses the uncompressed payload of a kinds frame. It fails with a
// *Bad.
func ParseKinds(payload []byte, h FrameHeader) ([]sm.KindSpec, error) {
	if len(payload) > KindsBytesMax {
		return nil, &Bad{What: "kinds of " + strconv.Itoa(len(payload)) + " bytes", Want: "at most " + strconv.Itoa(KindsBytesMax)}
	}
	c := payloadCursor{b: payload}
	kinds := make([]sm.KindSpec, 0, min(h.Count, kindsMax))
	for range min(h.Count, kindsMax) {
		record := c.record()
		k := parseKind(&record)
		if record.bad != nil {
			return nil, record.bad
		}
		kinds = append(kinds, k)
	}
	if c.left() != 0 {
		return nil, &Bad{Offset: c.i, What: "bytes after the last kind", Want: "the end"}
	}
	return kinds, nil
}

func parseKind(c *payloadCursor) sm.KindSpec {
	k := sm.KindSpec{Name: c.name(), Doc: c.string()}
	for range c.atMost(sm.StatesMax, "too many states", "at most 64") {
		record := c.record()
		k.States = append(k.States, parseState(&record))
		if record.bad != nil {
			c.bad = record.bad
			return k
		}
	}
	return k
}

func parseState(c *payloadCursor) sm.StateSpec {
	s := sm.StateSpec{Name: c.name(), Doc: c.string(), Flags: sm.Flags(c.byte())}
	for range c.atMost(sm.StatesMax, "too many next states", "at most 64") {
		s.Next = append(s.Next, c.string())
	}
	s.Unreached = c.string()
	return s
}
