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
// # Add a fault on operations
//
// Such a fault hits single operations, like duplicate.
//
//  1. Add its constant: FaultVerb in replay/grammar/fault.go.
//  2. Add its command, and run the tests, as replay/grammar/doc.go describes. The trait hits says which operations it applies to.
//     If it has options, read them: Reader.faultOptions in replay/grammar/read_fault.go. Fault.String must print them.
//  3. Do it to new operations: Op.apply in verbs.go. [Op.Do] does it to one that is in flight.
//     An Op does not have the content of a message. To change that content, also edit engine/internal/simnet/deliver.go.
//     There, a message only arrives if its outcome is [Arrived].
//  4. Add the word that recordings use for it: ParseFault in sm/catalog/faults.go.
//  5. Offer it in the menu of the key x, in tui/internal/dialog/faults_inflight.go.
//  6. Let the search inject it, as in internal/sidejobs/explore/random/net.go, and count it: faultOfOperation in internal/sidejobs/explore/random/fault.go.
//  7. Explain it in a sentence: scene.faultWords in internal/explain/narrate/instant_faults.go.
//     Its short form is in internal/explain/narrate/brief.go.
//  8. If it delays or fails an operation, let outcomes quote it: hitOf in internal/explain/blame/operation.go.
//
// # Add a fault on a node
//
// The command is the smaller part, because every view must also explain the fault's effects. These are the steps for timeout:
//
//  1. Add its command, and run the tests, as replay/grammar/doc.go describes.
//  2. Carry it out: World.timeout in engine/internal/cluster/intervene.go.
//  3. Record it as an attribute of the node: AttrTimedOut in sm/catalog/attributes.go. List the attribute in
//     recorder/strip/known.go, so that --payload keeps it.
//  4. Let a recording show whether the cluster refused it: View.showsAtOnce in replay/refused.go.
//  5. Offer it in the menu of the key x, as in tui/internal/dialog/faults_variables.go.
//  6. Say what the screen follows after it: causes in tui/subject.go.
//  7. Derive its effect once: IsForcedTimeout in internal/explain/facts/tampering.go. Word that in internal/explain/narrate.
//  8. Link it to its harm, or no outcome quotes it: forcedCampaign in internal/explain/blame/leadership.go.
//  9. Word it for the reason of a write: faultStatement in internal/explain/narrate/reason_faults.go.
//
// A fault that lasts, like freeze, needs more:
//
//   - Give it a scope and an end: begin in replay/faultlist/commands.go.
//   - Give it a field: NodeState in replay/node.go.
//   - Keep the liveness invariants from expecting progress meanwhile: calm.health in replay/calm.go.
//   - Name it wherever a wait is explained. "git grep -l Frozen" lists those places.
//   - Let the plans of truncate allow for it, in engine/truncation.
//   - If its explanation needs old events besides its command, let long runs keep them: see replay/selection.go.
//
// A new state of a disk has its own steps, in replay/grammar/disk.go.
//
// If a fault breaks one of raft's rules, like corrupt raft, later violations must name it. See replay/rules/tampering.go.
//
// A fault of either sort also needs a row or an exception: TestEveryFaultVerbIsTried in tui/internal/pane/entries_property_test.go.
package fault
