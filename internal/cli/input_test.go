package cli

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"raftscope/internal/base/datadir"
	"raftscope/internal/cli/input"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

const (
	quorumLog = `s1  | 2026-03-01T10:00:00.000Z [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:s1 Address:192.0.2.1:8300} {Suffrage:Voter ID:s2 Address:192.0.2.2:8300} {Suffrage:Voter ID:s3 Address:192.0.2.3:8300}]"
s2  | 2026-03-01T10:00:00.000Z [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:s1 Address:192.0.2.1:8300} {Suffrage:Voter ID:s2 Address:192.0.2.2:8300} {Suffrage:Voter ID:s3 Address:192.0.2.3:8300}]"
s3  | 2026-03-01T10:00:00.000Z [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:s1 Address:192.0.2.1:8300} {Suffrage:Voter ID:s2 Address:192.0.2.2:8300} {Suffrage:Voter ID:s3 Address:192.0.2.3:8300}]"
s1  | 2026-03-01T10:00:00.100Z [INFO]  raft: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader-address= leader-id=
s2  | 2026-03-01T10:00:00.100Z [INFO]  raft: entering follower state: follower="Node at 192.0.2.2:8300 [Follower]" leader-address= leader-id=
s3  | 2026-03-01T10:00:00.100Z [INFO]  raft: entering follower state: follower="Node at 192.0.2.3:8300 [Follower]" leader-address= leader-id=
s1  | 2026-03-01T10:00:01.500Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
s1  | 2026-03-01T10:00:01.501Z [INFO]  raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=2
s1  | 2026-03-01T10:00:01.520Z [INFO]  raft: election won: term=2 tally=2
s1  | 2026-03-01T10:00:01.521Z [INFO]  raft: entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"
s1  | 2026-03-01T10:00:30.000Z [WARN]  raft: failed to contact: server-id=s2 time=500.4ms
s1  | 2026-03-01T10:00:30.010Z [WARN]  raft: failed to contact: server-id=s3 time=503.1ms
s1  | 2026-03-01T10:00:30.011Z [WARN]  raft: failed to contact quorum of nodes, stepping down
s1  | 2026-03-01T10:00:30.012Z [INFO]  raft: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader-address= leader-id=
s2  | 2026-03-01T10:00:31.200Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=192.0.2.1:8300 last-leader-id=s1
s2  | 2026-03-01T10:00:31.201Z [INFO]  raft: entering candidate state: node="Node at 192.0.2.2:8300 [Candidate]" term=3
s2  | 2026-03-01T10:00:31.220Z [INFO]  raft: election won: term=3 tally=2
s2  | 2026-03-01T10:00:31.221Z [INFO]  raft: entering leader state: leader="Node at 192.0.2.2:8300 [Leader]"
`
	lostQuorum = "s1 lost its quorum and stepped down: s2 and s3 had not answered for 500 ms."
)

// readRecording reads a run as a command does.
func readRecording(ctx context.Context, paths []string, f readFlags, warn io.Writer) (*loadedRun, error) {
	return streams{err: warn, files: &input.Resolver{Err: warn}}.openRun(ctx, paths, f, runRequirements{})
}

func inUTF16(text string) string {
	saved, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	return saved
}

func saveAs(t *testing.T, path, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func noCopiesIn(t *testing.T, dir string) {
	t.Helper()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("got the temporary files %v, %v", left, err)
	}
}

// answers checks that a command prints want. It must fail exactly if that is an error message.
func answers(t *testing.T, in, line, want string) (all string) {
	t.Helper()
	status, out, errs := call(t.Context(), in, strings.Fields(line)...)
	all = strings.Join(strings.Fields(filepath.ToSlash(out+errs)), " ")
	if !strings.Contains(all, want) || status == statusFailed || (status == statusInput) != strings.HasPrefix(want, "raftscope:") {
		t.Errorf("%s: got status %d and %s, expected %s", line, status, all, want)
	}
	return all
}

func TestTypedFiles(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	saveAs(t, "U\u0308\u3000b.txt", "# Odd name?\nstep\n")
	const begin = "cluster nodes=3 seed=7\nrun until leader\n"
	const notes = "Node  ID  Address  State  Voter\ns1    s1  192.0.2.1:8300  leader  true\n"
	const trace = "LIBDQLITE[000100] 2026-03-01T10:00:00.000000000 000101 DEBUG   sm_obs  src/lib/sm.c:25  exec pid: 100 sm_id: 1 START | \n"
	const legacy = "raftscope: a.txt:1:5: byte 0xf6 is not UTF-8 text. Save the file as UTF-8"
	for _, c := range []struct{ command, text, want string }{
		{"run", begin + "write leader set x wait\n", "raftscope: a.txt:3:20: the value is missing"},
		{"run", begin + "write leader set 名前\u3000太郎 wait\nread leader get 名前 wait\n", "get 名前: told ok, 太郎"},
		{"run", begin + "write leader set x \"wait\"\nadvance 1s\nread leader get x wait\n", "get x: told ok, wait"},
		{"run", begin + "write leader set city “Paris” wait\n", "raftscope: a.txt:3:23: got the smart quotes"},
		{"run", "cluster disk=10 ms\n", `raftscope: a.txt:1:14: got "10 ms": write 10ms,`},
		{"run", "cluster net=1ms-3ms\n", `raftscope: a.txt:1:13: got "1ms-3ms": write 1ms..3ms,`},
		{"run", begin + "expect commit n2 ≥ 2\n", `raftscope: a.txt:3:18: got "≥": write >=`},
		{"run", inUTF16(begin), "run until leader"},
		{"run", "# St\xf6rung\n" + begin, legacy},
		{"learn", "# St\xf6rung\none-write\n", legacy},
		{"learn", "# U\u0308bung 6\none-write\n", "Übung 6"},
		{"learn", "# Week 6\r\none-write\r\n", "Week 6"},
		{"learn", "# Week 6\rone-write\r", "raftscope: a.txt is unreadable at line 1: found a CR"},
		{"learn", inUTF16("one-write\u00a0My title\r\n"), "My title"},
		{"learn", "U\u0308\u3000b\n", "Odd name"},
		{"learn --handout", inUTF16("#\u00a0U\u0308bung\r\nrun\u00a0until leader\r\n"), "Übung"},
		{"import dqlite -o a.rsc", trace, "Imported 1 operation"},
		{"events", inUTF16("  " + strings.ReplaceAll(trace, " ", "\u00a0")), "START"},
		{"open --text", notes, "raftscope: a.txt is text without lines of raft"},
		{"open", notes, "raftscope: a.txt is text without lines of raft"},
		{"open", begin + "stpe\n", `raftscope: a.txt:3:1: unknown word "stpe"`},
	} {
		saveAs(t, "a.txt", c.text)
		answers(t, "", c.command+" a.txt", c.want)
	}
}

// packFolder writes an archive of a folder, in the format that its name says.
func packFolder(t *testing.T, path, folder string) string {
	t.Helper()
	var b bytes.Buffer
	var err error
	switch filepath.Ext(path) {
	case ".zip":
		w := zip.NewWriter(&b)
		err = errors.Join(w.AddFS(os.DirFS(folder)), w.Close())
	case ".tar":
		w := tar.NewWriter(&b)
		err = errors.Join(w.AddFS(os.DirFS(folder)), w.Close())
	default:
		z := gzip.NewWriter(&b)
		w := tar.NewWriter(z)
		err = errors.Join(w.AddFS(os.DirFS(folder)), w.Close(), z.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	saveAs(t, path, b.String())
	return b.String()
}

func TestArchivesAndStandardInput(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	temporary := t.TempDir()
	t.Setenv(datadir.Env, temporary)
	answers(t, "", "run --files incident outage", "digest")
	for to, from := range map[string]string{"packed/alpha": "alpha", "b/beta": "beta", "both/x": "beta"} {
		if err := os.CopyFS(to, os.DirFS("incident/"+from)); err != nil {
			t.Fatal(err)
		}
	}
	saveAs(t, "cut/beta.tgz", packFolder(t, "packed/beta.tgz", "b")[:900])
	packFolder(t, "packed/gamma.tar.gz", "incident/gamma")
	packFolder(t, "both/x.zip", "both/x")
	packFolder(t, "nested.zip", "packed")
	whole := packFolder(t, "all.tar", "incident")
	saveAs(t, "short.tar", whole[:len(whole)-1024])
	const peers = `[{"id": "alpha", "address": "alpha", "non_voter": false}]`
	saveAs(t, "bom/peers.json", "\ufeff"+peers)
	packFolder(t, "bom.zip", "bom")
	for _, pair := range [][2]string{{"4/d.zip", "b"}, {"3/c.zip", "4"}, {"2/b.zip", "3"}, {"a.zip", "2"}} {
		packFolder(t, pair[0], pair[1])
	}

	const loses = "If you keep alpha, you lose 8 commands"
	for _, c := range []struct{ in, line, want string }{
		{"", "recover --text packed --keep alpha", loses},
		{"", "recover packed/alpha packed/beta.tgz packed/gamma.tar.gz --keep alpha", "Entries 23–31 of beta and gamma"},
		{"", "recover nested.zip --keep alpha", loses},
		{"", "recover packed/alpha cut --keep alpha", "! cut/beta.tgz is an archive that cannot be unpacked (it is cut off or damaged)."},
		{"", "recover all.tar bom.zip", "In bom.zip/peers.json, there is a byte order mark (BOM)"},
		{"", "open --json nested.zip", `"nested.zip/beta.tgz/beta/raft.db"`},
		{"", "open --json all.tar", `"all.tar/alpha.log"`},
		{"", "open all.tar", "alpha lost its quorum"},
		{"", "open all.tar --entries 33", "33 term 3 not committed gamma"},
		{"", "open packed --json --as second=packed/beta.tgz/beta", `"name": "second"`},
		{"", "open packed --as b=packed/beta.tgz/none", "raftscope: packed/beta.tgz/none: no such file"},
		{"", "open both", "both/x.zip/raft.db: the same as both/x/raft.db"},
		{"", "open a.zip", "raftscope: a.zip/b.zip/c.zip/d.zip is a zip archive (unpack it first)"},
		{"", "run all.tar", "raftscope: all.tar is an archive with the data of servers, expected a scenario"},
		{"", "recover short.tar --keep alpha", "! short.tar is cut off: it lacks its end, so something may be missing. Copy it again before you recover."},
		{"", "recover short.tar", "raftscope cannot rule out a loss"},
		{"", "recover short.tar/alpha --peers", "raftscope: no peers.json was printed. The files are incomplete"},
		{"", "recover short.tar/alpha --peers --keep alpha", "short.tar is cut off"},
		{"", "open bom.zip all.tar/alpha.log", "alpha lost its quorum"},
		{"", "recover bom.zip", "raftscope: bom.zip/peers.json is a peers.json with 1 server, which can only be checked against their data directories (raft refuses its byte order mark"},
		{whole, "recover --keep alpha -", loses},
		{peers, "recover incident -", loses},
		{inUTF16(peers), "recover incident -", "In stdin, there is a byte order mark (BOM). Raft refuses that"},
		{strings.Replace(peers, "alpha", "alpha\u200b", 1), "recover incident -", "raftscope: In stdin, the ID"},
		{quorumLog, "open --text -", lostQuorum},
		{quorumLog, "open - -", lostQuorum},
	} {
		if got := answers(t, c.in, c.line, c.want); strings.Contains(got, filepath.ToSlash(temporary)) {
			t.Errorf("%s names a temporary file: %s", c.line, got)
		}
		noCopiesIn(t, temporary)
	}
	rehearsePacked(t, "nested.zip")
}

// rehearsePacked checks that a cluster starts from the files in an archive.
func rehearsePacked(t *testing.T, path string) {
	var copies archive.Copies
	defer copies.Close()
	in, err := incident.OpenPacked(t.Context(), &copies, []string{path}, nil, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	cluster, first, err := scenario.FromFiles(in.Cluster, nil)
	if err != nil {
		t.Fatal(err)
	}
	text := cluster.String() + "\n"
	for _, c := range first {
		text += grammar.Typed(c) + "\n"
	}
	file, err := grammar.ParseFile("rehearsal", strings.NewReader(text+"expect last gamma = 33\n"))
	if err != nil {
		t.Fatal(err)
	}
	if v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{}); err != nil || v.Failed > 0 {
		t.Errorf("%d expectations failed: %v", v.Failed, err)
	}
}
