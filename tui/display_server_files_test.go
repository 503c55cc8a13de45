package tui

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/keys"
)

// seeing presses keys like a user, who sees the screen before each.
func (c *cockpit) seeing(all ...string) *cockpit {
	c.t.Helper()
	for _, k := range all {
		c.wholeFrame()
		c.keys(k)
	}
	return c
}

func incidentCockpit(t *testing.T) *cockpit {
	return newCockpit(t, filesSource(incidentFiles()), 120, 36)
}

// TestFilesScreens compares each page with its golden, at three sizes.
func TestFilesScreens(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		name    string
		files   evidence.Files
		options []option
		keys    []string
	}{
		{name: "overview", files: incidentFiles()},
		{name: "server", files: incidentFiles(), keys: []string{"g", "enter"}},
		{name: "entries", files: incidentFiles(), keys: []string{"enter"}},
		{name: "entry", files: incidentFiles(), keys: []string{"enter", "enter"}},
		{name: "search", files: incidentFiles(), keys: []string{"/", "PASSING", "enter", "N"}},
		{name: "recovery", files: incidentFiles(), keys: []string{":", "recover consul-2", "enter"}},
		{name: "help", files: incidentFiles(), keys: []string{"?"}},
		{name: "one", files: manyFiles(1)},
		{name: "nine", files: manyFiles(9), options: []option{inASCII}},
		{name: "hostile", files: hostileFiles(), keys: []string{"g"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var all strings.Builder
			for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 60}} {
				cockpit := newCockpit(t, filesSource(c.files), size[0], size[1], c.options...).seeing(c.keys...)
				fmt.Fprintf(&all, "-- %dx%d --\n%s", size[0], size[1], cockpit.screen())
			}
			golden.Same(t, "testdata/screens/files-"+c.name+".txt", all.String())
		})
	}
}

// Only entries that are proven to be committed have the background of their term.
func TestFilesColors(t *testing.T) {
	c := newCockpit(t, filesSource(incidentFiles()), 120, 36, withTheme("dark"))
	golden.Same(t, "testdata/screens/files-colors.txt", c.frame().Content+"\n")
}

// Whatever the files contain and the user does, the frame stays intact.
func TestFilesRandomKeys(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	press := strings.Fields("enter enter enter esc backspace tab shift+tab down down up left right pgdown pgup g G R n N y z 1 s ? / : a 0 recover")
	empty := evidence.Files{Stores: []*evidence.Store{{Path: "empty"}}}
	gaps := incidentFiles()
	gaps.Stores[0].Snapshots[0].Index = 1 << 63
	gaps.Stores[1].Entries = slices.Delete(slices.Clone(gaps.Stores[1].Entries), 150, 160)
	for i, files := range []evidence.Files{incidentFiles(), hostileFiles(), manyFiles(10), empty, gaps} {
		random := rand.New(rand.NewPCG(uint64(i), 1))
		c := newCockpit(t, filesSource(files), 80, 24, withTheme("dark"))
		for range tier.Size(400) {
			at := tea.Mouse{X: random.IntN(c.size.W), Y: random.IntN(c.size.H - 1), Button: tea.MouseLeft}
			switch n := random.IntN(20); {
			case n == 0:
				c.tell(tea.WindowSizeMsg{Width: 58 + random.IntN(90), Height: 15 + random.IntN(30)})
			case n == 1:
				c.tell(tea.MouseClickMsg(at))
			case n == 2:
				at.Button = tea.MouseWheelUp + tea.MouseButton(random.IntN(2))
				c.tell(tea.MouseWheelMsg(at))
			case n < 8 && c.dialog() != nil:
				c.keys("enter", "esc")
			default:
				c.keys(press[random.IntN(len(press))])
			}
			if c.wholeFrame(); strings.ContainsAny(c.clip, "\x1b\a\u202e") {
				t.Fatalf("y has copied %q", c.clip)
			}
		}
	}
}

// Each key either works with files alone, or says why not. The help only has those that work.
func TestFilesKeys(t *testing.T) {
	tier.Slow(t)
	src := filesSource(incidentFiles())
	for _, m := range []keys.Map{timeKeys.doc(), actKeys.doc(), lookKeys.doc(), rareKeys.doc(), filesKeys.doc()} {
		for _, b := range m.Bindings {
			c := newCockpit(t, src, 120, 36).seeing("enter")
			key := b.Keys[0]
			if !does(c, key) && key != "2" {
				t.Errorf("%s does nothing", key)
			}
			refused := strings.Contains(c.message(), "needs a run")
			c = newCockpit(t, src, 120, 36).keys("?", "y")
			if explained := strings.Contains(c.clip, b.Help); refused && explained {
				t.Errorf("the help has %s, which is refused", key)
			}
		}
	}
	c := incidentCockpit(t).keys("w")
	c.shows("that needs a run, and these are only files. Press space to start the servers from them")
	c.keys(":", "crash consul-1", "enter").shows(`got "crash", expected a command: one of recover, theme, help, quit`)
}

func TestFilesStart(t *testing.T) {
	for _, c := range []struct{ keys, keep []string }{
		{nil, nil},
		{[]string{"R", "esc"}, nil},
		{[]string{"R"}, []string{"consul-1", "consul-2", "consul-3"}},
		{[]string{"R", "enter"}, []string{"consul-2", "consul-3"}},
		{[]string{":", "recover consul-3 co", "tab", "enter"}, []string{"consul-1", "consul-3"}},
		{[]string{":", "recover consul-2", "enter", "tab", "tab", "enter"}, []string{"consul-3"}}, // the best choice
	} {
		src, got := filesSource(incidentFiles()), []string{"not started"}
		src.Files.Start = func(keep []string, _ *RecoveryPlan) error { got = keep; return nil }
		cockpit := newCockpit(t, src, 120, 36).seeing(c.keys...).keys("space")
		if !cockpit.quit || !slices.Equal(got, c.keep) || (got == nil) != (c.keep == nil) {
			t.Errorf("%v: ended %v, started %q, expected %q", c.keys, cockpit.quit, got, c.keep)
		}
	}
	src := filesSource(incidentFiles())
	src.Files.Plan, src.Files.Start = &RecoveryPlan{Keep: []string{"consul-1"}}, func([]string, *RecoveryPlan) error { return errors.New("the disk is full") }
	c := newCockpit(t, src, 120, 36)
	c.keys("space").shows("If you keep consul-1,", "✗ the disk is full")
	c.keys("enter", "space").shows("Choose the servers to keep.", "✗ no server is kept")
	if c.quit {
		t.Error("the cockpit has ended")
	}
}

// From a recovery, you can read what it loses, and return to your choice.
func TestFilesRecoveryOpensEntries(t *testing.T) {
	c := incidentCockpit(t).seeing(":", "recover consul-2", "enter", "tab", "down", "enter")
	c.shows("consul-1 and consul-3 have entries 1504–1510: committed.")
	c.seeing("R", "down", "enter").shows("consul-2 has entries 1504–1510: not committed.")
	c.seeing("esc").shows("If you keep consul-2,")
}

// On a narrow screen, the key of an entry is more important than the names of the fields before it.
func TestFilesShowWhatDiffers(t *testing.T) {
	files := incidentFiles()
	files.Stores[1].Log.(*madeLog).data = func(e evidence.Entry) []byte {
		return fmt.Appendf(nil, "\x02Datacenter\xa3dc1\xa6DirEnt\xabCreateIndex\xa5Flags\xa3Key\xa9lost-%d\xa9LockIndex", e.Index)
	}
	newCockpit(t, filesSource(files), 80, 24).seeing("enter").shows("…·lost-1504·LockIndex", "…·lost-1510·LockIndex")
}

func TestFilesCopy(t *testing.T) {
	const text = "·Node·web-10·Address·10.1.0.10·Check·service:web·Status·passing"
	for _, c := range []struct {
		keys []string
		want string
	}{
		{[]string{"enter"}, "Entry 1504 of term 2: command, 65 B, not committed, appended 2026-03-14 16:39:54.936 UTC.\n" + text},
		{[]string{"enter", "enter"}, text},
		{[]string{":", "recover consul-2", "enter"}, "[\n" + `  {"id": "78dde6c4-9dad-11d1-80b4-00c04fd430c1", "address": "10.0.0.2:8300", "non_voter": false}` + "\n]\n"},
	} {
		if got := incidentCockpit(t).seeing(c.keys...).keys("y").clip; got != c.want {
			t.Errorf("%v: y copies %q, expected %q", c.keys, got, c.want)
		}
	}
}

func TestFilesSearch(t *testing.T) {
	c := incidentCockpit(t)
	overview := c.screen()
	c.keys("n").shows("press / to search first")
	c.seeing("/", "web-10").shows("1 of 2", "›  1144")
	c.seeing("x").shows(`No entry in the logs contains "web-10x".`, "disagree from entry 1504")
	if got := c.seeing("esc").screen(); got != overview {
		t.Errorf("esc does not go back:\n%s", got)
	}
	c.seeing("/", "web-10", "enter", "n").shows("2 of 2", "consul-2 has entries 1504–1510")
	c.seeing("enter", "esc", "n").shows("1 of 2")
	c.seeing("N").shows("2 of 2", "n N ")
	c.seeing("esc").hides("n N ")
	c.seeing("esc").shows("disagree from entry 1504")
}

// Keys work while a search reads the files, and esc stops it.
func TestFilesSlowSearch(t *testing.T) {
	files := incidentFiles()
	c := newCockpit(t, filesSource(files), 120, 36)
	files.Stores[0].Log.(*madeLog).before = func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	for _, k := range []string{"/", "w", "e", "enter", "g"} {
		c.press(k)
	}
	c.shows("searching, esc stops", "›consul-1")
	c.keys("esc").shows("offline", "›consul-1")
	c.hides("failed")
}

func TestFilesThatHaveChanged(t *testing.T) {
	files := incidentFiles()
	for _, s := range files.Stores {
		s.Log.(*madeLog).before = func(context.Context) error { return errors.New("raft.db has changed") }
	}
	c := newCockpit(t, filesSource(files), 120, 36)
	c.seeing("enter").shows("cannot be read: raft.db has changed")
	c.seeing("enter").shows("problem   raft.db has changed")
	c.seeing("/", "a", "enter", "n").shows("the search failed: raft.db has changed")
}

func TestFilesMouse(t *testing.T) {
	c := incidentCockpit(t)
	click := func(text string) {
		for y, line := range strings.Split(c.screen(), "\n") {
			if x := strings.Index(line, text); x >= 0 {
				c.tell(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
				return
			}
		}
		t.Fatalf("%q is not on the screen:\n%s", text, c.screen())
	}
	click("1311–1510")
	c.shows("›consul-2", "Can consul-2 win an election? No, its log is too old.")
	click("enter details")
	c.shows("consul-2 ends at entry 1510 of term 2.")
	click("esc back")
	click("1511–1564")
	click("enter entries")
	c.shows("›  1511")
	c.tell(tea.MouseWheelMsg{X: 10, Y: 1, Button: tea.MouseWheelDown})
	c.shows("›  1514")
	click("3 messages")
	c.shows("that needs a run")
}

// With a run, only view 2 is about the files.
func TestFilesWithRun(t *testing.T) {
	src := readSource(t, recordedTruncation(t))
	src.Files = filesSource(incidentFiles()).Files
	c := newCockpit(t, src, 120, 36)
	c.shows("disagree from entry 1504", "1 story")
	c.keys("s").shows("Press 1 to see")
	c.keys("1", "]").hides("offline", "consul-1")
	c.keys("/", "zzzz").shows("To search the entries in the files, press 2 first.")
	c.keys("esc", ":", "recover consul-1", "enter").shows("If you keep consul-1,")
}

// longFiles returns three servers with 200,000 entries, and counts how often they are read.
func longFiles(reads *atomic.Int64) (f evidence.Files) {
	members := madeMembers(3)
	s := madeStore("n1", members, 0, 0, 1, 1, 1, 2, 200_000)
	s.Log.(*madeLog).before = func(context.Context) error { reads.Add(1); return nil }
	for i, m := range members {
		other := *s
		other.Path, other.ID, other.Entries = fmt.Sprint("n", i+1), m.ID, s.Entries[:len(s.Entries)-1000*i]
		f.Stores = append(f.Stores, &other)
	}
	return f
}

// Only the entries around the cursor are read, and never while a frame is drawn.
func TestFilesReadLittle(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	var reads atomic.Int64
	c := newCockpit(t, filesSource(longFiles(&reads)), 200, 60)
	c.seeing("g", "tab", "enter", "G", "pgup").shows("199,9")
	before := reads.Load()
	if c.pressWithoutWork("g"); before > 1000 {
		t.Errorf("%d entries were read", before)
	}
	if c.shows("›     1"); reads.Load() != before {
		t.Error("a frame has read the files")
	}
}

func BenchmarkFilesKey(b *testing.B) {
	c := newCockpit(b, filesSource(longFiles(new(atomic.Int64))), 200, 60, withTheme("dark")).seeing("g", "tab", "enter", "g")
	for b.Loop() {
		c.keys("down").frame()
	}
}
