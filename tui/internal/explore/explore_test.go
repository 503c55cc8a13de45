package explore

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// recorded returns a moment of a real search, while it shrinks a scenario.
func recorded(t testing.TB) *searchstate.Progress {
	t.Helper()
	data, err := os.ReadFile("testdata/progress.json")
	if err != nil {
		t.Fatal(err)
	}
	p := new(searchstate.Progress)
	if err := json.Unmarshal(data, p); err != nil {
		t.Fatal(err)
	}
	return p
}

// watch returns the screen of a search. A test can change *p, and poll again.
func watch(p *searchstate.Progress, opt Options, w, h int) *searchModel {
	m := newModel(func() searchstate.Progress { return *p }, opt)
	m.Init()
	m.Update(tea.WindowSizeMsg{Width: w, Height: h})
	return m
}

func (m *searchModel) press(keys ...string) *searchModel {
	for _, key := range keys {
		m.View()
		m.onKey(key)
	}
	return m
}

func (m *searchModel) text() string {
	m.View()
	return m.screen.Plain()
}

func TestScreens(t *testing.T) {
	p := recorded(t)
	begun := &searchstate.Progress{Dir: p.Dir, Seed: p.Seed, Coverable: p.Coverable, Workers: []searchstate.Task{searchstate.Exploring}}
	fresh := recorded(t) // as if nobody knew the first bug, and the search had been stopped while it shrank
	f := &fresh.Found[0]
	f.Name, f.File, f.New, f.Stage, f.Classes[0].Findings = "new-example", "found/new-example.txt", true, searchstate.Waiting, nil
	for name, m := range map[string]*searchModel{
		"new":      watch(fresh, Options{}, 80, 24).press("up"),
		"80x24":    watch(p, Options{}, 80, 24),
		"120x36":   watch(p, Options{}, 120, 36),
		"200x60":   watch(p, Options{}, 200, 60),
		"60x16":    watch(p, Options{}, 60, 16),
		"coverage": watch(p, Options{ASCII: true}, 80, 24).press("c"),
		"chosen":   watch(p, Options{ASCII: true}, 80, 24).press("G"),
		"begun":    watch(begun, Options{}, 80, 24),
	} {
		golden.Same(t, "testdata/"+name+".golden", m.text())
	}
}

func TestSelection(t *testing.T) {
	p := &searchstate.Progress{Found: []searchstate.Found{{Name: "b"}, {Name: "c"}, {Name: "d", Stage: searchstate.Running}}}
	m := watch(p, Options{}, 80, 24)
	expect := func(name, why string) {
		t.Helper()
		if m.Update(pollMsg{}); p.Found[m.list.At].Name != name {
			t.Fatalf("%s is selected, expected %s: %s", p.Found[m.list.At].Name, name, why)
		}
	}
	expect("d", "it shrinks")
	p.Found[0].Stage = searchstate.Running
	expect("d", "it still shrinks")
	p.Found[0].Stage, p.Found[2].Stage = searchstate.Shrunk, searchstate.Shrunk
	expect("d", "you want to read the result")
	p.Found = slices.Insert(p.Found, 0, searchstate.Found{Name: "n", New: true})
	expect("n", "it is new")
	m.press("down", "down")
	p.Found = slices.Insert(p.Found, 0, searchstate.Found{Name: "m", New: true, Stage: searchstate.Running})
	expect("c", "you chose it")
	m.press("esc")
	expect("m", "you follow again")
}

func TestEveryCommandOfALongScenarioAppears(t *testing.T) {
	var scenario strings.Builder
	for i := range 100 {
		fmt.Fprintf(&scenario, "# not this\nadvance %dms\n", i)
	}
	m := watch(&searchstate.Progress{Found: []searchstate.Found{{Name: "long", Scenario: scenario.String()}}}, Options{}, 80, 24)
	first := m.text()
	all := first
	for range m.parts - 1 {
		all += m.press("space").text()
	}
	if again := m.press("space").text(); again != first {
		t.Errorf("after the last part, expected the first:\n%s", again)
	}
	for i := range 100 {
		if n := strings.Count(all, fmt.Sprintf("advance %dms", i)); n != 1 || strings.Contains(all, "# not this") {
			t.Fatalf("command %d appears %d times:\n%s", i, n, all)
		}
	}
}

func TestAColumnIsAsWideAsItsTitle(t *testing.T) {
	tier.Slow(t)
	titles := regexp.MustCompile(`(?m)^ +name( \(1–6 of 19\))?  +clusters  +commands(  +scenario)?(  +what goes wrong)? *$`)
	for _, found := range [][]searchstate.Found{{{Name: "x"}}, slices.Repeat([]searchstate.Found{{Name: "torn-vote", File: "a.txt"}}, 19)} {
		for w := widthMin; w < 100; w++ {
			if text := watch(&searchstate.Progress{Found: found}, Options{}, w, 24).text(); !titles.MatchString(text) {
				t.Fatalf("in %d columns:\n%s", w, text)
			}
		}
	}
}

func TestGrowth(t *testing.T) {
	points := []searchstate.Point{{Virtual: time.Minute, Covered: 100}, {Virtual: 30 * time.Minute, Covered: 150}, {Virtual: 40 * time.Minute, Covered: 150}}
	for want, p := range map[string]searchstate.Progress{
		"still growing":                    {Virtual: 32 * time.Minute, Covered: 150, Growth: points[:2]},
		"no growth for 1 h 30 min virtual": {Virtual: 2 * time.Hour, Covered: 150, Growth: points},
	} {
		if got := growth(p); got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
	}
}

// The folder of a search can come from anywhere.
func TestHostileTextsAtAllSizes(t *testing.T) {
	tier.Slow(t)
	bad := "\x1b[2J\u202e\a\xff世界" + strings.Repeat("x", 1000)
	p := recorded(t)
	p.Dir, p.Shard, p.Coverage[0].Fault, p.Coverage[1].Covered = bad, bad, bad, 1<<40
	p.Found = slices.Insert(p.Found, 0, searchstate.Found{Name: bad, New: true, Sentence: bad, File: bad, Scenario: bad + "\n" + bad, Stage: searchstate.Running, Original: 1, Commands: 9})
	for _, w := range []int{0, 1, 59, 60, 79, 118, 119, 190, 400} {
		for _, h := range []int{0, 1, 15, 16, 17, 29, 30, 33, 100} {
			m := watch(p, Options{Theme: theme.None, ASCII: w%2 == 0}, w, h)
			for _, key := range []string{"space", "c", "G", "pgup"} {
				for line := range strings.Lines(m.press(key).text()) {
					if line = strings.TrimSuffix(line, "\n"); grid.Clean(line) != line || w%2 == 0 && strings.ContainsFunc(line, func(r rune) bool { return r > unicode.MaxASCII }) {
						t.Fatalf("%dx%d shows %q", w, h, line)
					}
				}
			}
		}
	}
}

func TestRunEnds(t *testing.T) {
	for _, typed := range []string{"q", "\x03", ""} {
		in, keyboard := io.Pipe()
		done := make(chan struct{})
		if typed == "" {
			close(done)
		} else {
			go io.WriteString(keyboard, typed)
		}
		if err := Run(t.Context(), func() searchstate.Progress { return searchstate.Progress{} }, done, Options{In: in, Out: io.Discard}); err != nil {
			t.Errorf("after %q: %v", typed, err)
		}
		keyboard.Close()
	}
}
