package cli

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// exportInputs is a folder with good and bad input. The recordings are tiny, because each format exports them all.
type exportInputs string

func newExportInputs(t *testing.T) exportInputs {
	dir := exportInputs(t.TempDir())
	kinds := []sm.KindSpec{catalog.Exec.Spec()}
	birth := func(n uint64) []sm.Event {
		return []sm.Event{{Seq: n, Type: sm.Born, Node: "n1", Life: 1, Machine: sm.ID(n), Kind: catalog.Exec.Name(), Text: "a label"}}
	}
	var run bytes.Buffer
	enc := recorder.NewEncoder(&run)
	err := errors.Join(enc.WriteHeader(recorder.Header{}), enc.WriteKinds(kinds), enc.WriteEvents(birth(1)), enc.WriteEvents(birth(2)))
	for name, data := range map[string]string{
		"unclosed.rsc": run.String(), "damaged.rsc": strings.Replace(run.String(), "a label", "b label", 1),
		"nothing.rsc": "", "trace": dqliteTrace[:strings.LastIndex(dqliteTrace, "\n")+1], "cut.trace": dqliteTrace,
	} {
		err = errors.Join(err, os.WriteFile(dir.path(name), []byte(data), 0o600))
	}
	for name, kinds := range map[string][]sm.KindSpec{"empty.rsc": kinds, "kinds.rsc": {{Name: "stateless"}}} {
		file, failed := recorder.Create(dir.path(name), recorder.FileOptions{})
		if failed != nil {
			t.Fatal(failed)
		}
		err = errors.Join(err, file.WriteKinds(kinds), file.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func (dir exportInputs) path(name string) string { return filepath.Join(string(dir), name) }

func filesIn(dir string) (names []string) {
	files, _ := os.ReadDir(dir) // a missing folder has none
	for _, f := range files {
		names = append(names, f.Name())
	}
	return names
}

// Each format exports what is intact, and says what is missing.
func TestExportOddInput(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // it mostly waits for the disk
	in := newExportInputs(t)
	for _, f := range exportFormats() {
		out := filepath.Join(t.TempDir(), f.example)
		for _, c := range []struct{ file, says, warns string }{
			{"trace", " events", ""},
			{"unclosed.rsc", "2 events", "was not closed"},
			{"damaged.rsc", "1 event", "damaged"},
			{"cut.trace", " events", "1 damaged line"},
		} {
			status, says, warns := command(t, "export", in.path(c.file), "--to", f.name, "-o", out, "--force")
			if status != statusOK || !strings.Contains(says, c.says) || !strings.Contains(warns, c.warns) || c.warns == "" && warns != "" || strings.Count(warns, "1 damaged line") > 1 {
				t.Errorf("%s to %s: status %d, output %q, errors %q", c.file, f.name, status, says, warns)
			}
		}
		if status, _, errs := command(t, "export", in.path("trace"), "--to", f.name, "-o", out); status != statusInput || !strings.Contains(errs, "add --force") {
			t.Errorf("%s overwrites: status %d, errors %q", f.name, status, errs)
		}
		want := []string{f.example}
		if f.name == "recording" { // each earlier copy has events that the next one lacks
			want = []string{"copy.old-2.rsc", "copy.old-3.rsc", "copy.old.rsc", f.example}
		}
		if left := filesIn(filepath.Dir(out)); !slices.Equal(left, want) {
			t.Errorf("%s leaves %v", f.name, left)
		}
	}
}

// If an export fails, it says why in one line, and changes no file.
func TestExportFails(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // it mostly waits for the disk
	in, dir := newExportInputs(t), t.TempDir()
	good, out, before := in.path("unclosed.rsc"), filepath.Join(dir, "out"), filesIn(string(in))
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	for _, f := range exportFormats() {
		for _, c := range []struct{ file, out, want string }{
			{in.path("missing.rsc"), out, "missing.rsc"},
			{in.path("nothing.rsc"), out, "nothing.rsc: not a raftscope recording"},
			{in.path("kinds.rsc"), out, "kinds.rsc"},
			{in.path("empty.rsc"), out, "empty.rsc has no events to export"},
			{"truncation", out, "truncation is a scenario"},
			{dir, out, "has no recordings"},
			{good, good, good},
			{good, os.DevNull, os.DevNull},
			{good, filepath.Join(dir, "no", "out"), "the directory does not exist"},
			{good, filepath.Join(good, "out"), filepath.Join(good, "out")},
		} {
			status, says, errs := command(t, "export", c.file, "--to", f.name, "-o", c.out, "--force")
			if status != statusInput || says != "" || !strings.Contains(errs, c.want) || strings.Count(errs, "\n") != 1 || strings.Contains(errs, ".raftscope") {
				t.Errorf("%s to %s in %s: status %d, output %q, errors %q", c.file, f.name, c.out, status, says, errs)
			}
		}
		if status, _, errs := call(interrupted, "", "export", good, "--to", f.name, "-o", out); status != statusInterrupted {
			t.Errorf("%s, interrupted: status %d, errors %q", f.name, status, errs)
		}
		// Formats with several files cannot write to a pipe.
		var errs strings.Builder
		reader, closed := io.Pipe()
		reader.CloseWithError(syscall.EPIPE)
		status := executeBare(t.Context(), []string{"export", in.path("trace"), "--to", f.name, "-o", "-"}, streams{out: closed, err: &errs})
		if quiet := status == 128+int(syscall.SIGPIPE) && errs.Len() == 0; !quiet && !strings.Contains(errs.String(), "expected a directory") {
			t.Errorf("%s to a closed pipe: status %d, errors %q", f.name, status, &errs)
		}
		if err := checkRun(good); err != nil || len(filesIn(dir)) > 0 || len(filesIn(string(in))) != len(before) {
			t.Fatalf("%s leaves %v and %v, and its input has the error %v", f.name, filesIn(dir), filesIn(string(in)), err)
		}
	}
}

func TestExportUsage(t *testing.T) {
	var names []string
	for _, f := range exportFormats() {
		names = append(names, f.name)
	}
	all := strings.Join(names, ", ")
	for want, flags := range map[string][]string{
		"missing --to FORMAT: expected one of " + all:        {"-o", "x"},
		`unknown format "perfeto", expected one of ` + all:   {"--to", "perfeto"},
		"missing --to FORMAT: expected one":                  {"--to", "5s"},
		"missing -o OUT: where to write it, like -o run.ndj": {"--to", "ndjson"},
		"--output: only --to otlp can send to an address":    {"--to", "parquet", "-o", "s3://key:secret@bucket/run"},
		"--output: . is a directory, expected a file":        {"--to", "ndjson", "-o", ".", "--force"},
	} {
		if status, _, errs := command(t, append([]string{"export", keptRecording}, flags...)...); status != statusInput || !strings.Contains(errs, want) {
			t.Errorf("%v: status %d, errors %q", flags, status, errs)
		}
	}
}
