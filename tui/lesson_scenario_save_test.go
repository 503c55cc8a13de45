package tui

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/plaintext"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
)

const (
	savedTalk = `# A session of raftscope.
cluster seed=7

# medlar
run until leader   # by hand
write leader set x 1 wait
advance 1s
expect told exec@1 ok
print view tree exec@1 --at 1.9s

# sapote
print view logs --at 2s

# feijoa
print view messages
`
	playedScenario = `# Who leads?
cluster seed=7

# medlar
run until leader

# sapote
kill leader
run until leader
expect not violation

# feijoa
write leader set x 1 wait
print tree exec@last
`
	askingLesson = `# medlar
cluster seed=7
run until leader

#? sapote
write leader set x 1 wait
expect told exec@last ok
# feijoa
`
)

// onDisk is a cockpit with the file of its scenario.
type onDisk struct {
	*cockpit
	path string
}

// openedAt opens a scenario, and runs some of its slides.
func openedAt(t *testing.T, text string, slides int) onDisk {
	path := filepath.Join(t.TempDir(), "talk.txt")
	must(t, os.WriteFile(path, []byte(text), 0o600))
	return onDisk{ownLesson(t, text, 160, 36), path}.runTo(slides)
}

func (c onDisk) runTo(slides int) onDisk {
	c.t.Helper()
	for tries := 0; c.walk().Progress().Ran < slides; tries++ {
		if tries > 5*slides {
			c.t.Fatalf("slide %d does not run:\n%s", slides, c.screen())
		}
		if c.m.walkState().Question() != nil {
			c.keys("1")
		} else {
			c.page()
		}
	}
	if c.running() {
		c.keys("space")
	}
	return c
}

func (c onDisk) beside(name string) string { return filepath.Join(filepath.Dir(c.path), name) }

// file returns the text of a file next to the scenario, or "".
func (c onDisk) file(name string) string {
	text, _ := os.ReadFile(c.beside(name))
	return string(text)
}

// resumed saves a recording, and opens it with a cluster that has the same events.
func (c onDisk) resumed() onDisk {
	t := c.t.(*testing.T)
	c.command("save " + c.beside("copy.rsc") + " force")
	file, err := save.Open(c.beside("copy.rsc"))
	must(t, err)
	defer file.Close()

	var commands []string
	for _, at := range c.run().View().Commands()[1:] {
		commands = append(commands, c.run().Event(int(at)).Text)
	}
	src := returningTo(file.Investigation, liveSource(t, "cluster seed=7", commands...))
	return onDisk{newCockpit(t, src, 160, 36), c.path}
}

func slideTexts(t *testing.T, text string) (all []string) {
	l := lesson.Of(mustParse(t, text))
	for i := range l.Pages {
		all = append(all, l.TextOf(i))
	}
	return all
}

// keepsLines fails unless a text has all lines of another one, in order, and passes as a scenario.
func keepsLines(t *testing.T, text, old string) {
	t.Helper()
	rest := strings.Split(text, "\n")
	for line := range strings.Lines(old) {
		i := slices.IndexFunc(rest, func(l string) bool { return strings.TrimRight(l, "\r") == strings.TrimRight(line, "\r\n") })
		if i < 0 {
			t.Fatalf("%q is not in\n%s", line, text)
		}
		rest = rest[i+1:]
	}
	if v, err := scenario.Judge(t.Context(), mustParse(t, text), scenario.Options{}); err != nil || v.Failed > 0 {
		t.Errorf("it fails: %v\n%s", err, text)
	}
}

func TestSavingKeepsTheOpenedScenario(t *testing.T) {
	tier.Slow(t)
	windows := plaintext.BOM + strings.ReplaceAll(strings.TrimSpace(savedTalk), "\n", "\r\n")
	for _, c := range []struct {
		name, text string
		at         int
		want       string
	}{
		{"talk", savedTalk, 0, "medlar, quince, sapote, feijoa"},
		{"talk", savedTalk, 1, "medlar, quince, sapote, feijoa"},
		{"talk", savedTalk, 2, "medlar, sapote, quince, feijoa"},
		{"Windows", windows, 3, "medlar, sapote, feijoa, quince"},
		{"scenario", playedScenario, 1, "medlar, quince, sapote, feijoa"},
		{"scenario", playedScenario, 2, "medlar, sapote, quince, feijoa"},
		{"scenario", playedScenario, 3, "medlar, sapote, feijoa, quince"},
		{"lesson", askingLesson, 2, "medlar sapote, feijoa, quince"},
	} {
		t.Run(fmt.Sprint(c.name, c.at), func(t *testing.T) {
			t.Parallel()
			first := openedAt(t, c.text, c.at)
			first.note("quince")
			for _, route := range []onDisk{first, first, first.resumed()} {
				route.command("save " + route.path + " force")
				route.says("saved, with")
				text := route.file("talk.txt")
				keepsLines(t, text, c.text)
				if got := strings.Join(slideTexts(t, text), ", "); got != c.want || route.file("talk.old.txt") != "" {
					t.Fatalf("got a backup, or the slides %s, want %s", got, c.want)
				}
				if c.text == windows && strings.Count(text, "\n") != strings.Count(text, "\r\n") {
					t.Errorf("it mixes line breaks: %q", text)
				}
			}

			text := first.file("talk.txt")
			again := openedAt(t, text, 1)
			if again.command("save " + again.path + " force"); again.file("talk.txt") != text {
				t.Errorf("saving without a change gives\n%s", again.file("talk.txt"))
			}
		})
	}
}

func TestSavingKeepsEachShippedScenario(t *testing.T) {
	names, err := fs.Glob(scenario.Shipped, "*.txt")
	must(t, err)
	for i, name := range names {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			tier.SampleFew(t, i)
			t.Parallel()
			text, err := fs.ReadFile(scenario.Shipped, name)
			must(t, err)
			slides := len(slideTexts(t, string(text)))

			c := openedAt(t, string(text), (slides+1)/2)
			c.note("quince")
			c.runTo(slides).note("medlar").command("save " + c.path + " force")
			c.says(fmt.Sprintf("saved, with %d slides", slides+2))
			keepsLines(t, c.file("talk.txt"), string(text))
		})
	}
}

func TestSavedScenarioGetsLaterCommandsAndMarks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := openedAt(t, playedScenario, 3)
	c.command("expect told exec@1 ok")
	c.command("write leader set y 2 wait ; expect told exec@2 ok")
	c.note("quince").command("save " + c.path + " force")

	text := c.file("talk.txt")
	keepsLines(t, text, playedScenario+"expect told exec@1 ok\n# quince\nexpect told exec@2 ok\n")
	if c.says("4 slides and 3 expectations"); !strings.Contains(text, "set y 2") || c.file("talk.old.txt") != "" {
		t.Errorf("got a backup, or\n%s", text)
	}
}

func TestScenarioThatCannotBeKeptStays(t *testing.T) {
	tier.Slow(t)
	const edited = playedScenario + "# by hand\n"
	for name, test := range map[string]struct {
		change func(c onDisk)
		old    string
		slides string
	}{
		"another course":     {func(c onDisk) { c.command("hold append n1") }, playedScenario, "medlar, quince"},
		"after a first save": {func(c onDisk) { c.command("save " + c.path + " force ; advance 1s") }, "kill leader", "medlar, quince"},
		"changed on disk":    {func(c onDisk) { os.WriteFile(c.path, []byte(edited), 0o600) }, edited, "medlar, quince, sapote, feijoa"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := openedAt(t, playedScenario, 1)
			c.note("quince")
			test.change(c)
			c.command("save " + c.path + " force")
			c.says("talk.old.txt")
			if got := strings.Join(slideTexts(t, c.file("talk.txt")), ", "); got != test.slides || !strings.Contains(c.file("talk.old.txt"), test.old) {
				t.Errorf("got the slides %s, and the old file\n%s", got, c.file("talk.old.txt"))
			}
		})
	}

	t.Run("never opened", func(t *testing.T) {
		t.Parallel()
		c := onDisk{plain(t), filepath.Join(t.TempDir(), "talk.txt")}
		must(t, os.WriteFile(c.path, []byte(savedTalk), 0o600))
		c.command("save " + c.path + " force")
		c.says("talk.old.txt")
		c.command("advance 1s ; save " + c.path)
		if c.file("talk.old.txt") != savedTalk || c.file("talk.old-2.txt") != "" {
			t.Error("only the first old file must stay")
		}
	})
}

func TestRecordingAndReportHaveTheSlides(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := openedAt(t, savedTalk, 1)
	c.note("quince")
	recording := c.reopened().keys("P")
	for i, text := range []string{"medlar", "quince", "sapote", "feijoa"} {
		recording.shows(text, fmt.Sprintf("slide %d of 4", i+1))
		recording.keys("}")
	}
	recording.command("notes 1 delete")
	recording.says("this note is slide 1 of")

	played := openedAt(t, playedScenario, 2)
	played.note("quince")
	for _, c := range []onDisk{c, played} {
		c.command("report " + c.beside("talk.md"))
		for _, text := range []string{"medlar", "quince", "sapote", "feijoa"} {
			if page := c.file("talk.md"); strings.Count(page, text) != 1 {
				t.Errorf("the report must have %s once:\n%s", text, page)
			}
		}
	}
}

func TestResumeContinuesTheScenario(t *testing.T) {
	tier.Slow(t)
	for name, text := range map[string]string{"talk": savedTalk, "scenario": playedScenario, "lesson": askingLesson} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := openedAt(t, text, 1)
			resumed, slides := c.resumed(), len(slideTexts(t, text))
			resumed.shows("medlar", fmt.Sprint("slide 1 of ", slides))
			resumed.runTo(slides).shows("feijoa")
			if resumed.digest() != c.runTo(slides).digest() {
				t.Error("the resumed scenario gives another run")
			}
		})
	}
}

func TestResumeIgnoresProgressThatDoesNotFit(t *testing.T) {
	t.Parallel()
	wild := save.SlideRun{Begin: -5, End: 1 << 40, Goal: 1 << 40, Commands: make([]int, 99), Solved: true, Misfit: 77, Subject: 9999}
	for _, p := range []save.Progress{{Ran: 9}, {Ran: -1, Slides: []save.SlideRun{wild}}, {Ran: 1, Held: 7, Slides: []save.SlideRun{wild, wild}}} {
		saved := save.Investigation{
			Recorded: 1, Current: 1, Scenario: save.Scenario{Name: "talk.txt", Text: playedScenario}, Branches: []save.Branch{{Number: 1, Progress: &p}},
		}
		c := newCockpit(t, returningTo(saved, liveSource(t, "cluster seed=7", "run until leader")), 120, 36)
		if continues := c.m.walk() != nil; continues != (p.Ran == 1) {
			t.Errorf("%+v has a walk: %t", p, continues)
		}
		c.keys("{", "}").wholeFrame()
	}
}
