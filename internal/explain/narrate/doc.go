// Package narrate has the words for machines and events that screens, pictures and transcripts share.
//
//   - LabelOf says what a machine does, in two or three words.
//   - Doing says what a node is doing.
//   - Line and Brief say what a single event means.
//
// Each package below it answers one question with these words: instants says what happened, headlines
// says where a machine stands, and forecast says what comes next. They take causes from package facts.
//
// If the events do not show why something happened, the texts only say what happened. Recordings may
// be damaged or come from another version, so unknown kinds, states and attributes are no errors.
//
// It also says what will happen next if nobody does anything.
//
// It also says where a machine stands at a moment. Of returns the most important thing, such as
// what a write is waiting for. Explain adds why, and what must happen next. Awaited returns the operations.
//
// It also says what happened at an instant, and why:
//
//	from, to := narrate.Bounds(t, i)
//	fmt.Println(instants.Tell(t, from, to))
package narrate
