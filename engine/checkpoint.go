package engine

import (
	"cmp"
	"math"
	"os"
	"slices"
	"sync"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/memory"
	"raftscope/sm"
)

const (
	checkpointsMax = 16
	// failuresMax is how many checkpoints may fail before all are turned off.
	failuresMax = 3
)

// Checkpoints keeps paused copies of the cluster's process, so that Resume need not repeat a run from
// its beginning. Sessions leave them as they run, and they outlive these sessions. It only does
// something where package forkproc works. It may be used from any goroutine.
type Checkpoints struct {
	// Every is the least work between two checkpoints, as the time that it takes to repeat it. A busy
	// cluster leaves fewer. Patience is how long a copy may be silent before Resume gives up on it.
	// Only change them before the first use.
	Every, Patience time.Duration

	room func() int64 // how many more bytes the program may take

	mu       sync.Mutex
	all      []*checkpoint
	clock    int // counts how often a checkpoint was added or used
	failures int
	off      bool
	closed   bool
	ending   sync.WaitGroup
}

// checkpoint is a paused copy. Its moment and digest say which runs it belongs to.
type checkpoint struct {
	copy   *forkproc.Copy
	at     cluster.Moment
	digest sm.Digest
	inside bool // it is in the middle of a command
	setup  debuggeeSetup
	work   time.Duration
	bytes  int64

	beforeAction bool // see protocol.NewCheckpoint

	// Guarded by Checkpoints.mu.
	before  *checkpoint // the one before it in its run, or nil
	used    int         // Checkpoints.clock when it was added or last used
	pinned  bool        // a trial may return to it
	dropped bool
}

// NewCheckpoints returns an empty set of checkpoints. The caller must close it.
func NewCheckpoints() *Checkpoints {
	off := !forkproc.Supported || os.Getenv(protocol.CheckpointsEnv) == "off" || filterForbidsClone()
	return &Checkpoints{Every: 40 * time.Millisecond, Patience: 2 * time.Second, room: freeMemory, off: off}
}

// Close ends all checkpoints and removes their folders. Sessions continue, even those that began at a
// checkpoint, but leave no new ones. It may be called more than once.
func (cs *Checkpoints) Close() {
	cs.mu.Lock()
	cs.turnOff()
	cs.closed = true
	cs.mu.Unlock()
	cs.ending.Wait()
}

// wanted reports whether sessions should leave checkpoints. cs may be nil.
func (cs *Checkpoints) wanted() bool {
	if cs == nil {
		return false
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return !cs.off
}

// list returns the checkpoints in the order of their events. cs may be nil.
func (cs *Checkpoints) list() []*checkpoint {
	if cs == nil {
		return nil
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return slices.SortedFunc(slices.Values(cs.all), func(a, b *checkpoint) int {
		return cmp.Or(cmp.Compare(a.at.Events, b.at.Events), cmp.Compare(a.at.At, b.at.At))
	})
}

// add keeps a new checkpoint, and drops others to stay within the bounds. If it returns false, the
// caller must end the copy.
func (cs *Checkpoints) add(c *checkpoint) bool {
	cs.mu.Lock()
	defer cs.mu.Unlock()

	budget := cs.budget(c.bytes)
	if cs.off || c.bytes > budget {
		return false
	}

	for _, old := range slices.Clone(cs.all) {
		if old.copy.Gone() {
			cs.drop(old, 0)
		}
	}
	cs.trim(checkpointsMax-1, budget-c.bytes)

	cs.clock++
	c.used = cs.clock
	cs.all = append(cs.all, c)
	return true
}

// makeRoom drops half of the checkpoints after a new one could not be made. The disk is probably
// getting full, and the running cluster needs it more.
func (cs *Checkpoints) makeRoom() {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.trim(len(cs.all)/2, math.MaxInt64)
}

// trim drops checkpoints until at most so many are left, with at most so many bytes.
func (cs *Checkpoints) trim(count int, bytes int64) {
	for len(cs.all) > count || bytesOf(cs.all) > bytes {
		cs.drop(leastUseful(cs.all, cs.clock), cs.Patience)
	}
}

func bytesOf(all []*checkpoint) (sum int64) {
	for _, c := range all {
		sum += c.bytes
	}
	return sum
}

// leastUseful returns the checkpoint that saves the least work for its age. So the gaps grow with the
// square root of the age: most steps back are short, but long ones stay fast too. The one for undoing the last action goes last.
func leastUseful(all []*checkpoint, now int) *checkpoint {
	var forUndo *checkpoint
	for _, c := range all {
		if c.beforeAction && (forUndo == nil || c.used > forUndo.used) {
			forUndo = c
		}
	}

	use := func(c *checkpoint) float64 {
		if c == forUndo || c.pinned {
			return math.Inf(1)
		}
		for c.before != nil && c.before.dropped {
			c.before = c.before.before
		}
		saves := c.work
		if c.before != nil {
			saves -= c.before.work
		}
		return float64(saves) / math.Sqrt(float64(1+now-c.used))
	}
	return slices.MinFunc(all, func(a, b *checkpoint) int { return cmp.Compare(use(a), use(b)) })
}

// touch notes that a checkpoint was useful.
func (cs *Checkpoints) touch(c *checkpoint) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.clock++
	c.used = cs.clock
}

// pin makes a checkpoint go last when they are thinned out, or ends that. c may be nil.
func (cs *Checkpoints) pin(c *checkpoint, pinned bool) {
	if c == nil {
		return
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	c.pinned = pinned
}

// dropAfter drops the checkpoints of a run that have more than a number of events. last is its newest one, and may be nil.
func (cs *Checkpoints) dropAfter(last *checkpoint, events int) {
	if last == nil {
		return
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	for c := last; c != nil && c.at.Events > events; c = c.before {
		cs.drop(c, 0)
	}
}

// fail drops a checkpoint whose copy did not do what a new process did.
func (cs *Checkpoints) fail(c *checkpoint) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.drop(c, 0)
	if cs.failures++; cs.failures >= failuresMax {
		cs.turnOff()
	}
}

// discard kills a copy that is no checkpoint, and waits only if Close can no longer do that.
func (cs *Checkpoints) discard(c *forkproc.Copy) {
	cs.mu.Lock()
	closed := cs.closed
	if !closed {
		cs.ending.Go(func() { c.End(0) })
	}
	cs.mu.Unlock()
	if closed {
		c.End(0)
	}
}

func (cs *Checkpoints) turnOff() {
	cs.off = true
	for len(cs.all) > 0 {
		cs.drop(cs.all[0], 0)
	}
}

// drop ends a checkpoint in the background. With grace, it can still finish the copies that were ordered.
func (cs *Checkpoints) drop(c *checkpoint, grace time.Duration) {
	if c.dropped {
		return
	}
	c.dropped = true
	cs.all = slices.DeleteFunc(cs.all, func(other *checkpoint) bool { return other == c })
	cs.ending.Go(func() { c.copy.End(grace) })
}

const (
	// usualBudget bounds the memory and the directories of all checkpoints, unless they are large. It has room for all of them in a
	// run of 100,000 events. Pages that they share count once for each, but a busy cluster soon writes to most of its pages.
	usualBudget = 384 << 20
	// largeKept is how many checkpoints a large cluster keeps: the newest one, that before the last action, and an older one.
	largeKept = 3
)

func freeMemory() int64 { return memory.Tightest(0).Room() }

// budget returns how many bytes all checkpoints may take, if a new one has some size. Large ones leave the run at least half
// of the memory that would be free without them. cs.mu is held.
func (cs *Checkpoints) budget(size int64) int64 {
	wanted := largeKept * size
	if wanted <= usualBudget {
		return usualBudget
	}
	return max(usualBudget, min(wanted, (cs.room()+bytesOf(cs.all))/2))
}

// admits reports whether a new checkpoint of some size can be kept now. If not, the old ones also make room for the run.
func (cs *Checkpoints) admits(size int64) bool {
	cs.mu.Lock()
	defer cs.mu.Unlock()

	budget := cs.budget(size)
	if size > budget {
		cs.trim(checkpointsMax, budget)
	}
	return size <= budget
}

// freeMemory gives back what large checkpoints have taken, because memory is full. cs may be nil.
func (cs *Checkpoints) freeMemory() {
	if cs == nil {
		return
	}

	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.trim(checkpointsMax, usualBudget)
}
