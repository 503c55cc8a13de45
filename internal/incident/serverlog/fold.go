package serverlog

import (
	"slices"
	"time"
	"unsafe"

	"raftscope/internal/base/human"
)

// sameness is what lines have in common if one repeats the other.
type sameness struct {
	kind               Kind
	reason             Reason
	preVote            bool
	self, peer, leader ref
	words              uint64 // a hash of the error, or of the text of an unknown line
}

func (r *record) sameness() sameness {
	if r.words == 0 {
		r.words = r.hashWords()
	}
	return sameness{r.Kind, r.Reason, r.PreVote, r.self, r.peer, r.leader, r.words}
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

// weight is about the bytes that a record takes.
func (r *record) weight() int {
	return int(unsafe.Sizeof(*r)) + len(r.Line.Text) + len(r.Err) + len(r.Members)*int(unsafe.Sizeof(Member{}))
}

// absorb makes r stand for other's lines too.
func (r *record) absorb(other *record) {
	r.Count += other.Count
	r.Silence = max(r.Silence, other.Silence)
	r.Until = later(r.Until, other.Until)
	if other.At.Before(r.At) {
		r.At = other.At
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
		key = rec.sameness()
		if first := s.open[key]; first != nil && rec.At.Sub(first.Until) < repeatWindow && first.At.Sub(rec.At) < repeatWindow &&
			(rec.Kind != NoContact || (rec.Silence > first.Silence) == (s.forward >= s.back)) {
			first.absorb(rec)
			return
		}
	case Started, BecameFollower, BecameCandidate, BecameLeader, HeartbeatTimeout, ElectionTimeout, SteppedDown, Pipelining:
		clear(s.open)
	}
	kept := new(record)
	*kept = *rec
	s.records = append(s.records, kept)
	if key.kind != "" {
		if len(s.open) >= maxOpen {
			clear(s.open)
		}
		s.open[key] = kept
	}
	if r.weight += kept.weight(); r.weight > r.budget {
		r.thin()
	}
}

// thin frees half of the budget. Of the most frequent lines it keeps the first and the last ones, and
// folds those between them into one. So rare lines stay, and all counts stay exact.
func (r *reader) thin() {
	r.thinned = true
	var groups [][]*record
	for _, s := range r.streams {
		clear(s.open)
		index := map[sameness]int{}
		for _, rec := range s.records {
			key := rec.sameness()
			i, ok := index[key]
			if !ok {
				i, index[key], groups = len(groups), len(groups), append(groups, nil)
			}
			groups[i] = append(groups[i], rec)
		}
	}
	ends := 1 << 14 // how many records stay at each end of a group
	for ends > 1 && weightOfEnds(groups, ends) > r.budget/2 {
		ends = ends * 3 / 4
	}
	for _, g := range groups {
		for i := ends + 1; i < len(g)-ends; i++ {
			g[ends].absorb(g[i])
			g[ends].thinned = true
			g[ends].afterDrop = g[ends].afterDrop || g[i].afterDrop
			g[i].Count = 0
		}
	}
	r.sweep(func(rec *record) bool { return rec.Count == 0 })
	if r.weight > r.budget*3/4 {
		r.drop()
	}
}

// weightOfEnds estimates what the groups weigh if they keep so many records at each end.
func weightOfEnds(groups [][]*record, ends int) (weight int) {
	for _, g := range groups {
		weight += min(len(g), 2*ends+1) * g[len(g)-1].weight()
	}
	return weight
}

// sweep removes records, and weighs the rest.
func (r *reader) sweep(remove func(*record) bool) {
	r.weight = 0
	for _, s := range r.streams {
		s.records = slices.DeleteFunc(s.records, remove)
		if len(s.records) < cap(s.records)/4 {
			s.records = slices.Clone(s.records)
		}
		for _, rec := range s.records {
			r.weight += rec.weight()
		}
	}
}

// drop is the last resort if too many lines are all different. It removes the unknown lines, and
// if that is not enough, the middle of each stream.
func (r *reader) drop() {
	for _, s := range r.streams {
		for _, rec := range s.records {
			if rec.Kind == Other {
				r.discard(s, rec)
			}
		}
	}
	r.sweep(func(rec *record) bool { return rec.Count == 0 })
	if r.weight <= r.budget*3/4 {
		return
	}
	for _, s := range r.streams {
		if n := len(s.records); n > 2 {
			from, to := max(n/4, 1), n-max(n/4, 1)
			for _, rec := range s.records[from:to] {
				r.discard(s, rec)
			}
			s.records[to].afterDrop = true
		}
	}
	r.sweep(func(rec *record) bool { return rec.Count == 0 })
}

// discard counts a record as unread, and marks it for the next sweep.
func (r *reader) discard(s *stream, rec *record) {
	s.file.skip(UnreadLimit, rec.Count, rec.Line)
	r.dropped += rec.Count
	rec.Count = 0
}

func (r *reader) noteThinning() {
	if r.thinned {
		r.note("There are too many lines to keep them all. Of the most frequent ones, the first and the last are kept, " +
			"and those between them are only counted. For more detail, open a shorter part of the logs.")
	}
	if r.dropped > 0 {
		r.note("Too many lines differ from each other, so %s had to be dropped.", human.Count(r.dropped, "line"))
	}
}
