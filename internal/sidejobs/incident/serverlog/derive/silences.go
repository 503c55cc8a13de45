package derive

import (
	"slices"
	"time"

	"raftscope/sm/catalog"
)

// unreachedPeer is a time in which a server fails to reach a peer.
type unreachedPeer struct {
	machine machineRef
	peer    string
	until   time.Time // of its latest failure so far
	ending  bool      // no more failures follow
}

// failsUntil returns how long a failure lasts: until its last repeat, unless the repeats are not one silence.
func failsUntil(st *storyStep) time.Time {
	if st.Count > 1 && !st.interrupted && st.Until.Sub(st.At)/time.Duration(st.Count-1) <= retryMax {
		return st.Until
	}
	return st.At
}

// silenceOf returns the silence between a server and a peer, or nil.
func (b *runBuilder) silenceOf(s *serverState, peer string) *unreachedPeer {
	for _, q := range b.silences {
		if q.machine.node == s.Name && q.peer == peer {
			return q
		}
	}
	return nil
}

// silencesMax limits the work for each line. A real cluster has a few silences at a time.
const silencesMax = 256

// followSilences begins, continues and ends silences at a line.
func (b *runBuilder) followSilences(s *serverState, st *storyStep, line machineRef) {
	b.endSilences(st.At)
	if !st.IsFailure() {
		return
	}
	q := b.silenceOf(s, st.Peer)
	if q == nil {
		if len(b.silences) == silencesMax {
			return
		}
		q = &unreachedPeer{peer: st.Peer, machine: b.create(catalog.LoggedSilence, s.Name, catalog.SilenceLasts, st.Peer, s.Name+" fails to reach "+st.Peer)}
		b.silences = append(b.silences, q)
	}
	b.link(q.machine, line)
	if q.ending = st.lastFailure; failsUntil(st).After(q.until) {
		q.until = failsUntil(st)
	}
}

// endSilences ends the silences whose last failure was before now.
func (b *runBuilder) endSilences(now time.Time) {
	b.silences = slices.DeleteFunc(b.silences, func(q *unreachedPeer) bool {
		over := q.ending && now.After(q.until)
		if over {
			b.move(&q.machine, catalog.SilenceEnded)
		}
		return over
	})
}
