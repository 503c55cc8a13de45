package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/tier"
)

// writeDifferingFiles writes the files of a cluster into "inc". n1 lacks a committed write, and only n3 has the last one.
func writeDifferingFiles(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	saveAs(t, "a.txt", `cluster leader=n3
run until leader ; write n3 set x 1 wait ; advance 1s
snapshot n1 wait ; snapshot n2 wait ; snapshot n3 wait
crash n1 ; write n3 set x 2 wait
crash n2 ; write n3 set x 3 ; advance 50ms
`)
	succeeds(t, "run", "--files", "inc", "a.txt")
}

func TestRecoverLeavesOutLargeDamagedSnapshot(t *testing.T) {
	writeDifferingFiles(t)
	const size = 520 << 20
	dirs, _ := filepath.Glob("inc/n3/snapshots/*")
	meta, err := os.ReadFile(filepath.Join(dirs[0], "meta.json"))
	if err != nil {
		t.Fatal(err)
	}
	saveAs(t, filepath.Join(dirs[0], "meta.json"), regexp.MustCompile(`"Size":\d+`).ReplaceAllString(string(meta), fmt.Sprint(`"Size":`, size)))
	if err := os.Truncate(filepath.Join(dirs[0], "state.bin"), size); err != nil {
		t.Fatal(err)
	}

	var got struct {
		Better  [][]string
		Servers []struct{ Name, Snapshot string }
	}
	if err := json.Unmarshal([]byte(succeeds(t, "recover", "inc", "--keep", "n1", "--json")), &got); err != nil {
		t.Fatal(err)
	}
	if want := "{[[n2]] [{n1 verified} {n2 verified} {n3 failed}]}"; fmt.Sprint(got) != want {
		t.Errorf("got %v, expected %s", got, want)
	}
}

func TestRecoverPrintsNoUnsafePeers(t *testing.T) {
	writeDifferingFiles(t)
	packFolder(t, "inc.tar", "inc")
	for _, path := range []string{"inc", "inc.tar"} {
		status, out, errs := command(t, "recover", path, "--peers")
		if status != statusInput || out != "" || !strings.HasSuffix(errs, "type: raftscope recover "+path+" --keep n3 --peers\n") {
			t.Errorf("%s: got status %d, %q and %s", path, status, out, errs)
		}
	}
	if out := succeeds(t, "recover", "inc", "--json"); !strings.Contains(out, `"withheld"`) {
		t.Errorf("the JSON does not say that the file is withheld: %s", out)
	}

	saveAs(t, "peers.json", `[{"id": "n1", "address": "n1"}, {"id": "n2", "address": "n2"}, {"id": "n3", "address": "n3"}]`)
	for named, want := range map[string]int{"--keep n3": 1, "--keep n1 n2 n3": 3, "peers.json": 3} {
		status, out, errs := command(t, strings.Fields("recover --peers inc "+named)...)
		if status != statusOK || strings.Count(out, `"id"`) != want {
			t.Errorf("%s: got status %d, %s and %s, expected %d servers", named, status, out, errs, want)
		}
	}
}

func TestRecoverNoticesOldCopies(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	const begin = "cluster leader=n1\nrun until leader ; write n1 set x 1 wait ; advance 1s\n"
	saveAs(t, "early.txt", begin)
	succeeds(t, "run", "--files", "early", "early.txt")

	for name, rest := range map[string]string{
		"term":     "transfer n2 ; advance 1s",
		"snapshot": "write n1 set x 2 wait ; advance 1s ; snapshot n2 wait",
	} {
		saveAs(t, name+".txt", begin+rest+"\n")
		succeeds(t, "run", "--files", name, name+".txt")
		for data, want := range map[string]bool{"early": true, name: false} {
			out := succeeds(t, "recover", data+"/n1", data+"/n2", data+"/n3", name+"/n2.log")
			if strings.HasPrefix(out, "! The files of n2 are older than its server log.") != want {
				t.Errorf("the log of %s with the files of %s: expected them to be outdated: %t:\n%s", name, data, want, out)
			}
		}
	}
}

func TestRehearsalSaysWhatItDoesNotCheck(t *testing.T) {
	for length, want := range map[int]string{engine.ForgeTrackedMax: "", engine.ForgeTrackedMax + 1: "Only the last 1,000 entries of each log are shown and checked."} {
		server := &evidence.Server{Store: &evidence.Store{Entries: make([]evidence.Entry, length)}}
		if got := uncheckedText(&evidence.Cluster{Servers: evidence.ServerGroup{server}}); got != want {
			t.Errorf("%d entries: got %q, expected %q", length, got, want)
		}
	}
}
