// Package narrate puts into words what happens in a run. All texts about machines and events come
// from here, so that screens, pictures and transcripts use the same ones.
//
//   - Instant says what happened at an instant, and why.
//   - Coming says what comes next.
//   - LabelOf says what a machine does, in two or three words.
//   - HeadlineOf says the most important thing about a machine at a moment, such as what a write is
//     waiting for. Explain adds why, and what must happen next. Awaited returns the operations.
//   - Doing says what a node is doing.
//
// For example:
//
//	from, to := narrate.Bounds(t, i)
//	fmt.Println(narrate.Instant(t, from, to))
//	v := t.View()
//	fmt.Println(narrate.HeadlineOf(v, v.LastExec().Machine).Text)
//
// If the events do not show why something happened, the texts only say what happened. Recordings may
// be damaged or come from another version, so unknown kinds, states and attributes are no errors.
package narrate
