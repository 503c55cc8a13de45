package tui

import (
	"os"
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// TestDrawBegun: at the moment at which a write begins, its picture shows how it ended.
func TestDrawBegun(t *testing.T) {
	c := newCockpit(t, readSource(t, recordedTruncation(t)), 120, 36)
	t.Chdir(t.TempDir())
	c.keys("end", "{", "}")
	c.command("draw a.svg")
	c.shows("is in a.svg")
	run := c.run()
	want := draw.Tree(run.View(), run.View().LastExec().Machine, draw.Options{File: "truncation.rsc"}).SVG(draw.Auto)
	if got, err := os.ReadFile("a.svg"); err != nil || string(got) != string(want) {
		t.Errorf("%v, the picture has %d bytes, expected %d", err, len(got), len(want))
	}
}

// TestDraw: a picture shows the moment of the screen, and is the same as that of the command line.
func TestDraw(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, readSource(t, recordedTruncation(t)), 120, 36)
	t.Chdir(t.TempDir())
	run := c.run()
	opt := draw.Options{File: "truncation.rsc"}
	for _, step := range []struct {
		at, line, shows string
		picture         func(replay.View) *draw.Scene
	}{
		{"home", "draw a.svg", "there is nothing to draw", nil},
		{"event 655", "draw a.svg", "is in a.svg", func(v replay.View) *draw.Scene { return draw.Tree(v, c.selected().Machine, opt) }},
		{"event 655", "draw b.svg logs", "is in b.svg", func(v replay.View) *draw.Scene { return draw.Logs([]replay.View{v}, opt) }},
		{"end", "draw c.svg messages", "is in c.svg", func(v replay.View) *draw.Scene { return messagesOf(t, v, 0, 0, opt) }},
		{"end", "draw b.svg logs", "b.svg already exists. To overwrite it, type: draw b.svg logs force", nil},
		{"end", "draw no/a.png", "write no/a.png: the directory does not exist", nil},
	} {
		c.command("goto " + step.at)
		c.command(step.line)
		c.shows(step.shows)
		if step.picture == nil {
			continue
		}
		want := step.picture(run.At(c.at().Events())).SVG(draw.Auto)
		if got, err := os.ReadFile(step.line[5:10]); err != nil || string(got) != string(want) {
			t.Errorf("%s: %v, the picture has %d bytes, expected %d", step.line, err, len(got), len(want))
		}
	}
	if files, _ := os.ReadDir("."); len(files) != 3 {
		t.Errorf("it leaves files: %v", files)
	}
}

func messagesOf(t testing.TB, v replay.View, from, to sm.Time, opt draw.Options) *draw.Scene {
	t.Helper()
	s, err := draw.Messages(t.Context(), v, from, to, opt)
	if err != nil {
		t.Fatal(err)
	}
	return s
}
