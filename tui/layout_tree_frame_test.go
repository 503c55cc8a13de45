package tui

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

var frameSizes = []grid.Rect{{W: 60, H: 16}, {W: 80, H: 24}, {W: 120, H: 36}, {W: 200, H: 50}}

// frameStories begin after "w enter". Each is stepped until the write is settled.
var frameStories = []struct {
	name     string
	minNodes int
	begin    func(*cockpit)
}{
	{"write", 1, func(*cockpit) {}},
	{"crash", 3, func(c *cockpit) { c.keys("s", "s", "s", "s").command("crash leader") }},
	{"X", 3, func(c *cockpit) { c.keys("s", "s", "X", "enter") }},
}

// statesOf returns the state of each machine in the subject's tree, without any folds.
func (c *cockpit) statesOf() map[*replay.Machine]string {
	walk := replay.TreeWalk{Place: func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }}
	walk.Walk(c.subject())
	states := map[*replay.Machine]string{}
	for _, r := range walk.Rows {
		states[r.Machine] = r.StateName()
	}
	return states
}

var (
	rootRow = regexp.MustCompile(`^.n\d  set x 1`)
	nowRow  = regexp.MustCompile(`^ ● now `)
)

// places returns the rows of the tree's top and of "now", as the user sees them.
func (c *cockpit) places() (rows [2]int) {
	for y, line := range strings.Split(c.screen(), "\n") {
		for i, pattern := range []*regexp.Regexp{rootRow, nowRow} {
			if pattern.MatchString(line) {
				rows[i] = y
			}
		}
	}
	return rows
}

// logsConflict reports whether two nodes have different entries at one index.
func (c *cockpit) logsConflict() bool {
	return strings.Contains(c.textIn(c.layout().cluster), string(theme.Conflict))
}

// Each step that changes the tree marks a visible row, and the frame holds still.
func TestEveryStepShowsOnAStillFrame(t *testing.T) {
	t.Parallel()
	for nodes := 1; nodes <= 9; nodes++ {
		for _, story := range frameStories {
			if nodes < story.minNodes {
				continue
			}
			t.Run(fmt.Sprint(story.name, "-", nodes), func(t *testing.T) {
				tier.SlowIf(t, nodes != 3 && nodes != 7)
				tier.SlowAfterFirst(t)
				t.Parallel()
				c := liveCockpit(t, fmt.Sprint("cluster nodes=", nodes), 120, 36, "run until leader", "advance 200ms")
				story.begin(c.keys("w", "enter"))
				c.isFine()
				c.stepsOnStillFrames()
			})
		}
	}
}

func (c *cockpit) stepsOnStillFrames() {
	const stepsMax = 80
	first := map[grid.Rect][2]int{}
	for range stepsMax {
		before := c.statesOf()
		c.keys("s")
		hasChanged := fmt.Sprint(before) != fmt.Sprint(c.statesOf())

		for _, size := range frameSizes {
			c.tell(tea.WindowSizeMsg{Width: size.W, Height: size.H})
			places := c.places()
			if _, isKnown := first[size]; !isKnown {
				first[size] = places
			}

			switch tree := c.textIn(c.layout().subject); {
			case places != first[size] || places[0] == 0 || places[1] == 0:
				c.t.Fatalf("the tree's top and now are in rows %v, and were in %v:\n%s", places, first[size], c.screen())
			case hasChanged && !strings.ContainsRune(tree, theme.MovedTo):
				c.t.Fatalf("the step has changed the tree, and marks no row:\n%s", c.screen())
			case !c.logsConflict() && !regexp.MustCompile(`x=1 (arrived|stored|so far)`).MatchString(c.screen()):
				c.t.Fatalf("no entries differ, but there is no table of copies:\n%s", c.screen())
			}
		}
		if facts.IsSettled(c.at(), c.subject().Machine) {
			return
		}
	}
}

// One frame serves all subjects, live and replayed.
func TestAllTreesShareAFrame(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	live := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader")
	live.keys("w", "enter", "s", "s", "X", "enter", "f")
	replayed := newCockpit(t, openedSource(t, runtest.Replayed, live.record()), 120, 36)
	replayed.command("goto end")

	for _, size := range frameSizes {
		var want screenLayout
		for i, c := range []*cockpit{live, replayed} {
			c.tell(tea.WindowSizeMsg{Width: size.W, Height: size.H})
			for k, root := range []string{"exec@1", "n1:2/3", "election@last", "truncate@n1", "append-rpc@last"} {
				c.command("view tree ; root " + root)
				c.isFine()
				c.frame()

				got := c.layout()
				if i+k == 0 {
					want = got
				}
				if got.subject.Y != want.subject.Y || got.words != want.words {
					t.Errorf("%s has another frame than the write:\n%s", root, c.screen())
				}
			}
		}
	}
}

func TestFollowersUnfoldAsFarAsTheyFit(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=5 leader=n3", 200, 50, "run until leader").keys("w", "enter", "f")
	c.command("advance 5ms")
	c.matches(`(?s)AppendEntries to n1.*AppendEntries to n2.*AppendEntries to n4.*AppendEntries to n5`)

	for _, k := range []struct{ h, unfolded int }{{50, 4}, {36, 2}, {24, 0}} {
		c.tell(tea.WindowSizeMsg{Width: 120, Height: k.h})
		if got := strings.Count(c.screen(), "stores entry 3"); got != k.unfolded || strings.Count(c.screen(), "[+3]") != 4-got {
			t.Errorf("%d followers are unfolded in %d rows, want %d:\n%s", got, k.h, k.unfolded, c.screen())
		}
	}
	c.matches(`AppendEntries to n1.* \[\+3\] +done +─+▶▆+`) // its disk write
}

func TestClickUnfoldsAFollower(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=7 leader=n1", 120, 30, "run until leader", "advance 200ms").keys("w", "enter", "f")
	for y, line := range strings.Split(c.screen(), "\n") {
		before, _, isFolded := strings.Cut(line, "[+3]")
		if !isFolded {
			continue
		}

		peer := regexp.MustCompile(`to (n\d)`).FindStringSubmatch(before)[1]
		unfolded := regexp.MustCompile(peer + ` [ │]*└ stores entry 3\n?.*\n.*entry 3.*\n.*disk write`)
		for _, k := range []struct {
			x          int
			isUnfolded bool
		}{{grid.Width(before) - 4, false}, {grid.Width(before) + 1, true}} {
			c.tell(tea.MouseClickMsg{X: k.x, Y: y, Button: tea.MouseLeft})
			if unfolded.MatchString(c.screen()) != k.isUnfolded {
				t.Fatalf("after a click in column %d:\n%s", k.x, c.screen())
			}
		}
		return
	}
	t.Fatalf("no follower is folded:\n%s", c.screen())
}

func TestChangesOutsideOfAScrolledTreeAreNamed(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=7 leader=n1", 80, 24, "run until leader", "advance 200ms").keys("w", "enter", "s", "s", "s", "s", "s", "s", "s", "s")
	c.frame()
	c.keys("l").frame() // the proposal, the entry and its disk write
	for range 20 {
		if c.keys("s"); strings.Contains(c.screen(), "→ below") {
			return
		}
	}
	t.Errorf("no step says that it has changed a row below:\n%s", c.screen())
}

func TestSelectedAppendEntriesShowsItsFields(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "f", "j", "j", "j", "j")
	c.matches(`sent .*done ● +term 2, after entry 2 of term 2, commit index \d`)
	c.tell(tea.WindowSizeMsg{Width: 119, Height: 36})
	c.hides("commit index")
}

func TestOnlyDifferentEntriesDisplaceTheTable(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 200, 36, "run until leader")
	c.command("client rate=20 set=1 ; advance 500ms ; cut n1 for=3s ; write n1 set x 1")
	write := c.subject().Name()
	c.command("advance 8s ; client stop ; advance 1s ; root " + write)
	for _, size := range frameSizes {
		c.tell(tea.WindowSizeMsg{Width: size.W, Height: size.H})
		c.shows("is lost", "cut link")
	}
}

func TestEveryVerdict(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const write = "write n1 set x 1 ; "
	for _, k := range []struct{ commands, verdict, client, below string }{
		{"write n2 set x 1 wait", "✗ set x 1 was never stored.", "error: ", "n2 was not the leader"},
		{write + "step 2", "○ set x 1 can still be lost.", "no response yet", "It is "},
		{"cut n1 ; " + write + "advance 20ms", "○ set x 1 can still be lost.", "no response yet", "n1 is cut off. It has waited since "},
		{"disk n2 full ; disk n3 full ; " + write + "advance 100ms", "○ set x 1 can still be lost.", "no response yet", "problem. It has waited since 2.47 ms."},
		{"cut n1 ; " + write + "run until answered", "○ set x 1 can still be lost, or take effect.", "error: leadership lost", "n1 was cut off"},
		{write + "run until n2:2/3 stored", "✓ set x 1 is safe, but not committed yet.", "no response yet", "'s response (since "},
		{write + "run until n2:2/3 stored ; crash n1", "✓ set x 1 is safe, and will take effect despite the error.", "error: ", "n1 crashed"},
		{write + "run until answered", "✓ set x 1 is committed. It was safe at ", "ok", "It took "},
		{"disk all nosync ; " + write + "run until answered", "° set x 1 is committed, but only cached.", "ok", "only cached it"},
		{"cut n1 ; " + write + "run until n2:3/3 stored", "× set x 1 can no longer take effect.", "error: ", "stored another entry 3"},
		{"cut n1 ; " + write + "advance 5s", "× set x 1 is lost.", "error: ", "n1 was cut off"},
		{"disk all nosync ; " + write + "advance 50ms ; crash all power for=1s ; advance 5s", "× set x 1 is lost, although it was acknowledged.", "ok", "lost power"},
	} {
		c := liveCockpit(t, "cluster leader=n1", 140, 36, "run until leader", "advance 200ms")
		c.command(k.commands + " ; root exec@1")
		c.isFine()
		c.frame()

		title, below, _ := strings.Cut(c.textIn(c.layout().headline), "\n")
		isTold := strings.Contains(strings.Join(strings.Fields(below), " "), k.below)
		if !strings.HasPrefix(title, " "+k.verdict) || !strings.Contains(title, "client  "+k.client) || !isTold {
			t.Errorf("%s: want %q, %q and %q:\n%s", k.commands, k.verdict, k.client, k.below, c.screen())
		}
	}
}

func TestLessonsShowOnlyWhatTheyTeach(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "election")), 80, 24).played("space", "space", "1")
	c.matches(`(?m)^── election  [^\n]*slide 4 of`)
	c.matches(`n\d +(candidate|follower) +term \d`)
	c.shows("What does it take to win an election?")

	c = newCockpit(t, lessonSource(t, shippedLesson(t, "members")), 120, 36).played()
	for !facts.IsDisk(c.subject()) && !c.walk().Over() {
		c.played("}")
	}
	c.hides("in raft.db", "fdatasync")
	c.command("root append@n3")
	c.shows("fdatasync")
}

func TestOpenQuestionHasNoForecast(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "last-term")), 120, 36).played()
	c.shows("n1's entries 3–5 differ from n2's.", "Can it win an election?")
	c.hides("cannot win an election")
}

func TestReadBelowFigureShowsItsResult(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, lookingIntoRaft(t, lessonSource(t, shippedLesson(t, "torn-vote"))), 80, 24)
	playLesson(c, true)
	c.shows("[~5]")

	c.command("read leader get x wait")
	c.hides("A box shows")
	c.matches(`get x.*client `)
}
