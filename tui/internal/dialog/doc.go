// Package dialog has everything that opens as a band at the bottom of the screen: the prompt,
// menus, help and questions.
//
// A dialog changes nothing itself. It returns an Action, which the cockpit carries out.
//
// It also lists the lessons of a course, with the learner's progress.
//
// It also says which faults are possible at a moment, and what each would do. It fills
// the menu that opens with x. It draws nothing.
//
// A letter always means the same action, in every menu.
package dialog
