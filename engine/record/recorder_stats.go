package record

import (
	"time"

	"raftscope/engine/record/spool"
)

const (
	// watchEvery is how often the recorder looks for something to warn about.
	watchEvery = time.Second
	// warnEvery is the shortest time between two warnings.
	warnEvery = time.Minute
)

// Stats says how a recording is doing. Export Dropped and Err to your monitoring.
type Stats = spool.Stats

// Stats returns the current figures. It never waits for the disk.
func (r *Recorder) Stats() Stats {
	if r == nil {
		return Stats{}
	}
	return r.spool.Stats()
}

// watch logs errors, drops and the recovery from them, until Close. It has its own goroutine, because a logger can block.
func (r *Recorder) watch() {
	ticker := time.NewTicker(watchEvery)
	defer ticker.Stop()
	var (
		warnedAt time.Time
		reported uint64 // dropped operations
		failing  bool   // according to the last line
	)
	for {
		select {
		case <-ticker.C:
		case <-r.closing.Done():
			return
		}
		s := r.Stats()
		switch mayWarn := time.Since(warnedAt) >= warnEvery; {
		case s.Err != nil && mayWarn:
			r.logger.Warn("cannot write the recording", "error", s.Err, "dropped-operations", s.Dropped)
			warnedAt, failing = time.Now(), true
		case s.Err == nil && failing:
			r.logger.Info("writing the recording again", "dropped-operations", s.Dropped)
			failing = false
		case s.Dropped > reported && mayWarn:
			r.logger.Warn("the recording cannot keep up", "dropped-operations", s.Dropped)
			warnedAt = time.Now()
		default:
			continue
		}
		reported = s.Dropped
	}
}
