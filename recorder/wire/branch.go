package wire

import (
	"encoding/binary"

	"raftscope/sm"
)

// Fork says where the events of a stored branch begin: it has those of the branch Base up to the number Shared.
type Fork struct {
	Base   int
	Shared uint64
}

// BranchFrame wraps an uncompressed frame of kinds or events, so that readers of the recorded run skip it. inner is nil for a
// branch that only has shared events. It fails with ErrTooLarge.
//
// The payload has these numbers, and then the payload of the inner frame:
//
//	base     uvarint   Fork.Base
//	shared   uvarint   Fork.Shared
//	kind     u8        of the inner frame, or 0. Then nothing follows
//	count    uvarint   this and the rest: from the inner frame's header
//	strings  uvarint
//	first    uvarint
//	from     varint
//	to       varint
//
// The inner magic is left out, because a reader that looks for the next frame after damage must not find it.
func BranchFrame(branch int, fork Fork, inner []byte) ([]byte, error) {
	b := binary.AppendUvarint(nil, uint64(fork.Base))
	b = binary.AppendUvarint(b, fork.Shared)
	if inner == nil {
		return NewFrame(FrameBranch, branch, append(b, 0))
	}

	h, err := ParseFrameHeader(inner)
	if err != nil {
		return nil, err
	}

	b = append(b, byte(h.Kind))
	b = binary.AppendUvarint(b, uint64(h.Count))
	b = binary.AppendUvarint(b, uint64(h.Strings))
	b = binary.AppendUvarint(b, h.First)
	b = binary.AppendVarint(b, int64(h.From))
	b = binary.AppendVarint(b, int64(h.To))
	return NewFrame(FrameBranch, branch, append(b, inner[FrameHeaderLen:]...))
}

// ParseBranch takes the uncompressed payload of a branch frame, and returns the arguments of BranchFrame. It fails with a *Bad.
func ParseBranch(payload []byte) (fork Fork, inner []byte, err error) {
	c := payloadCursor{b: payload}
	fork.Base = int(c.uint32())
	fork.Shared = c.atMost(SeqMax, "shared events out of range", "at most 2^63")

	h := FrameHeader{Kind: FrameKind(c.byte())}
	switch h.Kind {
	case 0:
	case FrameKinds, FrameEvents:
		h.Count = c.uint32()
		h.Strings = c.uint32()
		h.First = c.uvarint()
		h.From = sm.Time(c.varint())
		h.To = sm.Time(c.varint())
		h.Unpacked = uint32(c.left())

		inner = append(make([]byte, FrameHeaderLen, FrameHeaderLen+c.left()), payload[c.i:]...)
		Seal(inner, h)
	default:
		c.fail("unknown kind of inner frame", "kinds or events")
	}
	if c.bad != nil {
		return Fork{}, nil, c.bad
	}

	if inner != nil {
		_, err = ParseFrameHeader(inner)
	}
	return fork, inner, err
}
