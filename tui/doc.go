// Package tui is the cockpit, the interactive screen of raftscope. It routes keys to a debugger.Debugger, and draws
// what that has.
//
//	err := tui.Run(ctx, tui.Source{Config: debugger.Config{Timeline: t, Process: p}}, tui.Options{})
//
// The debugger owns the branches, the moment, the breakpoints and the notes. The cockpit keeps the selection, the layout,
// the dialogs and the playback. All facts about the run come from its replay.Timeline.
//
// The cockpit asks the debugger for the current branch each time, and moves only through Debugger.Travel. Model.updateScene
// runs after each message, and is the one place that notices a switch of branches. A handler only calls it to read the new scene.
//
// Events are not sent to the cockpit. While something is running, it takes a new View of
// the Timeline for every frame, at most each 33 ms. Otherwise it sleeps. So a fast cluster
// never floods it, and no event is lost.
//
// Subpackages: grid has the cells of the screen, theme their colors and signs, keys the key
// maps, pane what the regions show, dialog what opens at the bottom, and walk the pages of lessons.
// tui/internal/pane/doc.go describes the design of the screen.
//
// # The parts of the model
//
// [Model] passes each message to a part, and carries out what that returns. Model.catchUp then lists the steps that follow every
// message, with the reasons for their order.
//
// The parts are the structs that Model and display hold, like playback and liveView. Anybody may read a part's fields, but only its methods
// write them. Name such a method for the change, as in playback.stop. TestCockpitPartsOwnTheirState in internal/lint checks this.
//
// The scene is shared, so any part may set its fields. A pane is drawn again when the scene's [pane.SceneKey] or the pane's own
// version changes. If a pane shows state that is in neither, add that state to the scene.
//
// Tests replace the clock of model_run.go, so read real time and start timers only through it.
//
// # Add a key
//
//  1. Add its row to input_keymap.go, with its help and its handler. The keys for data directories are in input_keymap_files.go.
//  2. Say in the row when it works: inputTraits in input_key.go. The help and the refusals follow from that.
//  3. Write its handler in input_key_handlers.go. A key that jumps in time, like E, asks the debugger where to go. For an example, see
//     Cursor.ToNotable in internal/debugger/seek_notable.go.
//  4. To offer it in the last row, add it to draw_footer_keys.go. If it can refuse, write an intentFunc in
//     place of the handler: see input_key.go. Then it is dim whenever it would.
//
// Then look for keys with two meanings or none:
//
//	go test ./tui -run Key
//
// # Add a page to view 1
//
// The table of voters is an example: search for pageVoters. If your content belongs to a view that exists, add it to that view's
// pane instead, as tui/internal/pane/logs/winners.go does for view 2.
//
//  1. Write its pane, and create it: newPanes in display.go. If it is a pane.TimelineMover, add it to display.moveToTimeline.
//  2. Add its constant and its row to view.go. The layout, the header and the headline follow from the row's traits.
//  3. Say when it shows: display.fittingPage. A key that opens it calls Model.goTo. Backspace then returns by itself.
//  4. Offer its main key in the last row: display.viewKeys in draw_footer_keys.go.
//  5. Play it in a story, in tui/testdata/stories.
//
// The traits do not cover a page that opens by itself, or that changes what keys and clicks do. Such a page needs code of its own,
// as in view_voters.go and view_outcome.go, and cases in the handlers.
//
// # Add a command to the cockpit
//
//  1. Add its row to command_table.go, with its usage, its help, its traits and the reader of its arguments. Completion follows from that.
//  2. Write its handler in command_handlers.go. If it succeeds, it calls the function then, which runs the rest of the line.
//  3. Add a line to TestEveryCommandPrintsItself in command_table_test.go and to TestEveryCommandInEveryMode in input_keymap_test.go.
//
// Then run these tests, and update the manual:
//
//	go test ./tui -run 'EveryCommand|Docs' -update
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - model: the Bubble Tea model: its options and settings, how it starts, and how it handles a message
//   - input: keys and the mouse: the key map, its handlers, and keys that wait
//   - command: the commands of the prompt: their table, their handlers, and how a line runs
//   - job: commands for the cluster and other work in the background, and what esc stops. Package background has the rules
//   - display: the panes, the focus and the dialogs, for a run, for server logs and for servers' files
//   - layout: which regions fit a terminal's size, and where they are
//   - draw: a frame, with its header, headline, notices, message, status line and row of keys
//   - view: which page a view shows: live view, outcome, voters, figure, source and known bugs
//   - subject: which operation is at the root of the tree
//   - navigation: moving between places and back, the breadcrumbs, and zooming to a time range
//   - playback: running the clock, and its speed
//   - travel: steps and jumps in time, finishing an operation, and going to the last change
//   - search: going from hit to hit
//   - breakpoint: setting breakpoints, and showing why time has stopped
//   - branch: acting in the past, undo and redo, and listing and comparing branches
//   - truncation: injecting a log truncation, and showing its progress
//   - lesson: the pages of lessons and scenarios, and slides
//   - note: the user's notes, and the place that a note or a slide keeps
//   - recording: opening, following and saving a recording, and quitting
//   - longrun: loading a long run in windows, and limiting its memory
package tui
