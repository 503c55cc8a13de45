package dialog

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/golden"
	"raftscope/replay/breaks"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// someMenu returns a menu with two pages. tab switches between them.
func someMenu() *Menu {
	do := func(key, label, line string) MenuItem {
		return MenuItem{Key: key, Label: label, Command: line, Effect: "What it does, in a sentence that is longer than a small screen is wide.", Action: pane.RunCommand{Line: line}}
	}
	crash, restart, more := do("c", "crash", "crash n2"), do("r", "restart", "restart n2"), do("m", "more…", "")
	restart.Refused = "n2 is already running."
	more.Menu = NewMenu(MenuPage{Title: "more", Columns: []MenuColumn{{Items: []MenuItem{do("g", "take a snapshot", "snapshot n2")}}}})
	columns := []MenuColumn{
		{Name: "node", Items: []MenuItem{crash, restart, more}},
		{Name: "network", Items: []MenuItem{do("p", "partition it", "cut n2 | n1 n3"), do("o", "block what it sends", "cut n2 > n1 n3")}},
		{Name: "active", Row: true, Items: []MenuItem{do("1", "n3 cut off", "heal n3 | n1 n2"), do("0", "clear all faults", "heal")}},
	}
	return NewMenu(
		MenuPage{Title: "faults on n2", About: "follower", Scope: "this one", First: "p", Columns: columns},
		MenuPage{Title: "faults on n2", About: "follower", Scope: "every one", Columns: []MenuColumn{{Items: []MenuItem{do("h", "hold", "hold append n2"), do("p", "partition it", "cut n2 | n1 n3")}}}},
	)
}

func someBreaks(t *testing.T) []breaks.Break {
	t.Helper()
	all := []breaks.Break{
		mustBreak(t, 1, "kind:append node:n2 state:writing"), mustBreak(t, 2, "commit n2 >= 5"), mustBreak(t, 12, "kind:vote state:DONE"),
	}
	all[0].Stops = 1204
	all[1].Once, all[1].Disabled = true, true
	all[2].Ignore = 3
	return all
}

const stack = "panic: raft: the log has a gap\n\ngoroutine 17 [running]:\n\tgithub.com/hashicorp/raft.(*Raft).appendEntries(0xc000123400, {0xc000456000, 0xc000789000})\n" +
	"\t\t/go/pkg/mod/github.com/hashicorp/raft@v1.7.3/raft.go:1442 +0x1c5 and a tail that makes this line longer than any screen of the goldens but one, so it is cut off\n"

func TestGoldens(t *testing.T) {
	for name, make := range map[string]func() Dialog{
		"menu":      func() Dialog { return someMenu() },
		"menu-none": func() Dialog { return NewMenu(MenuPage{Title: "faults", About: "there are no nodes"}) },
		"quit": func() Dialog {
			return NewQuitQuestion(debugger.SaveRequest{File: "run-7.rsc"}, "This run is not saved.")
		},
		"quit-fail": func() Dialog {
			d := NewQuitQuestion(debugger.SaveRequest{File: "run-7.rsc"}, "This run is not saved.")
			d.CannotKeep(errors.New("no space left on device: " + strings.Repeat("/a-long-path", 14)))
			return d
		},
		"text": func() Dialog {
			return NewTextViewer("raft has crashed", stack+strings.Repeat("\tat another place\n", 40))
		},
		"breaks":    func() Dialog { return NewBreakpointList(someBreaks(t)) },
		"breaks-no": func() Dialog { return NewBreakpointList(nil) },
		"help-keys": func() Dialog { return NewHelp(prompt.KeysTopic, someVerbs, someMaps()) },
		"help-word": func() Dialog { return NewHelp("hold", someVerbs, someMaps()) },
		"help-way":  func() Dialog { d := NewHelp("", someVerbs, someMaps()); press(t, d, "tab", "tab"); return d },
		"help-raft": func() Dialog { return NewHelp(WordsPage, someVerbs, someMaps()) },
		"help-kind": func() Dialog { d := NewHelp("", someVerbs, someMaps()); press(t, d, "tab", "tab", "tab"); return d },
		"help-mark": func() Dialog { d := NewHelp("", someVerbs, someMaps()); press(t, d, "tab", "tab", "l", "l"); return d },
		"help-cmds": func() Dialog { d := NewHelp("", someVerbs, someMaps()); press(t, d, "shift+tab"); return d },
		"help-find": func() Dialog {
			d := NewHelp("", someVerbs, someMaps())
			press(t, d, "tab", "l", "l", "/", "'fsm appl")
			return d
		},
	} {
		t.Run(name, func(t *testing.T) { golden.Same(t, "testdata/"+name+".golden", allSizes(make)) })
	}
}

func TestHelpOfRealServersHasTheirClient(t *testing.T) {
	for _, real := range []bool{true, false} { // the first must not change the second
		d := NewHelp("", someVerbs, someMaps())
		if real {
			d.RealServers()
		}
		press(t, d, "tab", "tab")
		if text := shownAt(d, 120, 36, theme.ASCII); strings.Contains(text, "Recorder.Apply") != real || strings.Contains(text, "ApplyLog") == real {
			t.Errorf("real servers: %v\n%s", real, text)
		}
	}
}

// Everything is visible without colors and with only ASCII characters.
func TestASCII(t *testing.T) {
	var b strings.Builder
	for _, d := range []Dialog{
		promptOf(loadRecording(t, "truncation"), "run until ", nil), someMenu(), NewQuitQuestion(debugger.SaveRequest{File: "run-7.rsc"}, "This run is not saved."), NewTextViewer("a text", stack),
		NewBreakpointList(someBreaks(t)), NewHelp("", someVerbs, someMaps()),
	} {
		d.Draw(newScreen(80, 24))
		press(t, d, "tab")
		text := shownAt(d, 80, 24, theme.ASCII)
		b.WriteString(text + "\n")
		for _, r := range text {
			if r > '~' {
				t.Errorf("%T: %q", d, r)
			}
		}
	}
	golden.Same(t, "testdata/ascii.golden", b.String())
}

// The help explains every sign that the screen can show.
func TestSignsAreExplained(t *testing.T) {
	page := helpPage{blocks: signs}
	text := page.text()
	for sign := range theme.ASCII {
		if !strings.ContainsRune("–−µ’→", sign) && !strings.ContainsRune(text, sign) {
			t.Errorf("%c is not explained", sign)
		}
	}
}
