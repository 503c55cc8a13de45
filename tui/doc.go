// Package tui is the cockpit, the interactive screen of raftscope. It routes keys to a debugger.Debugger, and draws
// what that has.
//
//	err := tui.Run(ctx, tui.Source{Config: debugger.Config{Timeline: t, Process: p}}, tui.Options{})
//
// The debugger owns the branches, the moment, the breakpoints and the notes. The cockpit keeps the selection, the layout,
// the dialogs and the pace. All facts about the run come from its replay.Timeline.
//
// Events are not sent to the cockpit. While something is running, it takes a new View of
// the Timeline for every frame, at most each 33 ms. Otherwise it sleeps. So a fast cluster
// never floods it, and no event is lost.
//
// Subpackages: grid has the cells of the screen, theme their colors and signs, keys the key
// maps, pane what the regions show, dialog what opens at the bottom, and walk the pages of lessons.
// docs/dev/architecture.md describes the design of the screen, and the parts of Model.
package tui
