package envelope

import (
	"strings"
	"time"
)

// calendarDay is a day. Its year is 0 if the text has none.
type calendarDay struct {
	year, month, day int
	guessed          bool
}

func (c *textCursor) date() (d calendarDay) {
	switch n := digits(c.text); {
	case n == 4: // 2025-12-03
		d.year = c.number(4)
		c.expect("-/.")
		d.month = c.short()
		c.expect("-/.")
		d.day = c.short()
	case n > 0: // 3 Dec 2025, 03.12.2025, 12/3/25
		d.day = c.short()
		dotted := hasPrefix(c.text[c.at:], ".")
		c.expect("-/. ")
		if digits(c.text[c.at:]) == 0 {
			d.month = c.month()
		} else if d.month = c.short(); !dotted && d.day <= 12 {
			d.month, d.day, d.guessed = d.day, d.month, d.month <= 12 && d.month != d.day
		}
		if c.accept("-/.") && digits(c.text[c.at:]) == 2 {
			d.year = 2000 + c.number(2)
		} else {
			c.accept(" ")
			d.year = c.number(4)
		}
	case klogLevel(c.text) != "": // I1203
		c.at++
		d.month, d.day = c.number(2), c.number(2)
	default: // Dec  3, December 3rd 2025
		if d.month = c.month(); c.bad {
			return d
		}
		c.skip(" ")
		d.day = c.short()
		if c.accept("snrt") {
			c.expect("tdh")
		}
		year := *c
		if year.skip(", "); digits(c.text[year.at:]) == 4 {
			*c = year
			d.year = c.number(4)
		}
	}
	return d
}

// klogLevel returns the level that klog and glog put before the date, if text begins with both.
func klogLevel(text []byte) string {
	if i := strings.IndexByte("IWEF", text[0]); i >= 0 && digits(text[1:]) == 4 {
		return [...]string{"INFO", "WARN", "ERROR", fatal}[i]
	}
	return ""
}

// dateWords has the number of each month, and 0 for the other words in dates.
var dateWords = func() map[string]int {
	words := map[string]int{"am": 0, "pm": 0, "utc": 0, "gmt": 0, "sept": 9}
	add := func(name string, month int) {
		name = strings.ToLower(name)
		words[name], words[name[:3]] = month, month
	}
	for m := time.January; m <= time.December; m++ {
		add(m.String(), int(m))
	}
	for d := time.Sunday; d <= time.Saturday; d++ {
		add(d.String(), 0)
	}
	return words
}()

func (c *textCursor) month() int {
	start := c.at
	for c.at < len(c.text) && isLetter(c.text[c.at]) {
		c.at++
	}
	if c.at+1 >= len(c.text) || c.text[c.at+1] != ' ' && !isDigit(c.text[c.at+1]) || c.text[c.at] == ']' { // saves the lookup
		c.bad = true
		return 0
	}
	var buffer [len("september")]byte
	month := dateWords[string(lower(buffer[:], c.text[start:c.at]))]
	c.bad = c.bad || month == 0
	return month
}

func isDateWord(word []byte) bool {
	var buffer [len("september")]byte
	_, ok := dateWords[string(lower(buffer[:], word))]
	return ok
}

// continuesDate reports whether a text is what follows a month in any language: " 2025 ", " 3, 2025 " or " 03 10:00".
func continuesDate(text []byte) bool {
	c := textCursor{text: text}
	c.skip(" ")
	if n := digits(text[c.at:]); n == 1 || n == 2 {
		c.at += n
		if c.skip(", "); digits(text[c.at:]) == 2 {
			return !c.bad && hasPrefix(text[c.at+2:], ":")
		}
	}
	year := c.number(4)
	c.expect(" ,")
	return !c.bad && year/100 == 20
}
