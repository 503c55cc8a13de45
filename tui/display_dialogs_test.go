package tui

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
)

// small is settled on the usual small terminal.
func small(t *testing.T) *cockpit {
	t.Helper()
	return liveCockpit(t, "cluster seed=7", 80, 24, "run until leader ; advance 200ms")
}

func TestTallDialogSaysWhichNodesItCovers(t *testing.T) {
	c := settled(t)
	for h, want := range map[int]string{27: "+1 node", 28: "+2 nodes"} {
		c.showText("tall", strings.Repeat("line\n", h-1)+"last")
		if c.keys("g"); !strings.Contains(c.line(3), want) || strings.TrimSpace(c.line(-2)) != "" {
			t.Errorf("expected %q above the nodes, and a blank row above the keys:\n%s", want, c.screen())
		}
		c.hides("scroll")
		c.keys("esc").shows("n1 ★", "n2 ", "n3 ")
	}
	c.showText("too tall", strings.Repeat("line\n", 50))
	c.keys("g").shows("arrows scroll")
}

func TestFaultsMenuKeepsColumnsApart(t *testing.T) {
	c := small(t)
	c.command("cut n1 | n2 n3")
	c.keys("x").shows("expire its timer     D", "hold next disk write")
}

func TestHelpHasOneColumnOfKeys(t *testing.T) {
	c := settled(t).keys("?", "tab")
	c.shows("s               step to", "up/down scroll")
	c.keys("end").shows("shift+tab       the same")
}

func TestListOfBranchesShowsAllWrites(t *testing.T) {
	c := small(t)
	c.keys("w", "enter", "f", "u")
	c.command("delay message n1>all by=20ms count=100 ; write n1 set x 1 wait ; write n2 set x 2 wait ; cut n1 | n2 n3 ; write n1 set x 3 wait")
	c.keys("|").shows("1 ok, 2 failed (1 undecided)")
}

func TestBranchOfAPageThatStartsAgain(t *testing.T) {
	smallCockpit(t, 0).played("r", "|").shows("page 1 again")
}

func TestErrorsOfThePromptHelp(t *testing.T) {
	c := settled(t)
	for typed, want := range map[string]string{
		"crash n4":               `✗ ^ got "n4", expected a node: one of n1, n2, n3; or a disk operation`,
		"write x":                "For example: write leader set x 1",
		"read n1 x y":            "For example: read leader get x",
		"save my run":            `Put a name with spaces in quotes: "my run"`,
		"draw my run.svg":        `Put a name with spaces in quotes: "my run.svg"`,
		"run until leader != n2": "write: leader and not leader n2",
	} {
		c.keys(":", typed, "enter").says(want)
		c.keys("esc")
	}
	c.keys(":", "crash ").says("n1 leader n2 follower n3 follower")

	c.keys("esc", "w", "enter", "s", "s", "s", "3").frame()
	c.keys("x", "H")
	c.keys(":", "release app", "enter").says("something that is held, like " + c.at().Held()[0].Machine.Name())
}

func TestTabTakesTheSuggestion(t *testing.T) {
	c := settled(t)
	c.keys(":", "wirte", "tab", " n2").says(": write n2")
	c.keys("esc", ":", "kill n2", "enter", "tab", "enter").shows("crashed")
}

func TestQuitAsInVim(t *testing.T) {
	if c := settled(t).keys(":", "q", "enter"); !c.quit {
		t.Errorf("it has not quit:\n%s", c.screen())
	}
}

func TestTimelineNamesALeaderWithoutRoomBefore(t *testing.T) {
	tier.FullOnly(t)
	c := small(t).keys("w", "enter", "f", "tab", "down", "x", "p", "w", "enter", "f", "e", "e", "e")
	if !strings.Contains(c.line(1), "n1 ") {
		t.Errorf("the leader has no name: %s", c.line(1))
	}
}

// After a long partition, the leader waits for seconds before it retries. A step gives up earlier.
func TestNextEventAfterALongSilence(t *testing.T) {
	c := settled(t)
	c.command("cut n1 | n2 n3 ; write n1 set x 1 ; advance 30s")
	c.keys("x", "0", "e").hides("Nothing new")
}

func TestNextLessonWhileTheClockRuns(t *testing.T) {
	src := lessonSource(t, shippedLesson(t, "election"))
	src.Course = Course{Number: 1, Of: 2, Next: func() {}}
	c := newCockpit(t, src, 80, 24)
	for !c.walk().Over() {
		c.played("}")
	}
	c.keys("space").shows("space stop", "enter next lesson")
	if c.keys("enter"); !c.quitting() {
		t.Errorf("the lesson is still open:\n%s", c.screen())
	}
}

func TestNodeThatCannotStartIsTheSubject(t *testing.T) {
	text, err := os.ReadFile("../testdata/scenarios/truth/no-start.txt")
	if err != nil {
		t.Fatal(err)
	}
	c := newCockpit(t, lessonSource(t, lesson.Of(mustParse(t, string(text)))), 120, 36)
	c.page().page().says("n1 cannot start: it cannot load any of its snapshots")
	c.page().says("n1 cannot start: it cannot read entry 7")
}

func TestSearchFindsWhatPeopleMean(t *testing.T) {
	c := settled(t).keys("/", "leader")
	c.hides("run until leader", "leader-id=")
	c.keys("esc", "/", "run until l").shows("1 of 1  command: run until leader")
	c.keys("esc", "/", "x=1").shows(`No hit for "x=1"`)
	c.keys("esc", "/", "entries").shows("1 of ")
}
