package prompt

import (
	"strings"
	"time"

	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// MomentForm says how the user has named a moment.
type MomentForm uint8

// The forms, each with an example.
const (
	AtTime    MomentForm = 1 + iota // 1.318s, 1318ms, or 1.318 as in columns
	AtEvent                         // event 412, or 412
	ByTime                          // +5ms, -3.2ms
	AtHome                          // home: before the first event
	AtEnd                           // end: the newest event
	AtDayTime                       // 16:39:53.998, or 2026-03-01T16:39: only on real servers
)

// MomentArgs is a moment of a run.
type MomentArgs struct {
	Form MomentForm
	Time sm.Time        // AtTime: since the start of the run; ByTime: distance from here, perhaps negative
	Seq  uint64         // AtEvent: the event's number, from 1
	Day  replay.DayTime // AtDayTime
}

// placeExpected is the expected text in errors.
const placeExpected = "a time like 1.318s, a distance like -5ms, the number of an event, home or end"

// WithoutNumberSign rewrites goto #412, which names an event as the screen does. For a parser, # starts a comment.
func WithoutNumberSign(line string) string {
	verb, rest, _ := strings.Cut(line, "#")
	if strings.TrimSpace(verb) != "goto" || rest == "" {
		return line
	}
	number := words.Word{Text: strings.TrimSpace(rest)}
	if _, ok := words.ParseUint(number, 1, eventMax); ok {
		return "goto event " + number.Text
	}
	return verb + " " + rest
}

// eventMax is more events than any run has.
const eventMax = 1<<63 - 1

// ReadPlace reads a place.
func ReadPlace(r *grammar.Reader) MomentArgs {
	w := r.Peek()
	switch {
	case r.Accept("event", "N: the event with this number"):
		return MomentArgs{Form: AtEvent, Seq: r.Uint("the number of an event", 1, eventMax)}
	case r.Accept("home", "before the first event"):
		return MomentArgs{Form: AtHome}
	case r.Accept("end", "the newest event"):
		return MomentArgs{Form: AtEnd}
	}
	if n, ok := words.ParseUint(w, 1, eventMax); ok {
		r.Take()
		return MomentArgs{Form: AtEvent, Seq: n}
	}
	if day, ok := replay.ParseDayTime(w.Text); ok && !w.Quoted {
		r.Take()
		return MomentArgs{Form: AtDayTime, Day: day}
	}
	p, ok := parseTime(w.Text)
	if !ok || w.Quoted {
		r.OfferFree(w, words.Times+"+-−")
		r.Err = r.Unknown(w, placeExpected, []string{"home", "end", "event"})
	}
	r.Take()
	return p
}

// parseTime parses a time, or a distance that begins with a sign.
func parseTime(text string) (MomentArgs, bool) {
	text = strings.Replace(text, "−", "-", 1) // the header shows this minus
	p := MomentArgs{Form: AtTime}
	if strings.HasPrefix(text, "+") || strings.HasPrefix(text, "-") {
		p.Form = ByTime
	}
	if strings.Contains(text, ".") && strings.Trim(text, "+-0123456789.") == "" {
		text += "s" // columns omit the unit
	}
	d, err := time.ParseDuration(text)
	p.Time = sm.Time(d)
	return p, err == nil
}

// ZoomArgs is the argument of the command zoom. The zero value means that it has none.
type ZoomArgs struct {
	IsAll    bool
	From, To MomentArgs // AtTime or AtDayTime
}

// ReadZoom reads two times, the word all, or nothing.
func ReadZoom(r *grammar.Reader) (z ZoomArgs) {
	switch {
	case LacksArgument(r):
	case r.Accept("all", "the whole run again"):
		z.IsAll = true
	default:
		z.From = readTime(r, "the start of a range like 41s, or all")
	}

	if z.From.Form != 0 && r.Err == nil {
		z.To = readTime(r, "the end of the range, like 43s")
	}
	return z
}

// readTime reads a time of the run. A bare number is in seconds, as in columns.
func readTime(r *grammar.Reader, expected string) MomentArgs {
	w := r.Peek()
	r.OfferFree(w, words.Times)
	if day, ok := replay.ParseDayTime(w.Text); ok && !w.Quoted {
		r.Take()
		return MomentArgs{Form: AtDayTime, Day: day}
	}

	p, ok := parseTime(w.Text)
	if !ok && strings.Trim(w.Text, "0123456789") == "" {
		p, ok = parseTime(w.Text + "s")
	}
	if !ok || w.Quoted || p.Form != AtTime {
		r.Fail(w, expected)
	}
	r.Take()
	return p
}
