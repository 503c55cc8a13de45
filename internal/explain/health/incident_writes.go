package health

import (
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// writes is what the finished writes up to an event show. Its slices only grow, so a copy is a checkpoint.
type writes struct {
	next, count int // the event to continue at, and the writes of this timeline before it

	gaps    []gap
	gap     gap     // the current one
	settled sm.Time // no new gap begins before this

	bursts []burst
	burst  burst // the current one
}

// checkpointEvery is how many writes a move to another moment reads again at most.
const checkpointEvery = 1024

func (k *Tracker) readWrites(v replay.View) {
	w := &k.writes
	later := sort.Search(len(k.checkpoints), func(i int) bool { return k.checkpoints[i].next > v.Events() })
	nearest := k.checkpoints[max(0, later-1)]
	if w.next > v.Events() || w.next < nearest.next {
		*w = nearest
	}
	for event, exec := range v.Finished(catalog.Exec, w.next) {
		then := k.t.At(event + 1)
		if m := then.Of(exec); m.Known() && !m.Interrupted() { // otherwise, nobody knows how it ended
			ok := m.StateName() == catalog.Done
			if !ok || !facts.ProposesNothing(then, m) { // a read can succeed while all writes are refused
				if ok {
					w.noteWaiting(then, exec.Born())
				}
				w.noteGap(exec, m.Since(), ok)
			}
			w.noteRetry(then, m, ok)
		}
		w.next, w.count = event+1, w.count+1
		if w.count == len(k.checkpoints)*checkpointEvery {
			k.checkpoints = append(k.checkpoints, *w)
		}
	}
}
