package save_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/sm"
)

func timeline(t testing.TB, events []sm.Event) *replay.Timeline {
	t.Helper()
	tl := replay.NewTimeline()
	if err := errors.Join(tl.AddKinds(recordertest.Kinds()), tl.Append(events)); err != nil {
		t.Fatal(err)
	}
	return tl
}

// read reads a recording, which must be complete and undamaged.
func read(t testing.TB, path string) (f *frames.File, kinds []sm.KindSpec, events []sm.Event) {
	t.Helper()
	f, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	kinds, err = f.Kinds()
	err = errors.Join(err, f.EachFrame(1, func(frame frames.Frame) error {
		events = append(events, frame.Events...)
		return nil
	}))
	if err != nil || f.Damaged() > 0 || !f.Complete() {
		t.Fatalf("%v, damage %v, complete %v", err, f.Damage(), f.Complete())
	}
	return f, kinds, events
}

// alone checks that the folder has exactly these files.
func alone(t testing.TB, folder string, names ...string) {
	t.Helper()
	found, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, f := range found {
		got = append(got, f.Name())
	}
	if fmt.Sprint(got) != fmt.Sprint(names) {
		t.Errorf("the folder holds %v, expected %v", got, names)
	}
}

func TestWrite(t *testing.T) {
	events := recordertest.Workload(10_000)
	tl := timeline(t, events)
	for _, n := range []int{len(events), 5000, 0} {
		path := filepath.Join(t.TempDir(), "run.rsc")
		header := recorder.Header{Seed: 7, Start: time.Unix(5, 6).UTC(), Versions: map[string]string{"raft": "v1.7.3"}}
		if err := save.Write(context.Background(), path, tl.At(n), save.Options{Header: header}); err != nil {
			t.Fatal(err)
		}
		f, kinds, got := read(t, path)
		var digest sm.Digest
		for i := range n {
			digest.Add(&events[i])
			if got[i] != events[i] {
				t.Fatalf("event %d: %+v, expected %+v", i, got[i], events[i])
			}
		}
		if d, _ := f.Digest(); len(got) != n || d != digest {
			t.Errorf("%d events, digest %s; expected %d, %s", len(got), d, n, digest)
		}
		if !reflect.DeepEqual(kinds, recordertest.Kinds()) {
			t.Error("the kinds are others")
		}
		if h := f.Header(); h.Seed != 7 || !h.Start.Equal(header.Start) || h.Versions["raft"] != "v1.7.3" {
			t.Errorf("header %+v", h)
		}
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("mode %v, %v", info.Mode(), err)
		}
		alone(t, filepath.Dir(path), "run.rsc")
	}
}

// TestRefused: existing files stay as they were, and no new ones are left.
func TestRefused(t *testing.T) {
	tl := timeline(t, recordertest.Workload(100))
	folder := t.TempDir()
	there := filepath.Join(folder, "there")
	if err := errors.Join(os.WriteFile(there, []byte("mine"), 0o644), os.Symlink("nowhere", filepath.Join(folder, "link"))); err != nil {
		t.Fatal(err)
	}
	ended, stop := context.WithCancel(context.Background())
	stop()
	for _, test := range []struct {
		name, path string
		ctx        context.Context
		want       error
		text       string
	}{
		{"there", there, context.Background(), fs.ErrExist, "file already exists"},
		{"link", filepath.Join(folder, "link"), context.Background(), fs.ErrExist, "file already exists"},
		{"folder", folder, context.Background(), nil, "not a regular file"},
		{"device", os.DevNull, context.Background(), nil, "not a regular file"},
		{"no folder", filepath.Join(folder, "no", "run.rsc"), context.Background(), nil, "the directory does not exist"},
		{"folder is a file", filepath.Join(there, "run.rsc"), context.Background(), nil, "not a directory"},
		{"no name", "", context.Background(), nil, "missing file name"},
		{"long name", filepath.Join(folder, strings.Repeat("x", 300)), context.Background(), nil, "name too long"},
		{"interrupted", filepath.Join(folder, "new"), ended, context.Canceled, "canceled"},
	} {
		err := save.Write(test.ctx, test.path, tl.View(), save.Options{})
		if err == nil || test.want != nil && !errors.Is(err, test.want) {
			t.Errorf("%s: %v, expected %v", test.name, err, test.want)
			continue
		}
		if s := err.Error(); !strings.HasPrefix(s, "save "+test.path+": ") || !strings.Contains(s, test.text) || strings.ContainsAny(s, "\n") || strings.Contains(s, ".raftscope") {
			t.Errorf("%s: %q, expected %q", test.name, s, test.text)
		}
	}
	if b, err := os.ReadFile(there); string(b) != "mine" {
		t.Errorf("%q, %v", b, err)
	}
	alone(t, folder, "link", "there")
}

// A folder can exist and still answer "no such file or directory".
func TestFolderTakesNoFiles(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("it needs /proc")
	}
	const path, want = "/proc/x.rsc", "/proc/x.rsc: no file can be created in this directory"
	_, direct := recorder.Create(path, recorder.FileOptions{})
	for _, err := range []error{direct, save.Write(t.Context(), path, timeline(t, recordertest.Workload(10)).View(), save.Options{})} {
		if err == nil || !strings.HasSuffix(err.Error(), want) || strings.Contains(err.Error(), ".raftscope") {
			t.Errorf("got %v, expected %q", err, want)
		}
	}
}

// during is a context that calls check before each batch of events, and ends with its error.
type during struct {
	context.Context
	check func() error
}

func (d during) Err() error { return d.check() }

// TestTakenMeanwhile: Write does not replace a file that appears while it works.
func TestTakenMeanwhile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "run.rsc")
	tl := timeline(t, recordertest.Workload(100))
	err := save.Write(during{context.Background(), func() error {
		if _, err := os.Stat(path); err == nil {
			t.Error("the file is there before it is complete")
		}
		return os.WriteFile(path, []byte("mine"), 0o644)
	}}, path, tl.View(), save.Options{})
	if !errors.Is(err, fs.ErrExist) {
		t.Errorf("%v, expected %v", err, fs.ErrExist)
	}
	if b, err := os.ReadFile(path); string(b) != "mine" {
		t.Errorf("%.10q, %v", b, err)
	}
	alone(t, filepath.Dir(path), "run.rsc")
}

// TestInterrupted: an interrupted Write leaves no file.
func TestInterrupted(t *testing.T) {
	folder := t.TempDir()
	tl := timeline(t, recordertest.Workload(20_000))
	batches := 0
	err := save.Write(during{context.Background(), func() error {
		if batches++; batches < 3 {
			return nil
		}
		return context.Canceled
	}}, filepath.Join(folder, "run.rsc"), tl.View(), save.Options{})
	if !errors.Is(err, context.Canceled) || batches != 3 {
		t.Errorf("%v after %d batches", err, batches)
	}
	alone(t, folder)
}

func TestPayload(t *testing.T) {
	events := recordertest.Workload(200)
	path := filepath.Join(t.TempDir(), "run.rsc")
	if err := save.Write(context.Background(), path, timeline(t, events).View(), save.Options{Payload: recorder.PayloadPrefix(0)}); err != nil {
		t.Fatal(err)
	}
	f, _, got := read(t, path)
	for _, e := range got {
		if e.Kind == "exec" && !strings.HasPrefix(e.Text, "[") {
			t.Errorf("%+v", e)
		}
	}
	var digest sm.Digest
	for i := range got {
		digest.Add(&got[i])
	}
	if d, _ := f.Digest(); f.Header().Payload != "off" || d != digest {
		t.Errorf("payload %q, digest %s, expected %s", f.Header().Payload, d, digest)
	}
}

func BenchmarkWrite(b *testing.B) {
	const n = 1_000_000
	tl := timeline(b, recordertest.Workload(n)[:n])
	path := filepath.Join(b.TempDir(), "run.rsc")
	b.ReportAllocs()
	for b.Loop() {
		os.Remove(path)
		if err := save.Write(context.Background(), path, tl.View(), save.Options{}); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/n, "ns/event")
}
