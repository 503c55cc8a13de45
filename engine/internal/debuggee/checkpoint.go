package debuggee

import (
	"os"
	"time"

	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/replay/grammar"
)

// Work is an estimate of how long it takes to repeat a run. Unlike real time, it is the same in every
// process that reaches a moment.
const (
	workPerEvent      = 8 * time.Microsecond
	workPerCommand    = 100 * time.Microsecond
	workPerNodeSecond = 300 * time.Microsecond // of virtual time, for heartbeats
)

// checkpointer is the part of a debuggee that leaves checkpoints.
type checkpointer struct {
	orders forkproc.Orders
	every  time.Duration // the least work between two checkpoints; zero turns them off
	pause  time.Duration // the work from the last checkpoint to the next, if the debuggee is never idle
	last   time.Duration // the work up to the last checkpoint
	idle   time.Duration // the real time since then in which it waited for commands
	owed   time.Duration // how much too early the last checkpoint came
	isCopy bool
}

func newCheckpointer() *checkpointer {
	c := new(checkpointer)
	c.every, _ = time.ParseDuration(os.Getenv(protocol.CheckpointsEnv))
	c.plan(forkproc.Size{}, nil)
	return c
}

// checkpointOccasion is a kind of moment at which a checkpoint can be left.
type checkpointOccasion uint8

const (
	inCommand checkpointOccasion = iota
	beforeCommand
	beforeAction // a command that the user may well undo
)

// occasionOf returns the occasion before a line.
func occasionOf(line string) checkpointOccasion {
	// An injected truncation begins with a note. The lines of a repetition have no class.
	class := grammar.ClassOf(line)
	if class == grammar.NoteClass || class != grammar.UnknownClass && !class.Passive() {
		return beforeAction
	}
	return beforeCommand
}

// pausePerCopy is about how many times longer a pause is than making a copy.
const pausePerCopy = 16

// due reports whether it is time for a checkpoint. Each one costs 10 to 30 ms, because the original
// then copies every page that it writes. Only a busy cluster notices that, so idle time counts too.
//
// An action gets the next checkpoint early, so that undoing it repeats nothing. The one after that keeps its time.
func (c *checkpointer) due(work time.Duration, at checkpointOccasion) bool {
	since := work - c.last
	switch {
	case c.every == 0 || since < c.every:
		return false
	case at == beforeAction && since >= c.pause/pausePerCopy:
		return since+c.idle >= c.owed
	}
	return since+c.idle >= c.owed+c.pause
}

// begin notes that a checkpoint is being made.
func (c *checkpointer) begin(work time.Duration) {
	c.owed = max(0, c.owed+c.pause-(work-c.last)-c.idle)
	c.last = work
	c.idle = 0
}

// plan sets the pause after a checkpoint. It begins short, because users expect more of a short run.
// It is longer if the process is large, or could not be copied.
func (c *checkpointer) plan(size forkproc.Size, failed error) {
	const shortest, longest, afterFailures = 2, 8, 1024 // times every
	const large = 64 << 20
	const folderWeight = 8 // files are copied in full, but of memory only the pages that change
	if failed != nil {
		c.pause = min(2*c.pause, afterFailures*c.every)
		return
	}

	pause := min(max(c.last, shortest*c.every), longest*c.every)
	c.pause = time.Duration(float64(pause) * max(1, float64(size.Memory+folderWeight*size.Folder)/large))
}

func (s *server) work() time.Duration {
	nodeSeconds := time.Duration(s.world.Now()).Seconds() * float64(s.nodes)
	return time.Duration(s.taken)*workPerEvent + time.Duration(s.commands)*workPerCommand + time.Duration(nodeSeconds*float64(workPerNodeSecond))
}

// checkpoint leaves a checkpoint if one is due. It must be called between two instants. It returns
// once in this process, and with resumed in each copy that a later session makes of the checkpoint.
func (s *server) checkpoint(at checkpointOccasion) (resumed bool, err error) {
	c := s.checkpointer
	if !c.due(s.work(), at) {
		return false, nil
	}
	order, err := c.orders.Next(false)
	if err != nil {
		return false, nil // the session is behind, or has no room
	}
	c.begin(s.work())
	if err := s.write(); err != nil {
		return false, err
	}
	isCopy, size, err := s.fork(order)
	c.plan(size, err)
	if isCopy {
		return true, s.park()
	}
	st := s.status(protocol.Running, nil)
	st.Copy = &protocol.NewCheckpoint{
		Failed: err != nil, Events: s.taken, Work: c.last, Inside: at == inCommand, BeforeAction: at == beforeAction,
		Bytes: size.Memory + size.Folder,
	}
	return false, s.send(st)
}

// park is the life of a checkpoint: it copies itself for each order. Each of these copies returns
// from park, and continues the run for a new session.
func (s *server) park() error {
	for {
		order, err := s.checkpointer.orders.Next(true)
		if err != nil {
			return errInputEnded
		}
		if isCopy, _, _ := s.fork(order); !isCopy { // the session notices if that failed
			continue
		}
		if name, _ := App(); name != "" {
			forkproc.DieWithParent()
		}
		if err := s.world.CheckFiles(); err != nil { // the session then starts without this checkpoint
			return err
		}
		if err := s.follow(order.Note); err != nil {
			return err
		}
		s.in.buf = nil
		if err := s.begin(); err != nil {
			return err
		}
		return s.report(protocol.Running, nil)
	}
}

// follow tells a new copy how far its command runs. The note is a course or a limit.
func (s *server) follow(note string) error {
	s.look = stackServer{} // the checkpoint may be that of a rerun
	if ok, err := s.lookAt(note); ok {
		return err
	}
	limit, err := protocol.ParseLimit(note)
	s.world.MoveLimit(limit)
	return err
}

func (s *server) fork(order *forkproc.Order) (isCopy bool, size forkproc.Size, err error) {
	// Copying must not fill the runtime's caches, or raft would draw other random numbers.
	runtimeseed.Quiet()
	defer runtimeseed.Quiet()
	if isCopy, size, err = order.Fork(); isCopy {
		s.dir, s.checkpointer.isCopy = order.Dir(), true
	}
	return isCopy, size, err
}
