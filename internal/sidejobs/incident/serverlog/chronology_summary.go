package serverlog

import (
	"cmp"
	"slices"
	"time"
)

// runGroup is runs of failures to different servers that one sentence can sum up.
type runGroup []*Change

// runGroupsMax is how many of them a headline has.
const runGroupsMax = 2

func (c *Change) length() time.Duration { return c.Until.Sub(c.At) }

// mainRuns returns the runs of failures that matter most, at most one for each server. Those in the worst outage come first.
func (ch *Chronology) mainRuns() (groups []runGroup) {
	var inOutage, others []*Change
	for i := range ch.Events {
		switch c := &ch.Events[i]; {
		case c.Failures == nil || !c.Failures.matters:
		case ch.Worst != nil && ch.Worst.touches(c):
			inOutage = append(inOutage, c)
		default:
			others = append(others, c)
		}
	}

	longestFirst := func(a, b *Change) int { return cmp.Compare(b.length(), a.length()) }
	slices.SortStableFunc(inOutage, longestFirst)
	slices.SortStableFunc(others, longestFirst)

	told := map[string]bool{}
	for _, c := range append(inOutage, others...) {
		if told[c.Server] {
			continue
		}

		told[c.Server] = true
		if i := slices.IndexFunc(groups, func(g runGroup) bool { return g[0].resembles(c) }); i >= 0 {
			groups[i] = append(groups[i], c)
		} else if len(groups) < runGroupsMax {
			groups = append(groups, runGroup{c})
		}
	}

	slices.SortStableFunc(groups, func(a, b runGroup) int { return a[0].At.Compare(b[0].At) })
	return groups
}

func (o *Outage) touches(c *Change) bool {
	return !c.Until.Before(o.From) && !c.At.After(o.From.Add(o.unshown))
}

func (c *Change) resembles(other *Change) bool {
	a := c.Failures
	b := other.Failures
	return slices.Equal(a.Callers, b.Callers) && a.Error == b.Error && c.At.Sub(other.At).Abs() <= resolution
}

// restartsByCause has the server of each start, by what its log says of the end before it.
type restartsByCause struct {
	orderly []string
	abrupt  []string // nothing, although it would show an orderly stop
	others  []string // nothing, as in any log that only has raft's lines
}

func (ch *Chronology) restarts() (r restartsByCause) {
	stopped := map[string]bool{}
	for _, c := range ch.Events {
		switch {
		case c.details&startsUnannounced != 0:
			r.abrupt = append(r.abrupt, c.Server)
		case c.Kind == ChangeStart && stopped[c.Server]:
			r.orderly = append(r.orderly, c.Server)
		case c.details&startsAgain != 0:
			r.others = append(r.others, c.Server)
		}

		if c.Kind == ChangeStart || c.Kind == ChangeStop || c.Kind == ChangeDeath {
			stopped[c.Server] = c.Kind == ChangeStop
		}
	}
	return r
}

// lastRow returns the one before a final shutdown, unless there is none.
func (ch *Chronology) lastRow() *Period {
	n := slices.IndexFunc(ch.Rows, func(p Period) bool { return !p.From.Before(ch.Shutdown) })
	if ch.Shutdown.IsZero() || n <= 0 {
		n = len(ch.Rows)
	}
	return &ch.Rows[n-1]
}
