package command

import (
	"errors"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/sm"
)

// Form is the form of a Place.
type Form uint8

// The forms, each with an example.
const (
	AtTime    Form = 1 + iota // 1.318s, 1318ms, or 1.318 as in columns
	AtEvent                   // event 412, or 412
	ByTime                    // +5ms, -3.2ms
	AtHome                    // home: before the first event
	AtEnd                     // end: the newest event
	AtDayTime                 // 16:39:53.998, or 2026-03-01T16:39: only on real servers
)

// Place is a moment of a run.
type Place struct {
	Form Form
	Time sm.Time        // AtTime: since the start of the run; ByTime: distance from here, perhaps negative
	Seq  uint64         // AtEvent: the event's number, from 1
	Day  replay.DayTime // AtDayTime
}

// placeExpected is the expected text in errors.
const placeExpected = "a time like 1.318s, a distance like -5ms, the number of an event, home or end"

// ParsePlace parses the text of a dialog that asks for a place. Here, an event can also be #412. In
// a command, that would be a comment. The error is a *words.Error.
func ParsePlace(text string) (Place, error) {
	if rest, ok := strings.CutPrefix(strings.TrimSpace(text), "#"); ok {
		text = strings.Replace(text, "#", " ", 1)
		if n, ok := words.ParseUint(words.Word{Text: strings.TrimSpace(rest)}, 1, eventMax); ok {
			return Place{Form: AtEvent, Seq: n}, nil
		}
	}
	scanner, err := words.NewScanner(1, text)
	if err != nil {
		return Place{}, err
	}
	c, err := words.ReadCommand(scanner)
	if err != nil {
		return Place{}, err
	}
	at := scanner.Column()
	if scanner.Separator() {
		return Place{}, &words.Error{Line: 1, Column: at, Word: ";", Expected: "the end of the line"}
	}
	p, err := readPlace(c)
	if err == nil {
		err = c.End(nothingMore)
	}
	if err != nil {
		return Place{}, err
	}
	return p, nil
}

// eventMax is more events than any run has.
const eventMax = 1<<63 - 1

func goTo(r *grammar.Reader) Command {
	p, err := readPlace(r.Cursor)
	r.Err = err
	return GoTo{Pos: r.At, Place: p}
}

// readPlace reads a place.
func readPlace(c *words.Cursor) (Place, error) {
	w := c.Peek()
	switch {
	case c.Accept("event", "N: the event with this number"):
		n, err := c.Uint("the number of an event", 1, eventMax)
		return Place{Form: AtEvent, Seq: n}, err
	case c.Accept("home", "before the first event"):
		return Place{Form: AtHome}, nil
	case c.Accept("end", "the newest event"):
		return Place{Form: AtEnd}, nil
	}
	if n, ok := words.ParseUint(w, 1, eventMax); ok {
		c.Take()
		return Place{Form: AtEvent, Seq: n}, nil
	}
	if day, ok := replay.ParseDayTime(w.Text); ok && !w.Quoted {
		c.Take()
		return Place{Form: AtDayTime, Day: day}, nil
	}
	p, err := parseTime(w.Text)
	if err != nil || w.Quoted {
		c.OfferFree(w, words.Times+"+-−")
		return Place{}, c.Unknown(w, placeExpected, []string{"home", "end", "event"})
	}
	c.Take()
	return p, nil
}

// parseTime parses a time, or a distance that begins with a sign.
func parseTime(text string) (Place, error) {
	text = strings.Replace(text, "−", "-", 1) // the header shows this minus
	p := Place{Form: AtTime}
	if strings.HasPrefix(text, "+") || strings.HasPrefix(text, "-") {
		p.Form = ByTime
	}
	if strings.Contains(text, ".") && strings.Trim(text, "+-0123456789.") == "" {
		text += "s" // columns omit the unit
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		return Place{}, errors.New("not a time")
	}
	p.Time = sm.Time(d)
	return p, nil
}

// String returns the place as text.
func (p Place) String() string {
	switch p.Form {
	case AtTime:
		return time.Duration(p.Time).String()
	case AtEvent:
		return "event " + strconv.FormatUint(p.Seq, 10)
	case ByTime:
		if p.Time >= 0 {
			return "+" + time.Duration(p.Time).String()
		}
		return time.Duration(p.Time).String()
	case AtDayTime:
		return p.Day.String()
	case AtHome:
		return "home"
	case AtEnd:
		return "end"
	}
	return ""
}
