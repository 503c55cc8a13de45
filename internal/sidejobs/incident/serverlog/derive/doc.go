// Package derive turns what server logs say into a run, which the cockpit and all commands for recordings can show.
//
//	story, err := serverlog.Read(ctx, inputs, serverlog.Options{})
//	t, err := derive.Timeline(story)
//
// The run has kinds of its own (sm/catalog/source_logs.go), because logs show less than probes do. Nothing is made up: there are no
// messages, entries or commit indexes, and each change has the line that shows it.
//
//   - Each line is an instant. Lines with the same time are a nanosecond apart, so that you can step through them.
//   - A server's role is unknown before its first line, after its last one, and in its gaps.
//   - A leader's role is also unknown once another server leads, unless its own log continues right away. Its step-down may be
//     missing, and the run must not show two leaders because of that.
//
// The run is self-contained: a recording of it has the findings, the clocks and the dates too.
package derive
