package debuggee

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"raftscope/engine/app"
	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/self"
)

// init prepares a debuggee before the user's own setup runs. If that were preempted, it could continue on a thread whose
// generators are not seeded.
func init() {
	name, isDebuggee := App()
	if !isDebuggee {
		return
	}

	if name != "" {
		reserveMainThread()
	}
	rawio.HideOutput()
	if os.Getenv(protocol.WallEnv) == "" {
		runtimeseed.HoldMonitor()
	}
}

// App reports whether this process was started to run a cluster, and returns the name of that cluster's app.
func App() (name string, isDebuggee bool) {
	return os.Getenv(protocol.AppEnv), os.Getenv(protocol.DebuggeeEnv) != ""
}

// Main runs the cluster and exits. It returns at once if this process is no debuggee, or if its app is not registered yet.
func Main() {
	name, isDebuggee := App()
	if !isDebuggee {
		return
	}
	self.RestoreName()
	wall := os.Getenv(protocol.WallEnv) != ""
	if name != "" {
		if _, err := app.Lookup(name); err != nil {
			return
		}
		watchApp(wall)
		if !wall {
			admitMutexes()
		}
	}
	runtime.MemProfileRate = 0 // profiling draws random numbers
	if !wall {
		runtimeseed.Quiet()
	}
	os.Exit(runCluster(wall))
}

// runCluster runs the cluster in a bubble or on the wall clock, controlled by standard input and rawio.Output.
func runCluster(wall bool) int {
	dir := datadir.Name(os.Getenv(protocol.DirEnv)).Of(os.Getpid())
	datadir.ClearLeftovers(filepath.Dir(dir))
	if err := datadir.Make(dir); err != nil {
		fmt.Fprintln(os.Stderr, rawio.ExitMark+err.Error())
		return 2
	}
	prepareSignals(dir, wall)
	// Raft logs file names. They must be the same in every run, so they are relative.
	if err := os.Chdir(dir); err != nil {
		fmt.Fprintln(os.Stderr, rawio.ExitMark+"enter the directory for the nodes' files:", err)
		datadir.Remove(dir)
		return 2
	}
	if wall {
		return newWallServer(dir).run()
	}
	cluster.Bubble(func() {
		d := &server{dir: dir, in: &lineReader{in: rawio.Stdin{}}, out: rawio.Write, checkpointer: newCheckpointer()}
		d.pause, _ = time.ParseDuration(os.Getenv(protocol.PauseEnv)) // the session has formatted it
		os.Exit(d.run())
	})
	return 0
}
