package times

import (
	"context"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
)

// rosterMax is how many failed writes of a period are listed, and how many others.
const rosterMax = 500

// openedPeriod is an opened period with its writes. It stays as it is while the run continues, although the table may get other borders.
type openedPeriod struct {
	latency.WriteList
	period   periods.Period
	sentence string
	isLast   bool // it also has what happened at its end

	isRead bool
	isNews bool // it is read, and the pane has yet to select a write
	err    error
}

// open lists the writes of a period of the table.
func (p *Pane) open(period *periods.Period) {
	isLast := period == &p.table.Periods[len(p.table.Periods)-1]
	p.opened = &openedPeriod{period: *period, sentence: p.table.Sentence(period), isLast: isLast}
	p.cursor = 0
	p.list = pane.ListCursor{}
	p.moved = true
}

// IsOpen reports whether the pane lists the writes of a period.
func (p *Pane) IsOpen() bool { return p.opened != nil }

// step returns the step that finds the writes, in the run up to a view.
func (r *openedPeriod) step(v replay.View) pane.ScanStep {
	span := r.period.TimeSpan
	if r.isLast {
		span.To++
	}
	return pane.ScanStep{Of: r, Loads: true, Run: func(ctx context.Context) func() error {
		found, err := latency.WriteListOf(ctx, v, span, rosterMax)
		return func() error {
			r.WriteList = found
			r.err = err
			r.isRead = true
			r.isNews = true
			return err
		}
	}}
}

// title says how many writes there are, and which of them are listed.
func (r *openedPeriod) title() string {
	switch {
	case !r.isRead:
		return "Looking for its writes."
	case r.err != nil:
		return "Some of its writes cannot be read."
	case r.Writes == 0:
		return "No write waited or was answered then."
	case r.Writes == len(r.Slowest):
		return human.Count(r.Writes, "write") + " waited or " + human.Pick(r.Writes, "was", "were") + " answered then."
	}

	failed := 0
	for i := range r.Slowest {
		if r.Slowest[i].Error != "" {
			failed++
		}
	}
	others := len(r.Slowest) - failed
	of := "Of its " + human.Count(r.Writes, "write") + ", these are "
	if failed == 0 || others == 0 {
		return fmt.Sprintf("%sthe %d slowest.", of, len(r.Slowest))
	}
	return fmt.Sprintf("%sthe slowest %d that failed, and the slowest %d others.", of, failed, others)
}
