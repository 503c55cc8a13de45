// Package cluster runs a cluster of hashicorp/raft nodes in virtual time.
//
// A [World] contains the nodes, their clients, a simulated network, simulated disks, and the
// injected faults. [World.Do] runs one command of the scenario language. The clock only advances
// during commands, from one event to the next.
//
// A World must be created and used inside a [Bubble]. With clock=wall, it runs outside of one, on
// real timers and real disks. Then time always passes, and only the network is simulated.
//
// It also finds the commands that make a node truncate its log.
//
// Raft truncates entries that were never committed and conflict with the log of a new
// leader. So a plan cuts nodes off, lets one of them store an entry that the others do not
// get, and has the others elect a leader. Which nodes can do that depends on who leads, who
// votes, and whose logs differ. The package only looks at the cluster. It changes nothing.
package cluster
