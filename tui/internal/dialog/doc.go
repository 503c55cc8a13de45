// Package dialog has everything that opens as a band at the bottom of the screen: the prompt,
// menus, help and questions.
//
// A dialog changes nothing itself. It returns an Action, which the cockpit carries out.
// A letter means the same action in every menu.
package dialog
