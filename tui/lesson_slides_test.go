package tui

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// picture returns the screen from below the timeline to the end of the view. The rest is about the route, or about the later run.
func (c *cockpit) picture() string {
	rows := strings.Split(c.screen(), "\n")
	l := c.layout()
	return strings.Join(rows[l.timeline.Y+1:l.subject.Y+l.subject.H], "\n")
}

// slide returns the picture, and the text below it.
func (c *cockpit) slide() string { return c.picture() + "\n" + c.rowsOf(c.layout().page) }

// nodesPanel returns the rows of the nodes. The blank ones around them depend on the room that a slide's text leaves.
func (c *cockpit) nodesPanel() string {
	rows := strings.Split(c.rowsOf(c.layout().cluster), "\n")
	return strings.Join(slices.DeleteFunc(rows, func(row string) bool { return strings.TrimSpace(row) == "" }), "\n")
}

func (c *cockpit) looksLike(route, got, want string) {
	c.t.Helper()
	if got != want {
		c.t.Fatalf("%s gives\n%s\nwant\n%s", route, got, want)
	}
}

func (c *cockpit) note(text string) *cockpit { return c.keys("M", text, "enter") }

// reopened saves the run, and opens the recording with its notes.
func (c *cockpit) reopened() *cockpit {
	path := c.t.TempDir() + "/run.rsc"
	c.command("save " + path)
	file, err := save.Open(path)
	if err != nil {
		c.t.Fatal(err)
	}
	defer file.Close()

	src := recordingSource(c.t, path)
	src.Saved.Investigation = file.Investigation
	src.Target = c.m.src.Target // it decides how exact the timers are
	return newCockpit(c.t, src, c.m.display.size.W, c.m.display.size.H)
}

var talkTexts = []string{"the lost write", "its logs", "its messages", "the pages of the removal"}

// rehearsed loses a write, and puts four notes on one moment. It also returns their pictures.
func rehearsed(t *testing.T) (c *cockpit, pictures []string) {
	c = afterLoss(t)
	removal := c.selected().ID()
	c.command("advance 1s")
	c.command("goto -1s")
	for i, keys := range []string{"k h", "2 h k", "3 k k k", ""} {
		if c.presses(keys); keys == "" {
			c.keys("1").pick(removal)
			c.refresh()
			c.keys("j", "j")
		}
		pictures = append(pictures, c.picture())
		c.note(talkTexts[i])
	}
	return c, pictures
}

func TestNoteGivesItsScreenByEveryRoute(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	live, want := rehearsed(t)
	if len(slices.Compact(slices.Clone(want))) != len(want) || !strings.Contains(want[3], "sync") {
		t.Fatalf("the notes are not on four pages:\n%s", strings.Join(want, "\n"))
	}

	for name, c := range map[string]*cockpit{"live": live, "recording": live.reopened()} {
		c.keys("home", "5")
		for i := range want {
			c.keys(")").shows("¶ " + talkTexts[i])
			c.looksLike(name+" )", c.picture(), want[i])
		}
		c.keys(")").shows("no later note")
		for i := range slices.Backward(want[:3]) {
			c.looksLike(name+" (", c.keys("(").picture(), want[i])
		}
		for i := range want {
			c.presses("end 3 k k 2 k 1 l z").command(fmt.Sprint("notes ", i+1))
			c.looksLike(name+" :notes", c.picture(), want[i])
			c.looksLike(name+" the outcome", c.presses("end O").onRow(talkTexts[i]).keys("enter").picture(), want[i])
		}
	}
}

// presentsTalk goes through the slides of a talk, forwards and backwards, and returns their pictures.
func (c *cockpit) presentsTalk() (all []string) {
	c.t.Helper()
	for i, text := range talkTexts {
		if i > 0 {
			c.keys([]string{"space", "}"}[i%2])
		}
		c.shows(text, fmt.Sprintf("slide %d of 4", i+1))
		all = append(all, c.slide())

		c.presses("s s [ 5 j").shows(text)
	}
	for i := range slices.Backward(all[:3]) {
		c.looksLike("{", c.keys("{").slide(), all[i])
	}
	c.looksLike("esc", c.keys("esc").slide(), all[0])
	return all
}

func TestNotesAndTheirScenarioAreTheSameSlides(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	live, _ := rehearsed(t)
	path := t.TempDir() + "/talk.txt"
	live.command("save " + path)
	live.says("saved, with 4 slides")
	recording, digest := live.reopened(), live.digest()

	want := live.keys("P").presentsTalk()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	talk := ownLesson(t, string(text), 120, 36)
	for name, c := range map[string]*cockpit{"the recording": recording.keys("P"), "talk.txt": talk.keys("P", "space")} {
		for i, got := range c.presentsTalk() {
			c.looksLike(name, got, want[i])
		}
	}

	live.keys("}", "}", "}", "space").shows("this is the last slide")
	if live.keys("P").hides("slide 4 of 4"); live.digest() != digest {
		t.Error("presenting has changed the run")
	}
}

func TestSlideHasTheRehearsedNodesInEveryForm(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		live := liveCockpit(t, "cluster nodes=5 seed=21", size[0], size[1], "run until leader", "advance 200ms")
		live.presses("w enter s s s s X enter f")

		// Only the first note is made while presenting.
		var panels []string
		trees := map[int]string{} // their whole pictures
		for i, keys := range []string{"[ [ [ P", "P", "2", "end 1", "3", "1 enter"} {
			panels = append(panels, live.presses(keys).nodesPanel())
			if live.view() == viewTree && i > 0 {
				trees[i] = live.picture()
			}
			live.note(fmt.Sprint("text ", i))
		}
		if !strings.Contains(panels[0], "░") || strings.Contains(panels[1], "░") || !strings.Contains(panels[3], "never arrived") {
			t.Fatalf("the rehearsal lacks the timers or the copies:\n%s", strings.Join(panels, "\n\n"))
		}

		path := t.TempDir() + "/talk.txt"
		live.command("save " + path)
		text, err := os.ReadFile(path)
		must(t, err)
		recording := live.reopened()
		live.command("notes 1")
		live.looksLike(":notes", live.nodesPanel(), panels[0])

		var slides []string
		for _, form := range []struct {
			name string
			c    *cockpit
		}{
			{"the live run", live.keys("P")},
			{"the recording", recording.keys("P")},
			{"talk.txt", ownLesson(t, string(text), size[0], size[1]).keys("space")},
			{"talk.txt under P", ownLesson(t, string(text), size[0], size[1]).keys("P", "space")},
		} {
			c := form.c
			for i, want := range panels {
				c.shows(fmt.Sprint("text ", i), "{ } slides")
				c.looksLike(form.name, c.nodesPanel(), want)
				if tree, ok := trees[i]; ok {
					c.looksLike(form.name, c.picture(), tree)
				}
				if c == live {
					slides = append(slides, c.slide())
				}
				c.looksLike(form.name, c.slide(), slides[i])
				c.keys("}")
			}
		}
	}
}

func TestActingOnASlideKeepsTheTalk(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).presses("w enter f").note("first").presses("w enter f 2").note("second").keys("P")
	c.command("crash n1")
	c.shows("branch 2 of 2", "slide 1 of 2")
	c.keys("space").shows("branch 1 of 2", "slide 2 of 2", "second")

	c.command("notes 2 edit changed")
	c.shows("slide 2 of 2", "changed")
	c.command("notes 2 delete")
	c.shows("slide 1 of 1", "first")
}

func TestScenarioComesBeforeItsNotes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := ownLesson(t, "cluster\n# one\nrun until leader\n\n# two\nwrite leader set x 1 wait\n", 120, 36)
	c.page().keys("2").note("my logs").keys("1", "P").isOnPage(pageFigure)
	c.page().shows("slide 2 of 2", "two")
	last := c.slide()

	c.keys("space").shows("slide 1 of 1", "my logs")
	if c.isOnPage(noPage); c.view() != viewLogs {
		t.Errorf("the note shows view %d", c.view())
	}
	c.looksLike("{", c.keys("{").slide(), last)
}

func TestScenarioChoosesEveryPage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	text := "cluster\n# start\nrun until leader ; client concurrency=2 ; advance 1s\n"
	for _, page := range grammar.Pages() {
		subject := map[string]string{"tree": " append@last", "voters": " election@1"}[page.Text]
		text += fmt.Sprintf("\n# about %s\nadvance 10ms ; print view %[1]s%s\n", page.Text, subject)
	}
	c := ownLesson(t, text+"\n# the end\nadvance 10ms\n", 120, 36).page()

	for _, page := range grammar.Pages() {
		c.keys("space").shows("about " + page.Text)
		if got := c.m.display.keptPlace().Page; string(got) != page.Text || c.complains() {
			t.Fatalf("got the page %s, want %s:\n%s", got, page.Text, c.screen())
		}
	}
	if c.page(); c.view() != viewTree {
		t.Errorf("the next slide has kept view %d", c.view())
	}
}

func TestSlideLooksTheSameBackwards(t *testing.T) {
	names, err := fs.Glob(scenario.Shipped, "*.txt")
	if err != nil {
		t.Fatal(err)
	}
	for i, name := range slices.Compact(append([]string{"truncation.txt"}, names...)) {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			tier.Sample(t, i)
			t.Parallel()
			c := newCockpit(t, scenarioSource(t, strings.TrimSuffix(name, ".txt")), 120, 50)
			type seen struct {
				place grammar.Place
				at    notes.Moment
			}
			look := func() seen {
				c.screen()
				return seen{c.m.display.keptPlace(), notes.MomentOf(c.at())}
			}
			var want []seen
			for tries := 0; !c.walk().Over() && tries < 100; tries++ {
				if c.page(); c.walk().Progress().Ran > len(want) {
					want = append(want, look())
				}
			}
			for i := range slices.Backward(want[:len(want)-1]) {
				if c.keys("{"); look() != want[i] {
					t.Errorf("slide %d: got %v, want %v", i+1, look(), want[i])
				}
			}
		})
	}
}

// wander presses keys that only look around.
func (c *cockpit) wander(r *rand.Rand, keys int) (pressed []string) {
	all := strings.Fields("1 1 1 2 3 4 5 j j j j k k h l l enter enter p d [ [ ] E { tab i")
	for range keys {
		key := all[r.IntN(len(all))]
		pressed = append(pressed, key)
		c.keys(key).screen()
	}
	return pressed
}

func TestNoteKeepsAnyPlace(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	run := afterLoss(t)
	run.command("client concurrency=3 rate=100 ; advance 300ms ; client stop ; advance 1s")
	run.isFine()
	for seed := range 60 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			r := rand.New(rand.NewPCG(uint64(seed), 1))
			c := newCockpit(t, runSource(run.run()), 120, 36)
			if seed%3 == 0 {
				c = longCockpit(t, run.run())
			}

			c.keys("end").command(fmt.Sprintf("goto -%dms", 900+r.IntN(600)))
			keys := c.wander(r, 1+r.IntN(12))
			want := c.picture()
			c.note("here").keys("home").wander(r, 12)
			c.command("notes 1")
			c.looksLike(fmt.Sprint(keys, " ", c.scene().Notes[0].Place), c.picture(), want)
		})
	}
}

func TestNoteWithAWrongPlace(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader", "write leader set x 1 wait", "advance 1s")
	at := notes.MomentOf(src.Timeline.View())
	var noted notes.List
	for _, page := range grammar.Pages() {
		n := notes.Note{Moment: at, Text: page.Text}
		words := page.Text + " exec#999999 --row exec#1 --node nobody --list writes --line 9h@999 --cursor 999999 --top 999999 --folds exec#7=99,none --pane words"
		if err := n.Place.UnmarshalText([]byte(words)); err != nil || n.Place.IsZero() {
			t.Fatal(words, err)
		}
		noted = append(noted, n)
	}

	saved := save.Investigation{Recorded: 1, Current: 1, Branches: []save.Branch{{Number: 1, Notes: noted}}}
	c := newCockpit(t, returningTo(saved, src), 120, 36)
	for i := range noted {
		c.command(fmt.Sprint("notes ", i+1))
		c.shows("there is no such operation")
		c.keys("j", "k").wholeFrame()
	}
}

func TestNoteWithoutAPlaceKeepsThePage(t *testing.T) {
	t.Parallel()
	src := liveSource(t, "cluster seed=7", "run until leader", "advance 1s")
	old := notes.Note{Moment: notes.MomentOf(src.Timeline.At(20)), Text: "old"}
	saved := save.Investigation{Recorded: 1, Current: 1, Branches: []save.Branch{{Number: 1, Notes: notes.List{old}}}}
	c := newCockpit(t, returningTo(saved, src), 120, 36)
	if c.keys("3", "(").shows("¶ old"); c.view() != viewMessages {
		t.Errorf("got view %d", c.view())
	}
}

func TestPresentingNamesTheNotesThatItLacks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const lacks = `lacks the note "undone"`
	c := plain(t).presses("w enter f").note("undone").keys("u")
	c.keys("P").says(lacks)

	c.keys("P").note("kept")
	for _, c := range []*cockpit{c.reopened(), c} {
		c.keys("P").shows("slide 1 of 1", "kept")
		c.says(lacks)
	}

	c.keys("P").command("notes 2 delete")
	c.keys("P").shows("slide 1 of 1", "kept")
	c.hides("lacks")
}

func TestScenarioNamesTheNotesThatItLacks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).note("on both").presses("w enter f").note("undone").keys("u")
	path := t.TempDir() + "/talk.txt"
	c.command("save " + path)
	c.says(`lacks the note "undone"`)

	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if pages := lesson.Of(mustParse(t, string(text))).Pages; len(pages) != 1 || !slices.Contains(pages[0].Text, "on both") {
		t.Errorf("got\n%s", text)
	}
}
