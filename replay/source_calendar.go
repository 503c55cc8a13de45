package replay

import (
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Calendar turns the times of a run into dates and times of day, and back.
type Calendar struct {
	start, end time.Time
	noYear     bool // the logs have none
	noDate     bool // they only have times of day
	seconds    bool // they only have whole seconds
	zoned      bool // UTC is known to be their zone
}

// Calendar returns the calendar of a run that has one, see Records.Dates.
func (t *Timeline) Calendar() (c Calendar) {
	if j := t.Join(); j != nil {
		return j.Calendar(t.Now())
	}
	if story := t.View().Nth(catalog.LoggedStory, 1); story.Known() {
		c.start, _ = time.Parse(time.RFC3339Nano, story.Text(catalog.AttrStart))
		c.noYear, c.seconds = story.Number(catalog.AttrNoYear) > 0, story.Number(catalog.AttrSeconds) > 0
		c.noDate = story.Number(catalog.AttrNoYear) > 1
	}
	c.end = c.time(t.Now())
	return c
}

// Calendar returns the calendar of a joined run whose last event is at end.
func (j *Join) Calendar(end sm.Time) Calendar {
	return Calendar{start: j.Start, end: j.Start.Add(time.Duration(end)), zoned: true}
}

func (c Calendar) time(at sm.Time) time.Time { return c.start.Add(time.Duration(at)) }

func (c Calendar) oneDay() bool {
	return c.start.YearDay() == c.end.YearDay() && c.start.Year() == c.end.Year()
}

// Full returns a time with its date: "2026-03-01 16:39:53.998", or "Mar 01 16:39:53" if the logs have no year and no fractions.
// If they have no dates, it is Short.
func (c Calendar) Full(at sm.Time) string {
	if c.noDate {
		return c.Short(at)
	}
	if c.noYear {
		return c.time(at).Format("Jan 02 " + c.clock())
	}
	return c.time(at).Format("2006-01-02 " + c.clock())
}

// Short returns a time for a column: "16:39:53.998". If the run has several days, the day comes first: "Mar 01 16:39:53.998".
func (c Calendar) Short(at sm.Time) string {
	if c.noDate || c.oneDay() {
		return c.time(at).Format(c.clock())
	}
	return c.time(at).Format("Jan 02 " + c.clock())
}

// Rough is Short to the second, or to the minute if the run has several days.
func (c Calendar) Rough(at sm.Time) string {
	if c.noDate || c.oneDay() {
		return c.time(at).Format(time.TimeOnly)
	}
	return c.time(at).Format("Jan 02 15:04")
}

// Zone returns the time zone of the times, like "+02:00" or "UTC". For logs, UTC also stands for no zone, so it is left out.
func (c Calendar) Zone() string {
	zone := strings.TrimPrefix(c.start.Format("Z07:00"), "Z")
	if zone == "" && c.zoned {
		return "UTC"
	}
	return zone
}

func (c Calendar) clock() string {
	if c.seconds {
		return time.TimeOnly
	}
	return time.TimeOnly + ".000"
}

// DayTime is a time of day, perhaps with a date, as a user types it.
type DayTime struct {
	text  string
	time  time.Time
	dated bool
}

// ParseDayTime parses 16:39, 16:39:53, 16:39:53.998, and the same after a date: 2026-03-01T16:39.
func ParseDayTime(text string) (d DayTime, ok bool) {
	for i, layout := range [...]string{"15:04", time.TimeOnly, "2006-01-02T15:04", "2006-01-02T15:04:05"} {
		if t, err := time.Parse(layout, text); err == nil {
			return DayTime{text, t, i >= 2}, true
		}
	}
	return DayTime{}, false
}

// String returns the time as it was typed.
func (d DayTime) String() string { return d.text }

// Near returns the time in the zone of last. Without a date, it picks the latest day on which that time is between first and last,
// or else the day on which it is closest to them.
func (d DayTime) Near(first, last time.Time) time.Time {
	day := last
	if d.dated {
		day = d.time
	}
	t := time.Date(day.Year(), day.Month(), day.Day(), d.time.Hour(), d.time.Minute(), d.time.Second(), d.time.Nanosecond(), last.Location())
	if d.dated {
		return t
	}
	if t.After(last) {
		t = t.AddDate(0, 0, -1)
	}
	if after := t.AddDate(0, 0, 1); after.Sub(last) < first.Sub(t) {
		return after
	}
	return t
}

// Find returns a time of day as a time of the run. It is the end of that millisecond, so that it includes the lines that show this
// time. Without a date, the day of near counts, or else the one after or before. ok is false if the run does not have this time.
func (c Calendar) Find(d DayTime, near sm.Time) (at sm.Time, ok bool) {
	day, tries := c.time(near), []int{0, 1, -1}
	year := day.Year()
	if d.dated {
		if day, tries = d.time, tries[:1]; !c.noYear {
			year = day.Year()
		}
	}
	for _, days := range tries {
		t := time.Date(year, day.Month(), day.Day()+days, d.time.Hour(), d.time.Minute(), d.time.Second(), d.time.Nanosecond(), c.start.Location())
		if !t.Before(c.start.Truncate(time.Minute)) && !t.After(c.end) {
			return sm.Time(max(0, min(t.Add(time.Millisecond-1).Sub(c.start), c.end.Sub(c.start)))), true
		}
	}
	return 0, false
}

// Stamp returns a time for a column of printed text: Seconds, or the date and time if the run is derived from server logs.
func (t *Timeline) Stamp(at sm.Time) string {
	if t.Records().TimesOfDay {
		return t.Calendar().Full(at)
	}
	return human.Seconds(at)
}
