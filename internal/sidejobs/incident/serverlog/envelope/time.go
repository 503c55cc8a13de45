package envelope

import (
	"bytes"
	"strconv"
	"time"
)

// Stamp is the time of a line.
type Stamp struct {
	Time    time.Time // in UTC. A time without a zone is taken as UTC, one without a year as in AnyYear.
	Form    Form
	East    time.Duration // how far the zone in which it was written is ahead of UTC
	Outer   Form          // of the time that a collector has put around it, if any
	Ahead   time.Duration // how far that one is ahead of Time, because its zone is missing or ambiguous
	Whole   bool          // it has no fraction of a second
	Guessed bool          // its date is like 3/1/2026, and the month is taken to come first
}

// Form says how complete a time is. A greater one is more complete.
type Form uint8

// The forms.
const (
	NoTime Form = iota
	NoDate      // 23:22:24, which is taken as on January 1
	NoYear      // Apr 24 23:22:24
	NoZone      // 2016/05/02 01:00:14
	Zoned       // 2020-07-31T16:49:33.324+0800
)

// AnyYear is the year of times that have none. It has a February 29.
const AnyYear = 2000

// mergeStamps combines the time that a collector added with the one that the program wrote, which is closer to the event.
func mergeStamps(outer, inner Stamp) Stamp {
	switch {
	case outer.Form == NoTime:
		return inner
	case outer.Form == Zoned && inner.Form == NoZone && inner.Time.Sub(outer.Time).Abs() > 24*time.Hour: // it was collected later
	case outer.Form == Zoned && inner.Form == NoZone && (outer.Whole || !inner.Whole):
		inner.East = inner.Time.Sub(outer.Time).Round(zoneStep)
		inner.Time, inner.Form = inner.Time.Add(-inner.East), Zoned
	case outer.Form == NoYear && inner.Form > NoYear:
		const day, quarter = 24 * 60 * 60, 15 * 60
		ahead := (outer.Time.Unix() - inner.Time.Add(inner.East).Unix()) % day
		ahead = (ahead+day+day/2+quarter/2)%day/quarter*quarter - day/2
		inner.Ahead = inner.East + time.Duration(ahead)*time.Second
	case outer.Form > inner.Form:
		return outer
	case outer.Form > NoDate && isZoneOffset(outer.Time.Sub(inner.Time)):
		inner.Ahead = outer.Time.Sub(inner.Time).Round(zoneStep)
	case outer.Form < Zoned:
		inner.Ahead = inner.East
	}
	inner.Outer = outer.Form
	return inner
}

// mayBeStamp quickly rules out most words, and the levels in brackets.
func mayBeStamp(text []byte) bool {
	return len(text) >= len("1:00:00") && text[0] <= 'Z' && text[len("INFO")] != ']' && text[len("ERROR")] != ']'
}

// readStamp reads the time at the start of text, and returns its length. That is 0 if there is none.
func readStamp(text []byte) (Stamp, int) {
	if !mayBeStamp(text) {
		return Stamp{}, 0
	}
	if n := digits(text); n >= 10 || n == 1 && text[1] == '.' && digits(text[2:]) > 2 {
		return readEpoch(text)
	}
	c := textCursor{text: text}
	s, d := Stamp{Form: NoDate}, calendarDay{month: 1, day: 1}
	if hasDate := text[1] != ':' && text[2] != ':'; hasDate {
		if d = c.date(); c.bad {
			return Stamp{}, 0
		}
		s = Stamp{Form: NoZone, Guessed: d.guessed}
		c.skip("T ,@:_-")
	}
	if d.year == 0 {
		s.Form, d.year = min(s.Form, NoYear), AnyYear
	}
	hour := c.short()
	c.expect(":")
	minute := c.number(2)
	c.expect(":")
	second := c.number(2)
	if rest := bytes.TrimPrefix(text[c.at:], []byte(":")); s.Form == NoDate && digits(rest) > 0 { // grep's line number came first
		return Stamp{}, 0
	}
	nanos, ok := c.fraction()
	s.Whole = !ok
	if c.word(" PM") {
		hour = hour%12 + 12
	} else if c.word(" AM") {
		hour %= 12
	}
	beforeZone := c.at
	east, zoned := c.zone()
	if s.Form == NoYear && c.at > beforeZone && hasPrefix(text[c.at:], " 20") && wordLen(text[c.at+1:]) == len("2025") { // as date(1) prints it
		c.accept(" ")
		d.year = c.number(4)
		s.Form = NoZone
	}
	if zoned && s.Form == NoZone {
		s.Form, s.East = Zoned, east
	}
	// The years are limited, so that the time between any two lines fits into a time.Duration.
	if c.bad || d.year < 1970 || d.year > 2100 || d.month < 1 || d.month > 12 || d.day < 1 || d.day > 31 || hour > 23 || minute > 59 || second > 60 {
		return Stamp{}, 0
	}
	s.Time = time.Date(d.year, time.Month(d.month), d.day, hour, minute, second-int(east/time.Second), nanos, time.UTC)
	return s, c.at
}

// readEpoch reads the seconds, milliseconds, microseconds or nanoseconds since 1970, for the years 2014 to 2065.
func readEpoch(text []byte) (Stamp, int) {
	c := textCursor{text: text}
	var t time.Time
	switch n := digits(text); n {
	case 1: // 1.7e+09
		c.skip("0123456789.eE+")
		if seconds, err := strconv.ParseFloat(string(text[:c.at]), 64); err == nil && seconds < 1e10 {
			t = time.UnixMicro(int64(seconds*1e6 + 0.5))
		}
	case 10, 13, 16, 19:
		seconds := int64(c.number(5))*1e5 + int64(c.number(5))
		t = time.Unix(seconds, int64(c.nanos()))
		if nanos, ok := c.fraction(); ok && n == 10 {
			t = t.Add(time.Duration(nanos)).Round(time.Microsecond) // it was a float
		}
	}
	if t.Unix() < 14e8 || t.Unix() > 3e9 || wordLen(text[c.at:]) > 0 {
		return Stamp{}, 0
	}
	return Stamp{Time: t.UTC(), Form: Zoned, Whole: c.at == 10}, c.at
}

// textCursor reads a text from left to right. It remembers if anything was not as expected.
type textCursor struct {
	text []byte
	at   int
	bad  bool
}

func (c *textCursor) accept(oneOf string) bool {
	for i := 0; i < len(oneOf) && c.at < len(c.text); i++ {
		if c.text[c.at] == oneOf[i] {
			c.at++
			return true
		}
	}
	return false
}

func (c *textCursor) expect(oneOf string) { c.bad = !c.accept(oneOf) || c.bad }

func (c *textCursor) number(digits int) (n int) {
	text := c.text[c.at:]
	for i := range digits {
		if i >= len(text) || !isDigit(text[i]) {
			c.at, c.bad = c.at+i, true
			return 0
		}
		n = n*10 + int(text[i]-'0')
	}
	c.at += digits
	return n
}

// skip reads one or more of some characters.
func (c *textCursor) skip(anyOf string) {
	for c.expect(anyOf); c.accept(anyOf); {
	}
}

// word reads a word if it comes next.
func (c *textCursor) word(word string) bool {
	rest := c.text[c.at:]
	if !hasPrefix(rest, word) || wordLen(rest[len(word):]) > 0 {
		return false
	}
	c.at += len(word)
	return true
}

// short reads a number of one or two digits.
func (c *textCursor) short() int { return c.number(min(max(digits(c.text[c.at:]), 1), 2)) }

func (c *textCursor) fraction() (nanos int, ok bool) {
	if c.at+1 >= len(c.text) || !isDigit(c.text[c.at+1]) || !c.accept(".,") {
		return 0, false
	}
	return c.nanos(), true
}

// nanos reads the digits of a fraction of a second.
func (c *textCursor) nanos() (n int) {
	for unit := int(1e8); c.at < len(c.text) && isDigit(c.text[c.at]); unit /= 10 {
		n += unit * int(c.text[c.at]-'0')
		c.at++
	}
	return n
}

// digits counts the digits at the start of text.
func digits(text []byte) (n int) {
	for n < len(text) && isDigit(text[n]) {
		n++
	}
	return n
}
