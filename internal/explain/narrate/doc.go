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
package narrate
