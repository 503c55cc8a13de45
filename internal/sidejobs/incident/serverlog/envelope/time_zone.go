package envelope

import (
	"bytes"
	"strings"
	"time"
)

// zoneStep is what all time zones are multiples of.
const zoneStep = 15 * time.Minute

// isZoneOffset reports whether time zones explain the difference between two times of one line.
func isZoneOffset(d time.Duration) bool {
	const widest, delayMax = 26 * time.Hour, time.Minute
	return d.Abs() <= widest+delayMax && (d-d.Round(zoneStep)).Abs() <= delayMax
}

// zones says how far the abbreviations of the tz database are ahead of UTC. It lacks CST and IST, which have several common meanings.
var zones = func() map[string]time.Duration {
	all := map[string]time.Duration{}
	for hours, names := range map[float64]string{
		-10: "HST", -9: "AKST HDT", -8: "PST AKDT", -7: "MST PDT", -6: "MDT", -5: "EST CDT", -4: "AST EDT", -3.5: "NST", -3: "ADT BRT", -2.5: "NDT",
		0: "WET", 1: "CET MET WEST BST WAT", 2: "CEST MEST EET CAT SAST", 3: "EEST MSK EAT IDT", 5: "PKT", 7: "WIB", 8: "HKT SGT AWST WITA",
		9: "JST KST WIT", 9.5: "ACST", 10: "AEST", 10.5: "ACDT", 11: "AEDT", 12: "NZST", 13: "NZDT",
	} {
		for name := range strings.FieldsSeq(names) {
			all[name] = time.Duration(hours * float64(time.Hour))
		}
	}
	return all
}()

// regions begin the full names of zones.
var regions = []string{"Africa/", "America/", "Asia/", "Atlantic/", "Australia/", "Etc/", "Europe/", "Indian/", "Pacific/", "US/"}

// zone reads Z, +0800, -07:00, UTC, GMT+1 or CET, and returns how far that is ahead of UTC. It skips a name that it does not know.
func (c *textCursor) zone() (east time.Duration, ok bool) {
	if c.accept("Z") {
		return 0, true
	}

	east, ok = c.offset(2)
	if rest := c.text[c.at:]; hasPrefix(rest, " UTC") || hasPrefix(rest, " GMT") {
		after := *c
		after.at += len(" UTC")
		if shift, isShifted := after.offset(1); isShifted {
			*c = after
			return shift, true
		}
		isZone := c.word(" UTC") || c.word(" GMT")
		return east, ok || isZone
	}

	name := c.zoneName()
	if !ok {
		east, ok = zones[string(name)]
	}
	return east, ok
}

// offset reads +0800 or -07:00, if that comes next. Its hours have at least some digits.
func (c *textCursor) offset(hourDigits int) (east time.Duration, ok bool) {
	after := *c
	after.accept(" ")
	unit := time.Minute
	if after.accept("-") {
		unit = -unit
	} else if !after.accept("+") {
		return 0, false
	}

	minutes := 60 * after.number(max(hourDigits, min(digits(c.text[after.at:]), 2)))
	if after.accept(":") || digits(c.text[after.at:]) > 0 {
		minutes += after.number(2)
	}
	if after.bad || wordLen(c.text[after.at:]) > 0 {
		return 0, false
	}
	*c = after
	return unit * time.Duration(minutes), true
}

// zoneName reads a name like CET, (CET) or Europe/Paris, if one comes next.
func (c *textCursor) zoneName() []byte {
	after := *c
	after.accept(" ")
	isEnclosed := after.accept("([")
	rest := c.text[after.at:]
	name := rest[:wordLen(rest)]
	if len(name) < len("CET") || name[0] < 'A' || name[0] > 'Z' {
		return nil
	}

	_, isKnown := zones[string(name)]
	looksLikeOne := !isEnclosed && len(name) <= len("CEST") && bytes.HasSuffix(name, []byte("T"))
	if !isKnown && !looksLikeOne && !hasAnyPrefix(name, regions) {
		return nil
	}

	c.at = after.at + len(name)
	if isEnclosed {
		c.accept(")]")
	}
	return name
}
