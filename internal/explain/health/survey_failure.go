package health

import (
	"context"

	"raftscope/internal/explain/testfail"
	"raftscope/replay/window"
)

// addFailure surveys a failed test again, up to its failure. So neither its cleanup nor other tests get into that outcome.
func (s *Survey) addFailure(ctx context.Context, last window.Part) error {
	f, hasFailed := testfail.Of(last.View)
	if isChosenSpan := last.Cut || last.Since > 0; !hasFailed || isChosenSpan {
		return nil
	}

	run := window.RunOf(last.Timeline())
	from := 0
	if f.Since > 0 {
		before, err := run.AtTime(ctx, min(f.Since, f.At))
		if err != nil {
			return err
		}
		from = before.Events()
	}
	moment, err := run.AtTime(ctx, f.At)
	if err != nil {
		return err
	}

	then := Survey{WantsBugs: s.WantsBugs}
	err = window.ScanBetween(ctx, moment, from, moment.Events(), func(p window.Part) error { return then.add(ctx, p) })
	if err == nil {
		s.Outcome.SetFailure(f, then.Outcome)
	}
	return err
}
