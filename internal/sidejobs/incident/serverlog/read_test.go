package serverlog

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/internal/testing/golden"
)

// readFiles writes files into a new current folder and reads them. Names and contents alternate.
func readFiles(t *testing.T, opts Options, files ...string) (*Story, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	var inputs []Input
	for i := 0; i < len(files); i += 2 {
		in := Input{Path: files[i]}
		if name, path, ok := strings.Cut(in.Path, "="); ok {
			in = Input{Path: path, Name: name}
		}
		if err := errors.Join(os.MkdirAll(filepath.Dir(in.Path), 0o777), os.WriteFile(in.Path, []byte(files[i+1]), 0o666)); err != nil {
			t.Fatal(err)
		}
		inputs = append(inputs, in)
	}
	return Read(t.Context(), inputs, opts)
}

// cases returns the files of testdata/NAME.txt for readFiles. A comment comes first, and "-- PATH" starts each file.
func cases(t testing.TB) map[string][]string {
	paths, _ := filepath.Glob("testdata/*.txt")
	all := map[string][]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		name := strings.TrimSuffix(filepath.Base(path), ".txt")
		for _, file := range strings.Split(string(text), "\n-- ")[1:] {
			path, contents, _ := strings.Cut(file, "\n")
			all[name] = append(all[name], path, contents)
		}
	}
	return all
}

// TestCases reads short logs with what a run of raftscope does not write.
func TestCases(t *testing.T) {
	dir, _ := filepath.Abs("testdata")
	for name, files := range cases(t) {
		t.Run(name, func(t *testing.T) {
			s, err := readFiles(t, Options{}, files...)
			if err != nil {
				t.Fatal(err)
			}
			checkStory(t, s)
			golden.Same(t, filepath.Join(dir, name+".golden"), textOf(t, s))
		})
	}
}

// checkStory checks what holds for every story.
func checkStory(t testing.TB, s *Story) {
	t.Helper()
	for line := range strings.Lines(textOf(t, s)) {
		if line = strings.TrimSuffix(line, "\n"); human.Clean(line) != line {
			t.Errorf("the text has a control character: %q", line)
		}
	}
	if _, err := json.Marshal(s); err != nil {
		t.Error(err)
	}
	for i, v := range s.Servers {
		if !nodename.Valid(v.Name) || i > 0 && s.Servers[i-1].Name >= v.Name {
			t.Errorf("the name %q is not valid, or out of order", v.Name)
		}
		for j, g := range v.Gaps {
			if g.To.Before(g.From) || j > 0 && g.From.Before(v.Gaps[j-1].To) {
				t.Errorf("the gaps of %s are out of order: %v", v.Name, v.Gaps)
			}
		}
	}
	for i, e := range s.Events {
		if s.Server(e.Server) == nil || e.Peer != "" && s.Server(e.Peer) == nil || e.Count < 1 || e.Until.Before(e.At) || i > 0 && e.At.Before(s.Events[i-1].At) {
			t.Errorf("event %d is %+v", i, e)
		}
		if all := e.Line.Text + " " + e.Err + " " + e.Address; human.Clean(all) != all {
			t.Errorf("event %d has a control character: %q", i, all)
		}
	}
	if len(s.Findings) == 0 {
		t.Error("there is no finding")
	}
	checkConsistent(t, s)
}

const (
	follows   = "2025-03-09T10:00:00.000Z [INFO]  raft: entering follower state: follower=\"Node at 10.1.0.1:7 [Follower]\" leader=\n"
	campaigns = "2025-03-09T10:00:01.000Z [INFO]  raft: entering candidate state: node=\"Node at 10.1.0.1:7 [Candidate]\" term=2\n"
)

func zipped(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	w.Write([]byte(text))
	w.Close()
	return b.String()
}

func TestOddFiles(t *testing.T) {
	for _, c := range []struct {
		name   string
		files  []string
		events int
		notes  string
	}{
		{"gzip", []string{"a.log.1.gz", zipped(follows), "a.log", campaigns}, 2, ""},
		{"twice", []string{"a.log", follows, "./a.log", follows}, 1, "./a.log was given twice. It is read once."},
		{"a copy", []string{"a.log", follows + campaigns, "b.log", follows + campaigns}, 2, "b.log repeats 2 lines of a.log. Each line counts once."},
		{"empty", []string{"a.log", follows, "b.log", ""}, 1, "b.log has no line of raft's."},
		{"zeros", []string{"a.log", follows + "\xff\x00\x01\n\x00\x00\x00" + campaigns}, 2, ""},
		{"a long line", []string{"a.log", strings.Repeat("x", 1<<20) + follows + campaigns}, 1, ""},
		{"a long message", []string{"a.log", follows[:len(follows)-1] + strings.Repeat(" x=y", 1<<18) + "\n" + campaigns}, 2,
			"a.log has 1 message of more than 4 KiB. Only the beginning counts."},
		{"no time", []string{"a.log", follows[25:] + campaigns[25:]}, 2, "The lines in a.log have no times. They are shown in their order, 1 ms apart."},
		{"hostile", []string{"a.log", "\x1b]0;x\a " + strings.Replace(campaigns, "10.1.0.1", "\x9b2J\u202e\\u001b[2J", 1) +
			`[ERROR] raft: failed to heartbeat to: peer=../../;$(x) error="\x1b[2J\r"` + "\n"}, 2, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := readFiles(t, Options{}, c.files...)
			if err != nil {
				t.Fatal(err)
			}
			checkStory(t, s)
			if notes := strings.Join(s.Notes, " "); len(s.Events) != c.events || notes != c.notes {
				t.Errorf("got %d events and %q, expected %d and %q", len(s.Events), notes, c.events, c.notes)
			}
		})
	}
}

func TestErrors(t *testing.T) {
	if _, err := readFiles(t, Options{}, "a.log", "[INFO]  core: failed to open snapshot\n"); !errors.As(err, new(*NoLinesError)) {
		t.Errorf("got %v, expected a NoLinesError", err)
	}
	if _, err := Read(t.Context(), []Input{{Path: "b\x1b.log"}}, Options{}); !errors.Is(err, os.ErrNotExist) || strings.Contains(err.Error(), "\x1b") {
		t.Errorf("got %q for a missing file", err)
	}
	if _, err := Read(t.Context(), []Input{{Path: "."}}, Options{}); err == nil || err.Error() != ". is not a regular file, expected a log" {
		t.Errorf("got %v for a folder", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Read(ctx, []Input{{Path: "a.log"}}, Options{}); err != context.Canceled {
		t.Errorf("got %v, expected that it is canceled", err)
	}
}

func TestNames(t *testing.T) {
	other := strings.ReplaceAll(follows, "10.1.0.1", "10.1.0.2")
	for _, c := range []struct {
		want  string
		known []KnownServer
		files []string
	}{
		{"east west", nil, []string{"east/logs/consul.log", follows, "west/logs/consul.log", other}},
		{"a b", nil, []string{"a-1741514400000000000.log", follows, "b.log-20250309", other}},
		{"my-name west", nil, []string{"my name=east.log", follows, "west.log", other}},
		{"10.1.0.1 10.1.0.2", nil, []string{"1.log", follows, "2.log", other}},
		{"one west", []KnownServer{{"one", "id1", "10.1.0.1:7"}}, []string{"east.log", follows, "west.log", other}},
	} {
		s, err := readFiles(t, Options{Known: c.known}, c.files...)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join([]string{s.Servers[0].Name, s.Servers[len(s.Servers)-1].Name}, " "); got != c.want {
			t.Errorf("got %s, expected %s", got, c.want)
		}
	}
}

func TestZone(t *testing.T) {
	s, err := readFiles(t, Options{}, "a.log", strings.Replace(follows, "Z", "-0330", 1))
	if err != nil {
		t.Fatal(err)
	}
	if at := s.Events[0].At; at.Format(time.TimeOnly) != "13:30:00" || s.timeText(at) != "10:00:00.000" || s.Zone.String() != "UTC-03:30" {
		t.Errorf("got %v, shown as %s in %s", at, s.timeText(at), s.Zone)
	}
}

func TestRecognize(t *testing.T) {
	for text, want := range map[string]bool{
		strings.Repeat("something else\n", 1000) + follows: true,
		zipped(follows)[:len(zipped(follows))-4]:           true,
		"":                                                 false,
		"run until leader # raft: who wins?\n":             false,
		"raft: a log of something else\n":                  false,
	} {
		if Recognize([]byte(text)) != want {
			t.Errorf("%.40q: expected %v", text, want)
		}
	}
}

// FuzzRead reads two files with so small a budget that it has to thin them out.
func FuzzRead(f *testing.F) {
	for _, files := range cases(f) {
		f.Add(files[1], files[len(files)-1], false)
		f.Add(strings.Repeat(files[1], 4), files[len(files)-1], true)
	}
	for _, form := range forms(f) {
		f.Add(form.write(f, incident([3]string{"a", "b", "c"})[9:13]), "", false)
	}
	f.Add(slogText(f, withFailedHeartbeat("ERROR", "EOF")[9:], ""), overLimit+lostQuorum, false)
	f.Fuzz(func(t *testing.T, a, b string, small bool) {
		r := newReader()
		defer r.spill.close()
		if small {
			r.budget = 10 << 10
		}
		for i, text := range []string{a, b} {
			r.readFrom(t.Context(), &logFile{Path: "ab"[i : i+1]}, strings.NewReader(text))
		}
		if s, err := r.story(t.Context(), Options{}); err == nil {
			checkStory(t, s)
		}
	})
}
