package envelope

import (
	"bytes"
	"time"
)

// Stamp is the time of a line.
type Stamp struct {
	Time  time.Time // in UTC. A time without a zone is taken as UTC, one without a year as in AnyYear.
	Form  Form
	East  time.Duration // how far the zone in which it was written is ahead of UTC
	Whole bool          // it has no fraction of a second
}

// Form says how complete a time is. A greater one is more complete.
type Form uint8

// The forms.
const (
	NoTime Form = iota
	NoYear      // Apr 24 23:22:24
	NoZone      // 2016/05/02 01:00:14
	Zoned       // 2020-07-31T16:49:33.324+0800
)

// AnyYear is the year of times that have none. It has a February 29.
const AnyYear = 2000

// better combines the time that a collector added with the one that the program wrote, which is closer to the event.
func better(outer, inner Stamp) Stamp {
	switch {
	case outer.Form == Zoned && inner.Form == NoZone && (outer.Whole || !inner.Whole):
		inner.East = inner.Time.Sub(outer.Time).Round(15 * time.Minute)
		inner.Time, inner.Form = inner.Time.Add(-inner.East), Zoned
	case outer.Form > inner.Form:
		return outer
	}
	return inner
}

// readStamp reads the time at the start of text, and returns its length. That is 0 if there is none.
func readStamp(text []byte) (Stamp, int) {
	if len(text) < len("Jan 2 15:04:05") {
		return Stamp{}, 0
	}
	c := cursor{text: text}
	s := Stamp{Form: NoZone}
	var year, month, day int
	if isDigit(text[0]) {
		year = c.number(4)
		c.expect("-/")
		month = c.number(2)
		c.expect("-/")
		day = c.number(2)
		c.expect("T ")
	} else {
		at := bytes.Index([]byte("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec "), text[:4])
		if at%4 != 0 {
			return Stamp{}, 0
		}
		s.Form, year, month, c.at = NoYear, AnyYear, at/4+1, 4
		c.accept(" ")
		if day = c.number(1); !c.accept(" ") {
			day = day*10 + c.number(1)
			c.expect(" ")
		}
	}
	hour := c.number(2)
	c.expect(":")
	minute := c.number(2)
	c.expect(":")
	second := c.number(2)
	nanos := 0
	if s.Whole = !c.accept(".,"); !s.Whole {
		for unit := int(1e8); c.at < len(text) && isDigit(text[c.at]); unit /= 10 {
			nanos += unit * c.number(1)
		}
	}
	east, zoned := c.zone()
	if zoned && s.Form == NoZone {
		s.Form, s.East = Zoned, east
	}
	// The years are limited, so that the time between any two lines fits into a time.Duration.
	if c.bad || year < 1970 || year > 2100 || month < 1 || month > 12 || day < 1 || day > 31 || hour > 23 || minute > 59 || second > 60 {
		return Stamp{}, 0
	}
	s.Time = time.Date(year, time.Month(month), day, hour, minute, second, nanos, time.UTC).Add(-east)
	return s, c.at
}

// cursor reads a text from left to right. It remembers if anything was not as expected.
type cursor struct {
	text []byte
	at   int
	bad  bool
}

func (c *cursor) accept(oneOf string) bool {
	for i := 0; i < len(oneOf) && c.at < len(c.text); i++ {
		if c.text[c.at] == oneOf[i] {
			c.at++
			return true
		}
	}
	return false
}

func (c *cursor) expect(oneOf string) { c.bad = !c.accept(oneOf) || c.bad }

func (c *cursor) number(digits int) (n int) {
	for range digits {
		if c.at >= len(c.text) || !isDigit(c.text[c.at]) {
			c.bad = true
			return 0
		}
		n = n*10 + int(c.text[c.at]-'0')
		c.at++
	}
	return n
}

// zone reads Z, +0800 or -07:00, and returns how far that is ahead of UTC.
func (c *cursor) zone() (east time.Duration, ok bool) {
	sign := time.Minute
	switch {
	case c.accept("Z"):
		return 0, true
	case c.accept("-"):
		sign = -sign
	case !c.accept("+"):
		return 0, false
	}
	hours := c.number(2)
	c.accept(":")
	return sign * time.Duration(hours*60+c.number(2)), true
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
