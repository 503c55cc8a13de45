package debuggee

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/datadir"
	"raftscope/recorder"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// run serves until the input ends, removes the folder, and returns the exit status.
func (s *server) run() int {
	err := s.serve()
	datadir.Remove(s.dir) // a copy has another folder
	if !errors.Is(err, errInputEnded) {
		fmt.Fprintln(os.Stderr, rawio.ExitMark+err.Error())
		return 2
	}
	return 0
}

// server runs commands and writes events. In virtual time, it runs on the bubble's root goroutine and
// keeps the only processor during its system calls. So the whole process stops while it waits for a command.
type server struct {
	dir    string
	in     *lineReader
	out    sessionWriter
	enc    *recorder.Encoder
	world  *cluster.World
	events []sm.Event    // not written yet
	wrote  int64         // the real time of the last write
	told   int64         // the real time of the last status
	pause  time.Duration // see protocol.PauseEnv
	began  int64
	seed   uint64

	arrived  <-chan struct{} // ready after input; nil in virtual time
	listened int64           // the real time of the last look for an interrupt

	look         stackServer
	trap         *peek.ExecutionPoint // see protocol.TrapEnv
	checkpointer *checkpointer
	nodes        int
	taken        int // events so far
	commands     int // so far
	copyFrom     int // the running command can be copied once there are this many events

	drawn []byte // a command of the app, until the next status
}

// writeEvery is how long events may wait in memory, in real time. If raft panics, they are lost.
const writeEvery = int64(2 * time.Millisecond)

// serve reads the cluster line and then commands. When the input ends, it returns errInputEnded.
func (s *server) serve() error {
	line, err := s.in.next()
	if err != nil {
		return err
	}
	cmds, err := grammar.Parser{Recorded: true}.Line(1, line)
	if err != nil {
		return fmt.Errorf("cluster line: %w", err)
	}
	c, ok := cmds[0].(grammar.Cluster)
	if !ok {
		return fmt.Errorf("the first line is %q, expected a cluster", cmds[0])
	}
	s.seed, s.nodes = c.Seed, c.Nodes
	if c.App != "" && !c.Wall {
		runtimeseed.SeedCrypto(c.Seed)
	}
	if err := s.begin(); err != nil {
		return err
	}
	s.began = rawio.Now()
	s.trap = protocol.ParseTrap(os.Getenv(protocol.TrapEnv))
	s.world = cluster.New(c, cluster.Options{
		Base: os.Getenv(protocol.BaseEnv), Out: s, Poll: s.poll, AtLimit: s.atLimit, Alive: s.pulse(), GC: !c.Wall, WriteThrough: s.trap != nil,
		Lender: s.lender(),
	})
	s.armTrap()
	for {
		if err := s.report(protocol.Done, nil); err != nil {
			return err
		}
		idleSince := rawio.Now()
		// An empty line is an interrupt that came after its command had ended. It gets no status,
		// because the session would take that for the status of its next command.
		for line = protocol.Interrupt; line == protocol.Interrupt; {
			if err := s.idle(); err != nil {
				return err
			}
			if line, err = s.in.next(); err != nil {
				return err
			}
		}
		s.checkpointer.idle += time.Duration(rawio.Now() - idleSince)
		// A checkpoint just before a command is the best one for undoing it.
		resumed, err := s.checkpoint(occasionOf(line))
		if err == nil && !resumed { // the line is not for a copy
			err = s.command(line)
		}
		if err != nil {
			return err
		}
	}
}

// begin writes what comes before the events. A copy does it again, for its new session.
func (s *server) begin() error {
	s.enc = recorder.NewEncoder(s.out)
	if err := s.enc.WriteHeader(recorder.Header{Seed: s.seed, Start: time.Unix(0, 0).UTC()}); err != nil {
		return err
	}
	if s.onWallClock() {
		return s.enc.WriteKinds(catalog.WallSpecs())
	}
	return s.enc.WriteKinds(catalog.Specs())
}

// command runs one line. Errors of the command go into the status. A returned error ends the
// process.
func (s *server) command(line string) (err error) {
	if ok, err := s.lookAt(line); ok {
		return err
	}
	if ok, err := s.draw(line); ok {
		return err
	}
	limit := cluster.Moment{At: math.MaxInt64, Events: math.MaxInt}
	if text, limited := strings.CutPrefix(line, protocol.LimitMark); limited {
		text, line, _ = strings.Cut(text, " ")
		if limit, err = protocol.ParseLimit(text); err != nil {
			return err
		}
	}
	cmds, err := grammar.ParseRecorded(line)
	for _, cmd := range cmds {
		if err == nil {
			err = s.do(cmd, limit)
		}
	}
	if errors.Is(err, errInputEnded) || errors.Is(err, errOutput) {
		return err
	}
	if err != nil {
		return s.report(protocol.Failed, err)
	}
	return nil
}

func (s *server) do(cmd grammar.Command, limit cluster.Moment) error {
	s.commands++
	// A copy continues a line of a journal, which begins with the command's own event. A truncate has
	// no line: its copy would run the rest of the plan, which the journal has as lines of their own.
	s.copyFrom = s.taken + 1
	// A forge has files open that a copy would share.
	switch cmd.(type) {
	case grammar.Truncate, grammar.Forge:
		s.copyFrom = math.MaxInt
	}
	err := s.world.DoUntil(cmd, limit)
	if err != nil && (class(err) == protocol.ClassHost || class(err) == protocol.ClassBroken) {
		s.checkpointer.every = 0 // its copies could not continue either
	}
	return err
}

// Take implements sm.Sink.
func (s *server) Take(events []sm.Event) error {
	s.taken += len(events)
	s.trace()
	trapped := s.armTrap()
	if len(events) >= recorder.FrameEvents { // the room for a copy would stay in memory
		return cmp.Or(s.write(), s.enc.WriteEvents(events))
	}
	if len(s.events)+len(events) > recorder.FrameEvents { // a kill between two frames would leave a part of this instant
		if err := s.write(); err != nil {
			return err
		}
	}
	s.events = append(s.events, events...)
	if !trapped && len(s.events) < recorder.FrameEvents && rawio.Now()-s.wrote < writeEvery {
		return nil
	}
	return s.write()
}

func (s *server) write() error {
	s.wrote = rawio.Now()
	if len(s.events) == 0 {
		return nil
	}
	err := s.enc.WriteEvents(s.events)
	clear(s.events)
	s.events = s.events[:0]
	return err
}

var errBusy = errors.New("another command is still running")

// aliveEvery is how often a running debuggee reports its status, in real time.
const aliveEvery = int64(500 * time.Millisecond)

// listenEvery is how often a running command looks for an interrupt, in real time. That is a system call, and a busy
// cluster has 30 instants in this time.
const listenEvery = int64(time.Millisecond)

// poll runs at every instant while a command runs.
func (s *server) poll() error {
	maybePause(s.pause)
	if s.taken >= s.copyFrom {
		if _, err := s.checkpoint(inCommand); err != nil {
			return err
		}
	}
	now := rawio.Now()
	eventsAreLate := s.onWallClock() && now-s.wrote > writeEvery
	if eventsAreLate || now-s.told > aliveEvery {
		if err := s.report(protocol.Running, nil); err != nil {
			return err
		}
	}
	if now-s.listened < listenEvery && !s.onWallClock() {
		return nil
	}
	s.listened = now
	if !s.in.pending() {
		return nil
	}
	line, err := s.in.next() // it only blocks if part of a line has arrived
	if err == nil && line == protocol.Interrupt {
		return cluster.ErrInterrupted
	}
	return cmp.Or(err, errBusy)
}
