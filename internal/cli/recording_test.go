package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
)

const keptRecording = "../../testdata/recordings/v1.rsc"

// command runs a command line and returns its status, output and errors.
func command(t *testing.T, args ...string) (status int, out, errs string) {
	t.Helper()
	var o, e bytes.Buffer
	status = executeBare(context.Background(), args, streams{in: strings.NewReader(""), out: &o, err: &e})
	return status, o.String(), e.String()
}

// Every command prints something useful about the golden recording.
func TestRecordingCommands(t *testing.T) {
	for _, c := range []struct{ args, want string }{
		{"info", "complete    yes"},
		{"tree", "exec#"},
		{"tree ROOT append-follower@n3 --moves", "truncate#"},
		{"tree ROOT n3:2/4 --up", "exec#"},
		{"tree --json", `"`},
		{"events", "node#1 born follower"},
		{"events --notable", "n3 has truncated entries 4–6"},
		{"events --explain", "n3's entry 4 is of term 2, n1's of term 3: it begins to truncate its entries 4–6"},
		{"events --explain", "> cut n3 | n1 n2"},
		{"events --filter kind:truncate", "deleting > DONE"},
		{"events --at 10", "n1"},
		{"logs", "index"},
		{"logs --at 1.5s", "index"},
		{"nodes --at 100", "follower"},
		{"nodes --json", `"role": "leader"`},
		{"nodes --json", `"member": "voter"`},
		{"logs --json", `"log": [`},
		{"logs --json", `"leader_knows": {`},
		{"slow", "6 writes: 3 ok"},
		{"slow --at 1s", "There were no writes.\n"},
		{"slow --at 1.485s", "1 write: 1 pending. There is no response to set x 0.\n"},
		{"slow --top 1 --json", `"slowest": [`},
	} {
		args := []string{}
		for i, word := range strings.Fields(c.args) {
			if word == "ROOT" {
				continue
			}
			args = append(args, word)
			if i == 0 {
				args = append(args, keptRecording)
			}
		}
		status, out, errs := command(t, args...)
		if status != 0 || errs != "" || !strings.Contains(out, c.want) {
			t.Errorf("%s: status %d, errors %q, output without %q:\n%.300s", c.args, status, errs, c.want, out)
		}
	}
}

func TestInfoJSON(t *testing.T) {
	status, out, _ := command(t, "info", "--json", keptRecording)
	var got map[string]any
	if err := json.Unmarshal([]byte(out), &got); err != nil || status != 0 {
		t.Fatal(status, err)
	}
	for _, field := range []string{"format", "events", "machines", "links", "attributes", "violations", "nodes", "seed", "digest", "complete", "damage", "versions"} {
		if _, ok := got[field]; !ok {
			t.Errorf("no field %q", field)
		}
	}
	if got["complete"] != true || got["format"] != 1.0 {
		t.Errorf("complete is %v, format %v", got["complete"], got["format"])
	}
}

// Errors take one line and have status 2. Nothing goes to standard output.
func TestBadRecordings(t *testing.T) {
	tier.Slow(t)
	kept, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	file := func(name string, data []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	future := bytes.Clone(kept)
	future[8]++ // the version comes after the magic
	for _, c := range []struct{ path, want string }{
		{file("empty", nil), "not a"},
		{file("foreign", []byte("#!/bin/sh\necho hello, this is no recording\n")), "not a"},
		{file("header only in part", kept[:12]), "not a"},
		{file("future", future), ""},
		{filepath.Join(dir, "nothing"), "no such file"},
		{"truncation", "type: raftscope run --record truncation.rsc truncation"}, {"../../testdata/scenarios/election.txt", "type: raftscope run --record election.rsc ../../testdata/scenarios/election.txt"},
		{dir, ""},
	} {
		for _, name := range []string{"info", "tree", "draw", "events", "logs", "nodes", "history", "share", "slow", "check"} {
			status, out, errs := command(t, name, c.path)
			if status != 2 || out != "" || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, c.want) {
				t.Errorf("%s %s: status %d, output %q, errors %q", name, filepath.Base(c.path), status, out, errs)
			}
		}
	}
	for _, args := range [][]string{
		{"tree", keptRecording, "exec#999999"}, {"tree", keptRecording, "nothing#1"}, {"tree", keptRecording, "exec"},
		{"tree", keptRecording, "--at", "soon"}, {"logs", keptRecording, "--at", "-1s"}, {"nodes", keptRecording, "--at", "99999999"}, {"events", keptRecording, "--filter", "kind:nothing"},
		{"run", "--record", file("there", nil), "../../testdata/scenarios/election.txt"},
		{"run", "--record", filepath.Join(dir, "no", "folder.rsc"), "../../testdata/scenarios/election.txt"},
		{"run", "--force", "--record", file("own", []byte("forge n1 from=db")), file("own", []byte("forge n1 from=db"))},
		{"run", "--force", "--record", file("db", nil), file("own", []byte("forge n1 from=db"))},
	} {
		if status, out, errs := command(t, args...); status != 2 || out != "" || strings.Count(errs, "\n") != 1 {
			t.Errorf("%v: status %d, output %.100q, errors %q", args, status, out, errs)
		}
	}
}

// If a recording was cut short, commands show the intact part and say what is lost.
func TestCutRecording(t *testing.T) {
	kept, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "cut.rsc")
	if err := os.WriteFile(path, kept[:len(kept)*2/3], 0o600); err != nil {
		t.Fatal(err)
	}
	status, out, errs := command(t, "events", path)
	if status != 0 || !strings.Contains(errs, "ends too early, at byte") || strings.Count(out, "\n") < 10 {
		t.Errorf("status %d, %d lines, errors %q", status, strings.Count(out, "\n"), errs)
	}
	if status, out, _ := command(t, "info", path); status != 0 || !strings.Contains(out, "complete    no") {
		t.Errorf("status %d, %q", status, out)
	}
	// After a cut between two frames, nothing is damaged, but the end is missing.
	between := bytes.LastIndex(kept[:len(kept)*2/3], []byte(wire.FrameMagic))
	if err := os.WriteFile(path, kept[:between], 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"events", "tree", "draw", "logs", "nodes", "history", "slow"} {
		want := statusOK
		if name == "history" { // it is not decided
			want = statusInput
		}
		if status, _, errs := command(t, name, path); status != want || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, "was not closed") {
			t.Errorf("%s: status %d, errors %q", name, status, errs)
		}
	}
}

// If the kinds in a recording are damaged, those of this version are used, and every
// command reports the damage.
func TestLostKinds(t *testing.T) {
	kept, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	kept[400] ^= 4 // in the kinds frame, which follows the header
	path := filepath.Join(t.TempDir(), "kinds.rsc")
	if err := os.WriteFile(path, kept, 0o600); err != nil {
		t.Fatal(err)
	}
	if status, out, _ := command(t, "info", path); status != 0 || !strings.Contains(out, "damage      recording damaged at byte") {
		t.Errorf("info: status %d, %q", status, out)
	}
	status, out, errs := command(t, "logs", path)
	if status != 0 || !strings.Contains(errs, "kinds are missing") || !strings.Contains(out, "[1]") {
		t.Errorf("logs: status %d, errors %q, output\n%s", status, errs, out)
	}
}
