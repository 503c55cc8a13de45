package dqlite

import (
	"bytes"
	"strconv"
)

// textScanner takes a text apart from its beginning. After something unexpected, bad is true and the results mean nothing.
type textScanner struct {
	rest []byte
	bad  bool
}

// take takes the next n bytes. It returns nil if there are fewer.
func (s *textScanner) take(n int) []byte {
	if len(s.rest) < n {
		s.bad, s.rest = true, nil
		return nil
	}
	taken := s.rest[:n]
	s.rest = s.rest[n:]
	return taken
}

// text takes exactly this text.
func (s *textScanner) text(want string) {
	if string(s.take(len(want))) != want {
		s.bad = true
	}
}

// word takes everything up to the next space. It must not be empty.
func (s *textScanner) word() []byte {
	n := bytes.IndexByte(s.rest, ' ')
	if n < 0 {
		n = len(s.rest)
	}
	if n == 0 {
		s.bad = true
	}
	return s.take(n)
}

// spaces takes one space or more.
func (s *textScanner) spaces() {
	s.text(" ")
	for len(s.rest) > 0 && s.rest[0] == ' ' {
		s.rest = s.rest[1:]
	}
}

// number takes a number of up to 18 digits.
func (s *textScanner) number() uint64 {
	n := s.countDigits()
	if n == 0 || n > len("999999999999999999") {
		s.bad = true
		return 0
	}
	return uint64(s.digits(n))
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func (s *textScanner) countDigits() (n int) {
	for n < len(s.rest) && isDigit(s.rest[n]) {
		n++
	}
	return n
}

// signed takes a number that may be negative.
func (s *textScanner) signed() int64 {
	var negative bool
	if s.rest, negative = bytes.CutPrefix(s.rest, []byte("-")); negative {
		return -int64(s.number())
	}
	return int64(s.number())
}

// serverID takes the ID of a server, which can use all 64 bits.
func (s *textScanner) serverID() uint64 {
	id, err := strconv.ParseUint(string(s.take(s.countDigits())), 10, 64)
	s.bad = s.bad || err != nil
	return id
}

// role takes the number or the name of a role.
func (s *textScanner) role() serverRole {
	switch string(s.word()) {
	case "0", "UNAVAILABLE":
	case "1", "FOLLOWER":
		return follower
	case "2", "CANDIDATE":
		return candidate
	case "3", "LEADER":
		return leader
	default:
		s.bad = true
	}
	return unavailable
}

// place takes "FILE:LINE".
func (s *textScanner) place() {
	word := s.word()
	colon := bytes.LastIndexByte(word, ':')
	at := textScanner{rest: word[colon+1:]}
	at.signed()
	s.bad = s.bad || colon <= 0 || at.bad || len(at.rest) > 0
}

// digits takes a number of n digits, at most 18.
func (s *textScanner) digits(n int) (sum int64) {
	for _, c := range s.take(n) {
		if !isDigit(c) {
			s.bad = true
		}
		sum = 10*sum + int64(c-'0')
	}
	return sum
}

// key takes " pid: N sm_id: N ".
func (s *textScanner) key() (k machineNumber) {
	s.text(" pid: ")
	k.process = s.number()
	s.text(" sm_id: ")
	k.number = s.number()
	s.text(" ")
	return k
}

// ends reports whether " |" is left, and everything before it was as expected.
func (s *textScanner) ends() bool { return !s.bad && string(s.rest) == " |" }
