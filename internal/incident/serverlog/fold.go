package serverlog

import (
	"cmp"
	"slices"
	"time"
	"unsafe"
)

// sameness is what lines have in common if one repeats the other.
type sameness struct {
	kind               Kind
	reason             Reason
	preVote            bool
	self, peer, leader ref
	words              uint64 // a hash of the error, or of the text of an unknown line
}

func (r *record) sameness(words uint64) sameness {
	return sameness{r.Kind, r.Reason, r.PreVote, r.self, r.peer, r.leader, words}
}

func (r *record) hashWords() uint64 {
	text := r.Err
	if r.Kind == Other || isAlarm(r.Kind) {
		text = r.Line.Text
	}
	words := uint64(14695981039346656037) // FNV-1a
	for i := range len(text) {
		if c := text[i]; c < '0' || c > '9' { // ports and counters differ between repeats
			words = (words ^ uint64(c)) * 1099511628211
		}
	}
	return words
}

// weight is about the bytes that an event takes.
func (e *Event) weight() int {
	return int(unsafe.Sizeof(*e)) + len(e.Line.Text) + len(e.Err) + len(e.Members)*int(unsafe.Sizeof(Member{}))
}

func (r *record) weight() int {
	return r.Event.weight() + int(unsafe.Sizeof(*r)-unsafe.Sizeof(r.Event))
}

// absorb makes e stand for other's lines too.
func (e *Event) absorb(other *Event) {
	e.Count += other.Count
	e.Silence = max(e.Silence, other.Silence)
	e.Until = later(e.Until, other.Until)
	if other.At.Before(e.At) {
		e.At = other.At
	}
}

// repeatWindow is the longest pause between repeats. Raft retries a failed request after at most 10.24 s
// (replication.go: failureWait, maxFailureScale), and a transport usually gives up after 10 s.
const repeatWindow = 30 * time.Second

// maxOpen is how many different lines of a stream can wait for a repeat.
const maxOpen = 256

// add keeps a copy of a record, or counts it as a repeat. Only failures are folded, and only
// while the server keeps its role and no peer comes back.
func (r *reader) add(s *stream, rec *record) {
	var key sameness
	switch rec.Kind {
	case RequestFailed, NoContact, DiskFailed, SnapshotFailed, Other, AppError, NeighborFailed:
		key = rec.sameness(rec.hashWords())
		if first := s.open[key]; first != nil && rec.At.Sub(first.Until) < repeatWindow && first.At.Sub(rec.At) < repeatWindow &&
			(rec.Kind != NoContact || (rec.Silence > first.Silence) == (s.forward >= s.back)) {
			first.absorb(&rec.Event)
			return
		}
	case Started, BecameFollower, BecameCandidate, BecameLeader, HeartbeatTimeout, ElectionTimeout, SteppedDown, Pipelining:
		clear(s.open)
	}
	if rec.Kind == Started {
		s.starts++
	}
	kept := r.pool.copyOf(rec)
	kept.place, kept.life = s.places.high+1, s.starts
	s.places.high++
	s.unsaved = append(s.unsaved, kept)
	r.sample.add(s, kept, r.budget)
	if key.kind != "" {
		if len(s.open) >= maxOpen {
			clear(s.open)
		}
		s.open[key] = kept
	}
	if r.unsaved += kept.weight(); r.unsaved > r.budget/8 {
		r.saveAll()
	}
}

// saveAll adds the new records to the spill.
func (r *reader) saveAll() {
	waiting := 0
	for _, s := range r.streams {
		for _, rec := range s.open {
			waiting += rec.weight()
		}
	}
	for _, s := range r.streams {
		if waiting > r.budget/2 {
			clear(s.open)
		}
		r.save(s)
	}
	if r.unsaved = 0; len(r.spill.pending) > r.budget/4 {
		if r.failure = cmp.Or(r.failure, r.spill.flush()); r.failure != nil {
			r.stop()
		}
	}
}

// save adds the records of a stream to the spill, except those that can still take a repeat or a stack.
func (r *reader) save(s *stream) {
	open := map[*record]bool{}
	for _, rec := range s.open {
		open[rec] = true
	}
	var waiting []*record
	done := slices.DeleteFunc(s.unsaved, func(rec *record) bool {
		if awaitsStack := rec.Crash != nil && rec.Crash == s.file.trace.crash; !awaitsStack && !open[rec] {
			return false
		}
		waiting = append(waiting, rec)
		return true
	})
	if s.unsaved = waiting; len(done) == 0 {
		return
	}
	direction := s.file.direction()
	slices.SortFunc(done, func(a, b *record) int { return cmp.Or(a.At.Compare(b.At), direction*(a.place-b.place)) })
	s.batches = append(s.batches, r.spill.add(done))
	for _, rec := range done {
		rec.release(&r.pool)
	}
}
