package wire

import (
	"encoding/binary"
	"fmt"

	"github.com/klauspost/compress/zstd"
)

// These interfaces keep zstd's types out of Packer and Unpacker. Otherwise every package that reads
// or writes recordings would compile the methods of zstd's generic pools again.
type (
	encoder interface{ EncodeAll(src, dst []byte) []byte }
	decoder interface {
		DecodeAll(src, dst []byte) ([]byte, error)
	}
)

// Packer compresses frames, each on its own. The zero value is ready.
type Packer struct {
	// RatioMax, if it is set, makes Pack pad a frame that would unpack to more than this many times its size.
	RatioMax int

	zstd encoder
	buf  []byte
}

// Pack returns the sealed frame with a compressed payload, or the frame itself if
// that is not longer. The result is valid until the next call.
func (p *Packer) Pack(frame []byte) ([]byte, error) {
	h, err := ParseFrameHeader(frame)
	if err != nil {
		return nil, fmt.Errorf("pack frame: %w", err)
	}
	if p.zstd == nil {
		// The frame has its own checksum. One goroutine is enough, because frames
		// come one by one.
		e, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderCRC(false),
			zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true))
		if err != nil {
			return nil, fmt.Errorf("make packer: %w", err)
		}
		p.zstd = e
	}
	p.buf = append(p.buf[:0], make([]byte, FrameHeaderLen)...)
	p.buf = p.zstd.EncodeAll(frame[FrameHeaderLen:], p.buf)
	if p.RatioMax > 0 {
		p.buf = pad(p.buf, len(frame)/p.RatioMax+1)
	}
	if len(p.buf) >= len(frame) {
		return frame, nil
	}
	h.Compression = CompressionZstd
	Seal(p.buf, h)
	return p.buf, nil
}

// pad makes b at least size bytes long, with a frame that zstd skips (RFC 8878, 3.1.2).
func pad(b []byte, size int) []byte {
	const skippable = 0x184D2A50
	missing := size - len(b)
	if missing <= 0 {
		return b
	}
	b = binary.LittleEndian.AppendUint32(b, skippable)
	b = binary.LittleEndian.AppendUint32(b, uint32(missing))
	return append(b, make([]byte, missing)...)
}

// keptMax is the largest buffer in bytes that an Unpacker keeps for the next
// frame.
const keptMax = 1 << 20

// Unpacker decompresses payloads. The zero value is ready.
type Unpacker struct {
	zstd decoder
	buf  []byte
}

// Unpack returns the uncompressed payload. It never needs more memory than the
// header says. It fails with ErrVersion for an unknown compression, else with a
// *Bad. The result is valid until the next call. If nothing is compressed, it is
// payload itself.
func (u *Unpacker) Unpack(h FrameHeader, payload []byte) ([]byte, error) {
	switch h.Compression {
	case CompressionNone:
		return payload, nil
	case CompressionZstd:
	default:
		return nil, fmt.Errorf("%w: packed by method %d", ErrVersion, h.Compression)
	}
	if u.zstd == nil {
		// The limit to the capacity makes it an error if a payload is larger than
		// the header says.
		d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(true),
			zstd.WithDecoderMaxMemory(PayloadMax), zstd.WithDecodeAllCapLimit(true))
		if err != nil {
			return nil, fmt.Errorf("make unpacker: %w", err)
		}
		u.zstd = d
	}
	into := u.buf
	if cap(into) < int(h.Unpacked) {
		into = make([]byte, 0, h.Unpacked)
	}
	into, err := u.zstd.DecodeAll(payload, into[:0:h.Unpacked])
	if cap(into) <= keptMax {
		u.buf = into
	}
	if err != nil {
		return nil, &Bad{What: "payload cannot be unpacked: " + err.Error(), Want: "a zstd frame"}
	}
	if len(into) != int(h.Unpacked) {
		return nil, &Bad{What: fmt.Sprintf("payload unpacks to %d bytes", len(into)), Want: fmt.Sprint(h.Unpacked)}
	}
	return into, nil
}
