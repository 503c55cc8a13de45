package readback

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/replay"
	"raftscope/sm"
)

// This reads the lines as JavaScript would: into plain maps, with floats for numbers.
func TestNDJSON(t *testing.T) {
	eachExport(t, "ndjson", "run.ndjson", func(t *testing.T, path string, want *replay.Timeline) {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var events []map[string]any
		others := map[any]int{}
		for text := range bytes.Lines(data) {
			var line map[string]any
			if err := json.Unmarshal(text, &line); err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			if line["at"] == nil {
				others[line["type"]]++
			} else {
				events = append(events, line)
			}
		}
		v := want.View()
		if len(events) != v.Events() || others["header"] != 1 || others["kind"] != len(want.Kinds()) || others["end"] != 1 {
			t.Fatalf("got %d events and %v, expected %d events and %d kinds", len(events), others, v.Events(), len(want.Kinds()))
		}
		for i, got := range events {
			e := want.Event(i)
			if got["seq"] != float64(e.Seq) || got["at"] != float64(e.At) || got["type"] != e.Type.Word() ||
				e.Machine != 0 && got["machine"] != v.Machine(e.Machine).Name() ||
				e.Type == sm.Linked && (got["cause"] != v.Machine(e.Other).Name() || got["role"] != e.Key) {
				t.Fatalf("got %v, expected %+v", got, e)
			}
		}
	})
}

// Commands say the same about a run after a round trip. Only the size of its file may differ.
func TestNDJSONRoundTrip(t *testing.T) {
	size := regexp.MustCompile(`\d+ bytes in \d+ frames`)
	for name, commands := range map[string][]string{"truncation": {"info", "check", "tree", "share"}, "servers": {"info", "check", "tree"}} {
		dir := t.TempDir()
		lines, again := filepath.Join(dir, "run.ndjson"), filepath.Join(dir, name+".rsc")
		raftscope(t, "export", recording(name), "--to", "ndjson", "-o", lines)
		raftscope(t, "import", "ndjson", lines, "-o", again)
		for _, command := range commands {
			says := func(path string) string {
				return size.ReplaceAllString(strings.ReplaceAll(raftscope(t, command, path), path, ""), "")
			}
			if got, want := says(again), says(recording(name)); got != want {
				t.Errorf("%s of %s says\n%s\nexpected\n%s", command, name, got, want)
			}
		}
		if first, _ := os.ReadFile(lines); raftscope(t, "export", again, "--to", "ndjson", "-o", "-") != string(first) {
			t.Errorf("the second export of %s differs", name)
		}
	}
}
