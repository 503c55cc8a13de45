//go:build unix

package tui

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/tuitest"
	"raftscope/tui/internal/theme"
)

// picturesFolder holds the pictures that documents show, each in dark and in light.
const picturesFolder = "../docs/pictures"

// picture is a picture of a moment in a run. It never searches the screen for words, so
// that texts can change without breaking it.
type picture struct {
	name, title string
	rows        int
	part        func(screenLayout) (from, to int) // the rows to show, from 0, without the last one
	look        string                            // a command of the prompt that shows the right thing
	run         []string                          // the cluster, then what happens to it
	lesson      string                            // instead of a run: the lesson whose first question to show
}

// pictureCols is the width of all pictures, so that their text has the same size.
const pictureCols = widthUsual

var pictures = []picture{
	{name: "lesson", title: "A lesson of raftscope asks what will happen to a write", rows: 33, part: allRows, lesson: "two-facts"},
	{
		name: "lost-write", title: "raftscope shows a write that is removed from a log after a failover",
		rows: 30, part: nodesAndSubject, look: "select exec@last",
		run: []string{
			"cluster nodes=3 seed=11", "run until leader", "write leader set x old wait", "run until applied all >= 3", "run until idle",
			"cut n3 | n1 n2", "write n3 set x new", "run until exec@2 FAILED", "run until leader", "run until commit n1 >= 4 and commit n2 >= 4",
			"heal", "run until truncate@n3 deleting",
		},
	},
	{
		name: "slow-write", title: "raftscope shows what a write waits for",
		rows: 30, part: nodesAndSubject, look: "select exec@last",
		run: []string{
			"cluster nodes=3 seed=2", "run until leader", "write leader set x 0 wait", "run until commit all >= 3", "run until idle",
			"stop n1", "run until state n1 STOPPED", "hold append n2 count=1", "write leader set x 1", "run until append@n2 pending", "advance 300ms",
		},
	},
	{
		name: "diverged-logs", title: "raftscope shows the logs of Figure 7 of the Raft paper",
		rows: 30, part: subjectOnly, look: "view logs ; select entry n7:3/11",
		run: []string{
			"cluster nodes=7 start=off seed=7",
			"forge n1 terms=1,1,1,4,4,5,5,6,6,6 term=7",
			"forge n2 terms=1,1,1,4,4,5,5,6,6",
			"forge n3 terms=1,1,1,4",
			"forge n4 terms=1,1,1,4,4,5,5,6,6,6,6",
			"forge n5 terms=1,1,1,4,4,5,5,6,6,6,7,7",
			"forge n6 terms=1,1,1,4,4,4,4",
			"forge n7 terms=1,1,1,2,2,2,3,3,3,3,3",
			"timeouts n1 x0.5", "start all", "run until leader n1",
		},
	},
}

func allRows(l screenLayout) (from, to int) { return 0, l.keys.Y + l.keys.H }

func nodesAndSubject(l screenLayout) (from, to int) {
	return l.cluster.Y, l.subject.Y + l.subject.H
}

func subjectOnly(l screenLayout) (from, to int) {
	return l.headline.Y, l.subject.Y + l.subject.H
}

func (p picture) source(t *testing.T) Source {
	if p.lesson != "" {
		return lessonSource(t, shippedLesson(t, p.lesson))
	}
	return liveSource(t, p.run[0], p.run[1:]...)
}

// draw returns the picture, as a terminal shows it.
func (p picture) draw(t *testing.T, src Source, name string) string {
	t.Helper()
	c := newCockpit(t, lookingIntoRaft(t, src), pictureCols, p.rows, withTheme(name))
	for p.lesson != "" && c.stage().Question() == nil {
		c.page()
	}
	c.command(p.look)
	svg, err := p.screenOf(c).SVG(p.title, name == theme.Light)
	if err != nil {
		t.Fatal(err)
	}
	return string(svg)
}

// screenOf returns the part of a cockpit's screen that the picture has.
func (p picture) screenOf(c *cockpit) tuitest.Screen {
	terminal := tuitest.NewEmulator(c.size.W, c.size.H, tuitest.Features{}, io.Discard)
	io.WriteString(terminal, strings.ReplaceAll(c.frame().Content, "\n", "\r\n"))
	from, to := p.part(c.layout())
	return terminal.Screen().Part(from+1, to)
}

// TestSteppingDocs compares the first picture of the README with a write that is stepped and then lost.
// Its poster shows the loss.
func TestSteppingDocs(t *testing.T) {
	tier.Slow(t)
	p := picture{title: "raftscope steps a write, and then makes raft truncate its entry", part: allRows}
	for _, name := range []string{theme.Dark, theme.Light} {
		c := liveCockpit(t, "cluster seed=1", widthUsual, 30, "run until leader", "advance 200ms") // as raftscope starts
		c.command("theme " + name)
		c.keys("w", "enter")

		var frames []tuitest.Screen
		for _, key := range []string{"s", "s", "s", "s", "X", "enter"} {
			frames = append(frames, p.screenOf(c.keys(key)))
		}
		for _, stage := range []truncation.Stage{truncation.Committing, truncation.Removing} {
			for c.truncation().Stage < stage {
				c.keys("s")
			}
			frames = append(frames, p.screenOf(c))
		}

		// The loss stays for three frames, so that there is time to read it.
		c.keys("f").shows("set x 1 is lost")
		loss := p.screenOf(c)
		frames = append(frames, loss, loss, loss)

		svg, err := tuitest.Film(frames, len(frames)-1, p.title, name == theme.Light)
		if err != nil {
			t.Fatal(err)
		}
		golden.Same(t, filepath.Join(picturesFolder, "write-"+name+".svg"), string(svg))
	}
}

// TestPictures compares the pictures in the documents with what the cockpit shows.
func TestPictures(t *testing.T) {
	tier.Slow(t)
	for _, p := range pictures {
		t.Run(p.name, func(t *testing.T) {
			for _, name := range []string{theme.Dark, theme.Light} {
				path := filepath.Join(picturesFolder, p.name+"-"+name+".svg")
				golden.Same(t, path, p.draw(t, p.source(t), name))
			}
		})
	}
}
