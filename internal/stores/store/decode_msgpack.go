package store

import "errors"

var errMsgpack = errors.New("it is not the MessagePack that raft writes")

// msgpackReader reads the parts of MessagePack (msgpack.org) that raft uses. Unlike go-msgpack, it
// allocates nothing, so a false length does no harm. After an error, all methods return zero.
type msgpackReader struct {
	rest []byte
	err  error
}

// valueFamily is what a value is, whatever its width.
type valueFamily int

const (
	familyNil valueFamily = iota
	familyNumber
	familyBytes // also strings, floats and extensions
	familyArray
	familyMap
)

func (m *msgpackReader) fail() { m.rest, m.err = nil, errMsgpack }

func (m *msgpackReader) take(n uint64) []byte {
	if n > uint64(len(m.rest)) {
		m.fail()
		return nil
	}
	b := m.rest[:n:n]
	m.rest = m.rest[n:]
	return b
}

func (m *msgpackReader) bigEndian(width uint64) (n uint64) {
	for _, b := range m.take(width) {
		n = n<<8 | uint64(b)
	}
	return n
}

// header reads the beginning of a value. n is the number itself, or the count of bytes, elements or pairs.
func (m *msgpackReader) header() (f valueFamily, n uint64) {
	switch b := m.bigEndian(1); {
	case b <= 0x7f, b >= 0xe0:
		return familyNumber, b
	case b <= 0x8f:
		return familyMap, b & 0x0f
	case b <= 0x9f:
		return familyArray, b & 0x0f
	case b <= 0xbf:
		return familyBytes, b & 0x1f
	case b == 0xc0:
		return familyNil, 0
	case b == 0xc1: // never used
		m.fail()
		return familyNil, 0
	case b <= 0xc3: // bool
		return familyNumber, b & 1
	case b <= 0xc6: // bin
		return familyBytes, m.bigEndian(1 << (b - 0xc4))
	case b <= 0xc9: // ext, with its type after the length
		n = m.bigEndian(1 << (b - 0xc7))
		m.take(1)
		return familyBytes, n
	case b <= 0xcb: // float
		return familyBytes, 4 << (b - 0xca)
	case b <= 0xd3: // uint and int
		return familyNumber, m.bigEndian(1 << (b & 3))
	case b <= 0xd8: // fixext
		m.take(1)
		return familyBytes, 1 << (b - 0xd4)
	case b <= 0xdb: // str
		return familyBytes, m.bigEndian(1 << (b - 0xd9))
	case b <= 0xdd:
		return familyArray, m.bigEndian(2 << (b - 0xdc))
	default:
		return familyMap, m.bigEndian(2 << (b - 0xde))
	}
}

// expect reads the header of a value of one family. Nil counts as zero or empty.
func (m *msgpackReader) expect(want valueFamily) uint64 {
	f, n := m.header()
	if f != want && f != familyNil || f != familyNumber && n > uint64(len(m.rest)) {
		m.fail()
		return 0
	}
	return n
}

func (m *msgpackReader) number() uint64 { return m.expect(familyNumber) }

func (m *msgpackReader) bytes() []byte { return m.take(m.expect(familyBytes)) }

// elements yields once for each element of an array. The loop's body must read it.
func (m *msgpackReader) elements(yield func() bool) {
	for n := m.expect(familyArray); n > 0 && m.err == nil && yield(); n-- {
	}
}

// fields yields the name of each field of a struct. The loop's body must read or skip its value.
func (m *msgpackReader) fields(yield func(name []byte) bool) {
	for n := m.expect(familyMap); n > 0 && m.err == nil && yield(m.bytes()); n-- {
	}
}

// skip reads a value of any family.
func (m *msgpackReader) skip() {
	for pending := uint64(1); pending > 0 && m.err == nil; pending-- {
		switch f, n := m.header(); f {
		case familyBytes:
			m.take(n)
		case familyArray:
			pending += n
		case familyMap:
			pending += 2 * n
		}
	}
}
