package join

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
)

// busy returns a world of 10 s with one leader.
func busy(t testing.TB) (w *world, n1, n2, n3 *proc) {
	w, n1, n2, n3 = three(t, 10*sec)
	w.lead(n1, 2, 20*ms, 10*sec, 50*ms, n2, n3)
	return w, n1, n2, n3
}

// wantError fails unless Open fails with one clean line that contains want.
func wantError(t *testing.T, want string, paths ...string) {
	t.Helper()
	r, err := Open(t.Context(), paths, Options{})
	if err == nil {
		r.Close()
		t.Fatalf("no error, want %q", want)
	}
	if got := err.Error(); !strings.Contains(got, want) || human.Clean(got) != got {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestHowBatchesAreSpreadDoesNotMatter(t *testing.T) {
	tier.Slow(t)
	w, n1, n2, n3 := busy(t)
	whole := w.files()
	want := w.verify(open(t, whole...))
	a, b, c := w.batches(n1), w.batches(n2), w.batches(n3)
	var rotated []string
	for i, batch := range slices.Concat(a, b, c) {
		rotated = append(rotated, write(t, fmt.Sprint(i), encode(t, batch)))
	}
	short := *a[9]
	short.Until, short.Records = short.At, nil
	for name, paths := range map[string][]string{
		"twice":      slices.Concat(whole, whole),
		"cat":        {write(t, "all", encode(t, c...), []byte(calls.Magic), encode(t, a[20:]...), encode(t, b...), encode(t, a[:20]...))},
		"dumps":      append([]string{write(t, "dump", encode(t, &short), encode(t, a[5:30]...))}, whole...),
		"many files": rotated,
	} {
		r := open(t, paths...)
		if got := w.verify(r); !maps.Equal(got.linked, want.linked) || got.endings() != want.endings() || len(r.reader.open) > openMax {
			t.Errorf("%s: %d links and %s, want %d and %s", name, len(got.linked), got.endings(), len(want.linked), want.endings())
		}
		wantWarnings(t, r)
	}
}

func TestDamage(t *testing.T) {
	w, n1, _, _ := busy(t)
	all := w.batches(n1)
	before, frame, after := encode(t, all[:10]...), encode(t, all[10]), encode(t, all[11:]...)
	flipped := func(i int) []byte {
		b := slices.Clone(frame)
		b[i] ^= 1
		return b
	}
	unknown := append(plain(&calls.Batch{Head: all[10].Head}), 0, 99)
	wire.Seal(unknown, wire.FrameHeader{Kind: wire.FrameCalls, Count: 1, Unpacked: uint32(len(unknown) - wire.FrameHeaderLen), First: 11, From: 2e9, To: 22e8})
	for name, middle := range map[string][]byte{
		"torn header":    frame[:20],
		"torn payload":   frame[:100],
		"header":         flipped(9),
		"payload":        flipped(80),
		"zeros":          make([]byte, 3*searchStep-2),
		"unknown record": unknown,
	} {
		t.Run(name, func(t *testing.T) {
			r := open(t, write(t, "n1.rsc", before, middle, after))
			if got := w.verify(r).endings(); got != "n1 missing, n1 unknown" {
				t.Errorf("endings: %s", got)
			}
			if got, want := serverOf(r, n1).Lost, all[11].Operations-all[10].Operations; got != want {
				t.Errorf("%d operations are lost, want %d", got, want)
			}
			wantWarnings(t, r, fmt.Sprint("n1.rsc is damaged in 1 place, first at byte ", len(calls.Magic)+len(before)))
		})
	}
	wantWarnings(t, open(t, write(t, "n1.rsc", before, frame[:100]), write(t, "n2.rsc")), "n1.rsc is incomplete", "n2.rsc has no calls")
}

func TestGaps(t *testing.T) {
	w, n1, _, _ := busy(t)
	all := w.batches(n1)
	all[5].After, all[10].After = calls.AfterOff, calls.AfterSample
	for i, b := range all[21:] {
		b.Dropped = 7
		b.State.First, b.State.End = 1, uint64(i)*entriesMax/15
	}
	r := open(t, write(t, "n1.rsc", encode(t, slices.Delete(all, 20, 21)...)))
	if got, want := w.verify(r).endings(), "n1 off, n1 sampled, n1 dropped, n1 long, n1 unknown"; got != want {
		t.Errorf("endings: %s, want %s", got, want)
	}
}

func TestEndings(t *testing.T) {
	for name, c := range map[string]struct {
		play func(w *world, n1, n2 *proc)
		want string
	}{
		"killed": {func(w *world, n1, n2 *proc) {
			n2.dead = 5 * sec
			w.lead(n1, 2, ms, 10*sec, 50*ms, n2)
			n2.dead -= 200 * ms
		}, "n2 died, n1 unknown"},
		"its file ends": {func(w *world, n1, n2 *proc) {
			w.lead(n1, 2, ms, 10*sec, 50*ms, n2)
			n2.dead = 5 * sec
		}, "n2 unknown, n1 unknown"},
		"its file ends long before a restart": {func(w *world, n1, n2 *proc) {
			n2.dead = 8 * sec
			w.lead(n1, 2, ms, 8*sec, 50*ms, n2)
			n2.dead = 2 * sec
			w.lead(n1, 2, 9*sec, 9500*ms, 50*ms, w.restart(n2, 9*sec, 9900*ms))
		}, "n2 unknown, n2 unknown, n1 unknown"},
		"cut off before its file ends": {func(w *world, n1, n2 *proc) {
			n2.dead = 5 * sec
			w.lead(n1, 2, ms, 10*sec, 50*ms, n2)
			n2.dead = 6 * sec
		}, "n2 unknown, n1 unknown"},
		"shut down": {func(w *world, n1, n2 *proc) {
			n2.dead = 5 * sec
			w.lead(n1, 2, ms, 10*sec, 50*ms, n2)
			shutDown(n2)
		}, "n2 shut down, n1 unknown"},
	} {
		w := newWorld(t, 1, "n1", "n2")
		c.play(w, w.start(0, 0, 10*sec), w.start(1, 0, 10*sec))
		if got := w.verify(open(t, w.files()...)).endings(); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestBadFiles(t *testing.T) {
	w, _, _, _ := busy(t)
	good, dir := w.files()[0], t.TempDir()
	run, _ := wire.AppendHeader(nil, wire.Header{})
	for name, c := range map[string]struct{ data, want string }{
		"empty":    {"", "empty: not a raftscope recording: it is empty"},
		"text":     {"hello", "text: not a raftscope recording"},
		"run\x1b[": {string(run), "run[: this is the recording of a run"},
	} {
		path := filepath.Join(dir, name)
		if os.WriteFile(path, []byte(c.data), 0o600) != nil {
			continue // not every system allows the name
		}
		wantError(t, c.want, good, path)
	}
	wantError(t, "gone.rsc: ", good, filepath.Join(dir, "gone.rsc"))
	wantError(t, "not a regular file", good, dir)
	wantError(t, "n1.rsc: it has no calls", write(t, "n1.rsc"))
	wantError(t, "no recordings")
}

func TestLimits(t *testing.T) {
	var crowd []*calls.Batch
	for i := range replay.NodesMax {
		crowd = append(crowd, &calls.Batch{Server: calls.Server{ID: calls.ServerID(fmt.Sprint("s", i))}})
	}
	wantError(t, "more than 127 servers", write(t, "crowd", encode(t, crowd...)))
	if r := open(t, write(t, "crowd", encode(t, crowd[1:]...))); r.Node("one more") != overflow || !nodename.Valid(overflow) {
		t.Errorf("one more server is called %s", r.Node("one more"))
	}
}

func TestNames(t *testing.T) {
	w := newWorld(t, 1, "5f3a9c1e-0b7d-4e21-9a55-1c2d3e4f5a6b", "5f3a9c1e-ffff-4e21-9a55-1c2d3e4f5a6b", "10.0.0.3:8300", "7", "leader", "a\x1bb", "x")
	w.start(0, 0, sec)
	w.start(6, 0, sec).server.Name = "db one"
	r := open(t, w.files()...)
	var got []string
	for _, m := range w.members {
		if got = append(got, r.Node(m.ID)); r.Node(calls.ServerID(m.Address)) != r.Node(m.ID) {
			t.Errorf("%s and its address have different names", m.ID)
		}
	}
	got = append(got, r.Node("stranger"), r.Node("stranger"))
	if want := strings.Fields("5f3a9c1e 5f3a9c1e-2 10.0.0.3-8300 n7 leader-1 ab db-one stranger stranger"); !slices.Equal(got, want) {
		t.Errorf("names %q, want %q", got, want)
	}
	if all := r.Servers(); len(all) != len(w.members) || len(all[0].Files) > 0 || len(serverOf(r, w.procs[0]).Files) != 1 {
		t.Errorf("servers: %+v", all)
	}
}

// dirty sets all texts in v, and gives each list one element.
func dirty(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("a\x1b[2J")
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		dirty(v.Index(0))
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				dirty(field)
			}
		}
	}
}

func TestEveryTextIsCleaned(t *testing.T) {
	var b calls.Batch
	dirty(reflect.ValueOf(&b.Head).Elem())
	for _, c := range []calls.Call{calls.Store{}, calls.Delete{}, calls.Set{}, calls.Vote{}, calls.Apply{}, calls.Applied{}, calls.Snapshot{},
		calls.Restore{}, calls.Propose{}, calls.Done{}, calls.Send{}, calls.Receive{}, calls.Take{}, calls.Answer{}, calls.Commit{},
		calls.Become{}, calls.Follow{}, calls.Find{}, calls.Line{}, calls.Mark{}} {
		v := reflect.New(reflect.TypeOf(c)).Elem()
		dirty(v)
		b.Records = append(b.Records, calls.Record{Call: v.Interface().(calls.Call)})
	}
	r, steps := open(t, write(t, "n1.rsc", encode(t, &b))), 0
	for s, err := range r.Steps(t.Context()) {
		if steps++; err != nil || strings.Contains(fmt.Sprint(s.Call, *s.Stretch, r.Servers()), "\x1b") {
			t.Fatalf("%v: %#v", err, s)
		}
	}
	if steps != len(b.Records)+2 {
		t.Errorf("%d steps", steps)
	}
}

func TestCut(t *testing.T) {
	w, _, _, _ := busy(t)
	var read, total int64
	r, err := Open(t.Context(), w.files(), Options{
		Progress: func(r, t int64) { read, total = r, t },
		Cut: func(first, last time.Time) (from, to time.Time, err error) {
			if !first.Equal(epoch) || last.Sub(first).Round(ms) != 10*sec {
				t.Errorf("the files have %v to %v", first, last)
			}
			return first.Add(4100 * ms), first.Add(5100 * ms), nil
		}})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	got := w.verify(r)
	wantLinks(t, got)
	for op := range got.at {
		if at := w.times[op]; at < 4*sec || at > 5210*ms {
			t.Fatalf("it has a request at %v", at)
		}
	}
	if !r.Start().Equal(epoch.Add(4*sec)) || read != total {
		t.Errorf("it starts at %v, and has read %d of %d bytes", r.Start(), read, total)
	}
}

func TestCancel(t *testing.T) {
	w, _, _, _ := busy(t)
	r := open(t, w.files()...)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var last error
	for _, last = range r.Steps(ctx) {
		cancel()
	}
	if _, err := Open(ctx, w.files(), Options{}); !errors.Is(err, context.Canceled) || !errors.Is(last, context.Canceled) {
		t.Errorf("Open fails with %v, and Steps with %v", err, last)
	}
}

func TestFileChangesAfterOpen(t *testing.T) {
	w, _, _, _ := busy(t)
	paths := w.files()
	r := open(t, paths...)
	r.reader.close() // as if there were many files
	if err := os.Rename(paths[0], paths[0]+".rotated"); err != nil {
		t.Fatal(err)
	}
	wantLinks(t, w.verify(r))
	if err := os.Truncate(paths[1], 500); err != nil {
		t.Fatal(err)
	}
	var last error
	for _, last = range r.Steps(t.Context()) {
	}
	if !errors.Is(last, frames.ErrReplaced) {
		t.Errorf("Steps ends with %v", last)
	}
}
