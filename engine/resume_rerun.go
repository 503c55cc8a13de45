package engine

import (
	"context"
	"errors"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/sm"
)

// rerunSession is a session that repeats a run piece by piece, for a StackReader or a Standby. It only moves forward.
type rerunSession struct {
	session   *Session
	journal   *Journal // up to its moment
	traceFrom int      // see protocol.RerunCourse
	peeks     int
}

const (
	// A rerun follows a run for so many events and so much virtual time at once. A new one is faster beyond that,
	// because it starts at a checkpoint and takes fewer stacks.
	nearEvents = 4000
	nearTime   = sm.Time(30 * time.Second)
	// peeksMax bounds a rerun's memory. It only collects garbage where the run did, and each peek leaves some.
	peeksMax = 500
)

// newRerun returns a rerun at a moment. It has the stacks from the first instant on that begins at traceFrom or later.
func newRerun(ctx context.Context, at replay.View, traceFrom int, opt SessionOptions) (*rerunSession, error) {
	j, err := journalAfter(ctx, nil, at)
	if err != nil {
		return nil, err
	}
	return startRerun(ctx, j, traceFrom, opt)
}

// startRerun is newRerun for the end of a journal, which it takes over.
func startRerun(ctx context.Context, j *Journal, traceFrom int, opt SessionOptions) (*rerunSession, error) {
	j.course = &protocol.RerunCourse{Goal: j.end, TraceFrom: traceFrom}
	s, err := j.sessionAtEnd(ctx, opt)
	if err != nil {
		return nil, err
	}
	j.past = replay.View{}
	return &rerunSession{session: s, journal: j, traceFrom: traceFrom}, nil
}

// shouldAdvance reports whether the rerun should advance to a moment.
func (sh *rerunSession) shouldAdvance(to cluster.Moment) bool {
	at := sh.journal.end
	events, passed := to.Events-at.Events, to.At-at.At
	return 0 <= events && events <= nearEvents && 0 <= passed && passed <= nearTime && sh.peeks < peeksMax
}

// lines returns the lines so far, for journalAfter. sh may be nil.
func (sh *rerunSession) lines() []JournalLine {
	if sh == nil {
		return nil
	}
	return append([]JournalLine{{Command: sh.journal.Cluster}}, sh.journal.Lines...)
}

// advance continues to a later moment of the same run. If it fails, the rerun is closed.
func (sh *rerunSession) advance(ctx context.Context, to replay.View) error {
	j, err := journalAfter(ctx, sh.lines(), to)
	if err != nil {
		return errors.Join(err, sh.session.Close())
	}
	return sh.pauseAfter(ctx, j)
}

// pauseAfter is advance for the end of a journal, which it takes over.
func (sh *rerunSession) pauseAfter(ctx context.Context, j *Journal) error {
	_, err := sh.run(ctx, j, j.end)
	j.past = replay.View{}
	return err
}

// release is Journal.sessionAtEnd for a rerun on the journal's way that was never looked into. Its last command ends instead of pausing.
func (sh *rerunSession) release(ctx context.Context, j *Journal) (*Session, error) {
	return sh.run(ctx, j, cluster.Moment{})
}

// run runs the rest of a longer journal. goal is that of a protocol.RerunCourse.
func (sh *rerunSession) run(ctx context.Context, j *Journal, goal cluster.Moment) (*Session, error) {
	s, begun := sh.session, len(sh.journal.Lines)
	c := protocol.RerunCourse{Goal: goal, TraceFrom: sh.traceFrom}
	if begun > 0 {
		c.Limit = j.Lines[begun-1].End
	}
	rest := s.again.rest
	sh.journal, s.again.journal, s.again.rest = j, j, nil
	return j.run(ctx, s, func() error {
		if err := s.again.take(rest); err != nil {
			return err
		}
		if err := fatalError(s.doLine(c.String())); err != nil {
			return err
		}
		return runLines(s, j.Lines[begun:], nil)
	})
}

// addSight keeps what a debuggee has reported. more may be nil.
func (s *Session) addSight(more *protocol.Inspection) {
	if more != nil {
		s.seen.Trace.Stacks = append(s.seen.Trace.Stacks, more.Trace.Stacks...)
		s.seen.Trace.Sites = append(s.seen.Trace.Sites, more.Trace.Sites...)
		s.seen.Nodes = append(s.seen.Nodes, more.Nodes...)
	}
}

// peek returns the debuggee's running nodes.
func (s *Session) peek() ([]source.Node, error) {
	s.seen.Nodes = nil
	err := s.doLine(protocol.Peek)
	return s.seen.Nodes, err
}

// Present returns the goroutines of a node on the wall clock, right now. In virtual time, ask a StackReader.
func (s *Session) Present(name string) (source.Node, error) {
	if !s.Timeline().WallClock() {
		return source.Node{}, errors.New("looking into a cluster in virtual time could change its run")
	}
	nodes, err := s.peek()
	if err != nil {
		return source.Node{}, err
	}
	n, err := nodeAmong(nodes, name)
	peek.Explain(s.Timeline().View(), n)
	return n, err
}
