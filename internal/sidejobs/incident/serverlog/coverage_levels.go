package serverlog

import (
	"slices"
	"time"
)

// levelSpan is a time in which a log shows less than elsewhere, because its server has restarted with another level.
// It excludes its two ends, which are times of the server's own clock. A zero one is open.
type levelSpan struct {
	from, to time.Time
	shows    Coverage
	hasRaft  bool // raft logs in it, unlike in the time between a banner and its start
}

// ShowsAt returns what the log can show at a time. Shows is the most that it ever does.
func (s *Server) ShowsAt(at time.Time) Coverage {
	for _, span := range s.levels {
		if own := at.Add(s.Clock.Offset); own.After(span.from) && (span.to.IsZero() || own.Before(span.to)) {
			return span.shows
		}
	}
	return s.Shows
}

// MayHideStart reports whether a log with INFO lines can lack a restart just before a time. That is so after the last of them, because
// the new process may have a higher level, unless the application logs its starts at any level.
func (s *Server) MayHideStart(at time.Time) bool {
	return !s.lastInfo.IsZero() && at.Add(s.Clock.Offset).Sub(s.lastInfo) > maxDelay
}

// mayRestartBetween reports whether some of a server's lines have a pause that can hide a start.
func (s *Server) mayRestartBetween(own eventList) bool {
	var reached time.Time
	for i, e := range own {
		if i > 0 && e.At.Sub(reached) > resolution && s.MayHideStart(e.At) {
			return true
		}
		reached = later(reached, e.Until)
	}
	return false
}

// followLevels gives each member the coverage of a time.
func (c *chronicle) followLevels(now time.Time) {
	for _, m := range c.releveled {
		m.Shows = m.ShowsAt(now)
	}
}

// surveyLevels looks at each series of records between two INFO lines.
func (v *serverBuilder) surveyLevels() {
	v.levels = nil
	v.lastInfo = time.Time{}
	if !v.Shows.Info {
		return
	}

	first := 0
	for i, rec := range v.records {
		if isInfo(v.raftLevelOf(&rec.Event)) {
			v.surveySeries(first, i)
			first = i + 1
		}
	}
	v.surveySeries(first, len(v.records))

	if first > 0 && !slices.ContainsFunc(v.records, isLaunch) {
		last := v.records[first-1]
		v.lastInfo = later(last.At, last.Until)
	}
}

func isLaunch(rec *lineRecord) bool { return rec.Kind == Launched }

func isInfo(level string) bool { return level == "INFO" || level == "DEBUG" }

// surveySeries adds a span if some records without INFO can be of a process with a higher level.
func (v *serverBuilder) surveySeries(first, end int) {
	before, series, after := v.records[:first], v.records[first:end], v.records[end:]
	atWork := func(rec *lineRecord) bool { return kindMeaningOf(&rec.Event).traits&early == 0 }
	if len(series) == 0 || len(v.levels) == maxLogs {
		return
	}

	var span levelSpan
	if len(after) > 0 {
		isSampled := first > 0 && slices.ContainsFunc(v.records[first:end+1], func(rec *lineRecord) bool { return rec.afterDrop })
		next := slices.IndexFunc(after, atWork)
		if isSampled || next < 0 || after[next].Kind != Started {
			return
		}

		span.to = after[0].At
		for i := len(series) - 1; i >= 0 && !atWork(series[i]); i-- {
			if isLaunch(series[i]) {
				span.to = series[i].At
				series = series[:i]
				break
			}
		}
	}

	switch launch := slices.IndexFunc(series, isLaunch); {
	case len(series) == 0:
		return
	case first == 0:
	case launch >= 0 && slices.ContainsFunc(series[launch:], atWork): // its start has no "initial configuration"
		series = series[launch:]
		span.from = series[0].At.Add(-1)
	case !slices.ContainsFunc(before, isLaunch) && v.skipsInfo(before, series): // its restarts have no line of their own
		span.from = before[first-1].At
	default:
		return
	}

	span.shows = v.coverageOf(series)
	span.hasRaft = slices.ContainsFunc(series, func(rec *lineRecord) bool { return atWork(rec) && !isForeign(rec.Kind) })
	v.levels = append(v.levels, span)
}

// skipsInfo reports whether some records need a change of the role, which raft would have logged as INFO.
func (v *serverBuilder) skipsInfo(before, series []*lineRecord) bool {
	var role Role
	for _, rec := range before {
		if leaves := kindMeaningOf(&rec.Event).leaves; leaves != "" && !isLeaderNews(rec.Kind) {
			role = leaves
		}
	}

	series = slices.DeleteFunc(slices.Clone(series), func(rec *lineRecord) bool { return isForeign(rec.Kind) })
	lastInfo := before[len(before)-1].At
	return slices.ContainsFunc(series, func(rec *lineRecord) bool {
		s := kindMeaningOf(&rec.Event)
		switch quiet := rec.At.Sub(lastInfo); {
		case quiet <= maxDelay:
			return false
		case role != "" && s.needs != "" && s.needs != role:
			return true
		case role == Stopped && quiet > maxError && s.traits&early == 0:
			return true
		case s.traits&newRound != 0, rec.Kind == SteppedDown: // its new state would be the next line
			return series[len(series)-1].Until.Sub(rec.At) > maxDelay
		case s.traits&following != 0:
			return role == Leader || role == Candidate
		}
		return false
	})
}
