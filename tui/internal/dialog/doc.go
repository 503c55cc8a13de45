// Package dialog has everything that opens as a band at the bottom of the screen: the prompt,
// menus, help and questions.
//
// A dialog changes nothing itself. It returns an Action, which the cockpit carries out.
//
//   - dialog.go has the interface, and band.go the frame that dialogs share.
//   - prompt*.go draw the prompt, and help*.go the help.
//   - menu*.go draw a menu. faults_*.go fill the one of the key x with the faults that are possible at a moment, and say what each
//     would do. A letter means the same action in every menu.
//   - menu_nodes.go lets the user choose a menu's nodes, and faults_group.go builds a fault for them.
//   - branches.go, breaks.go, notes.go and course.go list the branches, the breakpoints, the notes and the lessons.
package dialog
