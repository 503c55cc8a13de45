package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/pane"
)

// allowedDifferences has all that may differ between two ways to a moment. Keep it short. The header, the timeline and the
// footer are not read at all, because their job is to say where you are.
var allowedDifferences = []struct {
	reason  string
	topic   string
	applies func(way) bool
	remove  func(got, want string) (_, _ string)
}{
	{"the title of the menu says whether acting starts a branch", "menu", anyWay, without(`^.*\n`, "")},
	{"what comes next is only predicted at the present, and at the end of the loaded part", "words", knowsOtherFuture, without(`(● now.*)(?s:.*)`, "$1")},
	{"the responses to other writes than the open one may not be loaded", "view2", isInWindows, withoutUnloadedAnswers},
	{"the live view only sums up the loaded time, and says so", "live view", isInWindows, withoutShorterSums},
	{"--at warns that the rest of the run may name another follower", "slow", choosesMoment, withoutUndecidedFollower},
	{"so do its figures of the disks, if less than 2.5 s are loaded", "live nodes", isInWindows, without(`\S+ +\d+ %( +[\d.]+)? *`, "")},
}

// showAfresh shows a view, and evens out two more differences. Both keep the screen still while the user moves:
//
//   - The cluster has a blank row for each node that joins later, which the present cannot know.
//   - View 2 scrolls as little as it can, and takes its widths from the frame before.
func (c *cockpit) showAfresh(view string, write uint64) {
	c.keys(view)
	c.resizeEvenly()

	if c.view() == viewLogs {
		c.frame()
		c.keys("G").frame()
		c.keys("g").frame()
		c.command(fmt.Sprint("select exec@", write))
		c.frame()
		c.outdatePanes()
		c.tell(resumeMsg(nothing))
	}
	c.frame()
}

func (c *cockpit) resizeEvenly() { c.tell(tea.WindowSizeMsg{Width: wayWidth, Height: c.evenHeight()}) }

// evenHeight returns the height at which the view gets as many rows as it would without the nodes that join later.
func (c *cockpit) evenHeight() int {
	if !c.view().hasCluster() {
		return wayHeight
	}
	present := len(c.at().Roster())
	all := len(c.scene().End.Roster())
	height := wayHeight + all - present

	// With more nodes, the frame of a tree can give up its blank rows.
	treeRows := func(h, nodes int) int { return frameOf(layoutInputs{h: h, view: viewTree, nodes: nodes}).tree }
	for c.m.display.hasTreeFrame() && treeRows(height, all) > treeRows(wayHeight, present) {
		height--
	}
	return height
}

// withoutAllowed removes these differences from the answers of a way and of its peer.
func withoutAllowed(w way, topic, got, want string) (_, _ string) {
	for _, allowed := range allowedDifferences {
		if allowed.topic == topic && allowed.applies(w) {
			got, want = allowed.remove(got, want)
		}
	}
	return got, want
}

func anyWay(way) bool        { return true }
func isInWindows(w way) bool { return w.inWindows }

func choosesMoment(w way) bool { return w.name == "commands-at" }

func knowsOtherFuture(w way) bool { return w.name == "past" || w.inWindows }

// withoutUndecidedFollower only keeps the outcome, because the warning takes its room from the tables. slow --json still has them.
func withoutUndecidedFollower(got, want string) (_, _ string) {
	if !strings.Contains(got, "not decided which follower") {
		return got, want
	}
	return without(`(?s)\n +when \(s\).*`, "")(got, want)
}

func without(pattern, rest string) func(got, want string) (_, _ string) {
	r := regexp.MustCompile(pattern)
	return func(got, want string) (_, _ string) {
		return r.ReplaceAllString(got, rest), r.ReplaceAllString(want, rest)
	}
}

// withoutUnloadedAnswers cuts the column of answers from the rows in which it has a question mark.
func withoutUnloadedAnswers(got, want string) (_, _ string) {
	gotRows := strings.Split(got, "\n")
	wantRows := strings.Split(want, "\n")
	title, _, hasAnswers := strings.Cut(gotRows[0], "clients were told")
	if !hasAnswers || len(gotRows) != len(wantRows) {
		return got, want
	}

	cut := func(row string) string {
		cells := []rune(row)
		return strings.TrimRight(string(cells[:min(len(cells), len([]rune(title)))]), " ")
	}
	for y, row := range gotRows {
		if y == 0 || slices.Contains(strings.Fields(row[len(cut(row)):]), pane.NotLoaded) {
			gotRows[y] = cut(row)
			wantRows[y] = cut(wantRows[y])
		}
	}
	return strings.Join(gotRows, "\n"), strings.Join(wantRows, "\n")
}

var liveSpan = regexp.MustCompile(`slowest in \S+ m?s`)

func withoutShorterSums(got, want string) (_, _ string) {
	if liveSpan.FindString(got) != liveSpan.FindString(want) {
		return "", ""
	}
	return got, want
}

func TestOtherDifferencesAreNotAllowed(t *testing.T) {
	const logs = "   n1      clients were told\n"
	past := way{name: "past"}
	long := way{name: "second-read", inWindows: true}
	for _, c := range []struct {
		way              way
		topic, got, want string
		isAllowed        bool
	}{
		{past, "menu", "Branch\nrule 1", "Inject\nrule 1", true},
		{past, "menu", "Inject\nrule 1", "Inject\n", false},
		{past, "words", "● now a\nb", "● now a\nc", true},
		{past, "words", "● now a\nb", "● now c\nb", false},
		{way{name: "replayed"}, "words", "● now a\nb", "● now a\nc", false},
		{long, "view2", logs + "3  t2 x=1  ?", logs + "3  t2 x=1  ok", true},
		{past, "view2", logs + "3  t2 x=1  ?", logs + "3  t2 x=1  ok", false},
		{long, "view2", logs + "3  t2 x=1", logs + "3  t2 x=1  ok", false},
		{long, "view2", logs + "3  t3 x=1  ?", logs + "3  t2 x=1  ok", false},
		{long, "live view", "16 ok, slowest in 3 s", "17 ok, slowest in 30 s", true},
		{long, "live view", "16 ok, slowest in 30 s", "17 ok, slowest in 30 s", false},
		{long, "live nodes", "n1 158 ▁▁ 4 % 1.0", "n1 158 ▁▁ 3 % 1.1", true},
		{long, "live nodes", "n1 157 ▁▁ 4 % 1.0", "n1 158 ▁▁ 4 % 1.0", false},
		{long, "copies", "n1 ?", "n1 stored", false},
	} {
		if got, want := withoutAllowed(c.way, c.topic, c.got, c.want); (got == want) != c.isAllowed {
			t.Errorf("%s, %s: %q for %q is allowed: %t", c.way.name, c.topic, c.got, c.want, got == want)
		}
	}
}
