// Package scenario runs scenario files. It sends the commands to a session, answers expect and
// print from the session's timeline, and writes a transcript. The same scenario always gives the
// same transcript, byte for byte.
//
// Story does the opposite: it writes a scenario for a run.
//
// It also writes raft's log lines of a run as real servers would have written them: one file per node, formatted by hclog.
//
// So you can try a tool that reads such logs on a run whose truth is known.
//
//	paths, err := logfile.Save(ctx, dir, timeline.View(), logfile.Options{Level: "INFO"})
//
// It also turns a run into one word that fits into a chat message, and back.
//
// The word only has the commands. The receiver runs them again, and a digest says whether that gave
// the same events. A word can come from anybody, so ParseShareLine trusts nothing in it.
package scenario
