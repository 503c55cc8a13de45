// Package window reads and keeps runs of any length in bounded memory.
//
// A long [Run] is cut into windows of about half a million events. Each has a [Summary], and ends with a keyframe: a selection of
// the events so far, see package keyframe. A timeline that begins at a keyframe is an ordinary replay.Timeline, and has the
// positions, IDs and counts of the whole run:
//
//	0                         t.FirstEvent()    ExactFrom(t)                     t.Events()
//	| . . what the keyframe carries . . |-- run-up --|-- every answer is the whole run's --|
//
// So a position or an ID is valid in every timeline of a run, and a *replay.Machine or a replay.View in only one. Before FirstEvent,
// the timeline has what is still open, the newest machines of each kind, the commands with a lasting effect, and samples of
// each node's state. Other events there have no type, and ByKind lacks their machines. Later events can be about forgotten
// entries, so Timeline.Machine can be nil for any event.
//
// An [Appender] takes the events of a run as they come, and replaces its timeline from time to time. It hands the rules from one
// timeline to the next.
//
// A [Branch] shares the windows of its parent, which never change. It builds one timeline from a keyframe. At the last savepoint,
// that takes over the saved state of the rules:
//
//	|-- shared windows --|-- run-up --|-- checked again --|-- its own events
//	                  keyframe    savepoint              fork
//
// A recording has no savepoints, so its first branch makes some from its windows: see branch_history.go.
//
// A recording can grow again, as the same run: see appender.go. A [DiskRun] keeps a run without any timeline.
//
// The cluster's process has an appender too, which is often far behind. With [Appender.Skip], it borrows the past from the main process.
//
// [Open] and [OpenSource] are the only ways in which raftscope opens a run. A recording is held open as a [File], so nothing that
// happens to its name harms the run. The [Reader] feeds an appender, unless it finds an index: the summaries and keyframes in the
// recording, or in the cache. Then it reads nothing until somebody asks, and [Retry] handles an index that turns out to be stale.
//
//   - [File.Stream] gives all events, and builds no timeline.
//   - [Run.Load], [Run.At], [Run.AtTime] and [Run.End] give any moment.
//   - [With] adds old machines to a moment, with their trees. [WithLifetime] also adds all that happened in their time.
//   - [Reader.Scan] gives the whole run part by part. With an index, another processor loads the next part meanwhile.
//   - [Events] and [Commands] give all events or commands up to a view.
//   - [Loaded] gives only the events that a view has in memory.
//
// A short run is one whole timeline, and all functions work on it too.
//
// Code that only has a view uses scan.go: [Scan] reads its run part by part, and [LoadBetween] loads some of its past again.
//
// replay/keyframe_selection.go chooses the events of a keyframe. If a new question looks further back, follow the steps there.
//
// The invariants need every event, so a window that is loaded later takes its violations from the index. The command check tests
// the safety invariants again, and takes only liveness from an index.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - run: a whole run, with its digest and the summaries of its windows
//   - reader: how a run is opened and read
//   - file: a recording that is held open, and the stream of its events
//   - index: the summaries and keyframes that a recording stores
//   - cache: the indexes and converted runs in the user's cache
//   - load: the timeline for a moment, or for a stretch of time
//   - scan: how to read a whole run part by part
//   - event: the events of a run by position, in memory or on disk
//   - filter: the events that a filter selects, also if it asks about forgotten entries
//   - pin: how old operations and their trees are added to a window
//   - appender: how a growing run is cut into windows, and how another process borrows them
//   - branch: a new run that shares the windows and the saved rules of its parent
//   - spool: the temporary files that hold the windows of a growing run
package window
