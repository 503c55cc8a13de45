// Package engine runs a cluster in a process of its own and controls it from outside.
//
// [Start] starts the process and returns a [Session]. The session sends commands to the
// process and keeps the events that come back in a timeline. The process is the same
// program, started again. That is why main must call [MaybeDebuggee] first.
//
// The cluster needs its own process for three reasons. Runs are only reproducible if one
// goroutine runs at a time. The process can be paused while the user thinks. And if raft
// panics, the session still has everything that happened before.
//
// This package is the side of the main process. Package engine/internal/debuggee is the other side, and runs the cluster of
// package engine/internal/cluster. Package engine/internal/protocol defines what goes through the pipe between them.
//
// # Acting in the past
//
// [Resume] returns a session at an earlier moment. It repeats the commands so far in a new process, and compares every event.
// [EarlyResumer] starts that while the user is still looking.
//
// On linux/amd64, Resume starts from a checkpoint: a paused fork of the process, with a copy of its files. It must be a fork,
// because raft's state is in goroutines. Package forkproc says why a fork works here. checkpoint_order.go orders the [Checkpoints],
// checkpoint.go thins them out with age, and checkpoint_shortcut.go finds those that fit a branch. If a copy hangs or gives other events,
// Resume starts from the beginning. Three such failures turn checkpoints off.
//
// Without checkpoints, a [Standby] keeps one ordinary process shortly behind the user, and Resume takes that.
//
// [ResultCache] remembers how commands have ended, which spares a saved scenario one re-execution.
//
// A [Trial] runs commands whose events only count if the caller keeps them. Otherwise a new process resumes from before them.
//
// # Looking into raft
//
// Stacks and variables are not recorded. A [StackReader] repeats the run in a throwaway process, where package peek reads them.
// delve.go stops such a process inside an event, and delve_program.go attaches the user's Delve to it.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - session: sending commands to the cluster's process, and keeping its events
//   - child: starting that process on each system
//   - app: what the process needs for a user's app
//   - death: why the process has died or hangs, and whether the app is to blame
//   - journal: the commands that lead to a moment, their results and the files that they read
//   - resume: getting a session at an earlier moment, or for a stored run
//   - checkpoint: paused forks of the process
//   - standby: the process that replaces checkpoints on other systems
//   - trial: commands whose events only count if the caller keeps them
//   - variation: repeating a run with other options, and the commands that no longer fit
//   - stack: reading raft's stacks and variables from a throwaway process
//   - delve: attaching Delve at an event
//   - support: what this program can promise on this system and Go release
//   - versions: the versions and the hash of this build
package engine
