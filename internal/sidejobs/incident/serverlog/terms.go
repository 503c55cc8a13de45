package serverlog

import (
	"sort"
	"time"
)

// termAt is a server's current term at the time of a line.
type termAt struct {
	term uint64
	at   time.Time
}

// termsOf returns what a server's lines say about its term. It returns nothing if the term ever
// falls, as it does if the server loses its data.
func termsOf(v *serverBuilder) (terms []termAt) {
	for _, rec := range v.records {
		term := rec.Term
		switch {
		case rec.Kind == Started && rec.Index == 0 && terms != nil:
			return nil
		case term == 0 || rec.Count > 1:
			continue
		case rec.Kind == BecameCandidate:
			term--
		case rec.Kind != BecameLeader:
			continue
		}
		if terms != nil && term < terms[len(terms)-1].term {
			return nil
		}
		terms = append(terms, termAt{term, rec.At})
	}
	return terms
}

// termBounds returns the bounds that follow from terms. If b votes for a or accepts its entries, both are
// in the same term. So b's lines from earlier terms come before a hears of it. And b's lines from later
// terms come after a began to ask.
func termBounds(logs []*serverBuilder) offsetBounds {
	m := newBounds(len(logs))
	index := map[string]int{}
	terms := make([][]termAt, len(logs))
	for i, v := range logs {
		index[v.Name], terms[i] = i, termsOf(v)
	}
	precedes := func(a int, cause time.Time, b int, effect time.Time) {
		m[a][b] = min(m[a][b], max(min(effect.Sub(cause), unbounded), -unbounded)+logs[b].resolution())
	}
	type election struct {
		winner int
		term   uint64
	}
	won := map[election]time.Time{}
	for a, v := range logs {
		var began *lineRecord // the candidacy or the leadership
		for _, rec := range v.records {
			if rec.Kind == BecameCandidate || rec.Kind == BecameLeader {
				if began = rec; rec.Kind == BecameLeader && rec.Count == 1 {
					won[election{a, rec.Term}] = rec.At
				}
			}
			b, hasLog := index[rec.Peer]
			if !hasLog || a == b || began == nil || began.Term == 0 || began.Count > 1 || rec.Count > 1 || rec.Role != began.Role || v.gapIn(began.At, rec.At) {
				continue
			}
			if rec.At.Sub(began.At) > maxError { // an excerpt can lack a whole election between them
				continue
			}
			if rec.Kind == GotVote && !rec.PreVote && rec.Term == began.Term || rec.Kind == Pipelining && rec.Role == Leader {
				t := terms[b]
				if i := sort.Search(len(t), func(i int) bool { return t[i].term >= began.Term }); i > 0 {
					precedes(b, t[i-1].at, a, rec.At)
				}
				if i := sort.Search(len(t), func(i int) bool { return t[i].term > began.Term }); i < len(t) {
					precedes(a, began.At, b, t[i].at)
				}
			}
		}
	}
	// A follower that times out names the leader of its term, and then asks for the next term.
	for b, v := range logs {
		var timeout *lineRecord
		for _, rec := range v.records {
			switch {
			case rec.Kind == HeartbeatTimeout && rec.Count == 1:
				timeout = rec
			case rec.Kind == BecameCandidate && timeout != nil:
				a, hasLog := index[timeout.Leader]
				if at, ok := won[election{a, rec.Term - 1}]; ok && hasLog && a != b && rec.Term > 1 && rec.At.Sub(timeout.At) <= v.resolution()+maxDelay {
					precedes(a, at, b, timeout.At)
				}
				timeout = nil
			}
		}
	}
	return m
}
