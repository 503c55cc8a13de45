package engine

import "os"

// appEnv is the name of the app that a debuggee runs, or empty.
const appEnv = "RAFTSCOPE_APP"

// DebuggeeApp reports whether this process was started to run a cluster, and returns the name of that cluster's app.
func DebuggeeApp() (name string, isDebuggee bool) {
	return os.Getenv(appEnv), os.Getenv(debuggeeEnv) != ""
}
