// Package scenario turns scenario files into runs, and runs back into text that repeats them.
//
// [Run] sends the commands to a session, answers expect and print from the session's timeline, and writes a transcript. The same
// scenario always gives the same transcript, byte for byte.
//
// A share token is a run as one word that fits into a chat message. It has commands instead of events. The receiver runs them
// again, and compares a digest. A token can come from anybody, so [ParseShareLine] trusts nothing in it.
//
// A run can also write raft's log lines and data directories as real servers would. So you can try a tool that reads such files
// on a run whose truth is known.
package scenario
