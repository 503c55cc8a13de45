// Package tui is the cockpit, the interactive screen of raftscope. It routes keys to a debugger.Debugger, and draws
// what that has.
//
//	err := tui.Run(ctx, tui.Source{Config: debugger.Config{Timeline: t, Process: p}}, tui.Options{})
//
// The debugger owns the branches, the moment, the breakpoints and the notes. The cockpit keeps the selection, the layout,
// the dialogs and the pace. All facts about the run come from its replay.Timeline.
//
// The cockpit asks the debugger for the current branch each time, and moves only through Debugger.Travel. Model.updateScene updates the
// scene after each message, and is the one place that notices a switch of branches. A handler only calls it to read the new scene.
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
// The parts are the structs that Model and display hold, like pace and watch. Anybody may read a part's fields, but only its methods
// write them. Name such a method for the change, as in playback.stop. TestCockpitPartsOwnTheirState in internal/lint checks this.
//
// The scene is shared, so any part may set its fields. A pane is drawn again when the scene's [pane.SceneKey] or the pane's own
// version changes. If a pane shows state that is in neither, add that state to the scene.
//
//   - What runs in the background, which keys wait for it, and what esc stops: background.go. Package background has the rules.
//   - Jobs, which run one after the other: jobQueue in queue.go.
//   - The focus, the dialogs and the frame: display in display.go.
//   - The regions that fit a size, from 60 by 16 on: arrange in layout.go. All trees share the frame of layout_tree.go.
//   - The header and the last row: runStatus in status.go. The keys of that row: footer_rows.go.
//   - What view 1 shows: viewPage in viewpage.go. What the user has asked for: viewRequest in wish.go.
//   - Moving to a place, and back: place.go. Package place has the history. The time range: zoom.go.
//     What a command opens: created.go. What f finishes: finish.go.
//   - The place that a note or a slide keeps: keptplace.go. Moving through slides: slides.go.
//   - Running the clock: pace.go. Which speed a run gets: pace_purpose.go.
//   - The outcome on which a recording opens: recap.go.
//   - Going from hit to hit: hits.go. Package search finds them.
//   - Moving through a long run: windowLoader in pager.go.
//
// Tests replace the clock of realtime.go, so read real time and start timers only through it.
//
// # Add a key
//
//  1. Add its row to keymap.go, with its help and its handler. The keys for data directories are in keymap_files.go.
//  2. Say in the row when it works: inputTraits in key.go. The help and the refusals follow from that.
//  3. Write its handler in keyhandlers.go. A key that jumps in time, like E, asks the debugger where to go. For an example, see
//     Cursor.ToNotable in internal/debugger/notable.go.
//  4. To offer it in the last row, add it to footer_rows.go. If it can refuse, write an intentFunc in
//     place of the handler: see intent.go. Then it is dim whenever it would.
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
//  2. Add its constant and its row to viewpage.go. The layout, the header and the headline follow from the row's traits.
//  3. Say when it shows: display.fittingPage. A key that opens it calls Model.goTo. Backspace then returns by itself.
//  4. Offer its main key in the last row: display.viewKeys in footer_last.go.
//  5. Play it in a story, in tui/testdata/stories.
//
// The traits do not cover a page that opens by itself, or that changes what keys and clicks do. Such a page needs code of its own,
// as in voters.go and recap.go, and cases in the handlers.
//
// # Add a command to the cockpit
//
//  1. Add its row to verbs.go, with its usage, its help, its traits and the reader of its arguments. Completion follows from that.
//  2. Write its handler in verbhandlers.go. If it succeeds, it calls the function then, which runs the rest of the line.
//  3. Add a line to TestEveryCommandPrintsItself in verbs_test.go and to TestEveryCommandInEveryMode in maps_test.go.
//
// Then run these tests, and update the manual:
//
//	go test ./tui -run 'EveryCommand|Docs' -update
package tui
