package cli

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/tier"
)

// writeHealthyFiles writes the files of three servers that have the same log into a directory.
func writeHealthyFiles(t *testing.T, dir string) {
	saveAs(t, "healthy.txt", "cluster leader=n1\nrun until leader ; write n1 set x first-value wait ; write n1 set y other-value wait ; advance 1s\n")
	succeeds(t, "run", "--files", dir, "healthy.txt")
}

func editFile(t *testing.T, path string, edit func([]byte) []byte) {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	saveAs(t, path, string(edit(data)))
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }

// flawedFiles are ways in which a part of the files of a healthy cluster, in "inc", cannot be read.
var flawedFiles = map[string]struct {
	spoil  func(*testing.T)
	named  string // in each result
	unread string // the path in the JSON; empty if the other servers still prove what a recovery keeps
}{
	"a missing server": {func(t *testing.T) {
		if err := errors.Join(os.RemoveAll("inc/n3"), os.Remove("inc/n3.log")); err != nil {
			t.Fatal(err)
		}
	}, "n3", ""},
	"an unreadable store": {func(t *testing.T) { saveAs(t, "inc/n3/raft.db", "\x01\x02\x03") }, "raft.db", "raft.db"},
	"a cut store": {func(t *testing.T) {
		editFile(t, "inc/n3/raft.db", func(db []byte) []byte { return db[:9000] })
	}, "n3", "n3"},
	"a damaged archive": {func(t *testing.T) { saveAs(t, "inc/n4.zip", "PK\x03\x04") }, "n4.zip", "n4.zip"},
	"an unknown file":   {func(t *testing.T) { saveAs(t, "inc/n4.enc", "\x01\x02\x03") }, "n4.enc", "n4.enc"},
	"a packed log":      {func(t *testing.T) { saveAs(t, "inc/n3.log.1.xz", "\xfd7zXZ\x00\x00") }, "n3.log.1.xz", "n3.log.1.xz"},
	"a cut archive": {func(t *testing.T) {
		saveAs(t, "notes/a.txt", strings.Repeat("x", 2000))
		packFolder(t, "inc/more.tar", "notes")
		editFile(t, "inc/more.tar", func(tar []byte) []byte { return tar[:len(tar)-1024] })
	}, "more.tar", "more.tar"},
	"a cut log": {func(t *testing.T) {
		editFile(t, "inc/n3.log", func(log []byte) []byte {
			var packed bytes.Buffer
			w := gzip.NewWriter(&packed)
			_, err := w.Write(log)
			if err := errors.Join(err, w.Close()); err != nil {
				t.Fatal(err)
			}
			return packed.Bytes()[:packed.Len()-12]
		})
	}, "n3.log", "n3.log"},
}

func TestEveryFormSaysWhatWasNotRead(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	writeHealthyFiles(t, "inc")
	healthy := os.DirFS(fsutil.Absolute("inc"))
	if out := succeeds(t, "open", "inc", "--json"); !strings.Contains(out, "nothing-wrong") || strings.Contains(out, `"unread"`) {
		t.Fatalf("intact files get no all-clear:\n%s", out)
	}

	for name, flaw := range flawedFiles {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if err := os.CopyFS("inc", healthy); err != nil {
				t.Fatal(err)
			}
			flaw.spoil(t)

			for _, form := range []string{"recover --text", "recover --peers", "recover --peers --keep n1", "open --text", "open --entries all"} {
				words := strings.Fields(form)
				_, out, errs := command(t, slices.Insert(words, 1, "inc")...)
				result := errs
				if slices.Contains(words, "--text") {
					result = resultOf(out)
				}
				if !strings.Contains(result, flaw.named) || flaw.unread != "" && isAllClear(result) {
					t.Errorf("%s: expected %s in the result, and no all-clear:\n%s%s", form, flaw.named, out, errs)
				}
			}

			for _, verb := range []string{"recover", "open"} {
				out := succeeds(t, verb, "inc", "--json")
				var got struct {
					Unread []struct{ Path string }
					Absent []string
					Files  struct{ Absent []string }
				}
				if err := json.Unmarshal([]byte(out), &got); err != nil {
					t.Fatal(err)
				}
				isListed := slices.ContainsFunc(got.Unread, func(u struct{ Path string }) bool { return strings.Contains(u.Path, flaw.unread) })
				if flaw.unread == "" {
					isListed = slices.Equal(slices.Concat(got.Absent, got.Files.Absent), []string{flaw.named})
				}
				if !isListed || strings.Contains(out, "nothing-wrong") || flaw.unread != "" && isAllClear(out) {
					t.Errorf("%s --json: expected %s to be listed, and no all-clear:\n%s", verb, flaw.named, out)
				}
			}
		})
	}
}

// resultOf returns the first paragraphs of a report, without its tables.
func resultOf(report string) string {
	var all []string
	for _, section := range strings.Split(report, "IN THE DATA DIRECTORIES") {
		for _, table := range []string{"\nServers\n", "\nwhen (UTC)", " leads\n  survives"} {
			section, _, _ = strings.Cut(section, table)
		}
		all = append(all, section)
	}
	return unwrapped(strings.Join(all, " "))
}

func isAllClear(text string) bool {
	return slices.ContainsFunc([]string{"You need no recovery", "keeps all committed", "nothing-wrong", "No outage"},
		func(words string) bool { return strings.Contains(text, words) })
}

// Stores without logs, and logs without stores, have a report of their own.
func TestEachKindOfFileSaysWhatWasNotRead(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	writeHealthyFiles(t, "inc")
	saveAs(t, "n4.enc", "\x01\x02\x03")
	saveAs(t, "n4.zip", "PK\x03\x04")
	saveAs(t, "n4/raft.db", "\x01\x02\x03")

	for _, read := range []string{"inc/n1 inc/n2 inc/n3", "inc/n1.log inc/n2.log inc/n3.log"} {
		for _, unread := range []string{"n4.enc", "n4.zip", "n4"} {
			args := strings.Fields("open " + read + " " + unread)
			if result := resultOf(succeeds(t, args...)); !strings.Contains(result, unread) || isAllClear(result) {
				t.Errorf("%v: got %s", args, result)
			}
			if out := succeeds(t, append(args, "--json")...); !strings.Contains(out, "\n  \"unread\": [") || isAllClear(out) {
				t.Errorf("%v --json: got %s", args, out)
			}
		}
	}
}

func TestEveryFormOfRecoverHasTheHeadline(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	writeHealthyFiles(t, "healthy")
	succeeds(t, "run", "--files", "inc", "outage")
	if err := os.CopyFS("damaged", os.DirFS("healthy")); err != nil {
		t.Fatal(err)
	}
	editFile(t, "damaged/n1/raft.db", func(db []byte) []byte { return bytes.ReplaceAll(db, []byte("first-value"), []byte("first-vaLue")) })

	const majority = "you can lose acknowledged writes: the files of a majority are missing."
	for _, c := range []struct{ args, says, remedy string }{
		{"inc/alpha", majority, "--keep alpha --peers"},
		{"inc/alpha --keep alpha", majority, ""},
		{"inc --keep alpha", "commands for which clients may have been told ok.", ""},
		{"healthy", "You need no recovery", "--keep n1 n2 n3 --peers"},
		{"healthy --keep n1 n2", "You need no recovery", ""},
		{"healthy/n1 healthy/n2", "The files of n3 are not here.", "--keep n1 n2 --peers"},
		{"damaged", "Then let n1 join again empty.", "--keep n2 n3 --peers"},
		{"damaged --keep n1", "Do not keep n1: its raft log may be damaged.", ""},
		{"damaged/n1 damaged/n2", "Do not keep n1 or n2", "--keep n1 --peers or raftscope recover damaged/n1 damaged/n2 --keep n2 --peers"},
	} {
		args := strings.Fields("recover " + c.args)
		var got struct{ Headline, Withheld string }
		if err := json.Unmarshal([]byte(succeeds(t, append(args, "--json")...)), &got); err != nil || !strings.Contains(got.Headline, c.says) {
			t.Errorf("%s --json: got %+v and %v, expected %q", c.args, got, err, c.says)
		}
		if text := succeeds(t, append(args, "--text")...); !strings.Contains(unwrapped(text), got.Headline) {
			t.Errorf("%s --text lacks %q:\n%s", c.args, got.Headline, text)
		}

		status, out, errs := command(t, append(args, "--peers")...)
		isWithheld := status == statusInput && out == "" && got.Withheld != "" && strings.HasSuffix(errs, c.remedy+"\n")
		isPrinted := status == statusOK && json.Valid([]byte(out)) && got.Withheld == ""
		if !strings.Contains(errs, "raftscope: "+got.Headline+"\n") || isWithheld != (c.remedy != "") || isPrinted != (c.remedy == "") {
			t.Errorf("%s --peers: got status %d, %q and\n%s", c.args, status, out, errs)
		}
	}
}
