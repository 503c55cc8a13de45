package engine

import (
	"encoding/json"
	"fmt"
	"strings"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/source"
)

// Lines that a debuggee gets from a Looker, besides commands.
const (
	courseMark = ">" // begins a course, as JSON
	peekLine   = "?" // asks for the nodes
)

// course tells a shadow's debuggee how far to go.
type course struct {
	Limit     cluster.Moment // of the command that is running, if any
	Goal      cluster.Moment // a command with this limit pauses there, instead of ending
	TraceFrom int            // stacks are wanted once there are so many events
}

func (c course) String() string {
	text, _ := json.Marshal(c) // it only has numbers
	return courseMark + string(text)
}

// sight is what a debuggee has seen of itself since its last status.
type sight struct {
	Trace peek.Trace
	Nodes []source.Node
}

// looking is the part of a debuggee that serves a Looker.
type looking struct {
	course *course      // nil in an ordinary run
	tracer *peek.Tracer // nil until stacks are wanted
	nodes  []source.Node
}

// lookAt carries out a line from a Looker. It returns false for any other line.
func (s *server) lookAt(line string) (ok bool, err error) {
	if line == peekLine {
		s.look.nodes = s.world.Peek()
		if !s.onWallClock() {
			runtimeseed.Quiet()
		}
		return true, nil
	}
	text, ok := strings.CutPrefix(line, courseMark)
	if !ok {
		return false, nil
	}
	if err := json.Unmarshal([]byte(text), &s.look.course); err != nil {
		return true, fmt.Errorf("read a course: %w", err)
	}
	s.world.MoveLimit(s.look.course.Limit)
	s.trace()
	return true, nil
}

// trace starts to take stacks once they are wanted.
func (s *server) trace() {
	if c := s.look.course; c != nil && s.taken >= c.TraceFrom {
		s.look.tracer = s.world.Trace()
		s.copier.every = 0 // no branch may continue from a process that was looked into
	}
}

// atLimit pauses a command at the goal, and answers questions until it gets the next course. Ending the command there could
// change what follows. It returns ErrInterrupted at any other limit.
func (s *server) atLimit(limit cluster.Moment) error {
	if c := s.look.course; c == nil || c.Goal != limit {
		return ErrInterrupted
	}
	for {
		if err := s.report("done", nil); err != nil {
			return err
		}
		line, err := s.in.next()
		if err != nil {
			return err
		}
		if _, err := s.lookAt(line); err != nil || line != peekLine {
			return err
		}
	}
}

// sight returns what is new, or nil.
func (l *looking) sight() *sight {
	if l.tracer == nil && l.nodes == nil {
		return nil
	}
	s := &sight{Nodes: l.nodes}
	if l.nodes = nil; l.tracer != nil {
		s.Trace = l.tracer.Trace()
	}
	return s
}
