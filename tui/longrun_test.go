package tui

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"weak"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

const tinyWindow = 3000

// faultyRun returns a whole run with load, faults and a quiet end.
func faultyRun(t testing.TB) *replay.Timeline {
	return startSession(t, "cluster seed=3 SnapshotInterval=4s SnapshotThreshold=100 TrailingLogs=300", "run until leader",
		"client rate=30 set=1", "advance 4s", "crash n1", "advance 3s", "restart n1", "advance 4s", "cut n2 | n1 n3", "advance 2s", "heal",
		"advance 5s", "client stop", "advance 20s", "write leader set last 1 wait", "advance 5s").Timeline()
}

// slowRun returns a whole run with one slow disk write of a majority in the middle.
func slowRun(t testing.TB) *replay.Timeline {
	return slowWhole.get(func() *replay.Timeline { return newSlowRun(t) })
}

// slowCockpit shows slowRun as a long one.
func slowCockpit(t testing.TB) *cockpit {
	run := slowInParts.get(func() *replay.Timeline { return windowtest.Roll(t, slowRun(t), tinyWindow, nil).Newest() })
	return newCockpit(t, runSource(run), 140, 40)
}

var slowWhole, slowInParts fixture[*replay.Timeline]

func newSlowRun(t testing.TB) *replay.Timeline {
	return endedRun(t, "cluster seed=3", "run until leader", "client rate=30 set=1", "advance 8s",
		"delay disk n1 by=300ms count=1", "delay disk n2 by=300ms count=1", "advance 8s")
}

// longCockpit shows a whole run as a long one.
func longCockpit(t testing.TB, whole *replay.Timeline) *cockpit {
	return newCockpit(t, runSource(windowtest.Roll(t, whole, tinyWindow, nil).Newest()), 140, 40)
}

// inWindows returns the newest timeline of a run of a few seconds under load, as a long one.
func inWindows(t testing.TB, whole *replay.Timeline) *replay.Timeline {
	run := windowtest.Roll(t, whole, tinyWindow/3, nil)
	if !run.Long() {
		t.Fatalf("a run of %d events stays whole", whole.Events())
	}
	return run.Newest()
}

// inPart matches what a long run says about its loaded part, and the counts that are about it.
var inPart = regexp.MustCompile(`from [0-9.]+ m?s to [0-9.]+ m?s`)

// sameEverywhere returns the screen without the time bar, which has more marks in a long run. It is empty if the screen is a summary.
func (c *cockpit) sameEverywhere(oldSubject bool) string {
	rows := strings.Split(c.screen(), "\n")
	l := c.layout()
	if m := c.subject(); oldSubject && m.Known() && m.Kind().Model() == catalog.Node { // it counts the loaded effects
		return ""
	}
	if rows[l.timeline.Y] = ""; c.view() == viewTime {
		return c.sums()
	}
	if s := c.scene(); s.Hurried || s.Subject == 0 || inPart.MatchString(c.screen()) {
		return ""
	}
	if c.view() == viewEvents { // its list may have scrolled differently
		return strings.Fields(c.underCursor() + " - -")[1]
	}
	return strings.Join(rows, "\n")
}

// sums returns the headline and the subject, which are about the whole run.
func (c *cockpit) sums() string {
	rows, l := strings.Split(c.screen(), "\n"), c.layout()
	rows = rows[l.headline.Y : l.subject.Y+l.subject.H]
	for y, row := range rows {
		rows[y] = strings.TrimRight(string([]rune(row + strings.Repeat(" ", l.subject.W))[:l.subject.W]), " ")
	}
	return strings.Join(rows, "\n")
}

// listsOf returns what a cockpit says about the failed writes and the matches of a filter, and leaves it as it was.
func listsOf(c *cockpit) string {
	first, _, _ := strings.Cut(c.keys(":", "filter kind:election", "enter", "5").sums(), ".")
	c.keys("esc", "1")
	c.act(pane.ListFailed{})
	c.settle()
	defer c.keys("backspace")
	return first + "\n" + c.sums()
}

func differingRows(got, want string) (text string) {
	others := strings.Split(want, "\n")
	for y, row := range strings.Split(got, "\n") {
		if y < len(others) && row != others[y] {
			text += "got      " + row + "\nexpected " + others[y] + "\n"
		}
	}
	return text
}

func (c *cockpit) where() string {
	s := c.scene()
	return fmt.Sprintf("after event %d at %v, with subject %d", s.View.Events(), time.Duration(s.View.Now()), c.chosenSubject())
}

func TestLongRunAnswersKeysLikeAWholeOne(t *testing.T) {
	tier.FullOnly(t)
	whole := faultyRun(t)
	for seed := range uint64(2) {
		short, long := newCockpit(t, runSource(whole), 140, 40), longCockpit(t, whole)
		r, parts, compared := rand.New(rand.NewPCG(seed, 1)), map[int]bool{}, 0
		line := func(format string, args ...any) []string { return []string{":", fmt.Sprintf(format, args...), "enter"} }
		keys := []string{"[", "[", "]", "s", "S", "f", "{", "}", "e", "E", "n", "N", "(", ")", "<", "home", "end", "1", "1", "3", "4", "4", "5"}
		for step := range 100 {
			press := []string{keys[r.IntN(len(keys))]}
			if commands := [][]string{
				line("goto %dms", r.IntN(45_000)), line("goto %d", 1+r.IntN(whole.Events())), line("goto -%dms", r.IntN(9000)),
				line("root exec@%d", 1+r.IntN(500)), line("step %d", 1+r.IntN(900)), line("note here"), line("find kind:election"),
				line("run until kind:snapshot"), line("run back until leader n2"),
			}; r.IntN(3) == 0 {
				press = commands[r.IntN(len(commands))]
			}
			if short.view() == viewEvents || press[0] == "5" { // with a filter, its cursor stays among the loaded hits
				press = slices.Concat([]string{"esc"}, press, []string{"esc"})
			}
			short.keys(press...)
			for long.keys(press...); strings.Contains(long.message(), "this write took"); { // only a long run stops there
				if long.keys(press...); strings.Contains(long.message(), "there is no") {
					press = line("goto 1s ; root exec@1")
					short.keys(press...)
					long.keys(press...)
				}
			}
			if got, want := long.where(), short.where(); got != want {
				t.Fatalf("seed %d, %q: %s, expected %s\n%s", seed, press, got, want, differingRows(long.screen(), short.screen()))
			}
			parts[window.ExactFrom(long.at().Timeline())] = true
			old := debugger.IsOlder(long.scene().Subject, long.at().Timeline())
			if got, want := long.sameEverywhere(old), short.sameEverywhere(old); got != "" && got != want {
				t.Errorf("seed %d, %q, %s:\n%s", seed, press, long.where(), differingRows(got, want))
			} else if got != "" {
				compared++
			}
			if step%20 == 19 {
				if got, want := listsOf(long), listsOf(short); got != want {
					t.Errorf("seed %d, the lists %s:\n%s", seed, long.where(), differingRows(got, want))
				}
			}
		}
		if len(parts) < 10 || compared < 30 {
			t.Errorf("seed %d: %d screens were compared, in %d parts", seed, compared, len(parts))
		}
	}
}

func TestLongRunListsAndOpensWhatIsNotLoaded(t *testing.T) {
	tier.FullOnly(t)
	whole := faultyRun(t)
	short, long := newCockpit(t, runSource(whole), 140, 40), longCockpit(t, whole)
	both := func(keys ...string) {
		t.Helper()
		short.keys(keys...).screen()
		if long.keys(keys...).screen(); long.where() != short.where() {
			t.Fatalf("%q: %s, expected %s\n%s", keys, long.where(), short.where(), long.screen())
		}
	}
	same := func(text func(*cockpit) string) {
		t.Helper()
		if got, want := text(long), text(short); got != want {
			t.Errorf("%s:\n%s", long.where(), differingRows(got, want))
		}
	}
	both("4") // all of the recording, from its beginning
	same((*cockpit).sums)
	both("end")
	both("g", "j", "enter") // the writes of a period
	long.shows("waited or were answered then")
	same((*cockpit).sums)
	both("enter")
	both("backspace")
	same((*cockpit).sums)
	both("backspace")
	short.downTo("›set k")
	long.downTo("›set k")
	for rows := 0; long.at().Timeline().Machine(long.scene().Selected) != nil; rows++ {
		if rows == 10 {
			t.Fatal("all of the slowest writes are loaded")
		}
		both("j")
	}
	same((*cockpit).sums)
	both("enter")
	both("backspace")
	same((*cockpit).sums)
	short.keys("g").downTo("›never stored")
	long.keys("g").downTo("›never stored")
	both("enter") // the failed writes
	both("j")
	long.shows("writes failed: ")
	same((*cockpit).sums)
	both("enter")

	both("end", ":", "find kind:election", "enter")
	for range 4 {
		both("N")
		same(func(c *cockpit) string { return c.message() })
	}

	long.keys("esc", "end", ":", "filter kind:election", "enter", "5").shows("Scroll up")
	hits := long.scene().Matches.Found
	for range hits {
		long.keys("k")
	}
	first := short.keys("esc", ":", "filter kind:election", "enter", "5", "g").underCursor()
	if got := long.keys("k", "k").underCursor(); got != first {
		t.Errorf("%d rows up is %q, expected %q", hits, got, first)
	}
	long.keys("end").screen()
	at := long.layout().subject
	if long.tell(tea.MouseWheelMsg{X: at.X + 5, Y: at.Y + 2, Button: tea.MouseWheelUp}); long.position().atEnd {
		t.Errorf("the wheel does not lead to earlier matches:\n%s", long.screen())
	}
}

func TestOneSlowWriteIsOnTheTimeBar(t *testing.T) {
	tier.Slow(t)
	isThere := func(c *cockpit) {
		t.Helper()
		c.shows("this write took 3", "Most writes of the run take")
		if _, took := c.subject().Motion(); took < 300e6 {
			t.Errorf("the subject took %v", time.Duration(took))
		}
	}
	c := slowCockpit(t)
	c.screen()
	y := c.layout().timeline.Y
	bar := []rune(c.line(y))
	x := slices.Index(bar, theme.Slow)
	if x < len(bar)/3 || x > 2*len(bar)/3 || slices.Contains(bar[x+5:], theme.Slow) {
		t.Fatalf("the time bar is %s", string(bar))
	}
	c.tell(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
	c.shows("It took 310 ms") // the mark is a row of the outcome
	for _, x := range []int{20, 100, 60} {
		if c.tell(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft}); []rune(c.line(y))[x] != theme.Now {
			t.Errorf("after a click on column %d, the time bar is %s", x, c.line(y))
		}
	}
	c = slowCockpit(t).keys("home")
	for range 5 { // the first stops are the election and the hits of the rules
		if c.keys("e"); strings.Contains(c.message(), "took") {
			break
		}
	}
	isThere(c)
	isThere(slowCockpit(t).keys("end", "E"))
}

func TestLongRunPlaysAcrossParts(t *testing.T) {
	tier.FullOnly(t)
	whole := slowRun(t)
	short, long := newCockpit(t, runSource(whole), 140, 40), slowCockpit(t)
	var parts []weak.Pointer[replay.Timeline]
	for _, view := range []string{"2", "3", "4", "5", "1"} {
		long.keys(":", "goto 3s", "enter", view).screen()
	}
	long.keys("home", ":", "pace 10x", "enter", "space")
	for ; long.running(); long.one() {
		if part := weak.Make(long.at().Timeline()); !slices.Contains(parts, part) {
			parts = append(parts, part)
		}
		long.screen()
	}
	long.settle()
	if long.shows("the recording ends here"); len(parts) < 5 {
		t.Errorf("it has played %d parts", len(parts))
	}
	got, want := long.scene().Traffic, short.keys("end").scene().Traffic
	if !slices.Equal(got.Series(60).Points, want.Series(60).Points) {
		t.Errorf("the charts have\n%v, expected\n%v", got.Series(60), want.Series(60))
	}
	long.collectUntil("the parts that were played", func() bool {
		parts = slices.DeleteFunc(parts, func(p weak.Pointer[replay.Timeline]) bool { return p.Value() == nil })
		return len(parts) <= 1
	})
}

func TestLongRunSaysWhatItHasLoaded(t *testing.T) {
	tier.Slow(t)
	c := slowCockpit(t).keys(":", "goto 14s", "enter")
	c.hides("in 30 s")
	c.shows("slowest in 2 s")
	c.matches(`ok/s +\d+ +\? ?\?`)
	c.keys("4").hides("too high")
	c.keys("2", "g").screen()
	c.keys("j", "j", "j", "j", "j").shows("t2 no-op", "=c1-1")
	c.hides("older")
	if c.keys("enter"); c.subject().Born() > 2e9 || c.view() != viewTree {
		t.Errorf("an old entry does not open:\n%s", c.screen())
	}
	c.keys("5", "g").shows("cluster seed=3")
}

func TestLastChangeOfAForgottenEntry(t *testing.T) {
	tier.Slow(t)
	whole := slowRun(t)
	short, long := newCockpit(t, runSource(whole), 140, 40), slowCockpit(t)
	for _, c := range []*cockpit{short, long} {
		c.keys(":", "goto 14s", "enter", "2", "g").screen()
		c.keys("j", "j", "j", "j", "j", "<")
	}
	if got, want := long.at().Events(), short.at().Events(); got != want || long.message() != short.message() || want > tinyWindow {
		t.Errorf("it is at event %d with %q, expected %d with %q", got, long.message(), want, short.message())
	}
}

func TestKeysWaitForALoadUnlessItIsCanceled(t *testing.T) {
	tier.Slow(t)
	c := slowCockpit(t).keys(":", "goto 9s", "enter")
	before := c.where()
	c.press("home")
	c.press("5")
	c.elapse(time.Second)
	c.shows("loading, esc stops")
	if c.keys("esc").shows("interrupted"); c.where() != before || c.view() != viewTree {
		t.Errorf("it is %s, expected %s", c.where(), before)
	}
	c.press("home")
	if c.keys("5"); c.at().Events() != 0 || c.view() != viewEvents {
		t.Errorf("it is %s, in view %d", c.where(), c.view())
	}
}

func TestLongLiveRunGoesBackAndActsThere(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, tinyWindow)
	c := liveCockpit(t, "cluster seed=3", 140, 40, "run until leader", "write leader set first 1 wait")
	line := func(text string) { c.keys(":", text, "enter") }
	first := weak.Make(c.run())
	line("client rate=30 set=1")
	for range 30 {
		line("advance 500ms")
		c.screen()
	}
	if !window.RunOf(c.run()).Long() {
		t.Fatal("the run is short")
	}
	c.collectUntil("the first timeline", func() bool { return first.Value() == nil })
	c.shows("In the last 15 s, ", "0 failed in 30 s")
	if c.keys("home", "}", "f").shows("PAST", "set first 1 is committed", "It took "); c.at().Timeline() == c.run() {
		t.Error("the past is in the newest timeline")
	}
	line("goto 5s ; crash n2")
	c.shows("branch 2 of 2", "5.000000 s", "crashed")
	line("branch 1")
	c.keys("end")
	line("undo 2")
	c.shows("undid write", "and 1 later command")
}

func TestDamageStopsALoad(t *testing.T) {
	tier.FullOnly(t)
	windowtest.Tiny(t, tinyWindow)
	path := windowtest.Save(t, newSlowRun(t))
	l, err := window.Open(path, window.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	tail, err := l.Run().Tail(t.Context())
	if err != nil || window.RunOf(tail).Newest() != nil {
		t.Fatalf("it does not open by its index: %v", err)
	}
	src := runSource(tail)
	src.OpenAt = new(sm.Time(7e9))
	c := newCockpit(t, src, 140, 40)
	c.shows("7.000000 s")
	c.keys("end").hides("7.000000 s")
	c.keys(":", "goto 7s", "enter").shows("7.000000 s")
	if err := os.Truncate(path, 2000); err != nil {
		t.Fatal(err)
	}
	c.keys("home").shows("7.000000 s", "the file has changed")
	c.keys("]").hides("7.000000 s", "the file has changed")
}

func TestLongRunOfServers(t *testing.T) {
	tier.FullOnly(t)
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		for range 20 {
			c.Write(2, 10)
			c.Sleep(500 * time.Millisecond)
		}
	})
	short := newCockpit(t, runSource(servertest.Join(t, paths...)), 120, 36)
	long := newCockpit(t, runSource(windowtest.Roll(t, short.run(), 500, nil).Newest()), 120, 36)
	if !window.RunOf(long.run()).Long() {
		t.Fatal("the run is short")
	}
	short.openRow("the slowest write")
	long.openRow("the slowest write")
	for key := range strings.FieldsSeq("1 { { home } } ] end [ { { home f") {
		if short.keys(key); long.keys(key).where() != short.where() {
			t.Fatalf("%s: %s, expected %s", key, long.where(), short.where())
		}
	}
}
