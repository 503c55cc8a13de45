package derive_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/replay"
)

// judgeFailures checks that a run of failures only counts what its callers have logged.
func (x *excerpt) judgeFailures(ch *serverlog.Chronology, verdict verdictFunc) {
	for _, change := range ch.Events {
		f := change.Failures
		if f == nil {
			continue
		}

		from := change.At.Sub(began)
		to := change.Until.Sub(began)
		verdict("failures: count", f.Requests <= x.count(strings.Join(f.Callers, " "), from, to, "failed to"), change.Text)
		for _, caller := range f.Callers {
			verdict("failures: caller", x.mentions(caller, from, to, nodeName.FindString(change.Server)), change.Text)
		}
	}
}

// judgeWholeLogs checks what only logs with all INFO lines can tell: every win, and that a paused leader has been replaced.
func (x *excerpt) judgeWholeLogs(ch *serverlog.Chronology, verdict verdictFunc) {
	for node, lines := range x.pasted {
		for _, l := range lines {
			showsIt := func(c serverlog.Change) bool {
				return c.Kind == serverlog.ChangeLeader && c.Server == node && (c.At.Sub(began)-l.at).Abs() <= rounding
			}
			if strings.Contains(l.text, "election won") {
				verdict("whole: win", slices.ContainsFunc(ch.Events, showsIt), fmt.Sprint(node, " at ", l.at))
			}
		}
	}

	for _, row := range ch.Rows {
		end := row.To.Sub(began)
		isNewest := func(v replay.View) bool { return v.NewestLeader() == row.Leader }
		if row.Leader != "" {
			verdict("whole: newest leader", x.ever(end-x.detection(), end, isNewest), fmt.Sprint(row.Leader, " at ", end))
		}
	}
}

// panicLine has no time in a log.
const panicLine = "panic: assignment to entry in nil map\n"

// withPanics returns the logs as if each server that goes down had panicked.
func (x *excerpt) withPanics() *excerpt {
	crashed := *x
	crashed.pasted = maps.Clone(x.pasted)
	for node, lines := range x.pasted {
		lines = slices.Clone(lines)
		for i, v := range x.moments[1:] {
			if x.moments[i].Node(node).Up && !v.Node(node).Up {
				lines = append(lines, logLine{at: time.Duration(v.Now()), text: panicLine})
			}
		}
		slices.SortStableFunc(lines, func(a, b logLine) int { return cmp.Compare(a.at, b.at) })
		crashed.pasted[node] = lines
	}
	return &crashed
}

// judgeCrashes checks that each crash lies in its interval, and makes no state false.
func (x *excerpt) judgeCrashes(ch *serverlog.Chronology, verdict verdictFunc) {
	x.judgeChronology(ch, func(sort string, holds bool, text string) { verdict("crash: "+sort, holds, text) })

	for _, change := range ch.Events {
		if change.Kind != serverlog.ChangeDeath {
			continue
		}

		at := x.pasted[change.Line.File][change.Line.Number-1].at
		isFirstLine := !slices.ContainsFunc(x.pasted[change.Line.File][:change.Line.Number], func(l logLine) bool { return l.level != "" })
		isAfter := isFirstLine || change.At.Sub(began) <= at
		isBefore := change.Until.IsZero() || at <= change.Until.Sub(began)+x.request // a stop closes the port, and then awaits its requests
		verdict("crash: interval", change.Undated && isAfter && isBefore, fmt.Sprint(change.Text, ", really at ", at))
	}
}
