package catalog

// # Add a kind of operation
//
// First read what CONTRIBUTING.md says about released runs: a new event changes a run's digest.
//
// Declare it:
//
//  1. Describe its states, with a constant for each, like this one: Compact in sm/catalog/kind_disk.go. A message shares the states of
//     the others: rpcKind in sm/catalog/kind_rpc.go.
//  2. Give it a row with its traits: kindTable in sm/catalog/kind_traits.go. Name it in the list of sm/catalog/doc.go.
//  3. Pin it in three tests: TestTraitMembers in sm/catalog/kind_traits_test.go, TestTable in sm/catalog/catalog_test.go and
//     TestConsts in sm/catalog/catalog_test.go.
//  4. Add its new attributes to sm/catalog/name_attributes.go, and the roles of its new links to sm/catalog/name_links.go.
//     --payload cuts what it does not know. So list its label: labels in recorder/strip/known.go. The attributes are listed there too.
//  5. If a doc of a state speaks of the simulation, give it one for real servers: serverDocs in sm/catalog/source_servers.go.
//  6. If it waits in a state with a new name, say so: waitIn in internal/explain/narrate/words_wait_states.go. If that is a wait for a disk or
//     the network, also classify it: StateClass in internal/explain/latency/path_parts.go.
//  7. If the simulation has it, let older branches continue: canContinue in engine/resume_stored.go.
//
// Then run the lint. It names each switch, map and list that must handle a kind with these traits, with its file and line:
//
//	go test -tags slow ./internal/lint -run TestClaimsToCover
//
// The lint cannot know where a new operation begins, so report it yourself.
//
// For a disk operation:
//
//   - Report it where raft makes the call, as this does: Probe.bornCompact in engine/probe/logstore_delete.go.
//   - Give it words, which fault rules, menus and labels read: byKind in sm/diskwork/diskwork.go.
//   - Say what it waits for on the simulated disk: queuePlace.waitsFor in engine/internal/cluster/disk_queue.go. Explain that wait:
//     waitsForRemoval in internal/explain/facts/disk.go, and pathTracer.diskQueue in internal/explain/latency/node_disk.go.
//   - If it changes the size of the log's file, measure that: life.measureFile in engine/internal/cluster/log_store.go.
//   - If raft's main goroutine does not make the call, say which one does: runsOn in engine/internal/peek/nodes_explain.go. Then also say
//     who waits for it: stepEvents.whoWaits in internal/explain/narrate/instant_faults.go.
//   - If it changes a log, tell the timeline: Timeline.move in replay/timeline_append.go. Tell the invariants too:
//     diskOp.entered in replay/rules/log_disk.go.
//
// For a message:
//
//   - The lint names the places that give the request and its handling their kinds. Also give the request a label and attributes:
//     callLabel in engine/probe/rpc_sender.go, and requestAttrs in engine/probe/rpc_sender.go.
//   - Let the simulated network carry it, in engine/internal/simnet/deliver.go.
//   - Let the search hit it: trialRunner.messages in internal/sidejobs/explore/random/action_network.go.
//
// For a request of a client or an administrator:
//
//   - Add its command, as replay/grammar/doc.go describes.
//   - Report it, as this does: World.transfer in engine/internal/cluster/admin.go. A client's call begins elsewhere:
//     World.newCall in engine/internal/cluster/client.go.
//   - Word its label: requestWords in internal/explain/narrate/label.go. Explain its errors:
//     ErrorOf in internal/explain/facts/call_error.go.
//   - If raft keeps such calls in a map or a bounded queue, limit those in flight: clientLocks in engine/internal/cluster/client.go.
//   - Name its end for "break" and "run until": Events in replay/grammar/synonym/synonyms.go.
//   - Say what it promises: commandInterval.wrongEffect in internal/explain/knownbugs/violation_healthy_cluster.go.
//   - If it can wait for a disk, list it among the waiters: DiskOperation.readOthers in internal/explain/latency/waiters.go.
//   - If a lesson can ask for it, give it a word: requests in internal/scenario/lesson/missing.go.
//
// For any kind:
//
//  1. If real servers have it, record the call in engine/record, in the format of engine/record/calls. Turn that into the operation:
//     retracedLife.take in internal/sidejobs/join/retrace_life.go.
//  2. Give its moves a sentence, in one of these: passes in internal/explain/narrate/instant.go. If a write can wait for it, word
//     that: OperationBlocker.wordsAfter in internal/explain/latency/blocker_operation.go.
//  3. If users look for it, make it a root of trees: mainKinds in tui/internal/pane/tree/list.go, and
//     headKinds in internal/debugger/breakpoint_hit.go. If the clock should stop at it, say when: isNotable in replay/view_instants.go.
//  4. If a tree needs it long after it has finished, pin it, as this does: pinFinder.addCompactions in replay/window/pin_removal.go.
//  5. If faults apply to it, name it in docs/reference/language.md. Give "break" and "hold" its other names:
//     Operations in replay/grammar/synonym/operations.go, and ruleWords in replay/grammar/synonym/operations.go.
//  6. Add a scenario to testdata/scenarios that reaches every state, as internal/scenario/shipped.go describes.
//  7. Update the golden files and the generated pages, which list the kinds. CONTRIBUTING.md says how.
//
// A kind of dqlite needs its row, and the kind that does the same job: counterparts in sm/catalog/source_dqlite_mapping.go.
//
// Other code names single kinds for what only they do. It ignores a new kind, or treats it like one from a later release.
