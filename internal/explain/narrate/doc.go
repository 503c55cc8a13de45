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
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - step: which events form one step
//   - instant: the sentences that say what happened in a step, and why
//   - headline: where an operation stands, and what must happen next
//   - reason: why a write has failed, is lost, waits or was slow
//   - forecast: what comes next if nobody does anything
//   - line: one event or one change, in one line
//   - label: a few words for an operation, or for what a node is doing
//   - command: a command in plain words
//   - condition: a condition in plain words
//   - violation: broken invariants, and the changed variables or files behind them
//   - election: words for campaigns, votes, step-downs and leadership transfers
//   - disk: words for disk operations, and for those who wait for them
//   - power: words for cached writes and power cuts
//   - snapshot: words for the steps of a snapshot, and for one on its way to a follower
//   - app: words for the answers, errors and panics of the user's code
//   - servers: words for real servers, their joined recordings and their logs
//   - dqlite: words for traces of dqlite
//   - words: the other phrases that all topics share
package narrate
