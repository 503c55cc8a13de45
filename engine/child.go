package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"raftscope/engine/internal/debuggee"
	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/internal/base/awake"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/self"
	"raftscope/replay/grammar"
)

// debuggeeSetup is what a debuggee learns at its start. Its copies keep it.
type debuggeeSetup struct {
	base  string
	pause time.Duration

	compat, sendReads bool // the options that the event of the cluster leaves out
}

// deletedDir stands for a working directory whose name is lost. With a relative base, a debuggee would read the nodes' own files.
const deletedDir = "/(deleted directory)"

func (opt SessionOptions) setup(c grammar.Cluster) debuggeeSetup {
	base := fsutil.Absolute(opt.Base)
	if !filepath.IsAbs(base) {
		base = deletedDir
	}
	return debuggeeSetup{base, opt.Pause, c.Compat, c.SendReads}
}

// bytesRead estimates the size of the files in Reads.
func (opt SessionOptions) bytesRead() (size int64) {
	const filesMax = 10_000 // a path can be that of any folder
	for _, path := range opt.Reads {
		if !filepath.IsAbs(path) {
			path = filepath.Join(opt.Base, path)
		}
		path, _ = filepath.EvalSymlinks(path) // the command will say what is wrong with it
		files := 0
		filepath.WalkDir(path, func(_ string, d fs.DirEntry, err error) error {
			if files++; err != nil || files > filesMax {
				return fs.SkipAll
			}
			if info, err := d.Info(); err == nil && info.Mode().IsRegular() {
				size += info.Size()
			}
			return nil
		})
	}
	return size
}

// startProgram gives a new session a new process as its debuggee.
func (s *Session) startProgram(wall bool) error {
	if os.Getenv(protocol.DebuggeeEnv) != "" { // each child would start another one, until the system has no processes left
		return errors.New("this process should be a debuggee: expected main or TestMain to call engine.MaybeDebuggee first")
	}
	cmd, err := self.Command()
	if err != nil {
		return err
	}
	dir := datadir.NewNameFor(s.copies)
	if wall {
		dir = datadir.NewNameOnDisk()
	}
	restoreBase(filepath.Dir(string(dir)))
	var every time.Duration
	if !wall && s.opt.Checkpoints.wanted() {
		if link, far, err := forkproc.NewLink(); err == nil { // the session also works without
			defer far.Close()
			s.orders.link, cmd.ExtraFiles, every = link, []*os.File{far}, s.opt.Checkpoints.Every
		}
	}
	cmd.Env = append(os.Environ(), protocol.DebuggeeEnv+"=1", protocol.AppEnv+"=", protocol.DirEnv+"="+string(dir), protocol.BaseEnv+"="+s.setup.base,
		protocol.PauseEnv+"="+s.setup.pause.String(), protocol.CheckpointsEnv+"="+every.String(), protocol.TrapEnv+"="+s.opt.trap,
		"GOTRACEBACK=all")
	if wall {
		cmd.Env = append(cmd.Env, protocol.WallEnv+"=1")
	} else {
		// Reproducible runs need all of these: one goroutine at a time, no preemption, and garbage
		// collection only when the debuggee asks for it. Raft seeds math/rand from the operating
		// system (util.go). With randseednop=1, Go's default, that has no effect, and math/rand
		// uses the runtime's generator.
		cmd.Env = append(cmd.Env, protocol.WallEnv+"=", "GOMAXPROCS=1", "GODEBUG=randseednop=1,asyncpreemptoff=1,tracebacklabels=1", "GOGC=off", "GOMEMLIMIT=off")
	}
	if s.app != nil {
		s.directToApp(cmd)
	}
	near, far, err := pipes(2)
	if err != nil {
		return err
	}
	defer closeFiles(far)
	s.in, cmd.Stdin, cmd.Stdout, cmd.Stderr = near[0], far[0], &s.stderr, &s.stderr
	var untie func()
	if err = rawio.PassOutput(cmd, far[1]); err == nil {
		untie, err = startChild(cmd, s.app != nil, wall)
	}
	if err != nil {
		closeFiles(near)
		return fmt.Errorf("start the cluster's process: %w", err)
	}
	if !wall {
		ranVirtual.Store(true)
		ranApp.CompareAndSwap(false, s.app != nil)
	}
	go receive(near[1], s.frames)
	s.process, s.dir = cmd.Process, dir.Of(cmd.Process.Pid)
	s.reap = func() *os.ProcessState {
		cmd.Wait()
		untie()
		closeFiles(near)
		return cmd.ProcessState
	}
	return nil
}

// seenBases has the directories for the nodes' files that have existed while this process ran.
var seenBases sync.Map

// restoreBase makes such a directory again if it has vanished. One that never existed is probably a typo, so it stays an error.
func restoreBase(base string) {
	if _, err := os.Stat(base); err == nil {
		seenBases.Store(base, true)
	} else if _, seen := seenBases.Load(base); seen {
		os.MkdirAll(base, 0o700) // if that fails, the debuggee says why
	}
}

// errNoCheckpoint: the checkpoint has ended since it was found.
var errNoCheckpoint = errors.New("the checkpoint is gone")

// startCopy gives a new session a copy of a checkpoint as its debuggee.
func (s *Session) startCopy(ctx context.Context, from *checkpoint, limit string) error {
	near, far, err := pipes(3)
	if err != nil {
		return err
	}
	c, err := from.copy.Link.Order(datadir.NextTo(from.copy.Dir()), limit, far...)
	closeFiles(far)
	if err != nil {
		closeFiles(near)
		return fmt.Errorf("%w: %w", errNoCheckpoint, err)
	}
	ctx, cancel := awake.WithTimeout(ctx, s.opt.Checkpoints.Patience)
	defer cancel()
	if s.process, err = c.Process(ctx); err != nil {
		closeFiles(near)
		s.opt.Checkpoints.discard(c)
		return err
	}
	in, out, stderr := near[0], near[1], near[2]
	said := make(chan struct{})
	go func() {
		defer close(said)
		io.Copy(&s.stderr, stderr)
	}()
	go receive(out, s.frames)
	s.in, s.dir, s.orders.link = in, c.Dir(), c.Link
	s.reap = func() *os.ProcessState {
		<-said
		closeFiles(near)
		return c.Wait()
	}
	return nil
}

// pipes returns both ends of n pipes. The first one leads to a debuggee, and the others come from it.
func pipes(n int) (near, far []*os.File, err error) {
	for i := range n {
		ours, theirs, err := os.Pipe()
		if err != nil {
			closeFiles(append(near, far...))
			return nil, nil, fmt.Errorf("make a pipe to the cluster's process: %w", err)
		}
		if i == 0 {
			ours, theirs = theirs, ours
		}
		near, far = append(near, ours), append(far, theirs)
	}
	return near, far, nil
}

func closeFiles(files []*os.File) {
	for _, f := range files {
		f.Close()
	}
}

// Files returns the data folder of a node. Read it only in virtual time, between commands, and before Close.
func (s *Session) Files(node string) fs.FS { return os.DirFS(filepath.Join(s.dir, node)) }

// MaybeDebuggee must be the first call of main, and of each TestMain whose tests start sessions. In
// a debuggee, it runs the cluster and exits. In any other process, it returns at once. It also returns
// if the cluster's app is not registered yet, because package sim calls it again.
func MaybeDebuggee() { debuggee.Main() }

// DebuggeeApp reports whether this process was started to run a cluster, and returns the name of that cluster's app.
func DebuggeeApp() (name string, isDebuggee bool) { return debuggee.App() }
