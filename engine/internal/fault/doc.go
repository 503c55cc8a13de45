// Package fault injects faults into operations in flight: messages, disk operations, and entries
// that a state machine applies. It holds, releases, fails, drops, delays, duplicates or reorders
// them, one by one or by rules.
//
// A [Board] knows the rules and all operations in flight. The simulated network, the simulated disk
// and the state machine announce each operation to the board when it begins. Then they wait on its
// [Op] instead of sleeping.
//
// Faults are the same in every run. A rule draws from one random stream per link or node, so draws
// on one link do not depend on what happens elsewhere. Counts (skip=, count=) go over all links, in
// the order of virtual time.
// On the wall clock, that order differs from run to run.
//
// It also draws the random durations of a run. Each link, disk, state machine and client has
// its own random stream, so none of them changes what another one draws.
//
// It has no clock. Inside the engine's bubble, package time itself is virtual.
package fault
