// Package cluster runs a cluster of hashicorp/raft nodes in virtual time.
//
// A [World] contains the nodes, their clients, a simulated network, simulated disks, and the
// injected faults. [World.Do] runs one command of the scenario language. The clock only advances
// during commands, from one event to the next.
//
// A World must be created and used inside a [Bubble]. With clock=wall, it runs outside of one, on
// real timers and real disks. Then time always passes, and only the network is simulated.
package cluster
