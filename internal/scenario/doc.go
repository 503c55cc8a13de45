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
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - run: running one scenario, and its print commands
//   - transcript: what a run prints about stops, violations, fault rules and clients
//   - verdict: whether a run has passed
//   - trial: running a scenario many times, unchanged or with other schedules, seeds or options
//   - bugs: looking for the known bugs
//   - coverage: the states and moves that runs have reached
//   - story: writing a scenario for a run, or adding a run to a scenario
//   - share: share tokens
//   - logfile: log files and data directories as real servers would have them
//   - incident: a scenario that starts from the files of real servers
//   - shipped: the scenarios and lessons inside the program
//   - topics: the groups in which the shipped scenarios are listed
package scenario
