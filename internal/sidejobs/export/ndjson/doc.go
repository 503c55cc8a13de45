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
package ndjson
