package engine

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"strings"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/rawio"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/app"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/memory"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/breaks"
	"raftscope/recorder"
	"raftscope/sm"
)

// debuggeeEnv is set for the child process that runs the cluster.
const debuggeeEnv = "RAFTSCOPE_DEBUGGEE"

// baseEnv is the folder in which relative paths of commands begin. The process's own working
// directory is its data folder.
const baseEnv = "RAFTSCOPE_BASE"

// dirEnv is the name of the data folder, which the process must create.
const dirEnv = "RAFTSCOPE_FOLDER"

// init prepares a debuggee before the user's own setup runs. If that were preempted, it could continue on a thread whose
// generators are not seeded.
func init() {
	if _, isDebuggee := DebuggeeApp(); !isDebuggee {
		return
	}
	rawio.HideOutput()
	if os.Getenv(wallEnv) == "" {
		runtimeseed.HoldMonitor()
	}
}

// MaybeDebuggee must be the first call of main, and of each TestMain whose tests start sessions. In
// a debuggee, it runs the cluster and exits. In any other process, it returns at once. It also returns
// if the cluster's app is not registered yet, because package sim calls it again.
func MaybeDebuggee() {
	name, isDebuggee := DebuggeeApp()
	if !isDebuggee {
		return
	}
	wall := os.Getenv(wallEnv) != ""
	if name != "" {
		if _, err := app.Lookup(name); err != nil {
			return
		}
		watchApp()
		if !wall {
			admitMutexes()
		}
	}
	runtime.MemProfileRate = 0 // profiling draws random numbers
	if !wall {
		runtimeseed.Quiet()
	}
	os.Exit(debuggee(wall))
}

// debuggee runs the cluster in a bubble or on the wall clock, controlled by standard input and rawio.Output.
func debuggee(wall bool) int {
	dir := datadir.Name(os.Getenv(dirEnv)).Of(os.Getpid())
	datadir.ClearLeftovers(filepath.Dir(dir))
	if err := datadir.Make(dir); err != nil {
		fmt.Fprintln(os.Stderr, "raftscope:", err)
		return 2
	}
	prepareSignals(dir, wall)
	// Raft logs file names. They must be the same in every run, so they are relative.
	if err := os.Chdir(dir); err != nil {
		fmt.Fprintln(os.Stderr, "raftscope: enter the directory for the nodes' files:", err)
		datadir.Remove(dir)
		return 2
	}
	if wall {
		return newWallServer(dir).run()
	}
	cluster.Bubble(func() {
		d := &server{dir: dir, in: &lineReader{in: rawio.Stdin{}}, out: rawio.Write, copier: newCopier()}
		d.pause, _ = time.ParseDuration(os.Getenv(pauseEnv)) // the session has formatted it
		os.Exit(d.run())
	})
	return 0
}

// run serves until the input ends, removes the folder, and returns the exit status.
func (s *server) run() int {
	err := s.serve()
	datadir.Remove(s.dir) // a copy has another folder
	if !errors.Is(err, errInputEnded) {
		fmt.Fprintln(os.Stderr, "raftscope:", err)
		return 2
	}
	return 0
}

// server runs commands and writes events. In virtual time, it runs on the bubble's root goroutine and
// keeps the only processor during its system calls. So the whole process stops while it waits for a command.
type server struct {
	dir    string
	in     *lineReader
	out    output
	enc    *recorder.Encoder
	world  *cluster.World
	events []sm.Event    // not written yet
	wrote  int64         // the real time of the last write
	told   int64         // the real time of the last status
	pause  time.Duration // see pauseEnv
	began  int64
	seed   uint64

	arrived  <-chan struct{} // ready after input; nil in virtual time
	listened int64           // the real time of the last look for an interrupt

	look     looking
	trap     *peek.Point // see trapEnv
	copier   *copier
	nodes    int
	taken    int // events so far
	commands int // so far
	copyFrom int // the running command can be copied once there are this many events

	drawn []byte // by Session.Draw, until the next status
}

// Status is what a debuggee reports: when the cluster is ready, regularly while a command runs, and
// after each command.
type Status struct {
	Phase  string  `json:"phase"`           // "running", or "done" when it waits for a command; then "idle" on the wall clock
	Dir    string  `json:"dir,omitempty"`   // its folder
	Error  string  `json:"error,omitempty"` // of the command
	Class  string  `json:"class,omitempty"` // of the error: timeout, refused, interrupted, host or broken
	At     sm.Time `json:"at"`
	Digest string  `json:"digest"`
	Stats  Stats   `json:"stats"`

	Rules  []grammar.RuleState `json:"rules,omitempty"`  // all fault rules
	Stop   *breaks.Stop        `json:"stop,omitempty"`   // why the last command stopped early, or nil
	Breaks []breaks.State      `json:"breaks,omitempty"` // all breakpoints; empty while a command runs
}

// statusFrame is a Status as it is sent.
type statusFrame struct {
	Status
	Copy    *copyReport `json:"copy,omitempty"`
	Sight   *sight      `json:"sight,omitempty"`
	Drawn   []byte      `json:"drawn,omitempty"`   // see Session.Draw
	Warning string      `json:"warning,omitempty"` // see SessionOptions.Warn
	Memory  int64       `json:"memory"`            // bytes, see memory.Own
}

// Stats are the numbers for --stats.
type Stats struct {
	cluster.Counts
	Real       time.Duration `json:"real"` // since the start, including pauses
	Goroutines int           `json:"goroutines"`
	Files      int           `json:"files"` // open files
	Heap       uint64        `json:"heap"`  // bytes
}

// writeEvery is how long events may wait in memory, in real time. If raft panics, they are lost.
const writeEvery = int64(2 * time.Millisecond)

// serve reads the cluster line and then commands. When the input ends, it returns errInputEnded.
func (s *server) serve() error {
	line, err := s.in.next()
	if err != nil {
		return err
	}
	cmds, err := grammar.ParseLine(1, line)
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
	s.trap = trapPoint()
	s.world = cluster.New(c, cluster.Options{
		Base: os.Getenv(baseEnv), Out: s, Poll: s.poll, AtLimit: s.atLimit, Alive: s.pulse(), GC: !c.Wall, WriteThrough: s.trap != nil,
	})
	s.armTrap()
	for {
		if err := s.report("done", nil); err != nil {
			return err
		}
		idleSince := rawio.Now()
		// An empty line is an interrupt that came after its command had ended. It gets no status,
		// because the session would take that for the status of its next command.
		for line = ""; line == ""; {
			if err := s.idle(); err != nil {
				return err
			}
			if line, err = s.in.next(); err != nil {
				return err
			}
		}
		s.copier.idle += time.Duration(rawio.Now() - idleSince)
		// A checkpoint just before a command is the best one for undoing it.
		resumed, err := s.checkpoint(false)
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
	return s.enc.WriteKinds(KindSpecsOn(s.onWallClock()))
}

// limitMark begins a command with a time limit: "@ns,events command". The two numbers are a Moment.
const limitMark = "@"

func formatLimit(limit cluster.Moment) string { return fmt.Sprintf("%d,%d", limit.At, limit.Events) }

func parseLimit(text string) (limit cluster.Moment, err error) {
	if _, err := fmt.Sscanf(text, "%d,%d", &limit.At, &limit.Events); err != nil {
		return limit, fmt.Errorf("read the limit of a command: %w", err)
	}
	return limit, nil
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
	if text, limited := strings.CutPrefix(line, limitMark); limited {
		text, line, _ = strings.Cut(text, " ")
		if limit, err = parseLimit(text); err != nil {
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
		return s.report("failed", err)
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
	if err != nil && (class(err) == classHost || class(err) == classBroken) {
		s.copier.every = 0 // its copies could not continue either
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
		if _, err := s.checkpoint(true); err != nil {
			return err
		}
	}
	now := rawio.Now()
	eventsAreLate := s.onWallClock() && now-s.wrote > writeEvery
	if eventsAreLate || now-s.told > aliveEvery {
		if err := s.report("running", nil); err != nil {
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
	if err == nil && line == "" {
		return ErrInterrupted
	}
	return cmp.Or(err, errBusy)
}

// report writes the events so far and a status.
func (s *server) report(phase string, failed error) error {
	if err := s.write(); err != nil {
		return err
	}
	return s.send(s.status(phase, failed))
}

func (s *server) status(phase string, failed error) statusFrame {
	w := s.world
	st := Status{Phase: phase, Dir: s.dir, At: w.Now(), Digest: w.Digest().String()}
	if phase != "running" {
		st.Stats, st.Rules = s.stats(), w.Rules()
		st.Stop, st.Breaks = w.Stop(), w.Breaks()
	}
	if failed != nil {
		st.Error, st.Class = failed.Error(), class(failed)
	}
	drawn := s.drawn
	s.drawn = nil
	return statusFrame{Status: st, Sight: s.look.sight(), Drawn: drawn, Warning: w.TakeWarning(), Memory: memory.Own()}
}

func (s *server) send(st statusFrame) error {
	if s.copier.isCopy {
		forkproc.DieAfter(2 * stuckAfter) // a session that is still there ends it sooner
	}
	payload, err := json.Marshal(st)
	if err != nil {
		return fmt.Errorf("encode status: %w", err)
	}
	s.wrote = rawio.Now()
	s.told = s.wrote
	return s.enc.WriteStatus(payload)
}

// Some classes of errors.
const (
	classTimeout = "timeout" // the command waited too long, in virtual time
	classHost    = "host"    // see ErrHost
	classBroken  = "broken"  // see ErrBroken
)

func class(err error) string {
	switch {
	case errors.Is(err, cluster.ErrTimeout):
		return classTimeout
	case errors.Is(err, cluster.ErrRefused), errors.Is(err, errBusy):
		return "refused"
	case errors.Is(err, ErrInterrupted):
		return "interrupted"
	case errors.As(err, new(cluster.HostError)):
		return classHost
	}
	return classBroken
}

func (s *server) stats() Stats {
	// runtime.ReadMemStats would stop the process after each command.
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	return Stats{
		Counts: s.world.Counts(), Real: time.Duration(rawio.Now() - s.began),
		Goroutines: runtime.NumGoroutine(), Files: openFiles(), Heap: heap[0].Value.Uint64(),
	}
}

// openFiles counts the process's open file descriptors. It returns zero on a system that does not list them.
func openFiles() int {
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		return 0
	}
	return len(entries) - 1 // without the one that we use to list them
}
