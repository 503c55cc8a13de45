package spool

import (
	"fmt"
	"time"
)

// hangsAfter is how long the disk may take before Stats reports it.
const hangsAfter = 5 * time.Second

// Stats says how a recording is doing.
type Stats struct {
	Written int64  // bytes of batches that were appended to the files, without dumps
	Backlog int    // bytes that wait for the disk
	Dropped uint64 // operations that were dropped because the recorder could not keep up
	Err     error  // why the disk takes nothing at the moment, or nil

	Memory int           // bytes that the flight recorder holds
	Window time.Duration // the time between its oldest and its newest batch
}

// Stats returns the current figures. It never waits for the disk.
func (s *Spool) Stats() Stats {
	s.mu.Lock()
	defer s.mu.Unlock()
	stats := Stats{Written: s.written, Backlog: s.backlogSize, Dropped: s.Dropped(), Err: s.err, Memory: s.ring.size, Window: s.ring.span()}
	if !s.busySince.IsZero() && time.Since(s.busySince) >= hangsAfter {
		stats.Err = fmt.Errorf("write %s: %w", s.path, ErrHangs)
	}
	return stats
}
