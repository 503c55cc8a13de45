// Package narrate has the words for machines and events that screens, pictures and transcripts share.
//
// It answers three main questions:
//
//   - What happened in a step, and why? [TellInstant] says so.
//   - Where does a machine stand? [HeadlineOf] gives the most important thing, such as what a write waits for. [Explain] adds why,
//     and what must happen next.
//   - What comes next if nobody does anything? [Forecast] says so.
//
// For less room, [LabelOf] names a machine in two or three words, and [ActivityOf] says what a node is doing. [Line] and [Brief]
// tell a single event. [TellCommand] words a command.
//
//	from, to := narrate.StepBounds(t, i)
//	fmt.Println(narrate.TellInstant(t, from, to))
//
// Causes come from package facts. If the events do not show why something happened, the texts only say what happened. Recordings may
// be damaged or come from another version, so unknown kinds, states and attributes are no errors.
package narrate
