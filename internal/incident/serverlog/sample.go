package serverlog

import (
	"slices"
	"time"
)

// sample has the records that decide who wrote a line, and how the clocks relate. It has all those of a short log. Of a long one,
// it has the first and the last ones of each class, so rare lines stay. No finding rests on it.
type sample struct {
	pool    *pool[record]
	classes []*class
	weight  int // bytes
	ends    int // how many records stay at each end of a class; 0 while all do
}

// class is the records of a stream that have the same kind, and name the same servers.
type class struct {
	stream      *stream
	records     []*record
	first, last time.Time // of the records that the sample lacks, as they were read
}

// mayLack reports whether the sample lacks lines of a class around a time.
func (c *class) mayLack(t time.Time, margin time.Duration) bool {
	return !c.last.IsZero() && t.Add(margin).After(c.stream.date(c.first, 0)) && t.Add(-margin).Before(c.stream.date(c.last, 0))
}

// Limits on classes. Beyond them, only the kind and the writer count.
const (
	maxClasses       = 4096
	maxStreamClasses = 1024
)

func (m *sample) classOf(s *stream, rec *record) *class {
	key := rec.sameness(min(rec.Index, 1)) // a start at index 0 resets the term
	c := s.classes[key]
	if c == nil && (len(m.classes) >= maxClasses || len(s.classes) >= maxStreamClasses) {
		if key = (sameness{kind: key.kind, words: key.words}); len(m.classes) < 2*maxClasses {
			key.self = rec.self
		}
		c = s.classes[key]
	}
	if c == nil {
		c = &class{stream: s}
		s.classes[key], m.classes = c, append(m.classes, c)
	}
	return c
}

// add takes the next record of a stream, and stays within a budget.
func (m *sample) add(s *stream, rec *record, budget int) {
	c := m.classOf(s, rec)
	s.markJump(rec)
	rec.class, c.records, m.weight = c, append(c.records, rec), m.weight+rec.weight()
	if m.ends > 0 && len(c.records) > 2*m.ends+m.ends/4 {
		m.trim(c)
	}
	if m.ends == 0 && m.weight > budget {
		m.ends = maxCauses
	}
	for m.ends > 1 && m.weight > budget/2 {
		m.ends = m.ends * 3 / 4
		m.trimAll()
	}
}

func (m *sample) trimAll() {
	for _, c := range m.classes {
		m.trim(c)
	}
}

// trim removes the middle of a class.
func (m *sample) trim(c *class) {
	from, to := m.ends, len(c.records)-m.ends
	if m.ends == 0 || from >= to {
		return
	}
	for _, rec := range c.records[from:to] {
		if c.last = later(c.last, rec.At); c.first.IsZero() || rec.At.Before(c.first) {
			c.first = rec.At
		}
		if m.weight -= rec.weight(); rec.atJump {
			c.stream.records = append(c.stream.records, rec)
		} else {
			rec.release(m.pool)
		}
	}
	c.stream.sampled, c.records = true, slices.Delete(c.records, from, to)
	if cap(c.records) > 8*m.ends {
		c.records = slices.Clone(c.records)
	}
}

// markJump keeps a record and the one before it in the sample if another log may begin between them: see runs.
func (s *stream) markJump(rec *record) {
	before := s.newest
	if s.newest = rec; before == nil {
		return
	}
	jumps := &s.jumpsBack
	if rec.At.After(before.At) {
		jumps = &s.jumpsAhead // they go back if the newest line comes first
	}
	if *jumps < maxLogs && rec.At.Sub(before.At).Abs() > time.Second {
		*jumps++
		before.atJump, rec.atJump = true, true
	}
}

// distribute gives each stream its records, oldest first.
func (m *sample) distribute(streams []*stream) {
	m.trimAll() // so copies of a log have the same sample
	for _, c := range m.classes {
		c.stream.records, c.records = append(c.stream.records, c.records...), nil
	}
	for _, s := range streams {
		slices.SortFunc(s.records, func(a, b *record) int { return s.direction * (a.place - b.place) })
		for i := 1; i < len(s.records); i++ {
			s.records[i].afterDrop = s.records[i].place != s.records[i-1].place+s.direction
		}
	}
}

// pool has values that can be used again. That saves most of the work of the garbage collector.
type pool[T any] []*T

func (p *pool[T]) copyOf(value *T) (c *T) {
	if n := len(*p); n > 0 {
		c, *p = (*p)[n-1], (*p)[:n-1]
	} else {
		c = new(T)
	}
	*c = *value
	return c
}

// release is called once by the sample and once for the spill, when they no longer need a record.
func (r *record) release(to *pool[record]) {
	if r.released {
		*to = append(*to, r)
	}
	r.released = true
}
