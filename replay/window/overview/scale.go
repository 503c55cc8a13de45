package overview

import (
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// Scale divides a run into columns. Much can happen in a millisecond, and nothing in a second. So
// a position depends on the elapsed time and, even more, on the number of instants so far.
type Scale struct {
	Run   replay.View // up to the newest event
	Width int         // number of columns, at least 1

	From, To sm.Time // if To is set, the columns divide only this time, and evenly
}

// The parts of a position that come from the time and from the number of instants.
const (
	timePart    = 0.35
	instantPart = 0.65
)

// Column returns the column of a moment. The end of the run is in the last one.
func (s Scale) Column(v replay.View) int { return s.column(anchorOf(v)) }

func (s Scale) column(moment scaleAnchor) int {
	if s.To > 0 {
		return s.ColumnAt(moment.at)
	}
	return columnOf(moment, anchorOf(s.Run), s.Width)
}

// ColumnAt returns the column of a time between From and To. Other times are in the first or the last one.
func (s Scale) ColumnAt(at sm.Time) int {
	return int(share(at-s.From, s.To-s.From)*float64(s.Width-1) + 0.5)
}

// TimeAt is the inverse of ColumnAt, to the microsecond.
func (s Scale) TimeAt(column int) sm.Time {
	const microsecond = 1e3
	passed := sm.Time(float64(s.To-s.From) * share(column, s.Width-1))
	return s.From + passed/microsecond*microsecond
}

func columnOf(moment, end scaleAnchor, width int) int {
	place := timePart*share(moment.at, end.at) + instantPart*share(moment.instants, end.instants)
	return int(place*float64(width-1) + 0.5)
}

// At returns the last moment in a column. If there is none, it returns the one before.
func (s Scale) At(column int) replay.View {
	if column >= s.Width-1 {
		return s.Run
	}
	t, end := s.Run.Timeline(), anchorOf(s.Run)
	isAfter := func(n int) bool { return columnOf(scaleAnchor{t.AtInstant(n + 1).Now(), n + 1}, end, s.Width) > column }
	return t.AtInstant(sort.Search(end.instants, isAfter))
}

// share returns which part of all has passed, from 0 to 1.
func share[N ~int | ~int64](passed, all N) float64 {
	if passed >= all {
		return 1
	}
	return max(0, float64(passed)/float64(all))
}
