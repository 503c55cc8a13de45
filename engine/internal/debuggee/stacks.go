package debuggee

import (
	"strings"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/source"
)

// stackServer is the part of a debuggee that serves a StackReader.
type stackServer struct {
	course *protocol.RerunCourse // nil in an ordinary run
	tracer *peek.Tracer          // nil until stacks are wanted
	nodes  []source.Node
}

// lookAt carries out a line from a StackReader. It returns false for any other line.
func (s *server) lookAt(line string) (ok bool, err error) {
	if line == protocol.Peek {
		s.look.nodes = s.world.Peek()
		if !s.onWallClock() {
			runtimeseed.Quiet()
		}
		return true, nil
	}
	if !strings.HasPrefix(line, protocol.CourseMark) {
		return false, nil
	}

	course, err := protocol.ParseCourse(line)
	if err != nil {
		return true, err
	}
	s.look.course = &course
	s.world.MoveLimit(course.Limit)
	s.trace()
	return true, nil
}

// trace starts to take stacks once they are wanted.
func (s *server) trace() {
	if c := s.look.course; c != nil && s.taken >= c.TraceFrom {
		s.look.tracer = s.world.Trace()
		s.checkpointer.every = 0 // no branch may continue from a process that was looked into
	}
}

// atLimit pauses a command at the goal, and answers questions until it gets the next course. Ending the command there could
// change what follows. It returns cluster.ErrInterrupted at any other limit.
func (s *server) atLimit(limit cluster.Moment) error {
	if c := s.look.course; c == nil || c.Goal != limit {
		return cluster.ErrInterrupted
	}
	for {
		if err := s.report(protocol.Done, nil); err != nil {
			return err
		}
		line, err := s.in.next()
		if err != nil {
			return err
		}
		if _, err := s.lookAt(line); err != nil || line != protocol.Peek {
			return err
		}
	}
}

// sight returns what is new, or nil.
func (l *stackServer) sight() *protocol.Inspection {
	if l.tracer == nil && l.nodes == nil {
		return nil
	}
	s := &protocol.Inspection{Nodes: l.nodes}
	if l.nodes = nil; l.tracer != nil {
		s.Trace = l.tracer.Trace()
	}
	return s
}
