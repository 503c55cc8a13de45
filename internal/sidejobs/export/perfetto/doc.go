// Package perfetto writes a run as a trace for Perfetto: a stream of protobuf packets with track events.
//
// A node is a process, and a kind is a track. A machine is a slice, and its states are slices below it. Slices on a track must nest,
// so each running machine gets a lane: one of several tracks with the same name, which Perfetto shows as one.
//
// Perfetto draws a flow from the end of one slice to the start of the next, and always from the older to the younger one. But most
// causes outlast their effects. So a link leaves its cause at an instant, which has the name of the link's role:
//
//	apply      [apply ─────────────────────────────────]
//	            └────> ^ becomes
//	                   │
//	entry              └─> [entry ───────────────────]
//	                        └──────> ^ sent by ──> ^ sent by
//
// Each machine has a flow of its own, from its slice through all its instants. So a click on a write shows everything it caused. And
// a cause that has long finished only needs one more instant.
//
// Perfetto binds flows in the order of time, and then of the file. So a [Writer] follows the events, and not the finished machines.
//
// The rules are from https://perfetto.dev/docs/reference/synthetic-track-event and from the trace processor's flow_tracker.cc.
package perfetto
