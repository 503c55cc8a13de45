package otlp

import (
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
)

const (
	protobufType = "application/x-protobuf"
	jsonType     = "application/json"

	// Limits of an answer, in bytes. A collector can give a reason for each span that it rejects, and quote the span.
	headersMax = 64 << 10
	bodyMax    = 16 << 20
)

// partialSuccess is OTLP's message ExportTracePartialSuccess. It is zero for a full success.
type partialSuccess struct {
	rejected int64
	message  string
}

// read reads the answer to a batch.
func (c *Client) read(response *http.Response) (partialSuccess, *sendError) {
	mediaType, _, _ := mime.ParseMediaType(response.Header.Get("Content-Type"))
	body, err := io.ReadAll(io.LimitReader(response.Body, bodyMax+1))
	switch {
	case strings.HasPrefix(mediaType, "application/grpc"):
		return partialSuccess{}, &sendError{what: "the answer is not OTLP/HTTP" + grpcHint}
	case response.StatusCode/100 != 2:
		return partialSuccess{}, c.statusError(response, reasonIn(mediaType, body))
	case err != nil:
		return partialSuccess{}, c.transportError(err)
	case len(body) > bodyMax:
		return partialSuccess{}, &sendError{what: fmt.Sprintf("the answer has more than %d MiB, so it is unknown which spans of the last batch arrived", bodyMax>>20)}
	}
	// Jaeger's UI, like many web servers, answers any request with 200 OK and a page.
	got, ok := parseSuccess(mediaType, body)
	if !ok {
		return partialSuccess{}, &sendError{what: "the answer is not OTLP, expected a collector, usually on port 4318"}
	}
	got.message = c.secrets.quote(got.message)
	return got, nil
}

// parseSuccess reads an ExportTraceServiceResponse. It should be protobuf like the request, but it also accepts JSON.
func parseSuccess(mediaType string, body []byte) (got partialSuccess, ok bool) {
	switch {
	case len(body) == 0:
		return got, true
	case mediaType == protobufType:
		_, partial, outer := field(body, 1)
		rejected, _, inner := field(partial, 1)
		_, message, _ := field(partial, 2)
		return partialSuccess{int64(rejected), string(message)}, outer && inner
	case mediaType == jsonType:
		var answer struct {
			PartialSuccess struct {
				RejectedSpans json.Number
				ErrorMessage  string
			}
		}
		err := json.Unmarshal(body, &answer)
		got.rejected, _ = answer.PartialSuccess.RejectedSpans.Int64() // zero if it is missing
		got.message = answer.PartialSuccess.ErrorMessage
		return got, err == nil
	}
	return got, false
}

// reasonIn returns what the body of an error says, or nothing. OTLP wants a google.rpc.Status there, but gateways send what they like.
func reasonIn(mediaType string, body []byte) string {
	switch mediaType {
	case protobufType:
		_, message, _ := field(body, 2)
		return string(message)
	case jsonType, "text/plain":
		return string(body)
	}
	return ""
}

// field returns the value of a field in a protobuf message, as a number or as bytes. ok is false if the message is malformed.
func field(message []byte, want protowire.Number) (number uint64, bytes []byte, ok bool) {
	for len(message) > 0 {
		got, kind, size := protowire.ConsumeField(message)
		if size < 0 {
			return 0, nil, false
		}
		_, _, tagSize := protowire.ConsumeTag(message)
		switch {
		case got == want && kind == protowire.VarintType:
			number, _ = protowire.ConsumeVarint(message[tagSize:])
		case got == want && kind == protowire.BytesType:
			bytes, _ = protowire.ConsumeBytes(message[tagSize:])
		}
		message = message[size:]
	}
	return number, bytes, true
}
