// Package otlp writes a run as OpenTelemetry spans, in the encodings of the OpenTelemetry Protocol (OTLP) 1.x.
//
//	raftscope                   OpenTelemetry
//	node                        resource, with the node's name as service.name
//	machine                     span, named after its kind
//	export.Machine.Parent       parent span
//	export.Ref.Root             trace
//	other causes                span links
//	moves                       span events
//	commands, notes, violations spans in one more trace, whose root is called run
//
// If the span of an effect has already been written when it gets another cause, a span named links below that cause has the link.
//
// A [Writer] encodes batches of spans, and passes each one to a function. That can append them to a file, or send them with a
// [Client]. docs/formats/exports.md lists the attributes.
//
// json.go and protobuf.go have the two encodings. collector_*.go have the client, which speaks OTLP/HTTP with protobuf and gzip.
// It only connects to the address that it is given, follows no redirects, and uses no proxy. A request times out after 10 s.
// If the collector is busy or stops responding, the client sends a request up to six times within a minute. It does not retry
// if its very first request gets no response.
package otlp
