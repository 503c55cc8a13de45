package overview

import (
	"sort"

	"raftscope/replay"
)

// Scale divides a run into columns. Much can happen in a millisecond, and nothing in a second. So
// a position depends on the elapsed time and, even more, on the number of instants so far.
type Scale struct {
	Run   replay.View // up to the newest event
	Width int         // number of columns, at least 1
}

// The parts of a position that come from the time and from the number of instants.
const (
	timePart    = 0.35
	instantPart = 0.65
)

// Column returns the column of a moment. The end of the run is in the last one.
func (s Scale) Column(v replay.View) int { return columnOf(anchorOf(v), anchorOf(s.Run), s.Width) }

func columnOf(moment, end anchor, width int) int {
	place := timePart*share(moment.at, end.at) + instantPart*share(moment.instants, end.instants)
	return int(place*float64(width-1) + 0.5)
}

// At returns the last moment in a column. If there is none, it returns the one before.
func (s Scale) At(column int) replay.View {
	if column >= s.Width-1 {
		return s.Run
	}
	t, end := s.Run.Timeline(), anchorOf(s.Run)
	isAfter := func(n int) bool { return columnOf(anchor{t.AtInstant(n + 1).Now(), n + 1}, end, s.Width) > column }
	return t.AtInstant(sort.Search(end.instants, isAfter))
}

// share returns which part of all has passed, from 0 to 1.
func share[N ~int | ~int64](passed, all N) float64 {
	if passed >= all {
		return 1
	}
	return max(0, float64(passed)/float64(all))
}
