package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestRecoverGivesTheBetterCommand(t *testing.T) {
	if race.Enabled {
		t.Skip("the files follow from the seed, and under the race detector runs are not equal")
	}
	t.Chdir(t.TempDir())
	if status, _, errs := call(t.Context(), "", "run", "--files", "my files", "outage"); status != statusOK {
		t.Fatal(errs)
	}

	// gamma starts again at another address.
	log, err := os.OpenFile("my files/gamma.log", os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	const restart = `2000-01-01T00:01:00.000Z [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:alpha Address:alpha} {Suffrage:Voter ID:beta Address:beta} {Suffrage:Voter ID:gamma Address:gamma}]"
2000-01-01T00:01:00.000Z [INFO]  raft: entering follower state: follower="Node at gamma:9 [Follower]" leader-address= leader-id=
`
	if _, err := log.WriteString(restart); err != nil {
		t.Fatal(err)
	}

	status, out, errs := call(t.Context(), "", "recover", "my files", "--peers", "--keep", "alpha", "beta", "gamma")
	var peers []struct{ ID, Address string }
	if err := json.Unmarshal([]byte(out), &peers); err != nil || status != statusOK || len(peers) != 3 || peers[2].Address != "gamma:9" {
		t.Errorf("got status %d and %s, expected three servers with gamma at gamma:9", status, out)
	}
	if !strings.HasPrefix(errs, "raftscope: gamma calls itself gamma:9, and the configuration has gamma.") {
		t.Errorf("the warnings do not begin with the move: %s", errs)
	}
	for _, want := range []string{"silently keep other data", "raftscope recover 'my files' --keep gamma --peers\n"} {
		if !strings.Contains(errs, want) {
			t.Errorf("the warnings lack %q: %s", want, errs)
		}
	}
}

func TestRecoverHidesNothing(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("the files follow from the seed, and under the race detector runs are not equal")
	}
	t.Chdir(t.TempDir())
	if status, _, errs := call(t.Context(), "", "run", "--files", "all", "outage"); status != statusOK {
		t.Fatal(errs)
	}
	const alpha = `{"id": "alpha", "address": "alpha"}`
	for path, text := range map[string]string{
		"good/peers.json":    "[" + alpha + "]",
		"id/peers.json":      `[{"id": "Alpha", "address": "alpha"}]`,
		"addr/peers.json":    `[{"id": "alpha", "addr": "alpha"}]`,
		"comma/peers.json":   "[\n" + alpha + ",\n]",
		"quotes/peers.json":  "[\n{“id”: 1}]",
		"space/peers.json":   `[{"id": "alpha", "address": "alpha\u00a0"}]`,
		"bom/peers.json":     "\ufeff[" + alpha + "]",
		"utf16/peers.json":   inUTF16("[" + alpha + "]"),
		"wide/peers.json":    "[\x00]\x00",
		"empty/peers.json":   "",
		"cut/new-peers.json": "[" + alpha,
		"list/peers.json":    `["10.0.0.1:8300"]`,
		"old/peers.json":     `["alpha"]`,
		"twice/peers.json":   "[" + alpha + "][]",
		"gamma/peers.json":   `[{"id": "gamma", "address": "gamma"}]`,
		"done/peers.info":    "[" + alpha + "]",
		"zip/beta.zip":       "PK\x03\x04",
		"odd/beta.enc":       "\x01\x02\x03",
		"cut.db/raft.db":     "\x01\x02\x03",
		"dot/.beta/raft.db":  "",
		"notes/notes.txt":    "nothing of raft",
		"all/picture.png":    "\x89PNG",
		"all/beta/db.sqlite": "SQLite format 3\x00",
		"lone/db.sqlite":     "SQLite format 3\x00",
	} {
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ args, begins string }{
		{"all", "You need no recovery"},
		{"all good/peers.json", "If you keep alpha, you lose"},
		{"all id", "raftscope: In id/peers.json, the ID Alpha is not that of any server"},
		{"all addr", "raftscope: In addr/peers.json, server number 1 lacks its id or its address. Raft refuses that."},
		{"all comma", "raftscope: comma/peers.json is unreadable: line 2 has a comma before the closing ]."},
		{"all quotes", `raftscope: quotes/peers.json is unreadable: line 2 is not JSON at '\u201c', a smart quote.`},
		{"all space", `raftscope: In space/peers.json, the address of alpha is "alpha\u00a0", with a space`},
		{"all bom", "! In bom/peers.json, there is a byte order mark (BOM). Raft refuses that"},
		{"all utf16", "! In utf16/peers.json, there is a byte order mark (BOM)."},
		{"all wide", "raftscope: wide/peers.json is unreadable: line 1: byte 0x00 is not UTF-8 text."},
		{"all empty", "raftscope: empty/peers.json is unreadable: it is empty."},
		{"all cut", "raftscope: cut/new-peers.json is unreadable: it ends before its closing bracket."},
		{"all list", "raftscope: In list/peers.json, the servers are only addresses. Raft needs protocol 2"},
		{"all good gamma", "raftscope: gamma/peers.json differs from good/peers.json."},
		{"all/alpha gamma", "raftscope: gamma/peers.json lists gamma, whose files are not here."},
		{"all old", "! In old/peers.json, the servers are only addresses."},
		{"all twice", "! In twice/peers.json, there is more after the list."},
		{"all id --keep gamma", "! In id/peers.json, the ID Alpha"},
		{"all comma --keep gamma", "! comma/peers.json is unreadable"},
		{"all good --keep gamma", "! good/peers.json lists alpha, but this prediction is for gamma."},
		{"all done", "! done/peers.info is the peers.json of an earlier recovery."},
		{"all/alpha zip", "! zip/beta.zip is an archive that cannot be unpacked (it is cut off or damaged)."},
		{"all cut.db", "! cut.db/raft.db is a binary file"},
		{"all dot", "! dot/.beta is a hidden directory"},
		{"all notes", "! notes/notes.txt is text without lines of raft."},
		{"all notes/notes.txt", "! notes/notes.txt is text without lines of raft."},
		{"all --as beta=all/picture.png", "! all/picture.png is a picture."},
	} {
		args := append([]string{"recover"}, strings.Fields(c.args)...)
		status, out, errs := call(t.Context(), "", args...)
		got := strings.Join(strings.Fields(filepath.ToSlash(out+errs)), " ")
		refused, doubts := strings.HasPrefix(c.begins, "raftscope:"), strings.HasPrefix(c.begins, "!")
		if !strings.HasPrefix(got, c.begins) || (status == statusInput) != refused || doubts && strings.Contains(got, "log keeps") {
			t.Errorf("%s: got status %d and %s, expected %s", c.args, status, got, c.begins)
		}
		var result struct{ Doubts []string }
		status, out, _ = call(t.Context(), "", append(args, "--json")...)
		if err := json.Unmarshal([]byte(out), &result); (err != nil) != refused || (status == statusInput) != refused || (len(result.Doubts) > 0) != doubts {
			t.Errorf("%s --json: got status %d and %s", c.args, status, out)
		}
	}

	// These are found, not named.
	var result struct{ Unread []struct{ Path string } }
	_, out, errs := call(t.Context(), "", "recover", ".", "--keep", "gamma", "--json")
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err, errs)
	}
	var unread []string
	for _, u := range result.Unread {
		if !strings.HasSuffix(u.Path, "peers.json") {
			unread = append(unread, filepath.ToSlash(u.Path))
		}
	}
	if got, want := strings.Join(unread, " "), "lone/db.sqlite odd/beta.enc zip/beta.zip dot/.beta cut.db/raft.db"; got != want {
		t.Errorf("unread: got %s, expected %s", got, want)
	}
}

func TestRecoverFindsCleanSnapshot(t *testing.T) {
	db, err := os.ReadFile("../../testdata/stores/gamma.db")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	saveAs(t, "all/gamma/raft.db", string(db))
	if out := succeeds(t, "recover", "all"); strings.Contains(out, "clean_snapshot") {
		t.Errorf("got the step without the file:\n%s", out)
	}

	saveAs(t, "all/gamma/clean_snapshot", `{"size": 4096}`)
	packFolder(t, "all.tar", "all")
	for _, paths := range []string{"all", "all.tar", "all/gamma/raft.db", "all/gamma/raft.db all/gamma/clean_snapshot"} {
		for flag, want := range map[string]string{
			"--text":  "If you keep gamma, and first delete the file clean_snapshot on gamma, you can lose",
			"--peers": "raftscope: Then delete the file clean_snapshot on gamma,",
			"--json":  `"delete_first": [{"server": "gamma", "file": "clean_snapshot"}]`,
		} {
			status, out, errs := command(t, strings.Fields("recover "+flag+" "+paths+" --keep gamma")...)
			unspaced := strings.NewReplacer(" ", "", "\n", "").Replace
			if status != statusOK || !strings.Contains(unspaced(out+errs), unspaced(want)) {
				t.Errorf("%s %s: status %d, want %q in\n%s%s", paths, flag, status, want, out, errs)
			}
		}
	}
}

func TestRecoverReadsDeathFromServerLog(t *testing.T) {
	db, err := os.ReadFile("../../testdata/stores/gamma.db")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	saveAs(t, "all/gamma/raft.db", string(db))
	saveAs(t, "all/gamma.log", `2040-01-01T00:00:00.000Z [ERROR] agent: Error starting agent: error="Failed to start Raft: invalid database"`+"\n")

	for flag, want := range map[string]string{
		"--text":  "! gamma died of its files",
		"--peers": "No server here is safe to keep.",
		"--json":  `"died_of_files"`,
	} {
		status, out, errs := command(t, "recover", flag, "all", "--keep", "gamma")
		if status != statusOK || !strings.Contains(out+errs, want) {
			t.Errorf("%s: status %d, want %q in\n%s%s", flag, status, want, out, errs)
		}
	}
}
