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
package peek
