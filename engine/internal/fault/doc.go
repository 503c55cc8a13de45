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
// stream.go has the random streams, from which all durations of a run come too. Each link, disk, state machine and client has
// its own. rule.go matches operations, and verbs.go says what each fault does to one.
//
// # Add a fault
//
// These steps are for a fault that acts on single operations, like delay. One that acts on a whole node, like crash, is only a
// command. internal/grammar/doc.go has the steps for a command, and the tests to run for both.
//
//  1. Add its constant: FaultVerb in internal/grammar/fault.go.
//  2. Add a row like that of delay: verbs in internal/grammar/verbs.go. The trait hits says which operations it applies to.
//     If it has options of its own, read them: Reader.faultOptions in internal/grammar/read_fault.go.
//  3. Do it to new operations: Op.apply in verbs.go. [Op.Do] does it to one that is in flight.
//     An Op does not have the content of a message. To change that content, also edit engine/internal/simnet/deliver.go.
//     There, a message only arrives if its outcome is [Arrived].
//  4. Add the word that recordings use for it: ParseFault in sm/catalog/faults.go.
//  5. Explain it in a sentence: scene.faultWords in internal/explain/narrate/instant_faults.go.
//     Its short form is in internal/explain/narrate/brief.go.
//
// The verb corrupt already exists, but only for entries that a state machine applies.
package fault
