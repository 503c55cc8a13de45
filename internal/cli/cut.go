package cli

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftscope/replay"
)

// cutFlags are the flags that keep only a part of the recordings of servers.
type cutFlags struct{ from, to bound }

func (f *cutFlags) add(c *cobra.Command) {
	c.Flags().Var(&f.from, "from", "join the servers' recordings from this `TIME`: 16:39 (UTC), 90s after their start, or -5m before their end")
	c.Flags().Var(&f.to, "to", "join them up to this `TIME`")
}

func (f cutFlags) given() bool { return f.from.text != "" || f.to.text != "" }

// words returns the flags as you type them, each after a space.
func (f cutFlags) words() (text string) {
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
	first, last = first.UTC(), last.UTC()
	from, to = cmp.Or(f.from.time(first, last), first), cmp.Or(f.to.time(first, last), last)
	span := fmt.Sprintf("the recordings go from %s to %s UTC", first.Format(time.DateTime), last.Format(time.DateTime))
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

// bound is the value of --from or --to. It implements pflag.Value.
type bound struct {
	text   string // empty if the flag is not given
	day    *replay.DayTime
	offset time.Duration // if day is nil
}

// Set implements pflag.Value.
func (b *bound) Set(text string) error {
	if day, ok := replay.ParseDayTime(text); ok {
		*b = bound{text: text, day: &day}
		return nil
	}
	offset, err := time.ParseDuration(text)
	if err != nil {
		return fmt.Errorf("got %q, expected a time in UTC like 16:39 or 2026-03-01T16:39:53, or a duration like 90s or -5m", text)
	}
	*b = bound{text: text, offset: offset}
	return nil
}

// String implements pflag.Value.
func (b *bound) String() string { return b.text }

// Type implements pflag.Value.
func (b *bound) Type() string { return "TIME" }

// time returns the bound in recordings that go from first to last. It is zero if the flag is not given.
func (b bound) time(first, last time.Time) time.Time {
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
