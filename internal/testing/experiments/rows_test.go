package experiments

import (
	"testing"
	"time"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// checkRows checks that a row lies within its operation's life. Only the rows of waits can fail that, because they add up times.
func checkRows(t *testing.T, end replay.View) {
	const writesMax = 200
	writes := end.ByKind(catalog.Exec)
	for i := 0; i < len(writes) && !t.Failed(); i += 1 + len(writes)/writesMax {
		for _, w := range latency.TreeWaits(end, writes[i]) {
			if w.On == nil || w.Partly {
				continue
			}

			life := lifeOf(end, w.On)
			if w.From < life.From || w.From+w.Took > life.To {
				t.Errorf("%s has a row for %s from %v to %v, but that lasts from %v to %v: %s", writes[i].Name(), w.On.Name(),
					time.Duration(w.From), time.Duration(w.From+w.Took), time.Duration(life.From), time.Duration(life.To), w.Text)
			}
		}
	}
}

func lifeOf(end replay.View, m *replay.Machine) latency.TimeSpan {
	motion, took := end.Motion(end.Of(m))
	if motion == replay.Running {
		return latency.TimeSpan{From: m.Born(), To: forever}
	}
	return latency.TimeSpan{From: m.Born(), To: m.Born() + took}
}
