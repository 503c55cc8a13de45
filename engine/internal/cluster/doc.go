// Package cluster runs a cluster of hashicorp/raft nodes in virtual time.
//
// A [World] contains the nodes, their clients, a simulated network, simulated disks, and the
// injected faults. [World.Do] runs one command of the scenario language. The clock only advances
// during commands, from one event to the next.
//
// A World must be created and used inside a [Bubble]. With clock=wall, it runs outside of one, on
// real timers and real disks. Then time always passes, and only the network is simulated.
//
// The cluster has a timeline of its own. Breakpoints, run until and faults on named operations need it, because they must decide
// within an instant. It is only built when they do, and it borrows most of a long run from the main process.
//
// # Edge cases of commands
//
//   - The timeout of a command that waits for a large transfer never exceeds 24 h.
//   - With concurrency, a client's timeout covers a call and its retries. The caller then moves on, and the call stays in flight.
//     The calls of a stopped client finish too.
//   - If several fault rules match, they all apply, in the order of their numbers. reorder holds a request for at most twice the
//     RPC timeout, and duplicate delivers its copy even if the original was lost.
//   - A node that goes down discards its held disk operations and applies, and ends its freeze.
//   - timeout waits up to 5 s for a busy raft, and makes Raft.LastContact zero. A nonvoter only forgets its leader.
//   - A node keeps reloaded options when it restarts. On a stopped node, reload and timeouts lower LeaderLeaseTimeout to match.
//   - recover replays the log into a temporary FSM. Fault rules do not hit it, but a full disk or an unreadable entry prevents it.
//   - Forged entries with the same index and term get the same contents on all nodes.
//
// # Details of the model
//
// docs/reference/simulation.md has what users must know. These details matter less often:
//
//   - Most commands call raft's own methods, and a new cluster calls BootstrapCluster. The command elect sends a real TimeoutNow.
//     Unlike transfer, it does not wait for the new leader's log to catch up.
//   - A monotonic store refuses overwrites. So after "fail append NODE after", it refuses every retry until the node restarts.
//   - With log-cache, raft can read a cached entry that is unreadable on disk. Each truncation or compaction empties the cache.
//   - A full disk does not track free pages. In 8 runs on a real ext4 or tmpfs, 0 to 16 more appends fit into them.
//   - A write without a sync takes a twentieth of the usual time. NoFreelistSync needs no model, because bbolt still syncs.
//   - A leader reads its snapshot in no time, unless there is a disk-rate, or a fault rule for restore or disk.
//   - No fault can be injected into FSM.Snapshot. A fault rule for the FSM counts configuration entries too.
//   - The command forge with terms=, from= or empty also deletes the data of fsm=disk.
//   - After a thaw, a node's goroutines continue in a random order, within one network delay. A leadership transfer can time out
//     during the freeze, but its client only gets the error after the thaw.
//
// # What keeps runs deterministic
//
//   - Time is virtual: [Bubble].
//   - Each link, disk, state machine and client has its own random stream, from package fault.
//   - Go's own random choices are seeded before control returns to raft: life.seed in node.go. Three of raft's timers draw without
//     calling us, and continue the last seed: the snapshot check, a renewed heartbeat timeout, and a heartbeat after a backoff.
//   - One goroutine runs at a time. The process has one processor, determinism_gc.go collects garbage at fixed points, and
//     runtimeseed.HoldMonitor prevents preemption.
//   - The controller, which reads commands and writes events, depends on real time. So determinism.go keeps its random choices
//     apart from the run's. It also stays away from pools and caches that draw when they fill up.
//
// Code in this process must never:
//
//   - sleep or block under a mutex, in a bbolt transaction, a logger or an observer. A goroutine that waits for a mutex stops
//     virtual time. Only the process of a user's app lifts that, with runtimeseed.IdleMutexes.
//   - call a blocking method of raft on the controller's goroutine.
//   - block in a system call until another goroutine acts, or start runtime/trace. Both need Go's monitor thread.
//   - put a path or an error of the system into an event.
//   - use encoding/json, or another library whose pools or caches hold maps, at a moment that real time decides.
//   - lock its thread or wait for signals, which breaks checkpoints.
//
// # If runs differ
//
// After a change to this package, simnet or fault, compare 50 runs. Do so without the race detector, which makes scheduling random.
//
//	raftscope run --verify 50 stress
//
// That compares the events and [World.Draws], so a stray draw shows even if it moves no timer. If they differ, look for:
//
//   - goroutines that draw from the same stream at the same time
//   - a loop over a map with more than 8 elements, whose order depends on the process's hash key
//   - a sync.Pool, a sync.Once or a cache that the controller shares with raft or an app
//   - a call from raft into raftscope that does not end with seed
//   - two timers that get the same seed at the same instant, and so fire in the same nanosecond
//
// Type assertions, maps and go statements draw from the runtime's generators too. So even an optimization that removes one can
// change a digest. runtimeseed.Source.Observe tells whether code draws. A number from the wrong stream rarely changes a digest.
// To find one, log every random number of two runs with a patched runtime (go build -overlay).
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - world: the cluster itself, its bubble, its clock, and what differs on the wall clock
//   - do: the entry to the code of each command, and whether a node can take it
//   - run: commands that let time pass, their breakpoints and their timeouts
//   - node: how a node is added, starts, freezes, crashes and shuts down
//   - raft: raft's options and releases, the first leader, and reading or changing raft's memory
//   - client: writes, reads, retries and background clients
//   - admin: membership changes, leadership transfers, and a user's snapshots and restores
//   - fault: how a fault is injected, and how it ends by itself
//   - effects: what a fault changes, and the commands that undo it
//   - disk: the simulated disk with its queue, faults, write cache and power cuts
//   - log: a node's log store, and the newest entries in memory
//   - host: errors of this computer's own disk, and files that vanish
//   - app: the state machine on top of raft, built in or the user's
//   - data: the built-in state machine's data on disk
//   - serve: the user's code that calls raft, its handlers, and the checks for hangs and leaks
//   - forge: replacing the files of stopped nodes
//   - recover: raft.RecoverCluster on stopped nodes
//   - truncate: running a plan that makes raft truncate a log
//   - timeline: the cluster's own timeline, and the queue of events that wait for it
//   - determinism: keeping the controller and the garbage collector from changing a run
package cluster
