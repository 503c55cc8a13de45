package serverlog

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"
	"unsafe"
)

// compactRecord is what is kept of a line and its repeats while the files are read. It is much smaller than their record, because it
// lacks all that can be parsed from the message again.
type compactRecord struct {
	at, until   time.Time
	silence     time.Duration
	text, level string
	alarm       *alarmDetails // nil for a line of raft's

	number, count, place, life int // as in a record
	weight                     int // of its record
	paste                      int32

	atJump   bool   // it stays in the sample, because the time jumps next to it
	sameness uint64 // as in a record
}

// alarmDetails is the meaning of a line that is not raft's. Its message alone does not tell that.
type alarmDetails struct {
	kind   Kind
	reason Reason
	err    string
	crash  *Crash

	undated bool // as in a record
}

// fill completes the record of the entry's message, except for its file. That of an alarm is replaced.
func (e *compactRecord) fill(rec *lineRecord) {
	if a := e.alarm; a != nil {
		*rec = lineRecord{Kind: a.kind, Reason: a.reason, Err: a.err, Crash: a.crash, Line: Line{Text: e.text}, undated: a.undated}
		if a.kind == Advertised || isLeaderNews(a.kind) {
			parseLifecycle(nil, rec)
		}
	}
	rec.At, rec.Until, rec.Count, rec.Silence = e.at, e.until, e.count, e.silence
	rec.Line.Number, rec.Line.Level = e.number, e.level
	rec.place, rec.life, rec.paste = e.place, e.life, e.paste
	rec.Members = slices.Clone(rec.Members) // they get names
}

// fingerprint sets two hashes, once. Lines have the same subject if they have the same kind, and name the same servers.
// If they also have the same error, or the same unknown text, they have the same sameness: one repeats the other.
func (r *lineRecord) fingerprint() {
	const offset, prime = 14695981039346656037, 1099511628211 // of FNV-1a
	if r.subject != 0 {
		return
	}
	hash := uint64(offset)
	for _, part := range [...]string{
		string(r.Kind), string(r.Reason), strconv.FormatBool(r.PreVote),
		r.self.id, r.self.address, r.peer.id, r.peer.address, r.leader.id, r.leader.address, r.advertised.address,
	} {
		for _, c := range []byte(part) {
			hash = (hash ^ uint64(c)) * prime
		}
		hash *= prime
	}
	r.subject = hash
	words := r.Err
	if r.Kind == Other || isAlarm(r.Kind) {
		words = r.Line.Text
	}
	for _, c := range []byte(words) {
		if c < '0' || c > '9' { // ports and counters differ between repeats
			hash = (hash ^ uint64(c)) * prime
		}
	}
	r.sameness = hash
}

// weight is about the bytes that an event takes.
func (e *Event) weight() int {
	const fields = 392 // constant, so that a new field does not change which lines a report quotes
	return fields + len(e.Line.Text) + len(e.Err) + len(e.Members)*int(unsafe.Sizeof(Member{}))
}

// recordExtra is how many more bytes a record takes than its event.
const recordExtra = int(unsafe.Sizeof(lineRecord{}) - unsafe.Sizeof(Event{}))

// absorb makes e stand for other's lines too.
func (e *Event) absorb(other *Event) {
	e.Count += other.Count
	e.Silence = max(e.Silence, other.Silence)
	e.Until = later(e.Until, other.Until)
	if other.At.Before(e.At) {
		e.At = other.At
	}
}

// repeatWindow is the longest pause between lines that are read together. Lines that are further apart are told separately,
// and nothing is claimed about the time between them.
const repeatWindow = 30 * time.Second

// A pause of these lengths can end a series of repeats. That only decides which lines share an event.
const (
	foldPause = 2 * time.Second
	votePause = 3 * time.Second
)

// maxOpen is how many different lines of a stream can wait for a repeat.
const maxOpen = 256

// add keeps the entry of a line, or counts it as a repeat. Only failures are folded, and only
// while the server keeps its role and no peer comes back.
func (r *storyReader) add(s *logStream, rec *lineRecord) {
	s.closeAfterSilence(rec.At)

	canRepeat := false
	switch rec.Kind {
	case RequestFailed, NoContact, DiskFailed, SnapshotFailed, Other, AppError, NeighborFailed:
		if s.fold(rec) {
			return
		}
		if rec.Kind == NoContact { // a new silence, so a lone failure before it is of an older one
			maps.DeleteFunc(s.open, func(_ uint64, e *compactRecord) bool { return e.count == 1 && rec.At.Sub(e.at).Abs() > foldPause })
		}
		canRepeat = true
	case Started, BecameFollower, BecameCandidate, BecameLeader, HeartbeatTimeout, ElectionTimeout, SteppedDown, Pipelining, Launched,
		NowLeads, NowFollows, NoLongerLeads, KnowsNoLeader:
		clear(s.open)
	}
	if rec.Kind == Started {
		s.starts++
	}
	s.places.high++
	kept := &compactRecord{
		at: rec.At, until: rec.At, silence: rec.Silence, text: rec.Line.Text, level: rec.Line.Level, number: rec.Line.Number,
		count: 1, place: s.places.high, life: s.starts, weight: rec.weight() + recordExtra, paste: rec.paste, sameness: rec.sameness,
	}
	if isForeign(rec.Kind) {
		kept.alarm = &alarmDetails{rec.Kind, rec.Reason, rec.Err, rec.Crash, rec.undated}
	}
	s.unsaved = append(s.unsaved, kept)
	r.sample.add(r.sample.classOf(s, rec), kept, r.budget)
	if canRepeat {
		if len(s.open) >= maxOpen {
			clear(s.open)
		}
		s.open[rec.sameness] = kept
	}
	if r.unsaved += kept.weight; r.unsaved > r.budget/8 {
		r.saveAll()
	}
}

// closeAfterSilence ends all repeats if frequent ones have stopped for a while. The server may not have run or led in that time.
func (s *logStream) closeAfterSilence(now time.Time) {
	silence := now.Sub(s.addedAt).Abs()
	s.addedAt = now
	if silence <= foldPause {
		return
	}

	for _, e := range s.open {
		if e.count > 1 && 3*e.pace() < silence {
			clear(s.open)
		}
	}
}

// changesPace reports whether a line comes much later or sooner than the repeats so far, with time for an election in between.
func (e *compactRecord) changesPace(at time.Time) bool {
	if e.count < 2 {
		return false
	}

	pause := max(at.Sub(e.until), e.at.Sub(at))
	longer := max(pause, e.pace())
	return longer > foldPause && longer > 3*min(pause, e.pace())
}

// pace returns the mean time between at least two lines.
func (e *compactRecord) pace() time.Duration { return e.until.Sub(e.at) / time.Duration(e.count-1) }

// fold counts a line as a repeat, and reports whether it is one.
func (s *logStream) fold(rec *lineRecord) bool {
	first := s.open[rec.sameness]
	if first == nil || first.level != rec.Line.Level || rec.At.Sub(first.until) >= repeatWindow || first.at.Sub(rec.At) >= repeatWindow {
		return false
	}
	if rec.Kind == NoContact && !s.isSameSilence(first, rec) {
		return false
	}
	if rec.Reason == Heartbeat && first.changesPace(rec.At) {
		return false
	}
	if rec.Reason == Vote && max(rec.At.Sub(first.until), first.at.Sub(rec.At)) > votePause { // it can be of another election
		return false
	}
	first.count++
	first.silence, first.until = max(first.silence, rec.Silence), later(first.until, rec.At)
	if rec.At.Before(first.at) {
		first.at = rec.At
	}
	return true
}

// isSameSilence reports whether a leader's line is about the silence of some earlier ones. Then it has grown by the time between them.
func (s *logStream) isSameSilence(e *compactRecord, rec *lineRecord) bool {
	grows := (rec.Silence > e.silence) == (s.forward >= s.back)
	beginsApart := rec.At.Add(-rec.Silence).Sub(e.until.Add(-e.silence)).Abs()
	return grows && beginsApart <= maxError
}

// saveAll adds the new entries to the spill.
func (r *storyReader) saveAll() {
	waiting := 0
	for _, s := range r.streams {
		for _, e := range s.open {
			waiting += e.weight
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

// save adds the entries of a stream to the spill, except those that can still take a repeat or a stack.
func (r *storyReader) save(s *logStream) {
	var waiting []*compactRecord
	crash := s.file.trace.crash
	done := slices.DeleteFunc(s.unsaved, func(e *compactRecord) bool {
		if awaitsStack := crash != nil && e.alarm != nil && e.alarm.crash == crash; !awaitsStack && s.open[e.sameness] != e {
			return false
		}
		waiting = append(waiting, e)
		return true
	})
	if s.unsaved = waiting; len(done) == 0 {
		return
	}
	direction := s.file.direction()
	slices.SortFunc(done, func(a, b *compactRecord) int { return cmp.Or(a.at.Compare(b.at), direction*(a.place-b.place)) })
	s.batches = append(s.batches, r.spill.add(done))
}
