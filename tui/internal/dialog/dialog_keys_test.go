package dialog

import (
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/debugger"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

func newScreen(w, h int) grid.Canvas { return grid.New(w, h).All() }

// drawnAt returns a dialog after it was drawn, because keys may depend on that.
func drawnAt(d Dialog, w, h int) Dialog {
	d.Draw(newScreen(w, h))
	return d
}

func TestKeys(t *testing.T) {
	closes := Result{Close: true}
	do := func(line string) Result { return Result{Action: pane.RunCommand{Line: line}} }
	ask := func(text string) Result { return Result{Close: true, Action: pane.OpenPrompt{Text: text}} }
	for _, c := range []struct {
		name string
		d    Dialog
		keys string
		want Result
	}{
		{"menu: the marked one", someMenu(), "enter", Result{Close: true, Action: pane.RunCommand{Line: "cut n2 | n1 n3"}}},
		{"menu: the next one", someMenu(), "down enter", Result{Close: true, Action: pane.RunCommand{Line: "cut n2 > n1 n3"}}},
		{"menu: the next column", someMenu(), "right enter", Result{Close: true, Action: pane.RunCommand{Line: "heal n3 | n1 n2"}}},
		{"menu: beyond the end", someMenu(), "down down down down right right enter", Result{Close: true, Action: pane.RunCommand{Line: "heal"}}},
		{"menu: another column", someMenu(), "left down enter", Result{}},
		{"menu: by letter", someMenu(), "o", Result{Close: true, Action: pane.RunCommand{Line: "cut n2 > n1 n3"}}},
		{"menu: no such letter", someMenu(), "x", Result{}},
		{"menu: impossible", someMenu(), "r enter", Result{}},
		{"menu: a letter", someMenu(), "c", Result{Close: true, Action: pane.RunCommand{Line: "crash n2"}}},
		{"menu: edit", someMenu(), ":", ask("cut n2 | n1 n3")},
		{"menu: another menu", someMenu(), "m g", Result{Close: true, Action: pane.RunCommand{Line: "snapshot n2"}}},
		{"menu: and back", someMenu(), "m esc", Result{}},
		{"menu: and closed", someMenu(), "m esc esc", closes},
		{"menu: another page", someMenu(), "tab h", Result{Close: true, Action: pane.RunCommand{Line: "hold append n2"}}},
		{"menu: another page keeps the mark", someMenu(), "tab enter", Result{Close: true, Action: pane.RunCommand{Line: "cut n2 | n1 n3"}}},
		{"menu: and back to the first", someMenu(), "tab tab m g", Result{Close: true, Action: pane.RunCommand{Line: "snapshot n2"}}},
		{"menu: nothing to choose", NewMenu(MenuPage{}), "down enter :", Result{}},
		{"menu: nothing to choose, close", NewMenu(MenuPage{}), "q", closes},

		{"quit: save", NewQuitQuestion(debugger.SaveRequest{File: "a b.rsc"}, "This run is not saved."), "s", Result{Close: true, Action: pane.Quit{Save: "a b.rsc"}}},
		{"quit: another name", NewQuitQuestion(debugger.SaveRequest{File: "a b.rsc"}, "This run is not saved."), "n", Result{Close: true, Action: pane.SaveAndQuit{Text: `save "a b.rsc"`}}},
		{"quit: keep", NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved."), "ctrl+c", Result{Action: pane.Quit{Keep: true}}},
		{"quit: keep, or else lose", NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved."), "ctrl+c ctrl+c", Result{Close: true, Action: pane.Quit{Keep: true, Anyway: true}}},
		{"quit: discard", NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved."), "d", Result{Close: true, Action: pane.Quit{}}},
		{"quit: stay", NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved."), "esc", closes},
		{"quit: another key", NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved."), "x", Result{}},

		{"prompt: enter alone", promptWith("write leader ", PromptOptions{Rest: "set x 1"}), "enter", Result{Close: true, Action: pane.RunCommand{Line: "write leader set x 1"}}},
		{"prompt: quit after a comment", promptWith("save ä.rsc # mine", PromptOptions{Parser: withSave, QuitsAfterSave: true}), "enter", Result{Close: true, Action: pane.RunCommand{Line: "save ä.rsc ; quit"}}},
		{"prompt: the line was changed", promptWith("write leader ", PromptOptions{Rest: "set x 1"}), "backspace enter", Result{}},
		{"text: copy", NewTextViewer("t", "a\tb\r\nc\x1b[m"), "y", Result{Action: pane.CopyText{Text: "a    b\n\"c\\x1b[m\""}}},
		{"text: close", NewTextViewer("t", ""), "q", closes},

		{"breaks: switch off", NewBreakpointList(someBreaks(t)), "space", do("disable 1")},
		{"breaks: switch on", NewBreakpointList(someBreaks(t)), "j space", do("enable 2")},
		{"breaks: delete", NewBreakpointList(someBreaks(t)), "G d", do("delete 12")},
		{"breaks: delete all", NewBreakpointList(someBreaks(t)), "D", do("delete all")},
		{"breaks: add", NewBreakpointList(someBreaks(t)), "a", ask("break ")},
		{"breaks: add to none", NewBreakpointList(nil), "enter", ask("break ")},
		{"breaks: one like it", NewBreakpointList(someBreaks(t)), "j e", ask("break commit n2 >= 5 once")},
		{"breaks: none to delete", NewBreakpointList(nil), "d", Result{}},
		{"breaks: close", NewBreakpointList(nil), "B", closes},

		{"help: close", NewHelp("", someVerbs, someMaps()), "?", closes},
		{"help: a filter takes letters", NewHelp("", someVerbs, someMaps()), "/ q", Result{}},
		{"help: escape ends the filter first", NewHelp("", someVerbs, someMaps()), "/ q enter esc", Result{}},
		{"help: and then closes", NewHelp("", someVerbs, someMaps()), "/ q enter esc esc", closes},
		{"help: escape while typing", NewHelp("", someVerbs, someMaps()), "/ q esc q", closes},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := press(t, drawnAt(c.d, 80, 24), strings.Fields(c.keys)...); !reflect.DeepEqual(got, c.want) {
				t.Errorf("%+v, expected %+v", got, c.want)
			}
		})
	}
}

// The cursor stays at its breakpoint when the list changes.
func TestBreaksSet(t *testing.T) {
	all := someBreaks(t)
	d := NewBreakpointList(all)
	press(t, drawnAt(d, 80, 24), "j")
	for _, c := range []struct {
		then []int // the remaining breakpoints
		want string
	}{{[]int{0, 1, 2}, "delete 2"}, {[]int{1, 2}, "delete 2"}, {[]int{2}, "delete 12"}, {nil, ""}, {[]int{0}, "delete 1"}} {
		now := d.all[:0:0]
		for _, i := range c.then {
			now = append(now, all[i])
		}
		d.Set(now)
		drawnAt(d, 80, 24)
		line, _ := d.Key("d", "d").Action.(pane.RunCommand)
		if line.Line != c.want {
			t.Errorf("with %v left d is %q, expected %q", c.then, line.Line, c.want)
		}
	}
}

// Clicks reach what is on the screen.
func TestClicks(t *testing.T) {
	screen := grid.New(80, 24)
	for text, want := range map[string]Result{"block what it sends": {Close: true, Action: pane.RunCommand{Line: "cut n2 > n1 n3"}}, "clear all": {Close: true, Action: pane.RunCommand{Line: "heal"}}, "network": {}, "faults on n2": {}} {
		m := someMenu()
		m.Draw(screen.All())
		for y, line := range strings.Split(screen.Plain(), "\n") {
			if before, _, ok := strings.Cut(line, text); ok {
				if r := m.Click(grid.Width(before), y); r != want {
					t.Errorf("a click on %s: %+v", text, r)
				}
			}
		}
		if r := m.Click(0, 0); !r.Close {
			t.Error("a click above the menu does not close it")
		}
	}
	h := NewHelp("", someVerbs, someMaps())
	h.Draw(screen.All())
	line := strings.Split(screen.Plain(), "\n")[h.tabs[0].Y]
	h.Click(len([]rune(line[:strings.Index(line, "symbols")])), h.tabs[0].Y)
	if got := h.pages[h.page].name; got != "symbols" {
		t.Errorf("a click on symbols shows %s", got)
	}
	q := NewQuitQuestion(debugger.SaveRequest{File: "a.rsc"}, "This run is not saved.")
	q.Draw(screen.All())
	for y, line := range strings.Split(screen.Plain(), "\n") {
		if strings.Contains(line, "quit without saving") {
			if r := q.Click(30, y); r.Action != (pane.Quit{}) {
				t.Errorf("a click on %q: %+v", line, r)
			}
		}
	}
	b := NewBreakpointList(someBreaks(t))
	b.Draw(screen.All())
	b.Click(b.area.X+3, b.area.Y+2)
	if r := b.Click(b.area.X+3, b.area.Y+2); r.Action != (pane.RunCommand{Line: "disable 12"}) {
		t.Errorf("two clicks on the third breakpoint: %+v", r)
	}
}

func TestKeyMaps(t *testing.T) {
	for _, d := range []Dialog{NewMenu(MenuPage{}), NewQuitQuestion(debugger.SaveRequest{File: ""}, "This run is not saved."), NewTextViewer("", ""), NewBreakpointList(nil), NewHelp("", someVerbs, nil), promptWith("", PromptOptions{})} {
		for _, b := range d.Keys().Bindings {
			if len(b.Keys) == 0 || b.Verb == "" {
				t.Errorf("%s: %+v", d.Keys().Name, b)
			}
		}
	}
}
