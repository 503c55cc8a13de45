package times

import (
	"context"

	"raftscope/replay"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/recap"
)

// isAt reports whether a sum, which may be nil, is that of a moment.
func (s *runSum) isAt(v replay.View) bool {
	return s != nil && s.moment == v.Events() && s.now == v.Now()
}

// ScanWhole returns the next step toward Whole. It continues the pane's own scan, so a run is only read once for both.
func (p *Pane) ScanWhole(end replay.View) pane.ScanStep {
	if p.whole.isAt(end) {
		return pane.ScanStep{}
	}

	step := p.scan.Toward(end)
	run := step.Run
	step.Run = func(ctx context.Context) func() error {
		done := run(ctx)
		return func() error {
			defer p.keepWhole(end) // a growing run has another end by now
			return done()
		}
	}
	return step
}

func (p *Pane) keepWhole(end replay.View) {
	if result := p.scan.Result(); result.isAt(end) {
		p.whole = result
	}
}

// Whole returns what happened up to the end of the run, or else the progress toward that. If the run grows, it can be a little older.
func (p *Pane) Whole(end replay.View) (_ *recap.RunSummary, percent int, err error) {
	p.keepWhole(end)
	if p.whole != nil {
		return p.whole.recap, 100, nil
	}

	percent, _ = p.scan.Progress(end)
	return nil, percent, p.scan.Err()
}

// ScanOutcome returns the next step toward Outcome.
func (p *Pane) ScanOutcome(s *pane.Scene) pane.ScanStep {
	if s.Range.IsSet() {
		return p.scan.Covering(s)
	}
	return p.ScanWhole(s.End)
}

// Outcome is Whole for the range of a scene, if that has one.
func (p *Pane) Outcome(s *pane.Scene) (_ *recap.RunSummary, percent int, err error) {
	if !s.Range.IsSet() {
		return p.Whole(s.End)
	}

	ranged, percent, err := p.scan.Covered(s)
	if ranged == nil {
		return nil, percent, err
	}
	return ranged.recap, percent, nil
}

// Marks returns the rows for the timeline, or nil if no outcome is known. That of the whole run comes first, because a range may
// have nothing with which to compare its slow writes.
func (p *Pane) Marks(s *pane.Scene) *pane.TimelineMarks {
	if whole, _, _ := p.Whole(s.End); whole != nil && whole.Marks().Until >= s.Range.To {
		return whole.Marks()
	}
	if ranged, _, _ := p.Outcome(s); ranged != nil {
		return ranged.Marks()
	}
	return nil
}
