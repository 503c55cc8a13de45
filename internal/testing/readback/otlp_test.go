package readback

import (
	"bytes"
	"compress/gzip"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"

	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// These tests read with pdata, the library that the OpenTelemetry Collector's receivers use.

func TestOTLP(t *testing.T) {
	eachExport(t, "otlp", "run.pb", func(t *testing.T, path string, want *replay.Timeline) {
		name := recording(t.Name()[strings.LastIndex(t.Name(), "/")+1:])
		protobuf, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		spans := decodeSpans(t, &ptrace.ProtoUnmarshaler{}, protobuf)
		compareSpans(t, spans, want, startOf(t, name))
		checkWrites(t, spans)

		lines := slices.Collect(bytes.Lines([]byte(raftscope(t, "export", name, "--to", "otlp", "-o", "-"))))
		sameSpans(t, "JSON", decodeSpans(t, &ptrace.JSONUnmarshaler{DisallowUnknownFields: true}, lines...), spans)
		sameSpans(t, "HTTP", decodeSpans(t, &ptrace.ProtoUnmarshaler{}, sentBodies(t, name)...), spans)
	})
}

// otlpSpan is a span with its service.
type otlpSpan struct {
	ptrace.Span
	service  string
	protobuf string // the span alone, with its resource and scope
}

func attributeOf(m pcommon.Map, key string) string {
	if v, ok := m.Get(key); ok {
		return v.AsString()
	}
	return ""
}

func decodeSpans(t *testing.T, format ptrace.Unmarshaler, messages ...[]byte) map[pcommon.SpanID]otlpSpan {
	spans := map[pcommon.SpanID]otlpSpan{}
	for _, message := range messages {
		traces, err := format.UnmarshalTraces(message)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range traces.ResourceSpans().All() {
			for _, s := range r.ScopeSpans().At(0).Spans().All() {
				alone := ptrace.NewTraces()
				resource := alone.ResourceSpans().AppendEmpty()
				r.Resource().CopyTo(resource.Resource())
				scope := resource.ScopeSpans().AppendEmpty()
				r.ScopeSpans().At(0).Scope().CopyTo(scope.Scope())
				s.CopyTo(scope.Spans().AppendEmpty())
				encoded, err := (&ptrace.ProtoMarshaler{}).MarshalTraces(alone)
				if _, twice := spans[s.SpanID()]; twice || err != nil {
					t.Fatalf("span %s came twice, or is invalid: %v", s.SpanID(), err)
				}
				spans[s.SpanID()] = otlpSpan{s, attributeOf(r.Resource().Attributes(), "service.name"), string(encoded)}
			}
		}
	}
	return spans
}

func sameSpans(t *testing.T, what string, got, want map[pcommon.SpanID]otlpSpan) {
	if len(got) != len(want) {
		t.Errorf("%s has %d spans, the protobuf file has %d", what, len(got), len(want))
	}
	for id, s := range want {
		if got[id].protobuf != s.protobuf {
			t.Fatalf("%s has %q, the protobuf file has %q", what, got[id].protobuf, s.protobuf)
		}
	}
}

// sentBodies exports a recording to a server, if possible with HTTPS, and returns the bodies of the requests.
func sentBodies(t *testing.T, path string) (bodies [][]byte) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		got := fmt.Sprint(r.Proto, " ", r.Method, r.URL, r.Header["Content-Type"], r.Header["Content-Encoding"], r.Header["Authorization"])
		if want := "HTTP/1.1 POST/v1/traces [application/x-protobuf] [gzip] [Bearer x]"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		var body []byte
		unzipped, err := gzip.NewReader(r.Body)
		if err == nil {
			body, err = io.ReadAll(unzipped)
		}
		if err != nil {
			t.Error(err)
		}
		bodies = append(bodies, body)
	}))
	defer server.Close()
	if runtime.GOOS == "linux" { // other systems ignore SSL_CERT_FILE
		server.EnableHTTP2 = true
		server.StartTLS()
		trusted := filepath.Join(t.TempDir(), "ca.pem")
		if err := os.WriteFile(trusted, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
			t.Fatal(err)
		}
		t.Setenv("SSL_CERT_FILE", trusted)
	} else {
		server.Start()
	}
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "authorization=Bearer%20x")
	raftscope(t, "export", path, "--to", "otlp", "-o", server.URL)
	server.Close() // waits for the handler
	return bodies
}

// startOf returns the date of time 0, in nanoseconds since 1970.
func startOf(t *testing.T, path string) sm.Time {
	file, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	return sm.Time(file.Header().Start.UnixNano())
}

func compareSpans(t *testing.T, spans map[pcommon.SpanID]otlpSpan, timeline *replay.Timeline, start sm.Time) {
	byName, commands := map[string]otlpSpan{}, 0
	for _, s := range spans {
		if name := attributeOf(s.Attributes(), "raftscope.machine"); name != "" {
			byName[name] = s
		} else if s.Name() == "command" {
			commands++
		}
	}
	for i := range timeline.View().Events() {
		switch e := timeline.Event(i); e.Type {
		case sm.Command:
			commands--
		case sm.Born:
			m := timeline.View().Machine(e.Machine)
			s, ok := byName[m.Name()]
			if !ok {
				t.Fatalf("%s has no span", m.Name())
			}
			delete(byName, m.Name())
			compareSpan(t, s, timeline.View(), m, start)
			compareCauses(t, s, m, spans)
			if e.Node != "" && s.service != e.Node {
				t.Fatalf("%s is on %s, its span on %s", m.Name(), e.Node, s.service)
			}
		}
	}
	if len(byName) > 0 || commands != 0 {
		t.Errorf("%d spans have no machine, and %d have no command", len(byName), commands)
	}
}

func compareSpan(t *testing.T, s otlpSpan, end replay.View, m replay.MachineView, start sm.Time) {
	motion, took := end.Motion(m)
	if outcome := attributeOf(s.Attributes(), "raftscope.outcome"); (outcome == "running") != (motion == replay.Running) ||
		(outcome == "interrupted") != (motion == replay.Ended) {
		t.Fatalf("%s has the motion %d, but the outcome %q", m.Name(), motion, outcome)
	}
	got := fmt.Sprintln(s.Name(), int64(s.StartTimestamp()), int64(s.EndTimestamp()), attributeOf(s.Attributes(), "raft.prev_index"))
	index := ""
	if v, ok := m.Attr(catalog.AttrPrevIndex); ok {
		index = v.String()
	}
	if want := fmt.Sprintln(m.Kind().Name(), start+m.Born(), start+m.Born()+took, index); got != want {
		t.Fatalf("%s: got %s, want %s", m.Name(), got, want)
	}
	state, _ := m.Kind().State(attributeOf(s.Attributes(), "raftscope.state"))
	if failed := s.Status().Code() == ptrace.StatusCodeError; failed != m.Kind().Is(state, sm.Failure) {
		t.Fatalf("%s is %s, but has the status %s", m.Name(), m.StateName(), s.Status().Code())
	}
	moves := m.Moves()
	for i, e := range s.Events().All() {
		if e.Name() != m.Kind().StateName(moves[i].State) || sm.Time(e.Timestamp()) != start+moves[i].At {
			t.Fatalf("%s: move %d is %+v, got %s at %d", m.Name(), i, moves[i], e.Name(), e.Timestamp())
		}
	}
	if last := s.Events().At(s.Events().Len() - 1); last.Name() != m.Kind().StateName(state) {
		t.Fatalf("%s: the last event is %s", m.Name(), last.Name())
	}
}

// compareCauses checks that each cause is the parent or a link.
func compareCauses(t *testing.T, s otlpSpan, m replay.MachineView, spans map[pcommon.SpanID]otlpSpan) {
	var got, want []string
	add := func(trace pcommon.TraceID, id pcommon.SpanID, attributes pcommon.Map) {
		cause, ok := spans[id]
		if !ok || cause.TraceID() != trace {
			t.Fatalf("%s refers to a span that is not there", m.Name())
		}
		if role := attributeOf(attributes, "raftscope.role"); role != "" {
			got = append(got, attributeOf(cause.Attributes(), "raftscope.machine")+" "+role)
		} else if subject := attributeOf(cause.Attributes(), "raftscope.subject"); subject != attributeOf(attributes, "raftscope.subject") {
			t.Fatalf("the parent of %s is neither a cause nor the same entry, but %s", m.Name(), subject)
		}
	}
	if !s.ParentSpanID().IsEmpty() {
		add(s.TraceID(), s.ParentSpanID(), s.Attributes())
	}
	for _, l := range s.Links().All() {
		add(l.TraceID(), l.SpanID(), l.Attributes())
	}
	for _, l := range m.Causes() {
		want = append(want, l.Machine.Name()+" "+l.Role)
	}
	if !slices.Equal(got, want) {
		t.Fatalf("%s: got the causes %q, want %q", m.Name(), got, want)
	}
}

// checkWrites checks that the trace of each successful write reaches a second node, and that clients call servers.
func checkWrites(t *testing.T, spans map[pcommon.SpanID]otlpSpan) {
	services, writes := map[pcommon.TraceID]map[string]bool{}, 0
	for _, s := range spans {
		if services[s.TraceID()] == nil {
			services[s.TraceID()] = map[string]bool{}
		}
		services[s.TraceID()][s.service] = true
		if parent, has := spans[s.ParentSpanID()]; has && s.Name() == "append-follower" && (s.Kind() != ptrace.SpanKindServer || parent.Kind() != ptrace.SpanKindClient) {
			t.Fatalf("a %s calls a %s", parent.Kind(), s.Kind())
		}
	}
	for _, s := range spans {
		if s.Name() == "exec" && attributeOf(s.Attributes(), "raftscope.state") == catalog.Done {
			if writes++; len(services[s.TraceID()]) < 2 {
				t.Fatalf("the trace of %s only has %s", attributeOf(s.Attributes(), "raftscope.machine"), s.service)
			}
		}
	}
	if writes == 0 {
		t.Error("no write succeeded")
	}
}
