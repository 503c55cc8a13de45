package engine

import (
	"fmt"
	"os"
	"os/exec"

	"raftscope/engine/app"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/base/fsutil"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// outputEnv names a file that gets what apps print. Otherwise, that only shows if their process dies.
const outputEnv = "RAFTSCOPE_OUTPUT"

// appDir returns where a new process runs the user's code again: where this program began. If that has been deleted, it returns ""
// for the working directory.
func appDir() string {
	if _, err := os.Stat(fsutil.StartDir); err != nil {
		return ""
	}
	return fsutil.StartDir
}

// appOf returns the app of a cluster, or nil for the built-in store. It fails if this program cannot run it.
func appOf(c grammar.Cluster) (*app.RegisteredApp, error) {
	if c.App == "" {
		return nil, nil
	}
	a, err := app.Lookup(c.App)
	if err == nil {
		_, err = grammar.Configured(c, a.Config)
	}
	return a, err
}

// lacksApp returns an error if this program does not have the app of a run with commands.
func lacksApp(v replay.View) (err error) {
	if options, _ := v.Timeline().Options(); options.App != "" {
		_, err = app.Lookup(options.App)
	}
	return err
}

// directToApp makes a debuggee's command lead to the call that registers the session's app.
func (s *Session) directToApp(cmd *exec.Cmd) {
	cmd.Args, cmd.Dir = append(cmd.Args, s.app.ChildArgs...), appDir()
	cmd.WaitDelay = endAfter // a program that the app has started can keep standard output open
	cmd.Env = append(cmd.Env, protocol.AppEnv+"="+s.app.Name, "GORACE="+os.Getenv("GORACE")+" atexit_sleep_ms=0")
	// A debuggee exits in the middle of its test, so t.TempDir never cleans up. Checkpoints would need the files for longer.
	if len(s.app.ChildArgs) > 0 && s.orders.link == nil {
		s.tempDir, _ = os.MkdirTemp("", "sim-") // "" means the usual place
		cmd.Env = append(cmd.Env, "GOTMPDIR="+s.tempDir)
	}
}

// showOutput passes what the app prints from now on to the file of outputEnv. A repetition would print it twice.
func (s *Session) showOutput() error {
	path := os.Getenv(outputEnv)
	if path == "" || s.app == nil || s.again != nil {
		return nil
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return fmt.Errorf("%s: %w", outputEnv, err)
	}
	s.stderr.copyTo(f)
	return nil
}

// Draw returns a random command of the cluster's app, which may build on the answers so far. It does not change the run.
func (s *Session) Draw(seed, stream uint64) ([]byte, error) {
	err := s.doLine(protocol.DrawLine(seed, stream))
	return s.drawn, err
}
