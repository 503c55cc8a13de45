package scenario

import (
	"io"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
)

func parsedTalk(t testing.TB, text string) *grammar.File {
	t.Helper()
	f, err := grammar.ParseFile("talk", strings.NewReader(text))
	if err != nil {
		t.Fatalf("%v:\n%.2000s", err, text)
	}
	return f
}

// withoutCommands counts the events of a view that a scenario must repeat.
func withoutCommands(v replay.View) (n int) {
	for i := range v.Events() {
		if v.Timeline().Event(i).Type != sm.Command {
			n++
		}
	}
	return n
}

func TestEachNoteBecomesASlideAtItsMoment(t *testing.T) {
	tier.Slow(t)
	session := []string{"run until leader", "break kind:truncate", "restart n1", "write leader set x 1", "step 1", "step 1", "hold append n2", "advance 20ms"}
	j := byHand(t, "cluster seed=7", session, engine.SessionOptions{})
	past := j.Past().Timeline()
	var noted notes.List
	for n := 1; n <= past.Events(); n++ {
		noted = append(noted, notes.Note{Moment: notes.MomentOf(past.At(n)), Text: "a note", Place: grammar.Place{Page: grammar.PageLogs}})
	}

	plain, _, err := Story(t.Context(), j, nil, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	text, _, err := Story(t.Context(), j, nil, engine.SessionOptions{}, noted...)
	if err != nil {
		t.Fatal(err)
	}

	file := parsedTalk(t, text)
	isPrint := func(c grammar.Command) bool { _, ok := c.(grammar.Print); return ok }
	if got, want := grammar.TypedLines(slices.DeleteFunc(file.Commands(), isPrint)), grammar.TypedLines(parsedTalk(t, plain).Commands()); got != want {
		t.Errorf("notes have changed the commands:\n%s\nwant\n%s", got, want)
	}

	repeated := byHand(t, "cluster seed=7", strings.Split(strings.TrimSpace(plain), "\n")[headLines:], engine.SessionOptions{}).Past()
	pages := lesson.Of(file).Pages
	if len(pages) != len(noted) {
		t.Fatalf("got %d slides for %d notes", len(pages), len(noted))
	}
	for i, p := range pages {
		got, want := notes.AtInstant(*p.Commands[len(p.Commands)-1].(grammar.Print).At, repeated), past.At(i+1)
		if got.Now() != want.Now() || withoutCommands(got) != withoutCommands(want) || len(got.Injected().Rules()) != len(want.Injected().Rules()) {
			t.Errorf("slide %d is at %v, after %d events, want %v and %d", i+1, got.Now(), withoutCommands(got), want.Now(), withoutCommands(want))
		}
	}
}

func TestTalkAndTokenWithWrongPlaces(t *testing.T) {
	tier.Slow(t)
	j := byHand(t, "cluster seed=7", []string{"run until leader", "write leader set x 1 wait"}, engine.SessionOptions{})
	at, write, missing := notes.MomentOf(j.Past()), j.Past().LastExec().Ref(), cond.Ref{Form: cond.ByID, Kind: "exec", ID: 99999}
	noted := notes.List{
		{Moment: at, Text: "old"},
		{Moment: at, Text: "row", Place: grammar.Place{Page: grammar.PageMessages, Subject: write, Row: missing}},
		{Moment: at, Text: "node", Place: grammar.Place{Page: grammar.PageLogs, Node: "nobody"}},
	}

	text, _, err := Story(t.Context(), j, nil, engine.SessionOptions{}, noted...)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"print view tree --at", "print view messages " + write.String() + " --at", "print view logs --at"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in\n%s", want, text)
		}
	}
	if v, err := Run(t.Context(), parsedTalk(t, text), io.Discard, Options{}); err != nil || v.Failed > 0 {
		t.Errorf("the talk fails: %v", err)
	}

	token, err := ShareLine(t.Context(), j, engine.SessionOptions{}, noted...)
	if err != nil {
		t.Fatal(err)
	}
	if shared, err := ParseShareLine(token); err != nil || !slices.Equal(shared.Notes, noted) {
		t.Errorf("the token has %v: %v", shared, err)
	}
}

func FuzzNoteStaysAComment(f *testing.F) {
	for _, text := range []string{
		"plain", "", "\u200b", "#", "? a question", "! a task", "< undo", "#? marked", "!/bin/sh", "one\ncrash n1\r\n\n#! two", "\x00\x1b[2J\xff\u0085\u2028x",
		`write n1 apply "`, strings.Repeat("é", 100_000), strings.Repeat("? ", 500), "שלום\u200f x=1\u200e \u061c",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		text = text[:min(len(text), notes.BytesMax)]
		s := noteSlide{Text: text, Place: grammar.Place{Page: grammar.PageLogs}}
		file := parsedTalk(t, withSlides("# head\ncluster\nstep 1\n", []noteSlide{s, s}, nil))
		l := lesson.Of(file)
		if len(file.Commands()) != 4 || l.Asks() || len(l.Pages) != 2 || len(l.Pages[1].Text) != 1 || len(l.Pages[1].Commands) != 1 {
			t.Errorf("%.80q gives %d commands on %d slides", text, len(file.Commands()), len(l.Pages))
		}
	})
}
