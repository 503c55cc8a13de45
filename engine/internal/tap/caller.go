package tap

import (
	"runtime"
	"slices"
	"strings"
)

// Function is the name of a function of raft, or of a method of raft.Raft.
type Function string

// The functions of raft that CalledBy looks for.
const (
	TakeSnapshot        Function = "takeSnapshot"        // snapshot.go: on the snapshot goroutine
	ShouldSnapshot      Function = "shouldSnapshot"      // snapshot.go: on the snapshot goroutine
	InstallSnapshot     Function = "installSnapshot"     // raft.go: on the main goroutine
	AppendEntries       Function = "appendEntries"       // raft.go: on the main goroutine, or for a heartbeat
	ProcessHeartbeat    Function = "processHeartbeat"    // raft.go: on a goroutine of the transport
	DispatchLogs        Function = "dispatchLogs"        // raft.go: on the main goroutine
	ProcessLogs         Function = "processLogs"         // raft.go: on the main goroutine
	RestoreUserSnapshot Function = "restoreUserSnapshot" // raft.go: on the main goroutine
	Run                 Function = "run"                 // raft.go: the main goroutine
	RunFollower         Function = "runFollower"         // raft.go: on the main goroutine
	RunCandidate        Function = "runCandidate"        // raft.go: on the main goroutine
	RunLeader           Function = "runLeader"           // raft.go: on the main goroutine
	RunFSM              Function = "runFSM"              // fsm.go: the goroutine of the state machine
	SetupAppendEntries  Function = "setupAppendEntries"  // replication.go: on a goroutine that replicates
	NewRaft             Function = "NewRaft"             // api.go
	Shutdown            Function = "Shutdown"            // api.go
)

// CalledBy returns which of the given functions of raft is calling, or "". If there are several on
// the stack, it returns the innermost. Raft's main goroutine and its snapshot goroutine use the
// same stores at the same time, and the arguments do not show which one it is. CalledBy takes
// microseconds, so use it only for rare operations and for errors.
func CalledBy(functions ...Function) Function {
	const depthMax = 16 // raft's calls and our wrappers between the function and the store
	pcs := make([]uintptr, depthMax)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(3, pcs)])
	for {
		f, more := frames.Next()
		if name, is := strings.CutPrefix(f.Function, "github.com/hashicorp/raft."); is {
			name = strings.TrimPrefix(name, "(*Raft).")
			if slices.Contains(functions, Function(name)) {
				return Function(name)
			}
		}
		if !more {
			return ""
		}
	}
}
