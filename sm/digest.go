package sm

import (
	"fmt"
	"strings"
)

// Digest is a rolling hash over events. If two runs have the same digest, they
// had the same events. It ignores what differs between runs of one seed: Wall,
// and attributes that hold real durations (see IsReal). The zero Digest is that
// of no events.
//
// It is FNV-1a over 64-bit words. The high half is folded back after each word,
// because multiplication never carries high bits down. Empty fields are skipped,
// and bits in the head say which are present. Each event has three independent
// hash chains that are joined at the end, which lets the processor work on
// several at once: a single chain took a third of the time of a recorded move.
//
// It does not protect against forgery.
type Digest uint64

const (
	fnvOffset = 0xcbf29ce484222325
	fnvPrime  = 0x100000001b3
)

const realPrefix = "real"

// IsReal reports whether an attribute holds a real duration in nanoseconds. Its
// name is "real", or begins with "real-". Digests ignore real durations, and
// output shows them only on request.
func IsReal(key string) bool {
	return strings.HasPrefix(key, realPrefix) && (len(key) == len(realPrefix) || key[len(realPrefix)] == '-')
}

// Add adds an event to the digest.
func (d *Digest) Add(e *Event) {
	num, text := e.Num, e.Text
	if e.Type == Attributed && IsReal(e.Key) {
		num, text = 0, ""
	}
	head := uint64(e.Type) | uint64(e.From)<<8 | uint64(e.State)<<16 | uint64(e.Life)<<32
	if e.IsText {
		head |= 1 << 24
	}
	when := mix(mix(mix(fnvOffset, e.Seq), uint64(e.At)), uint64(e.Machine))
	rest := mixString(fnvOffset, e.Node)
	rest, head = mixIf(rest, head, 1<<25, uint64(e.Due))
	rest, head = mixIf(rest, head, 1<<26, uint64(e.Other))
	rest, head = mixIf(rest, head, 1<<27, uint64(num))
	rest, head = mixStringIf(rest, head, 1<<28, e.Kind)
	rest, head = mixStringIf(rest, head, 1<<29, e.Key)
	rest, head = mixStringIf(rest, head, 1<<30, text)
	*d = Digest(mix(mix(mix(uint64(*d), when), rest), head))
}

// SameEvent reports whether two events are equal in everything that a Digest covers.
func SameEvent(a, b Event) bool {
	var x, y Digest
	x.Add(&a)
	y.Add(&b)
	return x == y
}

// String returns the digest as 16 hexadecimal digits.
func (d Digest) String() string { return fmt.Sprintf("%016x", uint64(d)) }

func mix(h, word uint64) uint64 {
	h = (h ^ word) * fnvPrime
	return h ^ h>>32
}

// mixString hashes eight bytes at a time, little endian. The last word holds the
// length, so that "a","b" differs from "ab","".
func mixString(h uint64, s string) uint64 {
	n := uint64(len(s))
	for len(s) >= 8 {
		h = mix(h, uint64(s[0])|uint64(s[1])<<8|uint64(s[2])<<16|uint64(s[3])<<24|
			uint64(s[4])<<32|uint64(s[5])<<40|uint64(s[6])<<48|uint64(s[7])<<56)
		s = s[8:]
	}
	tail := n << 56
	for i := range len(s) {
		tail |= uint64(s[i]) << (8 * i)
	}
	return mix(h, tail)
}

// mixIf hashes a word that is not zero, and then sets the bit in head.
func mixIf(h, head, bit, word uint64) (hash, newHead uint64) {
	if word == 0 {
		return h, head
	}
	return mix(h, word), head | bit
}

func mixStringIf(h, head, bit uint64, s string) (hash, newHead uint64) {
	if s == "" {
		return h, head
	}
	return mixString(h, s), head | bit
}
