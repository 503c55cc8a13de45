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
// its own. rule.go matches operations, and op_verbs.go says what each fault does to one.
//
// # Add a fault
//
// Any fault begins as a command. Add that as replay/grammar/doc.go describes, and follow the steps for its sort below. When they say
// "run the lint", run this. It names each switch, map and list that lacks your fault, with its file and line:
//
//	go test -tags slow ./internal/lint -run TestClaimsToCover
//
// Finally, give the fault a row or an exception: TestEveryFaultVerbIsTried in tui/internal/pane/entries_property_test.go.
//
// # A fault on operations
//
// Such a fault hits single messages, disk operations or applies, like duplicate. Its command has the type grammar.Fault, so it needs
// no type and no case in the cluster. The trait hits in its row says which operations it applies to.
//
//  1. Add its constant: FaultVerb in replay/grammar/fault.go. If it has options, print them: Fault.String in replay/grammar/fault.go.
//     Pass them on to the board: ruleOf in engine/internal/cluster/fault.go, and Rule in engine/internal/fault/rule.go.
//  2. Add the word that recordings use for it, like FaultDuplicated in sm/catalog/text_faults.go.
//  3. Run the lint. Its places read the options, inject the fault, offer it in the menu of the key x, and explain it. Give its item
//     a key that does not move the cursor, and say when it is refused: menuBuilder.onThis in tui/internal/dialog/faults_inflight.go.
//  4. If a delay or an existing [Outcome] is not enough, keep the effect in a field: Op in engine/internal/fault/op.go.
//  5. Act on that effect. An Op does not have the content of a message, and a message only arrives if its outcome is [Arrived].
//     For a request, see Network.carryOnce in engine/internal/simnet/deliver.go, and engine/internal/simnet/retransmit.go.
//     For a response, see Endpoint.answered in engine/internal/simnet/deliver.go.
//     For a disk, see disk.carry in engine/internal/cluster/disk.go.
//  6. Let the search inject it: netFamily in internal/sidejobs/explore/random/action_network.go. To count it, give it a constant and a word:
//     faultKind.String in internal/sidejobs/explore/random/coverage_fault.go. The tests of the search's runs then need its words too, in
//     internal/testing/oracle.
//
// If it takes by=, let the short forms accept a bare duration: faultRule in replay/grammar/synonym/nodes.go.
//
// If it makes an operation wait for something else, like reorder, treat it like that verb in these places:
//
//   - the reason: HoldCause in sm/catalog/text_reasons.go
//   - activeRule.fires in engine/internal/fault/rule.go
//   - mayHitForwards in internal/explain/facts/fault_rules.go
//   - Fault.followOperations in internal/explain/injected/ends.go
//   - the words for a held operation, in internal/explain/latency/bars.go and internal/explain/narrate/instant_faults.go,
//     internal/explain/narrate/instant_interventions.go
//
// If it loses a message, like drop, treat it like that verb in these places. Otherwise they blame the connection, or nothing:
//
//   - CauseOfLoss in internal/explain/facts/replication_lack.go
//   - unseenCount.mustMatch in internal/explain/facts/fault_rules.go
//   - pathTracer.loss in internal/explain/latency/replication_request.go
//   - withWait in internal/explain/narrate/headline_causes.go
//   - lostWords in internal/explain/narrate/headline_messages.go
//   - stepEvents.whyMissing in internal/explain/narrate/instant_messages.go
//   - stepEvents.blockedOnPipeline in internal/explain/narrate/instant_messages.go
//   - hasMoreToTell in internal/explain/narrate/reason_waiting.go
//   - messageFaultWords in internal/explain/narrate/election_votes.go
//   - ByUser in internal/explain/stuck/operation.go
//
// Views then call the message dropped. For a word of its own, add a constant like this one, and run the lint again:
// LackDropped in internal/explain/facts/replication_lack.go. Also change LossWords in internal/explain/latency/bars.go, and
// MessageLoss.after in internal/explain/latency/blocker_replication.go.
//
// # A fault on a node
//
// The command is the smaller part, because every view must also explain the fault's effects. The examples are those of timeout.
//
//  1. Run the lint. Its places carry the command out, say when it is refused, list it among the faults, and word it.
//  2. Inject it: World.timeout in engine/internal/cluster/raft_intervene.go.
//  3. Record it as an attribute of the node: AttrTimedOut in sm/catalog/name_attributes.go. List the attribute, so that --payload keeps it:
//     numberKeys in recorder/strip/known.go.
//  4. Word the attribute for the list of events: attributeLine in internal/explain/narrate/line.go. Give it a sentence, in one of
//     these: passes in internal/explain/narrate/instant.go. Show it in the details, in internal/explain/inspect/machine.go,
//     internal/explain/inspect/node.go.
//  5. Offer it in the menu of the key x: menuBuilder.nodeItems in tui/internal/dialog/faults_node.go.
//  6. Let the search inject it: crashFamily in internal/sidejobs/explore/random/action_crash.go. To count it, give it a constant and a word:
//     faultKind.String in internal/sidejobs/explore/random/coverage_fault.go.
//  7. Derive its effect once: IsForcedTimeout in internal/explain/facts/fault_variables.go.
//  8. Link it to its harm, or no outcome quotes it: forcedCampaign in internal/explain/blame/leader.go.
//
// If it breaks one of raft's rules, like corrupt raft, later violations must name it. See replay/rules/override_tampering.go.
// A new state of a disk has its own steps, in replay/grammar/fault_disk.go.
//
// # A fault that lasts
//
// It needs the steps for a fault on a node, and these. The examples are those of freeze.
//
//  1. Give its row the trait Lasts, and add the command that ends it, with the class RepairClass.
//  2. Say how it acts: Kind in replay/faultlist/fault.go. The order there is the order of repairs. Then run the lint again.
//  3. Keep its state: Board.Freeze in engine/internal/fault/board.go. If it holds operations, give them a reason:
//     HoldCause in sm/catalog/text_reasons.go. If it ends with the node's life, end it in two places:
//     World.endLife in engine/internal/cluster/do.go, and World.cutPower in engine/internal/cluster/disk_power_cut.go.
//  4. Give it a field: NodeState in replay/node.go. Record the changes, and read them: Timeline.attribute in replay/node.go, and
//     View.Node in replay/node.go. If long runs need more than the command and the node's newest attributes, see replay/keyframe_selection.go.
//  5. To refuse the command while the fault lasts, give it another field: NodeStatus in replay/grammar/node.go. Three places fill that, and
//     must agree: World.nodeState in engine/internal/cluster/do.go, View.refuses in replay/command.go, and this: Node in replay/resolve/node.go.
//  6. Show it on the node: FaultOn in internal/explain/narrate/label_activity.go, View.roleText in replay/print_tables.go, and
//     Logs.readGraveFaults in internal/explain/logdiff/faults.go.
//  7. Make its start notable: Timeline.addIfNotable in replay/view_instants.go, and faultClause in internal/sidejobs/explore/shrink/text_story.go.
//     The list of events then need not repeat the command: restatesCommand in tui/internal/pane/words/digest.go.
//  8. Let the search end it: trialRunner.repairs in internal/sidejobs/explore/random/trial_heal.go. Let the shrinker tell such nodes apart:
//     clusterStateOf in internal/sidejobs/explore/shrink/runner_roles.go.
//
// If it can keep a node from making progress, nothing may expect progress meanwhile. Otherwise the search reports false bugs:
//
//   - disturbanceTracker.health in replay/invariant_liveness_deadline.go
//   - World.soundLife in engine/internal/cluster/serve_liveness.go
//   - isUnhindered in internal/explain/knownbugs/violation_healthy_cluster.go
//   - ignoresLease in internal/explain/knownbugs/bug_long_lease.go
//   - the plans of truncate: ClusterState in engine/truncation/plan.go, which is filled there and by
//     World.plan in engine/internal/cluster/truncate.go. It is read in engine/truncation/words_obstacle.go, engine/truncation/plan_members.go,
//     engine/truncation/planner.go, engine/truncation/progress.go
//
// If it keeps a node from answering, waits must name it as their cause. Derive that in these places. The first three items each need
// a new constant for the cause. Then run the lint again:
//
//   - AbsenceOf in internal/explain/facts/network_reach.go
//   - LinkLack in internal/explain/facts/replication_lack.go, and HolderOf in internal/explain/facts/replication_lack.go
//   - whyNotHandled in internal/explain/facts/election_vote_reason.go, and WhyOut in internal/explain/facts/election_stalemate.go
//   - takeoverNode.unable in internal/explain/facts/safety_takeover.go
//   - pathTracer.absent in internal/explain/latency/replication_absent.go. A write's wait needs a cause: see internal/explain/latency/doc.go
//
// The remaining readers ask whether a node is frozen, or whether a freeze holds an operation. No lint finds a condition, so decide in
// each file whether your fault counts too:
//
//   - engine/internal/cluster/raft_intervene.go and engine/internal/fault/op.go
//   - replay/node.go, replay/node_disk.go
//   - internal/explain/blame/peer_absence.go, internal/explain/blame/leader_elections.go, internal/explain/blame/write_fate.go,
//     internal/explain/blame/operation.go
//   - internal/explain/copies/missing.go, internal/explain/copies/row.go, internal/explain/copies/words.go
//   - internal/explain/facts/election_timer.go, internal/explain/facts/fault.go
//   - internal/explain/latency/blocker.go, internal/explain/latency/path_pending.go
//   - internal/explain/narrate/line_brief.go, internal/explain/narrate/forecast.go, internal/explain/narrate/forecast_timers.go,
//     internal/explain/narrate/instant_freezes.go, internal/explain/narrate/reason_waiting.go
//   - internal/explain/narrate/headline_stale_reads.go, internal/explain/narrate/headline_calls.go,
//     internal/explain/narrate/headline_nodes.go, internal/explain/narrate/words_faults.go, internal/explain/narrate/words_lack.go,
//     internal/explain/narrate/election_votes.go
//   - internal/explain/sequence/build.go, internal/explain/sequence/headline.go
//   - internal/explain/stuck/stuck_alike.go, internal/explain/stuck/fsm.go, internal/explain/stuck/operation_bytes.go,
//     internal/explain/stuck/follower_lack.go, internal/explain/stuck/snapshots.go
//   - internal/explain/injected/ends.go, internal/explain/logdiff/headline.go, internal/explain/meanwhile/meanwhile.go,
//     internal/explain/paper/decision.go, internal/explain/voters/remedy.go, internal/explain/winners/hurdle.go
//   - tui/internal/dialog/faults_majority.go, tui/internal/dialog/faults_variables.go
//   - tui/internal/pane/cluster/node.go, tui/internal/pane/tree/rows_pinned.go and tui/subject.go
package fault
