package otlp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// sendError says why an attempt failed.
type sendError struct {
	what       string
	temporary  bool          // another attempt may succeed
	retryAfter time.Duration // how long the collector asks to wait
}

func (f *sendError) Error() string { return f.what }

const (
	grpcPort = "4317"
	grpcHint = ". This looks like OTLP/gRPC, expected OTLP/HTTP, usually on port 4318"
)

// transportError explains why a request got no complete answer. It is only worth a retry if the address has answered before. Otherwise the
// address is probably wrong, and nobody wants to wait a minute to hear that.
func (c *Client) transportError(err error) *sendError {
	f := &sendError{temporary: c.answered}
	op, _ := errors.AsType[*net.OpError](err)
	connected := op == nil || op.Op != "dial"
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		f.what = fmt.Sprintf("no complete answer within %s", timeout)
	case !connected:
		f.what = "cannot connect: " + c.secrets.quote(strings.TrimPrefix(op.Err.Error(), "connect: "))
	case strings.Contains(err.Error(), "malformed HTTP"): // net/http has no type for it, and quotes all the bytes
		f.what = "the answer is not HTTP"
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || op != nil && (op.Op == "read" || op.Op == "write"):
		f.what = "the connection broke before the answer was complete"
	default:
		f.what = c.secrets.quote(err.Error())
	}
	if connected && !c.answered && c.url.Port() == grpcPort {
		f.what += grpcHint
	}
	return f
}

// statusError explains an answer that is no success. reason is what its body says.
func (c *Client) statusError(response *http.Response, reason string) *sendError {
	code := response.StatusCode
	f := &sendError{what: strings.TrimSpace(fmt.Sprintf("the collector answered %d %s", code, http.StatusText(code)))}
	if reason = c.secrets.quote(reason); reason != "" {
		f.what += " (" + reason + ")"
	}
	switch code {
	case http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		f.temporary, f.retryAfter = true, retryAfter(response.Header.Get("Retry-After"))
	case http.StatusUnauthorized, http.StatusForbidden:
		f.what += ". Check the credentials in OTEL_EXPORTER_OTLP_HEADERS"
	case http.StatusNotFound:
		f.what += ". The path is usually " + usualPath
	}
	if code/100 == 3 {
		f.what += ". raftscope follows no redirects, so type the final address"
	}
	return f
}

// retryAfter reads the header Retry-After, which has seconds or a date. It returns zero if it has neither.
func retryAfter(value string) time.Duration {
	if seconds, err := strconv.ParseUint(value, 10, 64); err == nil {
		return time.Duration(min(seconds, math.MaxInt32)) * time.Second
	}
	if at, err := http.ParseTime(value); err == nil {
		return time.Until(at)
	}
	return 0
}
