package serverlog

import (
	"slices"
	"time"
)

// recordSample has the records that decide who wrote a line, and how the clocks relate. It has all those of a short log. Of a long one,
// it has the first and the last ones of each class, so rare lines stay. No finding rests on it.
type recordSample struct {
	classes []*recordClass
	absent  map[Kind]bool // no line has these kinds
	weight  int           // bytes
	ends    int           // how many records stay at each end of a class; 0 while all do
}

// recordClass is the records of a stream that have the same kind, and name the same servers.
type recordClass struct {
	stream  *logStream
	entries []*compactRecord
	jumps   []*compactRecord // from its middle: see markJump
}

// maxEnds is the first limit on recordSample.ends.
const maxEnds = 2048

// Limits on classes. Beyond them, only the kind and the writer count.
const (
	maxClasses       = 4096
	maxStreamClasses = 1024
)

// classKey tells the classes of a stream apart.
type classKey struct {
	subject uint64
	indexed uint64 // 0 or 1, because a start at index 0 resets the term
}

func (m *recordSample) classOf(s *logStream, rec *lineRecord) *recordClass {
	key := classKey{rec.subject, min(rec.Index, 1)}
	c := s.classes[key]
	if c == nil && (len(m.classes) >= maxClasses || len(s.classes) >= maxStreamClasses) {
		rough := lineRecord{Kind: rec.Kind}
		if len(m.classes) < 2*maxClasses {
			rough.self = rec.self
		}
		rough.fingerprint()
		key.subject = rough.subject
		c = s.classes[key]
	}
	if c == nil {
		c = &recordClass{stream: s}
		delete(m.absent, rec.Kind)
		s.classes[key], m.classes = c, append(m.classes, c)
	}
	return c
}

// add takes the next entry of a class's stream, and stays within a budget.
func (m *recordSample) add(c *recordClass, e *compactRecord, budget int) {
	c.stream.markJump(e)
	c.entries, m.weight = append(c.entries, e), m.weight+e.weight
	if m.ends > 0 && len(c.entries) > 2*m.ends+m.ends/4 {
		m.trim(c)
	}
	if m.ends == 0 && m.weight > budget {
		m.ends = maxEnds
	}
	for m.ends > 1 && m.weight > budget/2 {
		m.ends = m.ends * 3 / 4
		m.trimAll()
	}
}

func (m *recordSample) trimAll() {
	for _, c := range m.classes {
		m.trim(c)
	}
}

// trim removes the middle of a class.
func (m *recordSample) trim(c *recordClass) {
	from, to := m.ends, len(c.entries)-m.ends
	if m.ends == 0 || from >= to {
		return
	}
	for _, e := range c.entries[from:to] {
		if m.weight -= e.weight; e.atJump {
			c.jumps = append(c.jumps, e)
		}
	}
	c.stream.sampled, c.entries = true, slices.Delete(c.entries, from, to)
	if cap(c.entries) > 8*m.ends {
		c.entries = slices.Clone(c.entries)
	}
}

// markJump keeps an entry and the one before it in the sample if another log may begin between them: see splitAtTimeJumps.
func (s *logStream) markJump(e *compactRecord) {
	before := s.newest
	if s.newest = e; before == nil {
		return
	}
	jumps := &s.jumpsBack
	if e.at.After(before.at) {
		jumps = &s.jumpsAhead // they go back if the newest line comes first
	}
	if *jumps < maxLogs && e.at.Sub(before.at).Abs() > time.Second {
		*jumps++
		before.atJump, e.atJump = true, true
	}
}

// distribute gives each stream its records, oldest first.
func (m *recordSample) distribute(streams []*logStream, words *messageCache) {
	m.trimAll() // so copies of a log have the same sample
	for _, c := range m.classes {
		for _, e := range append(c.entries, c.jumps...) {
			rec := *words.recordOf([]byte(e.text))
			e.fill(&rec)
			c.stream.records = append(c.stream.records, &rec)
		}
		c.entries = nil
	}
	for _, s := range streams {
		slices.SortFunc(s.records, func(a, b *lineRecord) int { return s.direction * (a.place - b.place) })
		for i := 1; i < len(s.records); i++ {
			s.records[i].afterDrop = s.records[i].place != s.records[i-1].place+s.direction
		}
	}
}
