// Package debugger owns an investigation: its branches, the moment, the breakpoints, the notes, undo, saving and kept runs.
// It knows nothing of a terminal. The cockpit is one client, and the model test is another.
//
// # Time travel
//
// A run is a list of events, and its commands are among them. The same commands always give the same events. Everything
// here follows from that.
//
//	branch 1  ──write──────crash n1────────┤ present
//	                     │       ▲ moment
//	branch 2             └─cut n2──┤ present
//
// A [Branch] is one run. Its cluster is a [Process] that only exists at the end of the run, the present. The [Moment] is where the
// user looks.
//
// Looking never changes a run. Any earlier state is computed from the events, so going back only changes the moment. A [Cursor]
// turns a wish like Step, Finish or Rewind into a [Seek], and [Debugger.Travel] takes it. If the wish leads beyond the present, the
// seek goes there, and has a command for the rest. Of a long run only a [Window] is loaded, so a seek can have legs that load more.
//
// A client reads the state through accessors, and changes it only through methods. It sets the moment only through
// [Debugger.Travel]: [SeekTo] makes the seek to a moment that it already knows. A TaskCommit, [Debugger.Restore] and [Debugger.Drop] can
// switch to another branch, so a client asks [Debugger.Current] each time.
//
// Acting happens at the present, through [Debugger.Command]. To act in the past, [Debugger.Fork] first runs the commands up to the
// moment in a new process, from a checkpoint or a standby. That is a new branch, and the old future stays as its parent.
// [Debugger.Undo] is a fork just before the last action. [Debugger.With] runs all commands again with other options.
//
// A key that waits for something has a [KeyWait]. If that does not come, the run stays as it was: see command_wait.go.
//
// [Breakpoints] belong to the investigation, and not to a branch or a moment. [Debugger.Continue] finds their next hit in the
// recorded events, and at the present the process stops at them. A note belongs to a moment, and so to each branch that has it.
//
// # Files
//
// A saved file has the events of every branch, and a [Restoration] reads them without a cluster. It only runs the [Journal] of a
// branch whose events are damaged, or that an older release has saved. If that fails, the branch is missing, but keeps its notes.
// A large file opens before its other branches are read, and before its cluster runs: see branch_unread.go and process_resume.go.
// A branch that the user has left becomes unread again.
//
// A note, a breakpoint or a branch with events of its own only disappears after it has been named to the user. Two rules give
// that, and neither trusts what the debugger remembers: a [SaveCheck] reads the files to tell what is saved, and package replace
// keeps an old file that has something that the new one lacks. Package kept has the copy that survives a closed terminal.
//
// # Goroutines
//
// One goroutine owns a [Debugger], and no method waits for a cluster. Slow work is a [Task], which can run in the background
// while the user keeps looking around:
//
//	task, err := d.Undo(1)     // fails at once if there is nothing to undo
//	commit := task(ctx)        // on any goroutine
//	said, err := commit(false) // on the owner's goroutine: d.Current() is the new branch
//
// A slow task reports how far it is through its context: see package progress.
//
// The [Pool] has the processes, and the [Saver] writes the files. Tasks use only these two.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - debugger: the investigation, and the tasks that do its slow work
//   - branch: runs, and how they are forked, compared, repeated with other options and unloaded
//   - moment: a position in a run
//   - window: the loaded part of a long run
//   - seek: where a step, continue, rewind or jump leads
//   - command: running a command at the present, and what a key waits for
//   - breakpoint: the list of breakpoints, their hits, and those of a scenario
//   - undo: the user's actions, undo and redo
//   - notes: the notes of all branches
//   - scenario: the opened scenario, its slides, and writing a run as a scenario
//   - process: a branch's cluster while it runs, has not started yet, or resumes
//   - pool: the processes of all branches
//   - inspect: raft's stacks and variables, and Delve
//   - journal: a branch as its commands and a digest
//   - origin: whether a recorded run can run again, and advice if it diverges
//   - record: writing a recording while the cluster runs
//   - save: saving on request, and the check of what is already in a file
//   - autosave: the automatic copy that survives a closed terminal
//   - restore: opening a saved investigation
package debugger
