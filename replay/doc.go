// Package replay answers questions about a run from its events alone.
//
// Package [raftscope/replay/load] gives you a recording's [Timeline]. Take a [View] of one of its moments, and ask it:
//
//   - [View.Node] returns a node's role, term and indexes.
//   - [View.ByKind] lists operations, such as all writes.
//   - [View.Outcome] says what a write's client was told, and what became of its entry.
//   - [View.Tree] returns an operation with everything that it caused.
//
// The other names serve raftscope itself.
//
// The package does not know where the events come from, so a live run and a recording give the same answers.
// It counts and ignores events that contradict earlier ones.
//
// You can ask about any moment. At, AtTime and AtSeq return a View, and a View of the past is
// as fast as one of the present. One goroutine may append while others ask: a View never
// changes.
//
//	v = t.View() // take one per frame of a screen, so that everything on it agrees
//	state, writes := v.Node("n2"), v.ByKind(catalog.Exec)
//	for _, p := range v.Pending() { ... }
//
// This works because all data is in lists that only grow, and each element has the position of
// its event. There are lists of a machine's events, and of each node's terms, leaders and
// commit indexes. Each entry knows at which event it entered a log and at which it left. So a
// question about event n is a binary search.
//
// Kinds come with the events, so unknown ones can be shown, too. A few questions must know what
// a machine means, for example who leads. They use the names in package sm/catalog.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - timeline: all events of a run, and how they are appended
//   - view: a run at one moment, and how to find the next instant or change
//   - machine: one operation, with its states, attributes and links
//   - kind: the kinds of operations, as the events define them
//   - node: a node's role, term, configuration, disk, FSM and restarts
//   - log: what a node's log holds, and how two logs or two views of one log differ
//   - entry: what becomes of a log entry: its fate, its removal, and whether it is safe
//   - client: clients' calls, their retries and outcomes, and where their time went
//   - replication: what a leader knows of each peer, and which messages are in flight or lost
//   - fault: injected faults, cut links and held operations
//   - command: the commands of a run, and the settings that follow from them
//   - condition: whether a condition holds, how to describe it, and filters
//   - invariant: violations so far, and the checks of the liveness invariants
//   - tree: an operation with all of its effects or causes
//   - print: trees, logs, nodes and events as text and as JSON
//   - source: what differs in runs from real servers, server logs or dqlite
//   - keyframe: what a window of a long run needs from earlier events
//   - store: the lists and indexes that hold events and machines in memory
package replay
