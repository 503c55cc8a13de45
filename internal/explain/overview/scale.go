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
}

// The parts of a position that come from the time and from the number of instants.
const (
	timePart    = 0.35
	instantPart = 0.65
)

// Column returns the column of a moment. The end of the run is in the last one.
func (s Scale) Column(v replay.View) int { return s.column(v.Now(), v.Instants(), s.Run.Instants()) }

func (s Scale) column(at sm.Time, instants, all int) int {
	place := timePart*share(at, s.Run.Now()) + instantPart*share(instants, all)
	return int(place*float64(s.Width-1) + 0.5)
}

// At returns the last moment in a column. If there is none, it returns the one before.
func (s Scale) At(column int) replay.View {
	if column >= s.Width-1 {
		return s.Run
	}
	t, all := s.Run.Timeline(), s.Run.Instants()
	return t.AtInstant(sort.Search(all, func(n int) bool { return s.column(t.AtInstant(n+1).Now(), n+1, all) > column }))
}

// share returns which part of all has passed, from 0 to 1.
func share[N ~int | ~int64](passed, all N) float64 {
	if passed >= all {
		return 1
	}
	return max(0, float64(passed)/float64(all))
}
