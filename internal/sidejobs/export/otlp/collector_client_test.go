package otlp

import (
	"bufio"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// reply is what a server does after it has read a request. The connection closes afterwards.
type reply func(net.Conn)

func raw(s string) reply { return func(c net.Conn) { io.WriteString(c, s) } }

// answer is an HTTP response. The headers are lines.
func answer(status int, body string, headers ...string) reply {
	return raw(fmt.Sprintf("HTTP/1.1 %d X\r\nConnection: close\r\nContent-Length: %d\r\n%s\r\n%s", status, len(body), strings.Join(append(headers, ""), "\r\n"), body))
}

func hang(c net.Conn) { io.Copy(io.Discard, c) }

// endless sends a head, and then repeats a text with pauses.
func endless(head, text string, pause time.Duration) reply {
	return func(c net.Conn) {
		for _, err := io.WriteString(c, head); err == nil; _, err = io.WriteString(c, text) {
			time.Sleep(pause)
		}
	}
}

// connect returns a client whose connections end in memory, so that they work in virtual time. The last reply repeats. It also
// returns the number of requests.
func connect(t *testing.T, address string, replies ...reply) (*Client, *atomic.Int64) {
	c, err := NewClient(address, http.Header{"Authorization": {"Bearer s3cret"}})
	if err != nil {
		t.Fatal(err)
	}
	var requests atomic.Int64
	c.transport.DialContext = func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer far.Close()
			r, err := http.ReadRequest(bufio.NewReader(far))
			if err != nil {
				t.Error(err)
				return
			}
			unzipped, _ := gzip.NewReader(r.Body)
			if body, _ := io.ReadAll(unzipped); string(body) != "spans" {
				t.Errorf("the body is %q", body)
			}
			replies[min(int(requests.Add(1)), len(replies))-1](far)
		}()
		return near, nil
	}
	t.Cleanup(func() {
		c.Close()
		time.Sleep(time.Minute) // until an endless reply notices
	})
	return c, &requests
}

var batch = Batch{Body: []byte("spans"), Spans: 10}

func TestSend(t *testing.T) {
	const (
		isProtobuf = "Content-Type: " + protobufType
		okHead     = "HTTP/1.1 200 OK\r\n" + isProtobuf + "\r\n"
		settings   = "\x00\x00\x06\x04\x00\x00\x00\x00\x00\x00\x05\x00\x00\x40\x00" // the first frame of a gRPC server
	)
	ok, busy, long := answer(200, ""), answer(503, ""), strings.Repeat("old ", 1<<18)
	for _, tt := range []struct {
		name        string
		port        string
		replies     []reply
		want        string // the error, or else the receipt
		requests    int
		least, most time.Duration
	}{
		{"ok", "4318", []reply{ok}, "Delivered 10 spans", 1, 0, 0},
		{"partial", "4318", []reply{answer(200, "\x0a\x07\x08\x03\x12\x03old", isProtobuf)}, "Delivered 7 spans, but the collector rejected 3 more (old)", 1, 0, 0},
		{"partial in JSON", "4318", []reply{answer(200, `{"partialSuccess":{"rejectedSpans":"99"}}`, "Content-Type: application/json")},
			"Delivered 0 spans, but the collector rejected 10 more (it gave no reason)", 1, 0, 0},
		{"long partial", "4318", []reply{answer(200, "\x0a\x86\x80\x40\x08\x03\x12\x80\x80\x40"+long, isProtobuf)}, "Delivered 7 spans, but the collector rejected 3 more (old old", 1, 0, 0},
		{"long partial in JSON", "4318", []reply{answer(200, `{"partialSuccess":{"errorMessage":"`+long+`","rejectedSpans":3}}`, "Content-Type: application/json")},
			"Delivered 7 spans, but the collector rejected 3 more (old old", 1, 0, 0},
		{"busy for a while", "4318", []reply{busy, raw(""), hang, ok}, "Delivered 10 spans", 4, 13500 * time.Millisecond, 17 * time.Second},
		{"always busy", "4318", []reply{busy}, "the collector answered 503 Service Unavailable, after 6 attempts", 6, 15 * time.Second, 31 * time.Second},
		{"busy, then silent", "4318", []reply{answer(502, "", "Retry-After: 55"), hang}, "no complete answer within 10s, after 2 attempts", 2, 65 * time.Second, 65 * time.Second},
		{"wait until", "4318", []reply{answer(429, "", "Retry-After: Sat, 01 Jan 2000 00:00:20 GMT"), ok}, "Delivered 10 spans", 2, 20 * time.Second, 20 * time.Second},
		{"wait too long", "4318", []reply{answer(429, "", "Retry-After: 3600")}, "the collector answered 429 Too Many Requests, and asks to wait 1h0m0s", 1, 0, 0},
		{"bad request", "4318", []reply{answer(400, "\x08\x03\x12\x07no\x1b[2J\n", isProtobuf)}, "the collector answered 400 Bad Request (no[2J)", 1, 0, 0},
		{"quotes the token", "4318", []reply{answer(401, "s3\x00cret, hunter2, k3y-k3y", "Content-Type: text/plain")},
			"the collector answered 401 Unauthorized (***, ***, ***). Check the credentials in OTEL_EXPORTER_OTLP_HEADERS", 1, 0, 0},
		{"quotes the path", "4318/t0ken", []reply{answer(404, "Cannot POST /t0ken", "Content-Type: text/plain")}, "(Cannot POST /***)", 1, 0, 0},
		{"quotes the usual path", "4318", []reply{answer(404, "Cannot POST /v1/traces", "Content-Type: text/plain")}, "(Cannot POST /v1/traces)", 1, 0, 0},
		{"redirect", "4318", []reply{answer(307, "", "Location: http://elsewhere.test/")},
			"the collector answered 307 Temporary Redirect. raftscope follows no redirects, so type the final address", 1, 0, 0},
		{"web page", "16686", []reply{answer(200, "<html>", "Content-Type: text/html")}, "the answer is not OTLP, expected a collector, usually on port 4318", 1, 0, 0},
		{"bad protobuf", "4318", []reply{answer(200, "\x0a\x7f", isProtobuf)}, "the answer is not OTLP, expected a collector, usually on port 4318", 1, 0, 0},
		{"hangs", "4318", []reply{hang}, "no complete answer within 10s", 1, timeout, timeout},
		{"closes", "4318", []reply{raw("")}, "the connection broke before the answer was complete", 1, 0, 0},
		{"garbage", "4318", []reply{raw("s3cret\x1b\n")}, "the answer is not HTTP", 1, 0, 0},
		{"gRPC", "4317", []reply{raw(settings)}, "the answer is not HTTP" + grpcHint, 1, 0, 0},
		{"endless body", "4318", []reply{endless(okHead+"\r\n", strings.Repeat("\x10\x01", 5000), 0)}, "the answer has more than 16 MiB, so it is unknown", 1, 0, 0},
		{"endless headers", "4318", []reply{endless(okHead, "A: b\r\n", 0)}, "headers exceeded", 1, 0, 0},
		{"slow body", "4318", []reply{endless(okHead+"\r\n", "x", time.Second)}, "no complete answer within 10s", 1, timeout, timeout},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, requests := connect(t, "http://user:hunter2@collector.test:"+tt.port+"?key=k3y-k3y", tt.replies...)
				start := time.Now()
				err := c.Send(t.Context(), batch)
				got, took := c.Receipt().String(), time.Since(start)
				if err != nil {
					got = err.Error()
				}
				if !strings.Contains(got, tt.want) || int(requests.Load()) != tt.requests || took < tt.least || took > tt.most {
					t.Errorf("got %q after %d requests in %s, want %q after %d in %s to %s", got, int(requests.Load()), took, tt.want, tt.requests, tt.least, tt.most)
				}
			})
		})
	}
}

func TestCancel(t *testing.T) {
	for _, r := range []reply{hang, answer(503, "", "Retry-After: 30")} {
		synctest.Test(t, func(t *testing.T) {
			c, _ := connect(t, "http://collector.test", r)
			ctx, cancel := context.WithCancel(t.Context())
			start := time.Now()
			time.AfterFunc(time.Second, cancel)
			if err := c.Send(ctx, batch); !errors.Is(err, context.Canceled) || time.Since(start) != time.Second {
				t.Errorf("got %v after %s", err, time.Since(start))
			}
		})
	}
}

func TestAddress(t *testing.T) {
	for address, want := range map[string]string{
		"http://a:4318":                        "http://a:4318/v1/traces",
		"HTTPS://a/":                           "https://a/v1/traces",
		"https://user:hunter2@a/otlp?key=1234": "https://a/otlp",
		"grpc://user:hunter2@a":                "",
		"http://user:hunter2@a:port":           "",
		"http://":                              "",
	} {
		c, err := NewClient(address, nil)
		switch {
		case err != nil && (want != "" || strings.Contains(err.Error(), "hunter2")):
			t.Errorf("%s: %v", address, err)
		case err == nil && (c.String()+c.url.Path != want || c.transport.Proxy != nil):
			t.Errorf("%s: got %s, want %s without a proxy", address, c, want)
		}
	}
}

func TestHeadersFrom(t *testing.T) {
	for _, tt := range []struct{ general, traces, want string }{
		{"", "", "map[]"},
		{" a = b+c , authorization=Basic%20x==,", "", "map[A:[b+c] Authorization:[Basic x==]]"},
		{"a=b", "c=d", "map[C:[d]]"},
		{"a=b,s3cret", "", "OTEL_EXPORTER_OTLP_HEADERS: header 2 is invalid"},
		{"Authorization: Basic s3cret==", "", "header 1 is invalid"},
		{"", "a=s3cret%0d%0aHost:x", "OTEL_EXPORTER_OTLP_TRACES_HEADERS: header 1 is invalid"},
		{"a=s3cret%zz", "", "header 1 is invalid"},
	} {
		env := map[string]string{"OTEL_EXPORTER_OTLP_HEADERS": tt.general, "OTEL_EXPORTER_OTLP_TRACES_HEADERS": tt.traces}
		got := fmt.Sprint(HeadersFrom(func(name string) string { return env[name] }))
		if !strings.Contains(got, tt.want) || strings.Contains(got, "s3cret") {
			t.Errorf("%v: got %s, want %s", env, got, tt.want)
		}
	}
}
