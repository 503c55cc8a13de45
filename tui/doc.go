// Package tui is the cockpit, the interactive screen of raftscope. It shows a
// replay.Timeline, live or recorded. A live run also has a Controller, which runs commands
// in the cluster.
//
//	err := tui.Run(ctx, tui.Source{Timeline: t, Controller: c}, tui.Options{})
//
// The cockpit keeps the cursor in time, the selection, the layout and the dialogs. All
// facts about the run come from the Timeline. It does not import the engine.
//
// Events are not sent to the cockpit. While something is running, it takes a new View of
// the Timeline for every frame, at most each 33 ms. Otherwise it sleeps. So a fast cluster
// never floods it, and no event is lost.
//
// Subpackages: grid has the cells of the screen, theme their colors and signs, keys the key
// maps, pane what the regions show, dialog what opens at the bottom, and walk the pages of lessons.
// docs/screens.md describes the design of the screen, and the parts of Model.
package tui
