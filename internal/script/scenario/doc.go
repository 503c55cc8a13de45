// Package scenario runs scenario files. It sends the commands to a session, answers expect and
// print from the session's timeline, and writes a transcript. The same scenario always gives the
// same transcript, byte for byte.
//
// Story does the opposite: it writes a scenario for a run.
package scenario
