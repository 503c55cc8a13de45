package history

import (
	"strconv"
	"strings"
)

// keyValue is the value of a key. Long values are compared by beginning, size and hash, so that
// a search needs little memory. Up to headMax bytes, this is exact.
type keyValue struct {
	exists  bool
	unknown bool // it can be anything, and the other fields are zero
	size    int
	head    string // the first headMax bytes
	sum     uint64 // FNV-1a of all bytes
	digits  string // of a long value: see withoutZeros
}

// numeral returns a short text that is the same number as the value, or is none either.
func (v keyValue) numeral() string {
	if v.size > headMax {
		return v.digits
	}
	return v.head
}

// noNumber stays no number, whatever is appended.
const noNumber = "?"

// withoutZeros returns a number with exactly one leading zero, or noNumber. Only zeros can make a number of 64 bits long.
func withoutZeros(s string) string {
	sign := ""
	if s[0] == '+' || s[0] == '-' {
		sign, s = s[:1], s[1:]
	}
	s = strings.TrimLeft(s, "0")
	if len(s) > headMax || strings.Trim(s, "0123456789") != "" {
		return noNumber
	}
	return sign + "0" + s
}

const (
	fnvOffset = 14695981039346656037
	fnvPrime  = 1099511628211
)

// valueOf returns the value s.
func valueOf(s string) keyValue { return keyValue{}.plus(s) }

// plus returns the value after s was appended. If there is none, that is s.
func (v keyValue) plus(s string) keyValue {
	if !v.exists {
		v = keyValue{exists: true, sum: fnvOffset}
	}
	if v.size+len(s) > headMax && v.digits != noNumber {
		v.digits = withoutZeros(v.numeral() + s)
	}
	v.size += len(s)
	if room := headMax - len(v.head); room > 0 && s != "" {
		v.head += s[:min(room, len(s))]
	}
	for i := range len(s) {
		v.sum = (v.sum ^ uint64(s[i])) * fnvPrime
	}
	return v
}

// observedValue is what an answer says about the value of the key.
type observedValue struct {
	known bool // the answer says anything
	none  bool // the key does not exist
	shownText
	exact  keyValue // the value, if complete
	sum    uint64   // hash of the whole value, if hashed
	hashed bool
}

// observe returns the observation of a client that was shown t. hash is the attribute result-hash:
// the FNV-1a hash of the whole value, if any.
func observe(t shownText, hash string) observedValue {
	s := observedValue{known: true, shownText: t}
	if s.complete {
		s.exact = valueOf(t.text)
	}
	sum, err := strconv.ParseUint(hash, 16, 64)
	s.sum, s.hashed = sum, err == nil && len(hash) == 16
	return s
}

// matches reports whether v may be the observed value.
func (s *observedValue) matches(v keyValue) bool {
	switch {
	case !s.known, v.unknown:
		return true
	case s.none || !v.exists:
		return s.none == !v.exists
	case s.complete:
		return s.exact == v
	case s.size != v.size || s.hashed && s.sum != v.sum:
		return false
	}
	// The engine never cuts a character in two.
	head := strings.ToValidUTF8(v.head, "")
	n := min(len(head), len(s.text))
	return head[:n] == s.text[:n]
}

// value returns the observed value. It reports false if it is not known completely.
func (s *observedValue) value() (keyValue, bool) { return s.exact, s.none || s.complete }

// mayContain reports whether the observed value may contain t.
func (s *observedValue) mayContain(t string) bool {
	return s.known && !s.none && (!s.complete || strings.Contains(s.text, t))
}
