package dqlite

import (
	"bytes"
)

// scanner takes a text apart from its beginning. After something unexpected, bad is true and the results mean nothing.
type scanner struct {
	rest []byte
	bad  bool
}

// take takes the next n bytes. It returns nil if there are fewer.
func (s *scanner) take(n int) []byte {
	if len(s.rest) < n {
		s.bad, s.rest = true, nil
		return nil
	}
	taken := s.rest[:n]
	s.rest = s.rest[n:]
	return taken
}

// text takes exactly this text.
func (s *scanner) text(want string) {
	if string(s.take(len(want))) != want {
		s.bad = true
	}
}

// word takes everything up to the next space. It must not be empty.
func (s *scanner) word() []byte {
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
func (s *scanner) spaces() {
	s.text(" ")
	for len(s.rest) > 0 && s.rest[0] == ' ' {
		s.rest = s.rest[1:]
	}
}

// number takes a number of up to 18 digits.
func (s *scanner) number() uint64 {
	n := 0
	for n < len(s.rest) && s.rest[n] >= '0' && s.rest[n] <= '9' {
		n++
	}
	if n == 0 || n > len("999999999999999999") {
		s.bad = true
		return 0
	}
	return uint64(s.digits(n))
}

// digits takes a number of n digits, at most 18.
func (s *scanner) digits(n int) (sum int64) {
	for _, c := range s.take(n) {
		if c < '0' || c > '9' {
			s.bad = true
		}
		sum = 10*sum + int64(c-'0')
	}
	return sum
}

// key takes " pid: N sm_id: N ".
func (s *scanner) key() (k key) {
	s.text(" pid: ")
	k.process = s.number()
	s.text(" sm_id: ")
	k.number = s.number()
	s.text(" ")
	return k
}

// ends reports whether " |" is left, and everything before it was as expected.
func (s *scanner) ends() bool { return !s.bad && string(s.rest) == " |" }
