// Package dialog has everything that opens as a band at the bottom of the screen: the prompt,
// menus, help and questions.
//
// A dialog changes nothing itself. It returns an Action, which the cockpit carries out.
// A letter means the same action in every menu.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - dialog: the interface, and the band and the scrolling that dialogs share
//   - prompt: the line where you type commands
//   - search: the line where you type what to search for
//   - menu: a menu of choices, and the check boxes for its nodes
//   - faults: the faults that the menus offer at a moment, and what each would do
//   - list: tables with a cursor, for branches, breakpoints, notes, lessons and other choices
//   - help: the pages that explain keys, commands, terms and signs
//   - text: a long text that you can scroll, filter and copy
//   - quit: the question whether to save before quitting
package dialog
