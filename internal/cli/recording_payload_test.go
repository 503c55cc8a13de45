package cli

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"raftscope/engine/record"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// markedScenario has marked keys and values wherever the language takes text. Package strip tests each verb.
var markedScenario = `run until leader
break text:hunter2 ; delete all
write leader set password hunter2
run until attr exec@last label = "set password hunter2"
write leader set password 482913 wait
run until attr exec@last result = 482913
write leader cas password hunter2 hunter2 wait
write leader append password ` + strings.Repeat("hunter2", 10) + ` wait
read leader get password wait
snapshot leader wait
note this stays
`

var markedValues = []string{"password", "hunter2", "482913"}

// unpacked returns the bytes of a file, or of all in a directory, and what each zstd frame in them holds.
func unpacked(t *testing.T, path string) (all []byte) {
	t.Helper()
	unpacker, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1))
	defer unpacker.Close()
	err := filepath.WalkDir(path, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		all = append(all, data...)
		const magic = "\x28\xb5\x2f\xfd"
		for _, frame := range bytes.Split(data, []byte(magic))[1:] {
			unpacker.Reset(io.MultiReader(strings.NewReader(magic), bytes.NewReader(frame)))
			content, _ := io.ReadAll(unpacker) // other bytes follow the frame
			all = append(all, content...)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// leaks returns the secrets that are in some bytes, also in hex or base64. A number must not be part of a longer one.
func leaks(data []byte, secrets []string) (found []string) {
	for _, secret := range secrets {
		forms := []string{hex.EncodeToString([]byte(secret)), secret}
		for skip := range 3 {
			whole := (len(secret) - skip) / 3 * 3
			forms = append(forms, base64.StdEncoding.EncodeToString([]byte(secret[skip:skip+whole])))
		}
		if strings.Trim(secret, "0123456789") == "" {
			if regexp.MustCompile(`[^0-9a-f.]` + secret + `[^0-9a-f]`).Match(data) {
				found = append(found, secret)
			}
		} else if slices.ContainsFunc(forms, func(form string) bool { return len(form) > 4 && bytes.Contains(data, []byte(form)) }) {
			found = append(found, secret)
		}
	}
	return found
}

// hashesOf returns the digest of a recording, and all hashes of data in it.
func hashesOf(t *testing.T, path string) []string {
	all := regexp.MustCompile(`\b[0-9a-f]{16}\b`).FindAllString(succeed(t, "events "+path), -1)
	all = append(all, decode[infoJSON](t, succeed(t, "info --json "+path)).Digest)
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(hash string) bool { return strings.Trim(hash, "0") == "" })
}

func TestPayloadOffLeavesNothing(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	if err := os.WriteFile("marked.txt", []byte(markedScenario), 0o600); err != nil {
		t.Fatal(err)
	}
	succeed(t, "run --record whole.rsc marked.txt")
	if _, _, errs := command(t, "run", "--record", "off.rsc", "--payload", "off", "--files", "files", "marked.txt"); !strings.Contains(errs, "files has keys and values, despite --payload") {
		t.Errorf("--files says %q", errs)
	}
	secrets := append(hashesOf(t, "whole.rsc"), markedValues...)
	for _, f := range exportFormats() {
		succeed(t, "export whole.rsc -o whole-"+f.example+" --to "+f.name)
		if found := leaks(unpacked(t, "whole-"+f.example), markedValues[:2]); len(found) != 2 {
			t.Errorf("%s: the test only finds %q in a whole export", f.name, found)
		}
		succeed(t, "export whole.rsc --payload off -o off-"+f.example+" --force --to "+f.name)
		if found := leaks(unpacked(t, "off-"+f.example), secrets); found != nil {
			t.Errorf("%s has %q", f.name, found)
		}
	}
	line := strings.Fields(succeed(t, "share whole.rsc"))[2]
	if succeed(t, "export "+line+" --payload off --to csv -o shared"); leaks(unpacked(t, "shared"), append(secrets, line[:12])) != nil {
		t.Error("the export of a share token has a part of it")
	}
	for _, file := range []string{"off.rsc", "off-copy.rsc"} {
		var printed []byte
		for _, line := range []string{"info", "check", "events", "events --explain", "tree", "logs", "nodes", "history", "slow", "diff whole.rsc"} {
			printed = append(printed, succeed(t, line+" "+file)...)
		}
		if found := leaks(append(unpacked(t, file), printed...), secrets); found != nil || !bytes.Contains(printed, []byte("this stays")) {
			t.Errorf("%s has %q, or lacks the note", file, found)
		}
	}
	if a, b := hashesOf(t, "off.rsc"), hashesOf(t, "off-copy.rsc"); slices.ContainsFunc(a, func(hash string) bool { return slices.Contains(b, hash) }) {
		t.Errorf("two recordings share a hash: %q and %q", a, b)
	}
	if whole := hashesOf(t, "whole.rsc"); !slices.Equal(whole, hashesOf(t, "whole-copy.rsc")) || len(whole) < 4 {
		t.Errorf("a whole copy has other hashes than %q", whole)
	}
}

// verdictOf returns what check says about some files, without the sentences that quote values.
func verdictOf(t *testing.T, paths ...string) string {
	status, out, _ := command(t, append([]string{"check", "--json"}, paths...)...)
	got := decode[struct {
		Count      int
		Bugs       []string
		Diverged   []string
		Violations []struct {
			Rule       string
			Seq        uint64
			Overridden bool
		}
		Undecided []struct{ Rule, Reason string }
	}](t, out)
	got.Diverged = make([]string, len(got.Diverged))
	return fmt.Sprintf("status %d, %+v", status, got)
}

func TestStrippingKeepsVerdicts(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	paths, _ := filepath.Glob(repo.Root + "/testdata/released/*/recordings/*.rsc")
	paths = slices.DeleteFunc(paths, func(path string) bool { return !tier.Full() && !strings.Contains(path, "payload-off") })
	paths = append(paths, repo.Root+"/testdata/traces/dqlite-cluster.trace")
	for name, lines := range map[string]string{
		"same length": "cluster leader=n1\nrun until leader\nwrite n1 set index3 term9 wait\nadvance 1s\nstop n2\nforge n2 terms=1,2,2\nstart n2\nadvance 1s",
		"added twice": "cluster fsm=disk\nrun until leader\nwrite leader add a 1 wait\nadvance 1s\nrestart follower\nadvance 2s",
		"corrupted":   "run until leader\ncorrupt fsm n2\nwrite leader set a 1 wait\nadvance 1s",
	} {
		paths = append(paths, filepath.Join(dir, name+".rsc"))
		if status, _, errs := call(t.Context(), lines, "run", "--record", paths[len(paths)-1], "-"); status == statusInput {
			t.Fatalf("%s: %s", name, errs)
		}
	}
	for i, path := range paths {
		out := filepath.Join(dir, fmt.Sprint(i, ".rsc"))
		if status, _, errs := command(t, "export", path, "--to", "recording", "--payload", "off", "-o", out); status != statusOK {
			t.Fatalf("%s: %s", path, errs)
		}
		if want, got := verdictOf(t, path), verdictOf(t, out); got != want {
			t.Errorf("%s: %s\nstripped: %s", path, want, got)
		}
		if strings.Contains(path, "payload-off") && leaks(unpacked(t, out), hashesOf(t, path)) != nil {
			t.Errorf("%s keeps its hashes", path)
		}
	}
}

func TestStrippingKeepsNotesButNoBranches(t *testing.T) {
	run := timelinetest.Recorded(t, keptRecording).View()
	t.Chdir(t.TempDir())
	work := save.InvestigationOf(run)
	work.Branches[0].Notes = notes.List{{Moment: notes.MomentOf(run), Text: "this stays"}}
	work.Branches[0].Expects = []notes.Note{{Text: "text:hunter2"}}
	work.Branches = append(work.Branches, save.Branch{Number: 2, Parent: 1, Journal: []byte("1 1 write n1 set password 1\n")})
	if err := save.Write(t.Context(), "run.rsc", run, save.Options{Investigation: work}); err != nil {
		t.Fatal(err)
	}
	succeed(t, "export run.rsc --to recording -o whole.rsc")
	_, _, errs := command(t, "export", "run.rsc", "--to", "recording", "--payload", "off", "-o", "off.rsc")
	secrets := []string{"password", "hunter2", "this stays"}
	if whole, off := leaks(unpacked(t, "whole.rsc"), secrets), leaks(unpacked(t, "off.rsc"), secrets); len(whole) != 3 || !reflect.DeepEqual(off, secrets[2:]) {
		t.Errorf("the whole copy has %q, and the stripped one %q", whole, off)
	}
	if !strings.Contains(errs, "Left out: branch 2.") {
		t.Errorf("it says %q", errs)
	}
}

func TestStrippedServersJoin(t *testing.T) {
	recorded := func(off bool) []string {
		options := record.Options{PayloadOff: off, Describe: func([]byte) string { return "set password" }}
		return servertest.Record(t, servertest.Options{Record: options, Tell: true}, func(c *servertest.Cluster) {
			c.Write(1, 3)
			c.Leader().FailSnapshot(errors.New("cannot encode hunter2"))
		})
	}
	if off := recorded(true); leaks(unpacked(t, filepath.Dir(off[0])), markedValues[:2]) != nil || !strings.Contains(verdictOf(t, off...), "status 0") {
		t.Error("with PayloadOff, the files have values or do not join")
	}
	t.Chdir(filepath.Dir(recorded(false)[0]))
	if found := leaks(unpacked(t, "n1.rsc"), markedValues[:2]); len(found) != 2 {
		t.Fatalf("the test only finds %q", found)
	}
	out := t.TempDir()
	each := []string{filepath.Join(out, "a.rsc"), filepath.Join(out, "b.rsc"), filepath.Join(out, "c.rsc")}
	for i, name := range []string{"n1.rsc", "n2.rsc", "n3.rsc"} {
		command(t, "export", name, "--to", "recording", "--payload", "off", "-o", each[i])
	}
	all := filepath.Join(out, "all.rsc")
	command(t, "export", ".", "--to", "recording", "--payload", "off", "-o", all)
	if want := verdictOf(t, "."); verdictOf(t, each...) != want || verdictOf(t, all) != want {
		t.Errorf("%s\nstripped one by one: %s\ntogether: %s", want, verdictOf(t, each...), verdictOf(t, all))
	}
	if found := leaks(unpacked(t, out), markedValues[:2]); found != nil {
		t.Errorf("the copies have %q", found)
	}
	if status, _, _ := command(t, "export", "n1.rsc", "--to", "recording", "--payload", "off", "-o", "n2.rsc", "--force"); status != statusInput {
		t.Error("export overwrites a server's recording")
	}
}
