// Package ndjson writes a run as one JSON object per line, and reads it back without loss.
//
// A file has a header, the kinds, the events and an end:
//
//	{"type":"header","format":1,"seed":2,"start":"2026-01-02T15:04:05Z","payload":"whole"}
//	{"type":"kind","name":"job","doc":"A job.","states":[{"name":"done","doc":"It is done.","flags":["initial","final"]}]}
//	{"event":0,"seq":1,"at":0,"type":"born","node":"n1","life":1,"machine":"job#1","kind":"job","to":"done"}
//	{"type":"end","complete":true,"digest":"5c54d96ae8e97bfb"}
//
// An event is a replay.EventJSON, byte for byte, unless it has something that EventJSON cannot say. docs/formats/exports.md lists the fields.
//
// These rare cases keep an export lossless:
//
//   - The line of a note can have the fields key and value. That value is a number.
//   - If an operation's first event is missing, its kind is unknown. It and its states then have numbers for names, like #12.
//   - An unknown type of event gets a name like type-12.
//   - kind is that of the event's operation. If an event other than born stores a kind too, that is in own_kind.
//   - If an event has both a string and a number, the string is in value and the number is in code.
package ndjson
