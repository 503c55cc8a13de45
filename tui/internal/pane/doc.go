// Package pane defines what the regions of the screen have in common. Each region and each view is
// a package below it.
//
// A pane shows a part of a [Scene] in its own rectangle. It only keeps its cursor and how far
// it is scrolled. A key or a click gives an [Action], which the cockpit carries out. A pane only
// looks at what is visible, so it is fast in long runs too.
//
// A long run replaces the timeline of the scene. So a pane that keeps machines or views must be a [TimelineMover]. If it needs more than
// is loaded, it is a [Scanner].
//
// [Peek] is slow, so the cockpit calls it in the background. Its [SourceAnswer] never changes, and drawing it needs no I/O.
//
// # Add a view
//
//  1. Write a package below this one. Its type embeds [Base] and implements [View].
//  2. Number it in tui/view.go, and create it: newPanes in tui/display.go.
//  3. Name it: Views in tui/internal/prompt/read_settings.go.
//  4. Add its number as a key, in tui/input_keymap.go.
//
// A [View] can also be a page of view 1, like the tree, the voters and the live view. Then it needs no number, only a row in
// tui/view.go. tui/doc.go has the steps.
//
// # Design of the screen
//
//   - There is one subject, which the headline, the tree and the explanation are all about. It is the newest write, or what the
//     last command causes. It stays until the user opens something else. No fault takes the screen from a write whose fate is open.
//   - There is one cursor, and every key acts on its row. A step in time never moves it to another thing.
//   - Pictures are above, words below, and keys in the last row. Hairlines separate the regions, and nothing has a box.
//   - While the user steps, the frame holds still. The rows that a step changes have the color of "now".
//   - Each fact has one owner: the board has the copies, the verdict the risk, the tree the causes, and "now" the step.
//   - The sign ● marks the same moment in the timeline, in the tree and in the words.
//   - What does not matter now is hidden, like idle nodes and heartbeats without an effect.
//   - Nothing is shown without evidence. An entry in a server's files only looks committed if the files prove it.
//
// Package theme has the conventions for colors and signs. These are the ones for text:
//
//   - A headline states a result: "set x 1 is waiting for n2's disk", not "exec#32 executing".
//   - Call a write by its command. Names like append#94 are for typing, so they go into the explanation.
//   - Say what is happening now with -ing: "writing 4 to disk".
//   - Wrap headlines, the present, pages, errors, questions and commands. You may cut contents and labels with "…", if the
//     explanation has the full text.
//   - Put columns next to each other, each with one unit. Durations have three digits: 8.26, 12.4, 510.
//   - Text from a recording can contain anything. Pass it through grid.Clean.
//
// docs/dev/testing.md says how to check a screen.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - pane: the interfaces of panes, and the cursor of a list
//   - action: what a pane or a dialog asks the cockpit to do
//   - scene: what a frame shows, the facts about its subject, and short names for nodes
//   - entries: reading and drawing the log entries that are on the screen
//   - vote: the signs for voters' answers
//   - timeline: the bar in the second row of the screen, and its marks
//   - scan: adding up or filtering a run or a time range in steps, so that the screen never waits
//   - source: the stacks and variables that the source view shows, which are collected in the background
//   - terminal: starting Bubble Tea, suspending it, and lending the terminal to another program
package pane
