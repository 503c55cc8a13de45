package experiments

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// checkPeriods tests that each row of a run's table is a sum over its own time, and over nothing else.
func checkPeriods(t *testing.T, end replay.View, whole reading) {
	n := naiveAt(end)
	legs := legsOf(end)
	rows := whole.Table(health.PeriodsMax).Periods
	if len(rows) == 0 {
		t.Fatal("the table has no rows")
	}

	for i, row := range rows {
		what := fmt.Sprint("row ", row.TimeSpan)
		in := rowTime{row.TimeSpan, i == len(rows)-1, whole.Outcome.Events}
		checkAnswers(t, what, row, n, in)
		equal(t, what+": behind", behindIn(row), fmt.Sprint(n.mostBehind(end, in)))
		checkWaits(t, what, row, legs)

		if !row.IsIdle() {
			checkParts(t, what, row, end, n, in)
		}
	}

	all := periods.Join(rows...)
	equal(t, "attempts with a response", all.OK+all.Failed+all.Retried, count(n.byKind["exec"], func(r *record) bool { return r.told != "" }))
}

// checkParts surveys the time of a row on its own, and then each half of it.
func checkParts(t *testing.T, what string, row periods.Period, end replay.View, n *naive, in rowTime) {
	own := surveyOf(t, end, in)
	crossesBorder := func(r *record) bool { return in.has(r.ended) != in.has(in.countsAt(r)) }
	if slices.ContainsFunc(slices.Concat(n.byKind["exec"], n.byKind["read"]), crossesBorder) { // a chosen span only goes by the clock
		checkAnswers(t, what+" by the clock", own, n, rowTime{TimeSpan: in.TimeSpan, isLast: in.isLast})
		behind := row.Behind
		row.PeriodCounts = own.PeriodCounts
		row.Behind = behind
	}
	equal(t, what+" on its own", cellsOf(own), cellsOf(row))

	middle := row.From + row.Took()/2
	var halves []periods.Period
	for _, half := range []rowTime{{From: row.From, To: middle}, {latency.TimeSpan{From: middle, To: row.To}, in.isLast, nil}} {
		p := surveyOf(t, end, half)
		if p.IsIdle() { // a time without clients has no table
			equal(t, "time in flight in an idle half of "+what, n.inFlight(half.TimeSpan), 0)
			return
		}
		checkAnswers(t, "a half of "+what, p, n, half)
		halves = append(halves, p)
	}
	equal(t, what+" in halves", cellsOf(periods.Join(halves...)), cellsOf(row))
}

// rowTime is the time of a row. Only the last row of a table has what happens at its very end.
type rowTime struct {
	latency.TimeSpan
	isLast bool
	events []periods.Event // of the table; nil for a span that only goes by the clock
}

// countsAt returns the time at which an answer counts. That is earlier if it came before the events of its instant. A success only
// has to come before one of them.
func (r rowTime) countsAt(answer *record) sm.Time {
	all := count(r.events, func(e periods.Event) bool { return e.At == answer.ended })
	later := count(r.events, func(e periods.Event) bool { return e.At == answer.ended && e.Position > answer.moved })
	if later > 0 && (later == all || answer.told == catalog.ToldOK) {
		return answer.ended - 1
	}
	return answer.ended
}

func (r rowTime) has(at sm.Time) bool { return r.From <= at && (at < r.To || r.isLast && at == r.To) }

// surveyOf sums up some time of a run, as --from and --to do.
func surveyOf(t *testing.T, end replay.View, in rowTime) periods.Period {
	run := end.Timeline()
	until := run.AtTime(in.To - 1)
	if in.isLast {
		until = run.AtTime(in.To)
	}
	part := window.Part{View: until.Later(in.To), From: run.AtTime(in.From - 1).Events(), Last: true, Since: in.From, Cut: true}

	var s health.Survey
	if err := s.Add(t.Context(), part); err != nil {
		t.Fatal(err)
	}
	return periods.Join(s.Table(health.PeriodsMax).Periods...)
}

// cellsOf returns all figures of a row, in a form that can be compared.
func cellsOf(p periods.Period) string {
	return fmt.Sprintf("%v: %d ok, %d failed, %d retried, %d twice, errors %v, %d reads, %d failed, median %d, p99 %d, leaderless %d, behind %v, waits %v",
		p.TimeSpan, p.OK, p.Failed, p.Retried, p.Twice, p.Errors, p.Reads, p.FailedReads, p.Median(), p.P99(), p.Leaderless, p.Behind, p.Waits)
}

func behindIn(p periods.Period) string {
	most := map[string]int{}
	for _, lag := range p.Behind {
		most[lag.Node] = lag.Entries
	}
	return fmt.Sprint(most)
}

// checkAnswers compares the cells that need no paths with the events.
func checkAnswers(t *testing.T, what string, row periods.Period, n *naive, in rowTime) {
	writes := n.answersIn("exec", in)
	equal(t, what+": ok", row.OK, len(writes.took))
	equal(t, what+": failed", row.Failed, writes.failed)
	equal(t, what+": retried", row.Retried, writes.retried)
	equal(t, what+": median", row.Median(), writes.median())

	errors := map[string]int{}
	for _, e := range row.Errors {
		errors[e.Error] = e.Writes
	}
	if !maps.Equal(errors, writes.errors) {
		t.Errorf("%s: errors: got %v, want %v", what, errors, writes.errors)
	}

	reads := n.answersIn("read", in)
	equal(t, what+": reads", row.Reads, len(reads.took))
	equal(t, what+": failed reads", row.FailedReads, reads.failed)

	equal(t, what+": time in flight", row.Waited(), n.inFlight(in.TimeSpan))
	equal(t, what+": time without a leader", row.Leaderless, n.withoutLeader(in.TimeSpan))
}

// leg is one stage of a write's path. Its span and its totals are exact, but the order of its waits is not.
type leg struct {
	latency.TimeSpan
	stage latency.WriteStage
	waits map[latency.Cause]sm.Time
}

// legsOf traces each write of a run on its own.
func legsOf(end replay.View) (all []leg) {
	for _, exec := range end.ByKind(catalog.Exec) {
		if facts.FirstAttempt(end, exec) != exec {
			continue
		}
		first := len(all)
		for _, s := range latency.CallPath(end, exec) {
			if len(all) == first || all[len(all)-1].stage != s.Stage {
				all = append(all, leg{latency.TimeSpan{From: s.From}, s.Stage, map[latency.Cause]sm.Time{}})
			}
			current := &all[len(all)-1]
			current.To = s.From + s.Took
			current.waits[s.Cause] += s.Took
		}
	}
	return all
}

// checkWaits compares the waits of a row with the paths of single writes. The bounds only differ if a border of the row divides
// a leg with several causes.
func checkWaits(t *testing.T, what string, row periods.Period, legs []leg) {
	least := map[latency.Cause]sm.Time{}
	most := map[latency.Cause]sm.Time{}
	for _, l := range legs {
		inside := max(0, l.Overlap(row.TimeSpan))
		outside := l.To - l.From - inside
		for cause, took := range l.waits {
			least[cause] += max(0, took-outside)
			most[cause] += min(took, inside)
		}
	}

	got := map[latency.Cause]sm.Time{}
	for _, w := range row.Waits {
		got[w.Cause] = w.Took
		most[w.Cause] += 0 // so that a cause is checked which no path has
	}
	for cause := range most {
		within(t, what+": "+cause.Name(), got[cause], least[cause], most[cause])
	}
}
