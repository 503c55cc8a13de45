// Package strip removes users' keys and values from a run. Recording with --payload and export --payload both use it.
//
// It works from lists of what may stay: the texts of raft and raftscope, names, addresses and numbers with a known meaning. Every
// other text is cut to its length, like "[16 bytes]". So a new attribute or error is cut until somebody lists it.
//
// A hash of a value lets a reader test guesses. A [Stripper] therefore replaces each one with an HMAC under a random key that it
// never reveals. The rules only ask whether two hashes are equal, so they find the same violations as before.
package strip
