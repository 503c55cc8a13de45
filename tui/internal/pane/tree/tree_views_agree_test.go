package tree_test

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/engine"
	picture "raftscope/internal/draw"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/sidejobs/export/html"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// TestMain makes the test binary a cluster if a session started it as one.
func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestViewsAgree: the text, the screen, the page and the picture of a tree have the same machines. The runs have
// batches, removed entries, and messages that begin long after the client's answer.
func TestViewsAgree(t *testing.T) {
	tier.SlowSweep(t)
	for i, name := range []string{"batching", "truncation", "follower-batch", "told-error-applied"} {
		t.Run(name, func(t *testing.T) {
			tier.Sample(t, i)
			v := scenariotest.Run(t, name).View()
			page := pageOf(t, v)
			writes := v.ByKind(catalog.Exec)
			for _, root := range slices.Concat(writes[:min(len(writes), 6)], v.ByKind(catalog.Truncate)) {
				want := inText(t, v, root, latency.TreeWaits(v, root))
				if got, want := onScreen(v, root), inText(t, v, facts.FirstAttempt(v, root), nil); !hasSameRows(got, want) {
					t.Errorf("the screen has\n%v, the text\n%v", got, want)
				}
				if got := onPage(page, root); root.Kind().Model() == catalog.Exec && !slices.Equal(got, want) {
					t.Errorf("the page has\n%v, the text\n%v", got, want)
				}
				if got, want := inPicture(v, root), described(v, inText(t, v, root, nil)); !slices.Equal(got, want) {
					t.Errorf("%s: the picture has\n%q, the text\n%q", root.Name(), got, want)
				}
			}
		})
	}
}

// hasSameRows ignores the order, because the screen has the followers in that of the nodes.
func hasSameRows(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// TestWaitOpens: a wait has a row in every view. On the screen, it opens the operation that blocked the write.
func TestWaitOpens(t *testing.T) {
	v := scenariotest.Lines(t, `cluster seed=1
run until leader n2
run until idle
write n2 set a 1
run until count append n2 DONE >= 2
delay append n2 by=60ms count=1
write n2 set b 2
run until answered`).View()
	root, later := v.Exec(1).Machine, v.Newest(catalog.Append, "n2")
	const reason = "n2's main goroutine, which was writing the later entry 4 to a slow disk (rule 1)"
	const sentence = "waited 57.8 ms for " + reason

	var text, asJSON strings.Builder
	printed := v.Tree(root, replay.Options{Waits: latency.TreeWaits(v, root)})
	if err := errors.Join(printed.Text(&text, replay.TreeStyle{}), printed.JSON(&asJSON, replay.TreeStyle{})); err != nil {
		t.Fatal(err)
	}
	p, s := tree.New(), scene(v, root)
	press(p, s, pane.Down)
	for _, c := range []struct{ view, has, want string }{
		{"text", text.String(), "wait for " + later.Name()},
		{"text", text.String(), sentence},
		{"JSON", asJSON.String(), `"machine": "` + later.Name()},
		{"picture", picture.Tree(v, root, picture.Options{}).Desc, sentence},
		{"page", pageOf(t, v), "waits for write of the later entry 4"},
		{"screen", draw(p, s, 130, 20), "›    ├ waits for write of the later entry 4 ◆"},
		{"narrow screen", draw(p, s, 80, 20), "›    ├ waits for write of the later entry 4 ◆"},
		{"narrowest screen", draw(p, s, 60, 20), "›    ├ waits for write of entry 4 ◆"},
		{"headline", p.Headline(s).Text, "spent 61.5 ms on n2's disk, most of it waiting for " + reason},
	} {
		if !strings.Contains(c.has, c.want) {
			t.Errorf("the %s lacks %q:\n%.2000s", c.view, c.want, c.has)
		}
	}
	if press(p, s, pane.Open); s.Subject != later.ID() {
		t.Errorf("enter opens machine %d, want %s", s.Subject, later.Name())
	}
	if waits := latency.TreeWaits(v, v.Exec(2).Machine); len(waits) > 0 {
		t.Errorf("the write that has the slow disk to itself has the rows %v", waits)
	}
}

// machines returns the first group of each match.
func machines(pattern, text string) (names []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		names = append(names, match[1])
	}
	return names
}

// firstName matches the first name of a machine in a line.
const firstName = `(?m)^.*?([a-z-]+#\d+)`

func inText(t *testing.T, v replay.View, root *replay.Machine, waits []replay.TreeWait) []string {
	var b strings.Builder
	if err := v.Tree(root, replay.Options{Story: true, Waits: waits}).Text(&b, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	return machines(firstName, regexp.MustCompile(`.*\(above\)`).ReplaceAllString(b.String(), ""))
}

func onScreen(v replay.View, root *replay.Machine) []string {
	s := scene(v, root)
	s.Names = true
	screen := draw(tree.New(), s, 200, 200)
	_, screen, _ = strings.Cut(screen, "›")  // the strip and earlier writes stand above the root
	if catalog.IsCall(root.Kind().Model()) { // only the screen has later writes and the story
		screen, _, _ = strings.Cut(screen, "meanwhile")
		screen = regexp.MustCompile(`(?m)^ \S+ +exec#.*|waits for.*|.* attempts .*`).ReplaceAllString(screen, "")
	} else { // the lists of a disk operation follow its tree, and have their own tests
		screen = regexp.MustCompile(`(?m)^ *wait(ing|ed) for it`).Split(screen, 2)[0]
	}
	return machines(firstName, screen)
}

func pageOf(t *testing.T, v replay.View) string {
	var b strings.Builder
	page, err := html.New(t.Context(), v, html.Source{})
	if err == nil {
		err = page.Write(&b)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func onPage(page string, root *replay.Machine) []string {
	_, rows, _ := strings.Cut(page, fmt.Sprintf(`<details class="tree" id="exec-%d">`, root.ID()))
	rows, _, _ = strings.Cut(rows, `<p class="legend">`)
	names := machines(`<a class="ref" href="#([a-z-]+\d+)">`, rows)
	for i, anchor := range names {
		at := strings.LastIndexByte(anchor, '-')
		names[i] = anchor[:at] + "#" + anchor[at+1:]
	}
	return names
}

// inPicture returns what the description of a picture calls its machines, sorted. Attempts that are alike share a row.
func inPicture(v replay.View, root *replay.Machine) (all []string) {
	row := regexp.MustCompile(`(?m)^(.*?)(?:, (\d+) times)?( on n\d):`)
	for _, match := range row.FindAllStringSubmatch(picture.Tree(v, root, picture.Options{}).Desc, -1) {
		times, _ := strconv.Atoi(match[2])
		all = append(all, slices.Repeat([]string{match[1] + match[3]}, max(times, 1))...)
	}
	return slices.Sorted(slices.Values(all))
}

// described returns what inPicture would for these machines.
func described(v replay.View, names []string) (all []string) {
	for _, name := range names {
		id, _ := strconv.Atoi(name[strings.IndexByte(name, '#')+1:])
		m := v.Machine(sm.ID(id))
		l := narrate.LabelOf(v, m.Machine)
		all = append(all, strings.TrimSpace(l.What+" "+l.Detail)+" on "+m.Node())
	}
	return slices.Sorted(slices.Values(all))
}
