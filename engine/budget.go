package engine

import "raftscope/internal/base/memory"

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
