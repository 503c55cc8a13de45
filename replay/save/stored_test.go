package save_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/sm"
)

func written(t testing.TB, v save.Investigation) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run.rsc")
	if err := save.Write(t.Context(), path, v.Main().Run, save.Options{Investigation: v}); err != nil {
		t.Fatal(err)
	}
	return path
}

func withBranches(t testing.TB, path string) *save.File {
	t.Helper()
	file, err := save.Open(path)
	if err == nil {
		err = file.ReadBranches()
	}
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func storedEvents(t testing.TB, b save.Branch) (all []sm.Event) {
	t.Helper()
	if !b.HasEvents() {
		return nil
	}

	err := b.Events(t.Context(), func(events []sm.Event) error {
		all = append(all, events...)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func eventsOf(v replay.View) (all []sm.Event) {
	for events := range v.Batches() {
		all = append(all, events...)
	}
	return all
}

// Whichever branch is the recorded one, all come back with their events. A reader of the run only sees that one.
func TestEveryBranchHasItsEvents(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 0))
		stories := savetest.Stories(random)
		v := savetest.Investigation(t, 1+random.IntN(len(stories)), stories...)
		path := written(t, v)

		for i, b := range withBranches(t, path).Investigation.Branches {
			if !slices.Equal(storedEvents(t, b), eventsOf(v.Branches[i].Run)) {
				t.Errorf("%q with branch %d recorded: branch %d has other events", stories, v.Recorded, b.Number)
			}
		}
		if _, _, events := read(t, path); !slices.Equal(events, eventsOf(v.Main().Run)) {
			t.Errorf("%q: the run is not branch %d", stories, v.Recorded)
		}
	}
}

func TestSharedEventsAreStoredOnce(t *testing.T) {
	tier.Slow(t)
	past := strings.Repeat("a", 200)
	size := func(recorded int, stories ...string) int64 {
		info, err := os.Stat(written(t, savetest.Investigation(t, recorded, stories...)))
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}

	alone := size(1, past+"b")
	for recorded := 1; recorded <= 3; recorded++ {
		if got := size(recorded, past+"b", past+"cd", past+"ce"); got > alone+alone/4 {
			t.Errorf("with branch %d recorded, two short branches make %d bytes out of %d", recorded, got, alone)
		}
	}
}

// attachedFrames returns the frames of an investigation in a file.
func attachedFrames(t *testing.T, path string) []wire.Located {
	rec, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer rec.Close()

	return rec.Attachments().Investigation
}

// Damage in one frame of the investigation is reported, costs no event of another frame, and invents none.
func TestDamageCostsOnlyItsFrame(t *testing.T) {
	v := savetest.Investigation(t, 2, "ab", "ac", "abd", "e")
	path := written(t, v)
	intact, _ := os.ReadFile(path)

	for _, frame := range attachedFrames(t, path) {
		for _, at := range []int64{frame.Offset + 5, frame.Offset + int64(frame.Length) - 1} { // its header and its payload
			damaged := slices.Clone(intact)
			damaged[at] ^= 0x55
			os.WriteFile(path, damaged, 0o600)

			file := withBranches(t, path)
			if len(file.Damage()) != 1 || file.Intact() || len(file.Investigation.Branches) != len(v.Branches) {
				t.Fatalf("byte %d: got the damage %v and %d branches", at, file.Damage(), len(file.Investigation.Branches))
			}
			for i, b := range file.Investigation.Branches {
				got, want := storedEvents(t, b), eventsOf(v.Branches[i].Run)
				isInvented := func(e sm.Event) bool { return e != want[e.Seq-1] }
				needsFrame := frame.Kind == wire.FrameBranch && (int(frame.Count) == b.Number || frame.Count == 1 && b.Number == 3)
				if slices.ContainsFunc(got, isInvented) || needsFrame == (len(got) == len(want)) {
					t.Errorf("byte %d, in a frame of kind %d for %d: branch %d has %d of %d events", at, frame.Kind, frame.Count, b.Number, len(got), len(want))
				}
			}
		}
	}
}

func FuzzBranchFrame(f *testing.F) {
	var events wire.EventsWriter
	events.Add(&sm.Event{Seq: 9, Type: sm.Note, Text: "text"})
	for _, inner := range [][]byte{nil, events.Finish()} {
		frame, _ := wire.BranchFrame(2, wire.Fork{Base: 1, Shared: 8}, inner)
		f.Add(frame[wire.FrameHeaderLen:])
	}

	f.Fuzz(func(t *testing.T, payload []byte) {
		fork, inner, err := wire.ParseBranch(payload)
		if err != nil {
			return
		}

		frame, err := wire.BranchFrame(2, fork, inner)
		if err != nil {
			t.Fatal(err)
		}
		again, same, err := wire.ParseBranch(frame[wire.FrameHeaderLen:])
		if err != nil || again != fork || !slices.Equal(same, inner) {
			t.Errorf("got %v and %x, want %v and %x: %v", again, same, fork, inner, err)
		}
	})
}
