package dialog

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// loadRecording reads a real run; testdata of package pane says how it was made.
func loadRecording(tb testing.TB, name string) *replay.Timeline {
	tb.Helper()
	l, err := load.Open("../pane/testdata/"+name+".rsc", load.Options{})
	if err != nil {
		tb.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(tb.Context()); err != nil || l.Progress().Damage.String() != "" {
		tb.Fatalf("%s: %v, damage %q", name, err, l.Progress().Damage.Reasons())
	}
	return l.Timeline()
}

// someVerbs stand for the cockpit's commands.
var someVerbs = []grammar.Verb{{Name: "goto", Usage: "goto TIME", Doc: "go to a moment of the run", Read: func(r *grammar.Reader) grammar.Command {
	prompt.ReadPlace(r)
	return grammar.Step{Pos: r.At}
}}}

// withSave is a parser with the cockpit's command save.
var withSave = grammar.Parser{More: []grammar.Verb{{Name: "save", Read: func(r *grammar.Reader) grammar.Command {
	prompt.ReadSave(r)
	return grammar.Step{Pos: r.At}
}}}}

// promptOf returns a prompt for a run.
func promptOf(t *replay.Timeline, text string, h *prompt.History) *Prompt {
	return promptWith(text, PromptOptions{
		Parser: prompt.ParserOf(t, someVerbs...), History: h,
		Scope: func() prompt.CompletionScope {
			return prompt.CompletionScope{Parser: prompt.ParserOf(t, someVerbs...), View: t.View()}
		},
	})
}

// sizes are the screen sizes of the goldens.
var sizes = [][2]int{{60, 16}, {80, 24}, {120, 36}}

// shownAt draws a dialog on a screen of dots and returns the text. Lines with only dots are
// left out. A lower block is the cursor.
func shownAt(d Dialog, w, h int, ascii map[rune]byte) string {
	g := grid.New(w, h)
	g.ASCII = ascii
	for y := range h {
		g.All().Fill(0, y, w, theme.Ink, '.')
	}
	if x, y, ok := d.Draw(g.All()); ok {
		g.All().Rune(x, y, theme.Ink, '▄')
	}
	var b strings.Builder
	for line := range strings.Lines(g.Plain()) {
		if line == "\n" || strings.Trim(line, ".\n") != "" {
			b.WriteString(line)
		}
	}
	return b.String()
}

// allSizes draws a new dialog for each size.
func allSizes(make func() Dialog) string {
	var b strings.Builder
	for _, s := range sizes {
		fmt.Fprintf(&b, "%dx%d\n%s\n", s[0], s[1], shownAt(make(), s[0], s[1], nil))
	}
	return b.String()
}

// press sends keys to a dialog by name. Text in quotes is typed.
func press(t *testing.T, d Dialog, all ...string) Result {
	t.Helper()
	var r Result
	for _, k := range all {
		if text, ok := strings.CutPrefix(k, "'"); ok {
			for _, c := range text {
				r = d.Key(string(c), string(c))
			}
			continue
		}
		text := ""
		switch {
		case k == "space":
			text = " "
		case len(k) == 1:
			text = k
		}
		r = d.Key(k, text)
	}
	return r
}

// mustBreak returns a breakpoint with a condition.
func mustBreak(t *testing.T, n int, text string) breaks.Break {
	t.Helper()
	c, err := cond.Parse(1, text, cond.Scope{})
	if err != nil {
		t.Fatal(err)
	}
	return breaks.Break{N: n, Cond: c}
}

// someMaps returns key maps of dialogs and panes.
func someMaps() []keys.Map {
	return []keys.Map{pane.Motion, {Name: "prompt", Bindings: []keys.Binding{
		{Keys: []string{"enter", "ctrl+j"}, Help: "run the line. If it has an error, you can fix it"},
		{Keys: []string{"tab"}, Help: "insert the next word of the list, or the word that an error suggests"},
		{Keys: []string{"shift+tab"}, Help: "insert the previous word of the list"},
		{Keys: []string{"up"}, Help: "the previous line that starts like this one. After tab: the word above"},
		{Keys: []string{"down"}, Help: "back to newer lines, or the word below"},
		{Keys: []string{"ctrl+p"}, Help: "the previous line that starts like this one"},
		{Keys: []string{"ctrl+n"}, Help: "back to newer lines"},
		{Keys: []string{"esc", "ctrl+c", "ctrl+g"}, Help: "close without doing anything"},
		{Keys: []string{"right"}, Help: "at the end of the line: insert the selected word of the list, or the first one"},
	}}, {Name: "text", Bindings: []keys.Binding{
		{Keys: []string{"j", "down"}, Help: "down"},
		{Keys: []string{"k", "up"}, Help: "up"},
		{Keys: []string{"pgdown", "space", "ctrl+d"}, Help: "a page down"},
		{Keys: []string{"pgup", "ctrl+u"}, Help: "a page up"},
		{Keys: []string{"g", "home"}, Help: "to the beginning"},
		{Keys: []string{"G", "end"}, Help: "to the end"},
		{Keys: []string{"l", "right"}, Help: "to the right"},
		{Keys: []string{"h", "left"}, Help: "to the left"},
		{Keys: []string{"/"}, Help: "show only the first line and those that contain a text"},
		{Keys: []string{"y"}, Help: "copy the whole text"},
		{Keys: []string{"esc", "q", "enter", "ctrl+c"}, Help: "close"},
	}}}
}

// promptWith is NewPrompt for options that lack what a test is not about.
func promptWith(text string, o PromptOptions) *Prompt {
	o.History, o.Notice = cmp.Or(o.History, &prompt.History{}), func(string) string { return "" }
	if o.Scope == nil {
		o.Scope = func() prompt.CompletionScope { return prompt.CompletionScope{Parser: o.Parser} }
	}
	return NewPrompt(text, o)
}
