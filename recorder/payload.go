package recorder

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// ErrPayload: the text is no Payload.
var ErrPayload = errors.New("expected whole, off or prefix=BYTES, like prefix=16")

// Payload says how much user data a recording keeps. The zero Payload keeps
// everything.
//
// Any other one cuts each text that is not known to be raft's or raftscope's own,
// and adds its full size: "set p...[16 bytes]", or "[16 bytes]" if nothing is
// kept. Hashes of the data then only compare within the recording, and its digest
// is that of what is left. Names, addresses, times, lengths and users' notes stay.
type Payload struct {
	limited bool
	bytes   int
}

// PayloadPrefix keeps the first n bytes of each text.
func PayloadPrefix(n int) Payload { return Payload{limited: true, bytes: max(n, 0)} }

const (
	payloadWhole  = "whole"
	payloadOff    = "off"
	payloadPrefix = "prefix="
)

// ParsePayload parses whole, off or prefix=N. It fails with ErrPayload.
func ParsePayload(s string) (Payload, error) {
	switch {
	case s == payloadWhole:
		return Payload{}, nil
	case s == payloadOff:
		return PayloadPrefix(0), nil
	}
	if digits, ok := strings.CutPrefix(s, payloadPrefix); ok {
		if n, err := strconv.ParseUint(digits, 10, 31); err == nil {
			return PayloadPrefix(int(n)), nil
		}
	}
	return Payload{}, fmt.Errorf("got %q, %w", s, ErrPayload)
}

// String returns what ParsePayload parses.
func (p Payload) String() string {
	switch {
	case !p.limited:
		return payloadWhole
	case p.bytes == 0:
		return payloadOff
	}
	return payloadPrefix + strconv.Itoa(p.bytes)
}
