// Package faults says which faults are possible at a moment, and what each would do. It fills
// the menu that opens with x. It draws nothing.
//
// A letter always means the same action, in every menu.
package faults
