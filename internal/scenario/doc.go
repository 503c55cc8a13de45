// Package scenario turns scenario files into runs, and runs back into text that repeats them.
//
// [Run] sends the commands to a session, answers expect and print from the session's timeline, and writes a transcript. The same
// scenario always gives the same transcript, byte for byte.
//
// # Files
//
//   - run.go runs one scenario, and verdict.go says whether it passed.
//   - verify.go, schedules.go and measure.go run it many times: unchanged, with other schedules, and with other seeds.
//   - story.go and draft.go write a scenario for a run.
//   - share_*.go turn a run into one word that fits into a chat message, and back. The word has commands instead of events. The
//     receiver runs them again, and compares a digest. A word can come from anybody, so [ParseShareLine] trusts nothing in it.
//   - logfile*.go write raft's log lines as real servers would, and collect.go adds the data directories. So you can try a tool
//     that reads such files on a run whose truth is known.
package scenario
