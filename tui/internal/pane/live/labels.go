package live

import (
	"math"
	"time"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// chartLabels are the words next to the charts and the lists.
type chartLabels struct {
	ok, failed, inFlight, p50, p99 string

	reads     string    // empty without any
	allFailed [2]string // with their own time: in full, and for a narrow screen
	mainWait  string    // empty if nothing stands out

	fates, slowest string // the titles of the lists
}

func labelsOf(s *pane.Scene) chartLabels {
	f := s.Traffic
	now := &f.Rated

	l := chartLabels{ok: rate(now.PerSecond(now.OK)), failed: rate(now.PerSecond(now.Failed + now.Never)), p50: "–", p99: "–"}
	l.inFlight = f.Table.CellsOf(f.Headlined()).InFlight
	if now.OK > 0 {
		l.p50 = human.Duration(now.Median())
		l.p99 = human.Duration(now.P99())
	}
	if now.Reads > 0 {
		l.reads = "reads/s " + rate(now.PerSecond(now.Reads))
	}
	if f.MainWait.Percent > 0 {
		l.mainWait = s.Shown(f.MainWait.Name())
	}

	failed := human.Thousands(f.Failed + f.Never)
	counted := " in " + human.Lasting(time.Duration(f.Counted))
	l.allFailed = [2]string{failed + " failed" + counted, failed + " " + string(theme.Failed) + counted}
	if f.Never > 0 {
		l.allFailed[0] = failed + " failed or unanswered" + counted
	}

	listed := " in " + human.Lasting(time.Duration(f.Listed))
	l.slowest = "slowest" + listed
	l.fates = "failed"
	if f.Listed < f.Counted { // or the two counts would seem to disagree
		l.fates += listed
	}
	return l
}

// rate rounds a rate. It is only 0 if nothing has happened.
func rate(perSecond float64) string {
	return human.Thousands(int(max(math.Round(perSecond), min(1, math.Ceil(perSecond)))))
}
