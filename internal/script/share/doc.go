// Package share turns a run into one word that fits into a chat message, and back.
//
// The word only has the commands. The receiver runs them again, and a digest says whether that gave
// the same events. A word can come from anybody, so Parse trusts nothing in it.
package share
