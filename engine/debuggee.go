package engine

import "raftscope/engine/internal/debuggee"

// MaybeDebuggee must be the first call of main, and of each TestMain whose tests start sessions. In
// a debuggee, it runs the cluster and exits. In any other process, it returns at once. It also returns
// if the cluster's app is not registered yet, because package sim calls it again.
func MaybeDebuggee() { debuggee.Main() }

// DebuggeeApp reports whether this process was started to run a cluster, and returns the name of that cluster's app.
func DebuggeeApp() (name string, isDebuggee bool) { return debuggee.App() }
