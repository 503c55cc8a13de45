package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// cutFlags are the flags that keep only a part of a run.
type cutFlags struct {
	from, to cutBound
	cluster  int // see join.Cluster.Number; 0 if the flag is not given
}

func (f *cutFlags) add(c *cobra.Command) {
	f.addFrom(c)
	c.Flags().Func("to", "end at this `TIME`", f.to.Set)
}

func (f *cutFlags) addFrom(c *cobra.Command) {
	c.Flags().Func("from", "begin at this `TIME`: 90s after the start, -5m before the end, or 16:39 (UTC) on real servers", f.from.Set)
	f.addCluster(c)
}

func (f cutFlags) given() bool { return f.from.text != "" || f.to.text != "" }

// shellFlags returns the flags as you type them, each after a space.
func (f cutFlags) shellFlags() (text string) {
	text = clusterWords(f.cluster)
	if f.from.text != "" {
		text += " --from " + f.from.text
	}
	if f.to.text != "" {
		text += " --to " + f.to.text
	}
	return text
}

// times returns the part to keep of recordings that go from first to last. It fails if that is nothing.
func (f cutFlags) times(first, last time.Time) (from, to time.Time, err error) {
	return f.within(first.UTC(), last.UTC(), spanText(first.UTC(), last.UTC()))
}

func spanText(first, last time.Time) string {
	return fmt.Sprintf("the recordings go from %s to %s UTC", first.Format(time.DateTime), last.Format(time.DateTime))
}

// within is times. span says when the run begins and ends.
func (f cutFlags) within(first, last time.Time, span string) (from, to time.Time, err error) {
	from, to = cmp.Or(f.from.time(first, last), first), cmp.Or(f.to.time(first, last), last)
	switch {
	case from.After(last):
		err = fmt.Errorf("--from: there is nothing after %s, %s", f.from.text, span)
	case to.Before(first):
		err = fmt.Errorf("--to: there is nothing before %s, %s", f.to.text, span)
	case from.After(to):
		err = errors.New("expected --from before --to, and " + span)
	}
	return from, to, err
}

// cutsLater reports whether a part is to be taken from the whole run. The join of servers leaves the rest out by itself.
func (in *runFiles) cutsLater() bool { return in.cut.given() && in.servers == nil }

// part returns the position of the first event that --from keeps, and the moment of --to. That is zero without the flag.
func (r *loadedRun) part(ctx context.Context) (from int, to replay.View, err error) {
	if !r.in.cutsLater() {
		return 0, to, nil
	}
	begin, end, err := r.in.cut.offsets(ctx, r.run)
	if err == nil && begin > 0 {
		var before replay.View
		before, err = r.run.AtTime(ctx, sm.Time(begin)-1)
		from = before.Events()
		r.since = sm.Time(begin)
	}
	if err == nil && sm.Time(end) < r.run.Last().At {
		to, err = r.viewAtTime(ctx, end)
	}
	return from, to, err
}

// isCut reports whether the run continues after the moment that was asked for.
func (r *loadedRun) isCut() bool { return r.view.Now() < r.run.Last().At }

// offsets is times for a whole run, since its start.
func (f cutFlags) offsets(ctx context.Context, run *window.Run) (from, to time.Duration, err error) {
	start, length := time.Unix(0, 0).UTC(), time.Duration(run.Last().At)
	span := "the run ends at " + human.Instant(sm.Time(length))
	if day := cmp.Or(f.from.day, f.to.day); day != nil {
		first, err := run.At(ctx, 0)
		if err != nil {
			return 0, 0, err
		}
		j := first.Timeline().Join()
		if j == nil {
			return 0, 0, fmt.Errorf("got %s, but only recordings of real servers have times of day. Expected a time like 90s or -5m", day)
		}
		start = j.Start.UTC()
		span = spanText(start, start.Add(length))
	}
	begin, end, err := f.within(start, start.Add(length), span)
	return begin.Sub(start), end.Sub(start), err
}

// cutBound is the value of --from or --to.
type cutBound struct {
	text   string // empty if the flag is not given
	day    *replay.DayTime
	offset time.Duration // if day is nil
}

// Set parses the value of the flag.
func (b *cutBound) Set(text string) error {
	if day, ok := replay.ParseDayTime(text); ok {
		*b = cutBound{text: text, day: &day}
		return nil
	}
	offset, err := time.ParseDuration(text)
	if err != nil {
		return fmt.Errorf("got %q, expected a time in UTC like 16:39 or 2026-03-01T16:39:53, or a duration like 90s or -5m", text)
	}
	*b = cutBound{text: text, offset: offset}
	return nil
}

// time returns the bound in recordings that go from first to last. It is zero if the flag is not given.
func (b cutBound) time(first, last time.Time) time.Time {
	switch {
	case b.text == "":
		return time.Time{}
	case b.day != nil:
		return b.day.Near(first, last)
	case strings.HasPrefix(b.text, "-"):
		return last.Add(b.offset)
	}
	return first.Add(b.offset)
}
