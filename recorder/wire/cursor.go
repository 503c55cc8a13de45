package wire

import (
	"encoding/binary"
	"math"
	"strconv"
)

// Bad is an error in the format: where it is, what is wrong, and what was
// expected.
type Bad struct {
	Offset int // bytes from the start of what was parsed
	What   string
	Want   string
}

// Error implements error.
func (b *Bad) Error() string {
	return "byte " + strconv.Itoa(b.Offset) + ": " + b.What + ", expected " + b.Want
}

// payloadCursor reads a payload. After the first error, every read returns zero, so a
// loop needs to check bad only once per round.
type payloadCursor struct {
	b    []byte
	i    int
	base int // offset of b in the parsed data
	bad  *Bad
}

func (c *payloadCursor) fail(what, want string) {
	if c.bad == nil {
		c.bad = &Bad{Offset: c.base + c.i, What: what, Want: want}
	}
	c.i = len(c.b)
}

func (c *payloadCursor) left() int { return len(c.b) - c.i }

func (c *payloadCursor) byte() byte {
	if c.i >= len(c.b) {
		c.fail("payload cut short", "one more byte")
		return 0
	}
	x := c.b[c.i]
	c.i++
	return x
}

// uvarint is split so that the compiler inlines the common one-byte case.
func (c *payloadCursor) uvarint() uint64 {
	if c.i < len(c.b) && c.b[c.i] < 0x80 {
		x := c.b[c.i]
		c.i++
		return uint64(x)
	}
	return c.uvarintLong()
}

func (c *payloadCursor) uvarintLong() uint64 {
	x, n := binary.Uvarint(c.b[c.i:])
	if n <= 0 {
		c.fail("number cut short or above 2^64", "a varint")
		return 0
	}
	c.i += n
	return x
}

func (c *payloadCursor) varint() int64 {
	u := c.uvarint()
	return int64(u>>1) ^ -int64(u&1)
}

func (c *payloadCursor) uint64() uint64 {
	if c.left() < 8 {
		c.fail("payload cut short", "8 more bytes")
		return 0
	}
	x := binary.LittleEndian.Uint64(c.b[c.i:])
	c.i += 8
	return x
}

// uint32 reads a uvarint that must be below 2^32.
func (c *payloadCursor) uint32() uint32 {
	return uint32(c.atMost(math.MaxUint32, "number out of range", "below 2^32"))
}

// atMost reads a uvarint, and fails if it is above a limit.
func (c *payloadCursor) atMost(limit uint64, what, want string) uint64 {
	x := c.uvarint()
	if x > limit {
		c.fail(what, want)
		return 0
	}
	return x
}

// bytes reads a length and returns that many bytes, without copying them.
func (c *payloadCursor) bytes() []byte {
	n := c.uvarint()
	if n > uint64(c.left()) {
		c.fail("length beyond the end", "at most what is left")
		return nil
	}
	x := c.b[c.i : c.i+int(n)]
	c.i += int(n)
	return x
}

func (c *payloadCursor) string() string { return string(c.bytes()) }

// name returns the next string. It refuses strings longer than NameMax.
func (c *payloadCursor) name() string {
	b := c.bytes()
	if len(b) > NameMax {
		c.fail("name too long", "at most 255 bytes")
		return ""
	}
	return string(b)
}

// record returns a cursor for the next record.
func (c *payloadCursor) record() payloadCursor {
	b := c.bytes()
	return payloadCursor{b: b, base: c.base + c.i - len(b), bad: c.bad}
}

func appendString(b []byte, s string) []byte {
	b = binary.AppendUvarint(b, uint64(len(s)))
	return append(b, s...)
}
