package debuggee

import (
	"errors"
	"os"
	"runtime"
	"runtime/metrics"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/internal/base/human"
	"raftscope/internal/base/memory"
	"raftscope/replay/grammar"
)

// report writes the events so far and a status.
func (s *server) report(phase string, failed error) error {
	if err := s.write(); err != nil {
		return err
	}
	return s.send(s.status(phase, failed))
}

func (s *server) status(phase string, failed error) protocol.Report {
	w := s.world
	st := protocol.Status{Phase: phase, Dir: s.dir, At: w.Now(), Digest: w.Digest().String(), Draws: w.Draws(), Built: w.Built()}
	if phase != protocol.Running {
		st.Stats, st.Rules = s.stats(), w.Rules()
		st.Stop, st.Breaks = w.Stop(), w.Breaks()
	}
	if failed != nil {
		st.Error, st.Class = failed.Error(), class(failed)
		st.Reason = human.WithoutAdvice(failed)
		st.NoLeader = errors.Is(failed, grammar.ErrNoLeader)
		_, st.Located = errors.AsType[cluster.LocatedError](failed)
	}
	drawn := s.drawn
	s.drawn = nil
	return protocol.Report{Status: st, Sight: s.look.sight(), Drawn: drawn, Warning: w.TakeWarning(), Memory: memory.Own()}
}

func (s *server) send(st protocol.Report) error {
	if s.checkpointer.isCopy {
		forkproc.DieAfter(2 * protocol.StuckAfter) // a session that is still there ends it sooner
	}
	s.wrote = rawio.Now()
	s.told = s.wrote
	return s.enc.WriteStatus(st.Encode())
}

func class(err error) string {
	switch {
	case errors.Is(err, cluster.ErrTimeout):
		return protocol.ClassTimeout
	case errors.Is(err, cluster.ErrRefused), errors.Is(err, errBusy):
		return protocol.ClassRefused
	case errors.Is(err, cluster.ErrInterrupted):
		return protocol.ClassInterrupted
	case errors.As(err, new(cluster.HostError)):
		return protocol.ClassHost
	}
	return protocol.ClassBroken
}

func (s *server) stats() protocol.Stats {
	// runtime.ReadMemStats would stop the process after each command.
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	return protocol.Stats{
		RunCounts: s.world.Counts(), Real: time.Duration(rawio.Now() - s.began),
		Goroutines: runtime.NumGoroutine(), Files: openFiles(), Heap: heap[0].Value.Uint64(),
	}
}

// openFiles counts the process's open file descriptors. It returns zero on a system that does not list them.
func openFiles() int {
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		return 0
	}
	return len(entries) - 1 // without the one that we use to list them
}
