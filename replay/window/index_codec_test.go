//go:build slow

package window

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// indexed returns a recording in windows of 20 events.
func indexed(t testing.TB, path string) runState {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	r, err := Open(path, Options{Size: 20})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if err := r.Read(t.Context()); err != nil {
		t.Fatal(err)
	}
	return r.run.currentState()
}

// If the golden file changes, indexes in users' files are stale. Then raise indexVersion, before you update the file.
func TestIndexVersion(t *testing.T) {
	tier.OneShard(t)
	released, _ := filepath.Glob(filepath.Join(repo.Root, "testdata/released/b9ca0549/recordings/*.rsc"))
	violations, _ := filepath.Glob(filepath.Join(repo.Root, "testdata/violations/*.rsc"))
	sum, windows := sha256.New(), 0
	for _, path := range append(released, violations...) {
		s := indexed(t, path)
		for n, summary := range s.upTo(s.newest.View()) {
			json.NewEncoder(sum).Encode(summary)
			if summary.Final {
				break
			}
			payload, err := s.index.payload(wire.FrameKeyframe, n)
			if err != nil {
				t.Fatal(err)
			}
			sum.Write(payload)
			windows++
		}
	}
	golden.Same(t, "testdata/index.golden", fmt.Sprintf("version %s: %d keyframes, %x\n", version(), windows, sum.Sum(nil)[:8]))
}

func TestTextsOfAnIndexMustBeClean(t *testing.T) {
	tier.OneShard(t)
	for text, want := range map[string]error{
		`{"commands":[{"text":"heal"}]}`:                       nil,
		`{"commands":[{"text":"\u001b[2J"}]}`:                  errUnclean,
		`{"born":{"entry":{"n\u202e1":1}}}`:                    errUnclean,
		`{"findings":[{"violation":{"nodes":["n1","n\n2"]}}]}`: errUnclean,
	} {
		if err := decodeJSON([]byte(text), new(Summary)); err != want {
			t.Errorf("%s: got %v, want %v", text, err, want)
		}
	}
}

func FuzzKeyframe(f *testing.F) {
	f.Setenv("XDG_CACHE_HOME", f.TempDir())
	s := indexed(f, filepath.Join(repo.Root, "testdata/released/b9ca0549/recordings/truncation.rsc"))
	for _, n := range []int{0, len(s.windows) / 2, len(s.windows) - 1} {
		payload, err := s.index.payload(wire.FrameKeyframe, n)
		k, unread := decodeKeyframe(payload)
		again, unwritten := encodeKeyframe(k)
		if err != nil || unread != nil || unwritten != nil || !reflect.DeepEqual(again, payload) || k.Point != s.windows[n].To {
			f.Fatalf("keyframe %d does not survive its encoding: %v, %v, %v", n, err, unread, unwritten)
		}
		f.Add(payload)
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		k, err := decodeKeyframe(payload)
		if err != nil {
			return
		}
		tl, err := timelineFrom(s.kinds, k, nil)
		if err != nil {
			return
		}
		if tl.Events() != k.Events || tl.FirstEvent() != k.Events {
			t.Fatalf("the timeline has %d events from %d on, want %d", tl.Events(), tl.FirstEvent(), k.Events)
		}
		var out strings.Builder
		for _, v := range []replay.View{tl.View(), tl.At(k.Events / 2)} {
			for _, write := range []func(io.Writer) error{v.NodesText, v.ViewsText, v.HeldText, v.OutcomesText} {
				write(&out)
			}
			v.LogsText(&out, 80)
			v.Tree(v.Newest(catalog.Exec, "").Machine, replay.Options{}).Text(&out, replay.TreeStyle{})
		}
	})
}
