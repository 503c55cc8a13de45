package cluster

import (
	"time"

	"raftscope/internal/base/quantity"
	"raftscope/internal/grammar"
)

// bulk has the extremes of the sizes and rates that commands have given so far.
type bulk struct {
	writes  quantity.Size // that can wait at once
	slowest quantity.Rate // of all links; zero if none has had a limit
}

func (w *World) noteBulk(cmd grammar.Command) {
	b := &w.bulk
	switch c := grammar.Plain(cmd).(type) {
	case grammar.Write:
		b.writes = max(b.writes, c.Size*quantity.Size(max(1, c.Times)))
	case grammar.Client:
		b.writes = max(b.writes, c.Size*quantity.Size(w.cfg.Raft.MaxAppendEntries))
	case grammar.Bandwidth:
		if c.Rate > 0 && (b.slowest == 0 || c.Rate < b.slowest) {
			b.slowest = c.Rate
		}
	}
}

// answerMax returns how long `wait`, `finish` and a step to a machine wait. A snapshot passes a disk three times: it is read,
// written and restored.
func (w *World) answerMax() time.Duration {
	bytes := w.cfg.SnapshotSize + w.bulk.writes
	return grammar.DefaultTimeout + (w.bulk.slowest.Time(bytes) + 3*w.cfg.DiskRate.Time(bytes)).Round(time.Second)
}
