package join

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/replay/frames"
)

// serverLife is what the files have of one call of raft.NewRaft.
type serverLife struct {
	number  int // in the order in which the lives were found
	server  *knownServer
	batches []batchInfo // by number, without duplicates
	found   []batchInfo // by a scan; the survey moves them to batches

	cluster  *lifeCluster // nil until Run.partition has seen it
	home     string       // see Run.homeOf
	excluded bool         // by Options.Cluster or Options.After

	lifeSurvey
	clock  lifeClock
	group  *lifeGroup
	tied   bool      // messages or a shared clock tie it to another life
	grew   time.Time // when its last batch was found
	listed bool      // it is in Run.lives
	ending Ending    // of its last stretch

	// These are for Options.Follow.
	appeared  time.Time // when its first batch was found
	requested time.Time // when its server was last asked for a batch
	admitted  bool      // it is known to be of the run's cluster
	initial   bool      // Open has found it
}

// batchInfo describes a batch, and says where it is.
type batchInfo struct {
	file        *recordingFile
	offset      int64
	length, sum uint32 // of the frame; sum is the checksum of its payload

	number    uint64
	at, until time.Duration
	wall      time.Duration // since 1970
	after     calls.After
	stop      calls.Stop

	before, dropped uint64 // Head.Operations and Head.Dropped
	oldest, newest  uint64 // the indexes in the log
	operations      uint32 // how many begin in it; set by the survey
	skimmed         bool   // the scan has only read its frame's header, so the fields of its head are set by the survey
}

// wallMax keeps sums and differences of wall clocks far from an overflow.
const wallMax = 150 * 365 * 24 * time.Hour

// lifeFor returns the life of a batch.
func (r *Run) lifeFor(b *calls.Batch) (*serverLife, error) {
	key := lifeKey{b.Server.ID, b.Life}
	if l := r.lifeOf[key]; l != nil {
		return l, nil
	}
	if len(r.lifeOf) == livesMax {
		return nil, fmt.Errorf("%w: more than %d starts of servers. Open fewer files", frames.ErrTooLarge, livesMax)
	}
	if r.options.Cluster.excludes(key) || r.options.After.leavesOut(key) {
		r.lifeOf[key] = &serverLife{excluded: true, appeared: r.polled}
		return r.lifeOf[key], nil
	}
	s, err := r.roster.recorded(b.Server)
	if err != nil {
		return nil, err
	}
	r.lifeOf[key] = &serverLife{number: len(r.lifeOf), server: s, appeared: r.polled}
	return r.lifeOf[key], nil
}

// addBatch adds a batch to its life.
func (r *Run) addBatch(l *serverLife, e batchInfo) error {
	l.grew = r.polled
	if l.excluded {
		return nil
	}
	if r.batches-r.released == batchesMax {
		return fmt.Errorf("%w: more than %d batches. Open fewer files", frames.ErrTooLarge, batchesMax)
	}
	if !l.listed {
		l.listed, r.lives, l.server.lives = true, append(r.lives, l), append(l.server.lives, l)
	}
	l.found = append(l.found, e)
	r.batches++
	e.file.batches++
	if !e.skimmed {
		r.roster.addFile(l.server, e.file.name)
	}
	return nil
}

// describe sets the fields that come from the head of a batch.
func (e *batchInfo) describe(b *calls.Batch) {
	e.number, e.at, e.until, e.after, e.before, e.dropped = b.Number, b.At, b.Until, b.After, b.Operations, b.Dropped
	e.oldest, e.newest, e.stop, e.skimmed = b.State.First, b.State.End, b.Stop, false
	e.wall = min(max(time.Duration(b.Wall.UnixNano()), 0), wallMax)
}

type lifeKey struct {
	server calls.ServerID
	life   calls.Life
}

// takeFound returns the batches that scans have found since the last call, in order. Of two copies, the longer one is first.
func (l *serverLife) takeFound() []batchInfo {
	found := l.found
	l.found = nil
	slices.SortStableFunc(found, func(a, b batchInfo) int {
		return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(b.until, a.until))
	})
	return found
}

func (l *serverLife) first() *batchInfo { return &l.batches[0] }
func (l *serverLife) last() *batchInfo  { return &l.batches[len(l.batches)-1] }

func (l *serverLife) path() string { return l.first().file.name }

// begin and end return the times of the life's first and last step on the axis.
func (l *serverLife) begin() time.Duration { return l.clock.at(l.first().at) }
func (l *serverLife) end() time.Duration   { return l.clock.at(l.last().until) }

// near returns the index of the last batch that begins at or before a time of the life, or 0.
func (l *serverLife) near(own time.Duration) int {
	return max(sort.Search(len(l.batches), func(i int) bool { return l.batches[i].at > own })-1, 0)
}

// wall returns the server's wall clock at a time of the life.
func (l *serverLife) wall(own time.Duration) time.Duration {
	e := &l.batches[l.near(own)]
	return e.wall + own - e.at
}

// continues reports whether next is in the same stretch as e, the batch before it.
func (e *batchInfo) continues(next *batchInfo) bool {
	return next.number == e.number+1 && next.after == calls.AfterBatch && (next.dropped == e.dropped || e.lost(next) == 0)
}

// lost returns how many operations are missing between e and next.
func (e *batchInfo) lost(next *batchInfo) uint64 {
	return next.before - min(next.before, e.before+uint64(e.operations))
}

// gap says why a stretch ends with batch i, which is not the last one.
func (l *serverLife) gap(i int) Ending {
	e, next := &l.batches[i], &l.batches[i+1]
	if next.number == e.number+1 {
		switch next.after {
		case calls.AfterOff:
			return Off
		case calls.AfterSample:
			return Sampled
		}
	}
	// The recorder learns of a failed write later, when it has already begun other batches.
	if l.batches[max(l.near(next.until+time.Second), i+1)].dropped > e.dropped {
		return Dropped
	}
	return Missing
}
