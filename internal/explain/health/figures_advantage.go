package health

import "slices"

// runsMin is how many runs make a range. With two runs each, one in three pairs of equal rows would not overlap.
const runsMin = 3

// rowAdvantage says that all runs of some rows are better than all runs of some others.
type rowAdvantage struct {
	better, worse []int // positions of rows
	in            []figureColumn
}

// hasRange reports whether a row can be compared with others.
func (r FiguresRow) hasRange() bool { return len(r.where(finished).Runs) >= runsMin }

// isTainted reports whether the figures of a row hide something. The latency of a stuck run only counts the writes before that.
func (r FiguresRow) isTainted() bool {
	return slices.ContainsFunc(r.Runs, func(run RunFigures) bool { return stopped(run) || broke(run) || run.Violation != "" || run.Cause.Stuck })
}

func (r FiguresRow) mayWin() bool { return r.hasRange() && !r.isTainted() }

// advantages returns what separates the rows. Figures that separate the same rows share one.
func (t FiguresTable) advantages() (all []rowAdvantage) {
	for _, f := range t.shown() {
		better, worse := t.split(f)
		if len(worse) == 0 {
			continue
		}
		i := slices.IndexFunc(all, func(a rowAdvantage) bool { return slices.Equal(a.better, better) && slices.Equal(a.worse, worse) })
		if i < 0 {
			i, all = len(all), append(all, rowAdvantage{better: better, worse: worse})
		}
		all[i].in = append(all[i].in, f)
	}
	return all
}

// split returns the most rows that any row beats in a figure, and the rows that beat all of these.
func (t FiguresTable) split(f figureColumn) (better, worse []int) {
	spreads := make([]figureSpread, len(t))
	for i, row := range t {
		if row.hasRange() {
			spreads[i] = f.over(row.Runs)
		}
	}
	for i, row := range t {
		var beaten []int
		for k, other := range spreads {
			if row.mayWin() && f.beats(spreads[i], other) {
				beaten = append(beaten, k)
			}
		}
		// Ranges lie on one line, so rows that beat equally many beat the same ones.
		if len(beaten) > len(worse) {
			better, worse = nil, beaten
		}
		if len(beaten) == len(worse) {
			better = append(better, i)
		}
	}
	return better, worse
}
