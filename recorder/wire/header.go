package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Version is the version of the format.
const Version = 1

// Magic begins every recording.
const Magic = "\x89RSC\r\n\x1a\n"

// ServerMagic begins a server's recording instead, see package calls. To older readers, it is a recording of format 2.
const ServerMagic = Magic + "\x02\x00SERVER"

// Limits of the header.
const (
	// HeaderFixedLen is the length of the header's part before its body.
	HeaderFixedLen = 16
	// HeaderBodyMax is the largest header body in bytes.
	HeaderBodyMax = 64 << 10
	// versionsMax is the largest number of versions in a header.
	versionsMax = 256
)

var (
	// ErrNotRecording: the magic is missing.
	ErrNotRecording = errors.New("not a raftscope recording")
	// ErrVersion: the format or the compression is newer than this program.
	ErrVersion = errors.New("this recording needs another version of raftscope")
	// ErrServer: the file begins with ServerMagic.
	ErrServer = errors.New("this is the recording of a server, not of a run")
	// ErrTooLarge: the data exceeds a limit of the format.
	ErrTooLarge = errors.New("too large for a recording")
)

// Header says where a recording comes from.
type Header struct {
	Format   uint16            // version of the format; writers may leave it zero
	Seed     uint64            // of the run
	Start    time.Time         // UTC, of event 0; to the nanosecond
	Versions map[string]string // of the programs and libraries in the run, by name
	Payload  string            // which part of the payload is kept; empty means everything
}

// AppendHeader appends h to b, in the current version. If it fails with
// ErrTooLarge, it appends nothing.
func AppendHeader(b []byte, h Header) ([]byte, error) {
	body := binary.LittleEndian.AppendUint64(nil, h.Seed)
	body = binary.LittleEndian.AppendUint64(body, uint64(h.Start.UnixNano()))
	names := slices.Sorted(maps.Keys(h.Versions))
	body = binary.AppendUvarint(body, uint64(len(names)))
	for _, name := range names {
		body = appendString(body, name)
		body = appendString(body, h.Versions[name])
	}
	if h.Payload != "" {
		body = appendString(body, h.Payload)
	}
	if len(names) > versionsMax || len(body) > HeaderBodyMax {
		return b, fmt.Errorf("header of %d versions and %d bytes: %w", len(names), len(body), ErrTooLarge)
	}
	start := len(b)
	b = append(b, Magic...)
	b = binary.LittleEndian.AppendUint16(b, Version)
	b = binary.LittleEndian.AppendUint16(b, 0)
	b = binary.LittleEndian.AppendUint32(b, uint32(len(body)))
	b = append(b, body...)
	return binary.LittleEndian.AppendUint32(b, Checksum(b[start:])), nil
}

// ParseHeaderLen parses the fixed part of a header and returns the length of the
// whole header. It fails with ErrNotRecording, ErrServer, ErrVersion or a *Bad.
func ParseHeaderLen(b []byte) (int, error) {
	if len(b) < HeaderFixedLen || string(b[:8]) != Magic {
		return 0, ErrNotRecording
	}
	if string(b[:HeaderFixedLen]) == ServerMagic {
		return 0, ErrServer
	}
	if v := binary.LittleEndian.Uint16(b[8:]); v != Version {
		return 0, fmt.Errorf("%w: it has format %d, and this one reads format %d", ErrVersion, v, Version)
	}
	n := binary.LittleEndian.Uint32(b[12:])
	if n > HeaderBodyMax {
		return 0, &Bad{Offset: 12, What: "header too long", Want: "at most 64 KiB"}
	}
	return HeaderFixedLen + int(n) + 4, nil
}

// ParseHeader parses a whole header. Its length is that of ParseHeaderLen.
func ParseHeader(b []byte) (Header, error) {
	body := len(b) - 4
	if body < HeaderFixedLen {
		return Header{}, &Bad{Offset: len(b), What: "header cut short", Want: "at least 20 bytes"}
	}
	if binary.LittleEndian.Uint32(b[body:]) != Checksum(b[:body]) {
		return Header{}, &Bad{Offset: body, What: "checksum of the header differs", Want: "the CRC-32C of all before it"}
	}
	c := payloadCursor{b: b[:body], i: HeaderFixedLen}
	h := Header{Format: binary.LittleEndian.Uint16(b[8:]), Seed: c.uint64()}
	h.Start = time.Unix(0, int64(c.uint64())).UTC()
	n := c.atMost(versionsMax, "too many versions", "at most 256")
	h.Versions = make(map[string]string, n)
	for range n {
		name := c.string()
		h.Versions[name] = c.string()
	}
	if c.left() > 0 {
		h.Payload = c.string()
	}
	if c.bad != nil {
		return Header{}, c.bad
	}
	return h, nil
}
