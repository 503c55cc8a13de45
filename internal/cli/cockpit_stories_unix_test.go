//go:build unix

package cli

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
	"raftscope/sm"
)

var (
	inTmux = flag.Bool("tmux", false, "play stories in tmux instead of the emulator")
	played = flag.String("program", "", "play stories with this `FILE` instead of the test's own program")
	limit  = flag.Duration("limit", 0, "largest time for a step of a story; the default is half of -timeout")
)

// stories returns the options for stories, with the test binary as raftscope.
func stories(t *testing.T) tuitest.Options {
	t.Helper()
	raftscope := tuitest.Program{Path: *played}
	if *played == "" {
		self, err := os.Executable()
		if err != nil {
			t.Fatal(err)
		}
		raftscope = tuitest.Program{Path: self, Env: []string{cockpitEnv + "=" + realCockpit}}
	}
	kept, err := filepath.Abs("../../testdata")
	if err != nil {
		t.Fatal(err)
	}
	return tuitest.Options{
		Programs: map[string]tuitest.Program{"raftscope": raftscope},
		Env:      []string{"KEPT=" + kept},
		Update:   golden.Update(), Tmux: *inTmux, Limit: cmp.Or(*limit, tier.Patience()),
	}
}

// hostileEvents returns a run with dangerous texts: they try to control the terminal,
// change the text direction, shift columns or fill the memory.
func hostileEvents() []sm.Event {
	s := recordertest.New()
	const bell = "\x1b]52;c;b3duZWQ=\a\x1b]0;owned\a\x1b[2J"
	for _, node := range []string{"n1" + bell, "日本語のノード", "6ba7b810-9dad-11d1-80b4-00c04fd430c8", "\u202eevil\u2066"} {
		id := s.Born("node", node, 1, "", node, bell)
		s.AttrText(id, "leader", "\x9b31m"+bell)
		s.Wait(time.Millisecond)
	}
	for i, text := range []string{bell, "e\u0301\u0300\u200d", "a\tb\r\nc", "\xff\xfe\x00", strings.Repeat("日", 300_000)} {
		id := s.Born("exec", "日本語のノード", 1, "", strconv.Itoa(i+1), "set k "+text)
		s.Wait(time.Millisecond)
		s.AttrText(id, "told", bell+text)
		s.Fail(id, "FAILED", 0, bell+text)
		s.Add(sm.Event{Type: sm.Note, Text: bell + text})
	}
	return s.Events
}

// TestStories plays stories of users, from the first key until the program has ended.
func TestStories(t *testing.T) {
	if race.Enabled {
		t.Skip("its screens follow from the seed, and under the race detector runs are not equal")
	}
	files, err := filepath.Glob("../../tui/testdata/stories/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	hostile := filepath.Join(t.TempDir(), "hostile.rsc")
	writeHistory(t, hostile, hostileEvents())
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txtar")
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			needsRealTime := name == "wall" || name == "follow"
			tier.QuickIf(t, !needsRealTime)
			tier.SlowIf(t, !slices.Contains(mainStories, name))
			t.Parallel()
			o := stories(t)
			o.Env = append(o.Env, "HOSTILE="+hostile)
			if err := tuitest.Play(file, o); err != nil {
				t.Error(err)
			}
		})
	}
}

// mainStories show the main job from end to end, so the quick tier plays them.
var mainStories = []string{"write", "truncation", "guide"}
