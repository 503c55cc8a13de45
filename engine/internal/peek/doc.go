// Package peek reads the inside of unmodified raft, in the cluster's process.
//
//   - A [Tracer] takes the stack of each event.
//   - [Nodes] lists goroutines and private fields, while all goroutines are parked.
//   - [Labels] say which node a goroutine belongs to.
//   - A [CrashReport] has the last stacks of a process, in which the main process looks for the fault of an app.
//
// Ordinary runs only set the labels, and read a few fields through [Inside]. The rest runs in a throwaway process: see engine.StackReader.
// Only [Set] and [Expire] change raft, in the run itself, when a user asks for that.
//
// Fields of raft and of Go's runtime are found by their names. What a release lacks is left out.
//
// Some of our own functions are found in stacks by name too. Write such a name as pkg.(*Type).method, or with its full import
// path. Then a test in internal/lint fails when the function moves.
//
// To show another field of raft in the cockpit, add its path to the lists in variables.go.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - nodes: the goroutines of running nodes, and what each waits for
//   - goroutine: tracebacks, frames, labels and the channels of a select
//   - variables: reading and changing raft's private variables
//   - future: raft's private futures
//   - tracer: the stack of each event
//   - metrics: raft's metrics, which show where raft is running
//   - app: the user's code in a stack
//   - census: the goroutines that run the user's code
//   - blame: the app's line that has caused a crash or a hang
//   - code: the addresses of this program's functions
package peek
