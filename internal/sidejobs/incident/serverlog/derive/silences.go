package derive

import (
	"slices"
	"time"

	"raftscope/sm/catalog"
)

// silence is a time in which a server fails to reach a peer.
type silence struct {
	machine machine
	peer    string
	until   time.Time // of its latest failure so far
	ending  bool      // no more failures follow
}

// failsUntil returns how long a failure lasts: until its last repeat, unless the repeats are not one silence.
func failsUntil(st *step) time.Time {
	if st.Count > 1 && !st.interrupted && st.Until.Sub(st.At)/time.Duration(st.Count-1) <= retryMax {
		return st.Until
	}
	return st.At
}

// silenceOf returns the silence between a server and a peer, or nil.
func (b *builder) silenceOf(s *server, peer string) *silence {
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
func (b *builder) followSilences(s *server, st *step, line machine) {
	b.endSilences(st.At)
	if !st.IsFailure() {
		return
	}
	q := b.silenceOf(s, st.Peer)
	if q == nil {
		if len(b.silences) == silencesMax {
			return
		}
		q = &silence{peer: st.Peer, machine: b.born(catalog.LoggedSilence, s.Name, catalog.SilenceLasts, st.Peer, s.Name+" fails to reach "+st.Peer)}
		b.silences = append(b.silences, q)
	}
	b.link(q.machine, line)
	if q.ending = st.lastFailure; failsUntil(st).After(q.until) {
		q.until = failsUntil(st)
	}
}

// endSilences ends the silences whose last failure was before now.
func (b *builder) endSilences(now time.Time) {
	b.silences = slices.DeleteFunc(b.silences, func(q *silence) bool {
		over := q.ending && now.After(q.until)
		if over {
			b.move(&q.machine, catalog.SilenceEnded)
		}
		return over
	})
}
