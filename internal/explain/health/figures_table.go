package health

import (
	"cmp"
	"slices"
)

// FiguresTable compares some settings, or some runs.
type FiguresTable []FiguresRow

// FiguresRow is one setting. Its runs differ only in their seeds.
type FiguresRow struct {
	Name string // users' text
	Runs []RunFigures
	Open string // the command that opens the worst run; may be empty
}

// Worst returns the run to look at first. ok is false if the row has none.
func (r FiguresRow) Worst() (_ RunFigures, ok bool) {
	if len(r.Runs) == 0 {
		return RunFigures{}, false
	}
	return slices.MaxFunc(r.Runs, byHarm), true
}

// where returns the row with the runs that pass a test.
func (r FiguresRow) where(keep func(RunFigures) bool) FiguresRow {
	r.Runs = where(r.Runs, keep)
	return r
}

func stopped(r RunFigures) bool   { return r.Stopped != "" }
func finished(r RunFigures) bool  { return r.Stopped == "" }
func broke(r RunFigures) bool     { return r.Broke != "" }
func missed(r RunFigures) bool    { return r.Missed != "" }
func undecided(r RunFigures) bool { return r.Undecided != "" }

// explained leaves out a run that stopped before anything stood out.
func explained(r RunFigures) bool {
	return finished(r) || r.Cause.standsOut()
}

// CommonCause is the main cause of some runs of a row, in the words of the worst of them.
type CommonCause struct {
	MainCause
	Runs int    `json:"runs"`
	Seed uint64 `json:"seed"` // of the run that the text is about
}

// causes returns each kind of thing that is stuck in a run, the most frequent first. If nothing is, it returns the most frequent cause.
func (r FiguresRow) causes() (all []CommonCause) {
	runs := r.where(func(run RunFigures) bool { return run.Cause.Stuck }).Runs
	anyStuck := len(runs) > 0
	if !anyStuck {
		runs = r.where(explained).Runs
	}
	slices.SortStableFunc(runs, func(a, b RunFigures) int { return byHarm(b, a) })
	for _, run := range runs {
		i := slices.IndexFunc(all, func(c CommonCause) bool { return c.Kind == run.Cause.Kind })
		if i < 0 {
			i, all = len(all), append(all, CommonCause{MainCause: run.Cause, Seed: run.Seed})
		}
		all[i].Runs++
	}
	slices.SortStableFunc(all, func(a, b CommonCause) int { return cmp.Compare(b.Runs, a.Runs) })
	if !anyStuck {
		return all[:min(len(all), 1)]
	}
	return all
}

// has reports whether any run passes a test.
func (t FiguresTable) has(test func(RunFigures) bool) bool {
	return slices.ContainsFunc(t, func(r FiguresRow) bool { return slices.ContainsFunc(r.Runs, test) })
}

// Passed reports whether all runs did.
func (t FiguresTable) Passed() bool { return !t.has(func(r RunFigures) bool { return !r.Passed() }) }

// Undecided returns the reason of the first undecided run, or "".
func (t FiguresTable) Undecided() string {
	for _, r := range t {
		if i := slices.IndexFunc(r.Runs, undecided); i >= 0 {
			return r.Runs[i].Undecided
		}
	}
	return ""
}

// shown returns the figures that say something.
func (t FiguresTable) shown() []figureColumn {
	return where(columns, func(f figureColumn) bool {
		return t.has(func(r RunFigures) bool {
			_, known := f.of(r)
			return known && finished(r) && (f.matters == nil || f.matters(r))
		})
	})
}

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
