package save

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/breaks"
	"raftscope/replay/notes"
	"raftscope/sm"
)

func noted(texts ...string) Investigation {
	b := Branch{Number: 1}
	for _, text := range texts {
		b.Notes = append(b.Notes, notes.Note{Text: text})
	}
	return Investigation{Recorded: 1, Current: 1, Branches: []Branch{b}}
}

// annotated writes a recording with a note, a second branch and a frame of an unknown kind.
func annotated(t *testing.T, path string, more ...[]byte) string {
	t.Helper()
	rec, err := recorder.Create(path, recorder.FileOptions{Plain: true, Force: true})
	if err != nil {
		t.Fatal(err)
	}
	v := noted("obsolete")
	v.Branches = append(v.Branches, Branch{Number: 2, Parent: 1, Journal: []byte("commands")})
	unknown, _ := wire.NewFrame(200, 0, []byte("from the future"))
	err = errors.Join(rec.Take([]sm.Event{{Seq: 1, Type: sm.Note, Text: "event"}}), NewWriter(rec).Attach(t.Context(), v))
	for _, frame := range append(more, unknown) {
		err = errors.Join(err, rec.Attach(frame))
	}
	if err := errors.Join(err, rec.Close()); err != nil {
		t.Fatal(err)
	}
	return path
}

func mustOpen(t *testing.T, path string) *File {
	t.Helper()
	f, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// annotator is a cockpit that stores its notes in the file that it has opened.
type annotator struct {
	*File
	base Investigation
}

func newAnnotator(t *testing.T, path string) *annotator {
	f := mustOpen(t, path)
	return &annotator{f, f.Investigation}
}

func (a *annotator) save(ctx context.Context, ours Investigation) error {
	path, _ := filepath.EvalSymlinks(a.Path)
	err := fsutil.WriteFile(path, true, func(draft string) error { return a.Annotate(ctx, draft, a.base, ours) })
	a.base = ours
	return err
}

func TestTwoCockpitsAnnotateOneFile(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs modes and symbolic links")
	}
	path, link := annotated(t, filepath.Join(t.TempDir(), "a.rsc")), filepath.Join(t.TempDir(), "link.rsc")
	if err := errors.Join(os.Chmod(path, 0o664), os.Symlink(path, link)); err != nil {
		t.Fatal(err)
	}
	a, b := newAnnotator(t, path), newAnnotator(t, link)
	ctx := t.Context()
	if err := errors.Join(a.save(ctx, noted("a")), b.save(ctx, noted("obsolete", "b"))); err != nil {
		t.Fatal(err)
	}
	if got := mustOpen(t, path).Investigation.Notes(); len(got) != 3 {
		t.Errorf("got the notes %v, want all that each cockpit has saved", got)
	}
	if err := errors.Join(b.save(ctx, noted("b")), a.save(ctx, noted("edited"))); err != nil {
		t.Fatal(err)
	}
	f := mustOpen(t, path)
	if got := f.Investigation.Main().Notes; len(got) != 2 || got[0].Text != "b" || got[1].Text != "edited" {
		t.Errorf("got the notes %v, want b and edited", got)
	}
	if err := f.ReadBranches(); err != nil || string(f.Investigation.Branch(2).Journal) != "commands" || f.damaged || f.ending != a.ending {
		t.Errorf("the rest has changed: %+v, %v", f, err)
	}
	data, _ := os.ReadFile(path)
	if info, _ := os.Stat(path); info.Mode() != 0o664 || !bytes.Contains(data, []byte("from the future")) || bytes.Contains(data, []byte("obsolete")) {
		t.Errorf("got the mode %v and %q, want 0664, the unknown frame and no deleted note", info.Mode(), data)
	}
}

func TestFailedAnnotateChangesNothing(t *testing.T) {
	for _, why := range []string{"read-only", "cut off", "damaged", "newer raftscope", "another run", "canceled"} {
		t.Run(why, func(t *testing.T) {
			dir := t.TempDir()
			path := annotated(t, filepath.Join(dir, "a.rsc"))
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			switch data, _ := os.ReadFile(path); why {
			case "read-only":
				os.Chmod(path, 0o400)
			case "cut off":
				os.Truncate(path, int64(len(data)-10))
			case "damaged":
				os.WriteFile(path, bytes.Replace(data, []byte("event"), []byte("evens"), 1), 0o600)
			case "newer raftscope":
				frame, _ := wire.NewFrame(wire.FrameInvestigation, investigationVersion+1, nil)
				annotated(t, path, frame)
			case "canceled":
				cancel()
			}
			f := newAnnotator(t, path)
			if why == "another run" {
				f.ending.Digest++
			}
			before, _ := os.ReadFile(path)
			if err := f.save(ctx, noted("new")); err == nil || !strings.Contains(err.Error(), why) {
				t.Errorf("got the error %v", err)
			}
			after, _ := os.ReadFile(path)
			if files, _ := os.ReadDir(dir); len(files) != 1 || !bytes.Equal(before, after) {
				t.Errorf("the file has changed, or is not alone: %v", files)
			}
		})
	}
}

func TestRedacted(t *testing.T) {
	v := noted("mine")
	v.Branches[0].Breaks, v.Branches[0].Expects = []breaks.State{{Cond: "secret"}}, []notes.Note{{Text: "secret"}}
	v.Branches = append(v.Branches, Branch{Number: 2, Journal: []byte("secret")})
	frame, _ := v.Redacted().Frame()
	if len(v.Redacted().Branches) != 1 || bytes.Contains(frame, []byte("secret")) || !bytes.Contains(frame, []byte("mine")) {
		t.Errorf("got %q, want one branch with only its note", frame)
	}
}

func FuzzInvestigation(f *testing.F) {
	f.Add(`{"recorded":2,"branches":[{"number":1},{"number":2,"parent":1,"notes":[{"seq":3,"at":-1,"text":"\u001b[2J"}]}]}`)
	f.Add(`{"recorded":1,"branches":[{"number":1,"parent":1}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		v, _ := parseInvestigation(investigationVersion, []byte(text))
		for _, b := range v.Branches {
			if b.Parent >= b.Number {
				t.Errorf("branch %d can be its own ancestor", b.Number)
			}
			for _, n := range b.Notes {
				if n.At < 0 || n.Text != human.Clean(n.Text) {
					t.Errorf("got the note %#v", n)
				}
			}
		}
	})
}
