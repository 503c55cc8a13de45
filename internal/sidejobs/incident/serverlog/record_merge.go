package serverlog

import (
	"cmp"
	"context"
	"io"
	"slices"
	"sync/atomic"
	"time"
)

// logReader turns the records of a server into events, in the order of their times.
type logReader struct {
	*serverBuilder
	duplicates duplicateFinder
	names      serverNamer
	roles      roleTracker

	chronicle *chronicle
	member    *chronicleServer // its server there
}

// batchCursor is a place in a batch.
type batchCursor struct {
	log    *logReader
	stream *logStream
	rank   int // of the stream, among lines of the same time
	batch  spillBatch

	at    time.Time // aligned
	place int       // negative if the newest line comes first
	in    *batchReader
	rec   *lineRecord
}

func (c *batchCursor) compare(other *batchCursor) int {
	return cmp.Or(c.at.Compare(other.at), c.rank-other.rank, c.place-other.place)
}

// cursorsOf returns a cursor for each batch, by time. A batch is only opened when its time has come, so few are open at once.
func cursorsOf(logs []*logReader) (queue []*batchCursor) {
	rank := 0
	for _, log := range logs {
		for _, s := range log.streams {
			rank++
			for _, b := range s.batches {
				if b.places.low <= s.places.high && s.places.low <= b.places.high {
					queue = append(queue, &batchCursor{
						log: log, stream: s, rank: rank, batch: b,
						at:    s.date(b.at, b.number).Add(-log.Clock.Offset),
						place: min(s.direction*b.places.low, s.direction*b.places.high),
					})
				}
			}
		}
	}
	slices.SortFunc(queue, (*batchCursor).compare)
	return queue
}

// advance reads the next record of the cursor's stream.
func (c *batchCursor) advance(r *storyReader) error {
	if c.in == nil {
		c.in, c.rec = r.spill.open(c.batch, &r.words), &lineRecord{}
	}
	for {
		if err := c.in.read(c.rec); err != nil {
			return err
		}
		if c.stream.has(c.rec) {
			c.stream.complete(c.rec)
			c.at, c.place = c.rec.At.Add(-c.log.Clock.Offset), c.stream.direction*c.rec.place
			return nil
		}
	}
}

// inOrder calls do with the events of all logs, by aligned time, until it returns false. An event is only valid during the call. It also fills in the times and the gaps
// of the servers.
func (r *storyReader) inOrder(ctx context.Context, logs []*logReader, do func(*Event) bool) error {
	type named struct {
		log   *logReader
		sense kindMeaning
		lineRecord
	}
	var stopped atomic.Bool
	records := stagePipe[named]{take: func(next *named) {
		if !stopped.Load() && !do(next.log.event(&next.lineRecord, next.sense)) {
			stopped.Store(true)
		}
	}}
	defer records.close()

	queue := cursorsOf(logs)
	for done := int64(0); len(queue) > 0 && !stopped.Load(); done++ {
		if done%1024 == 0 {
			if r.progress.found(done, r.spill.records); ctx.Err() != nil {
				return ctx.Err()
			}
		}
		c := queue[0]
		if c.rec != nil && !c.log.duplicates.repeats(c.stream, c.rec) {
			c.log.prepare(c.rec)
			next := records.next()
			next.log = c.log
			next.sense = kindMeaningOf(&c.rec.Event)
			next.lineRecord = *c.rec
		}
		switch err := c.advance(r); err {
		case nil:
			requeue(queue)
		case io.EOF:
			queue[0], queue = nil, queue[1:]
		default:
			return err
		}
	}
	return nil
}

// requeue moves the first cursor to its place. Usually, it is there already.
func requeue(queue []*batchCursor) {
	if first, rest := queue[0], queue[1:]; len(rest) > 0 && rest[0].compare(first) < 0 {
		n, _ := slices.BinarySearchFunc(rest, first, (*batchCursor).compare)
		copy(queue, rest[:n])
		queue[n] = first
	}
}

// prepare gives the next record of a server its names and its aligned time. It runs ahead of event, and shares no changing state with it.
func (v *logReader) prepare(rec *lineRecord) {
	v.names.name(rec)
	rec.At, rec.Until = rec.At.Add(-v.Clock.Offset), rec.Until.Add(-v.Clock.Offset)
	wordsOf(&rec.Event)
}

// event gives a prepared record its role.
func (v *logReader) event(rec *lineRecord, s kindMeaning) *Event {
	v.roles.follow(rec, s)
	v.chronicle.read(v.member, rec)
	if v.First.IsZero() {
		v.First = rec.At
	}
	v.Last = later(v.Last, rec.Until)
	return &rec.Event
}

// countUnread counts the records that belong to no server's log as unread.
func (r *storyReader) countUnread(ctx context.Context, logs []*serverBuilder) error {
	parts := map[*logStream][]*logStream{}
	for _, v := range logs {
		for _, s := range v.streams {
			parts[s.origin] = append(parts[s.origin], s)
		}
	}
	for _, s := range r.streams {
		if s.unread == "" {
			continue
		}
		for _, b := range s.batches {
			if err := cmp.Or(ctx.Err(), s.countUnread(r.spill.open(b, &r.words), parts[s])); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *logStream) countUnread(in *batchReader, parts []*logStream) error {
	var rec lineRecord
	for {
		if err := in.read(&rec); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if !slices.ContainsFunc(parts, func(part *logStream) bool { return part.has(&rec) }) {
			s.file.skip(s.unread, rec.Count, rec.Line)
			s.file.count(&rec, -rec.Count)
		}
	}
}
