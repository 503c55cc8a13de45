package dqlite_test

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/tools/txtar"

	"raftscope/internal/testing/golden"
	"raftscope/replay"
	"raftscope/replay/dqlite"
	"raftscope/sm"
)

// TestQuirks reads the traces in testdata. Each file says what its trace shows, and has the trace, the events that it becomes,
// the kinds that are inferred, and the counts.
func TestQuirks(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no traces:", err)
	}
	for _, path := range files {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			file, err := txtar.ParseFile(path)
			if err != nil {
				t.Fatal(err)
			}
			var kept []txtar.File
			var traces []string
			for _, f := range file.Files {
				if strings.HasPrefix(f.Name, "trace") {
					kept = append(kept, f)
					traces = append(traces, long(string(f.Data)))
				}
			}
			timeline, r := read(t, traces...)
			add := func(name, text string) {
				if text != "" {
					kept = append(kept, txtar.File{Name: name, Data: []byte(text)})
				}
			}
			add("events", events(timeline))
			add("inferred", inferred(r.Kinds()))
			add("counts", counts(r.Counts()))
			golden.Same(t, path, string(txtar.Format(&txtar.Archive{Comment: file.Comment, Files: kept})))
		})
	}
}

// short matches a line of a trace in testdata: the thread, the time in microseconds and the message.
var short = regexp.MustCompile(`(?m)^(\d+) +(\d+) (.*)$`)

// start is shortly before midnight.
var start = time.Date(2026, 11, 22, 23, 59, 59, 900_000_000, time.UTC)

// long returns a trace as dqlite prints it. Lines that are not short stay as they are.
func long(trace string) string {
	trace = strings.NewReplacer(`\r`, "\r", `\0`, "\x00", `\e`, "\x1b", `\x`, "\xff").Replace(trace)
	trace = short.ReplaceAllStringFunc(trace, func(line string) string {
		var thread, at int64
		fmt.Sscan(line, &thread, &at)
		message := short.FindStringSubmatch(line)[3]
		function, where := "raft_apply", "src/raft/client.c:24"
		switch {
		case strings.Contains(message, " opid: "):
			function, where = "sm_relate", "src/lib/sm.c:31"
		case strings.Contains(message, "-attr pid: "):
			function, where = "sm_attr", "src/lib/sm.c:42"
		case strings.Contains(message, " sm_id: "):
			function, where = "sm_obs", "src/lib/sm.c:25"
		}
		when := start.Add(time.Duration(at) * time.Microsecond).Format("2006-01-02T15:04:05.000000000")
		return fmt.Sprintf("LIBDQLITE[000099] %s %06d %-7s %-20s %s  %s", when, thread, "DEBUG", function, where, message)
	})
	return strings.TrimSuffix(trace, "(no line end)\n")
}

// read reads traces into a timeline, which must accept every event.
func read(t testing.TB, traces ...string) (*replay.Timeline, *dqlite.Reader) {
	t.Helper()
	return readWith(t, dqlite.NewReader, traces)
}

func readers(traces []string) (all []io.Reader) {
	for _, trace := range traces {
		all = append(all, strings.NewReader(trace))
	}
	return all
}

func readWith(t testing.TB, newReader func(...io.Reader) *dqlite.Reader, traces []string) (*replay.Timeline, *dqlite.Reader) {
	t.Helper()
	reader := func() *dqlite.Reader { return newReader(readers(traces)...) }
	first := reader()
	each(t, first, func([]sm.Event) {})
	timeline := replay.NewTimeline()
	if err := timeline.AddKinds(first.Kinds()); err != nil {
		t.Fatal(err)
	}
	second := reader()
	each(t, second, func(events []sm.Event) {
		if err := timeline.Append(events); err != nil {
			t.Fatal(err)
		}
	})
	if d := timeline.Damage(); d.Events > 0 {
		t.Errorf("%d events contradict earlier ones: %q", d.Events, d.Reasons)
	}
	return timeline, second
}

func each(t testing.TB, r *dqlite.Reader, do func([]sm.Event)) {
	t.Helper()
	for {
		events, err := r.Next()
		if err == io.EOF || err == dqlite.ErrNoMachines {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		do(events)
	}
}

func events(t *replay.Timeline) string {
	var b strings.Builder
	for i := range t.Events() {
		fmt.Fprintf(&b, "%7d %s\n", t.Event(i).At/1000, t.Describe(i, false))
	}
	return b.String()
}

// inferred describes the kinds and states that are not in package catalog.
func inferred(kinds []sm.KindSpec) string {
	var b strings.Builder
	for _, k := range kinds {
		for _, s := range k.States {
			if strings.HasPrefix(s.Doc, "Inferred") {
				fmt.Fprintf(&b, "%s %s [%s] > %s\n", k.Name, s.Name, s.Flags, strings.Join(s.Next, ", "))
			}
		}
	}
	return b.String()
}

// counts returns the counts that are not 0.
func counts(c dqlite.Counts) string {
	text, _ := json.MarshalIndent(c, "", "")
	var b strings.Builder
	for line := range strings.SplitSeq(string(text), "\n") {
		if name, n, ok := strings.Cut(strings.Trim(line, ","), ": "); ok && n != "0" {
			fmt.Fprintf(&b, "%s %s\n", strings.Trim(name, `"`), n)
		}
	}
	return b.String()
}
