package cli

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

const otlpInput = "../../testdata/recordings/servers/consul-server-2.rsc"

func TestExportOTLPToAFile(t *testing.T) {
	for name, first := range map[string]byte{"run.JSONL": '{', "run.pb": '\n'} {
		path := filepath.Join(t.TempDir(), name)
		_, _, stderr := call(t.Context(), "", "export", otlpInput, "--to", "otlp", "-o", path)
		if got, err := os.ReadFile(path); err != nil || got[0] != first {
			t.Errorf("%s does not begin with %q: %v\n%s", name, first, err, stderr)
		}
	}
}

func TestExportOTLPToACollector(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "application/json")
		switch r.URL.Path {
		case "/partial":
			io.WriteString(w, `{"partialSuccess":{"rejectedSpans":2,"errorMessage":"too old"}}`)
		case "/warn":
			io.WriteString(w, `{"partialSuccess":{"errorMessage":"over quota"}}`)
		case "/refuse":
			w.WriteHeader(http.StatusBadRequest)
		case "/hang":
			cancel()
			<-r.Context().Done()
		}
	}))
	defer server.Close()
	host := strings.TrimPrefix(server.URL, "http://")
	address := "http://me:hunter2@" + host
	for _, tt := range []struct {
		output, want string
		ok           bool
	}{
		{address, "The spans begin at 2000-01-01 00:00:00 UTC, and back ends hide", true},
		{address + "/warn", "the collector warns: over quota\n", true},
		{address + "/partial", "spans, but the collector rejected 2 more (too old)\n", false},
		{address + "/refuse", "send to " + server.URL + ": the collector answered 400 Bad Request. Delivered 0 spans\n", false},
		{host, "looks like an address without http://", false},
		{"me:hunter2@collector/x", "looks like an address without http://", false},
		{address + "/hang", "stopped sending to " + server.URL + ". Delivered 0 spans\n", false},
	} {
		status, stdout, stderr := call(ctx, "", "export", otlpInput, "--to", "otlp", "-o", tt.output)
		if got := stdout + stderr; (status == 0) != tt.ok || !strings.Contains(got, tt.want) || strings.Contains(got, "hunter2") {
			t.Errorf("%s: got status %d and %q, want %q", tt.output, status, got, tt.want)
		}
	}
}

func TestExportOTLPWarnsOfTheFuture(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	run := runOutline{start: now, last: sm.Time(3 * time.Hour)}
	if got := run.timeRangeHint(now); !strings.Contains(got, "future, until 2026-01-01 03:00:00") {
		t.Errorf("got %q", got)
	}
	if got := run.timeRangeHint(now.Add(3 * time.Hour)); strings.Contains(got, "--end-now") {
		t.Errorf("a run that ends now needs no advice, got %q", got)
	}
}

func TestExportOTLPWithoutADate(t *testing.T) {
	var run runOutline
	run.Begin(export.Run{})
	if got := run.timeRangeHint(time.Now()); !strings.Contains(got, "begin at 1970-01-01") {
		t.Errorf("got %q", got)
	}
}
