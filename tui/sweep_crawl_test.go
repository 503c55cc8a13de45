package tui

import (
	"flag"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/save"
	"raftscope/sm"
)

var crawlsAll = flag.Bool("crawl", false, "let TestCrawl visit every scene in every way, and not only the smallest")

// crawlScene is a run that ends at an interesting moment.
type crawlScene struct {
	name, options string
	lines         []string
	root          string // the kind of the operation at which the crawl begins
	searches      []string
}

var crawlScenes = []crawlScene{
	{"write", "", []string{"write leader set x 1 wait"}, "exec", []string{"x", "election"}},
	{"flight", "", []string{"write leader set x 1", "advance 6ms"}, "exec", []string{"x"}},
	{"lost", "", []string{
		"write leader set x 1", "step 2",
		"note plan: cut n2 | n1 n3 for=1m until=commit-term > 2; and then n2 loses entry 3 of term 2",
		"cut n2 | n1 n3 for=1m until=commit-term > 2", "run until commit-term > 2 or commit n2 >= 3",
		"run until not entry n2:2/3 stored", "advance 10ms",
	}, "exec", []string{"truncate", "election"}},
	{"batch", "", []string{"client rate=800 set=1 for=2s", "advance 25ms"}, "entry", []string{"election", "set"}},
	{"snapshot", "TrailingLogs=1", []string{
		"crash n1", "write leader set x 1 wait", "write leader set y 2 wait", "snapshot leader", "advance 50ms", "restart n1", "advance 600ms",
	}, "snapshot", []string{"snapshot"}},
	{"election", "", []string{"write leader set x 1 wait", "crash n2", "run until commit-term > 2", "advance 20ms"}, "election", []string{"election", "crash"}},
}

// crawlWay is how the user reaches the moment of a scene.
type crawlWay string

const (
	crawlLive   crawlWay = "live"
	crawlPast   crawlWay = "past"
	crawlReplay crawlWay = "replay"
	crawlSmall  crawlWay = "small"  // a replay at 80x24
	crawlLong   crawlWay = "long"   // a replay in windows
	crawlBranch crawlWay = "branch" // the present of a branch that has forked there
)

// TestCrawl walks through the rows of every view, opens them, and checks the laws of sweep_crawl_laws_test.go at each place. Each probe
// plays its keys in a new cockpit, so none sees what another one has done.
//
// The slow tier crawls one replayed write, and ".ci/long crawl" visits every scene in every way. This crawls one scene in one way,
// and logs the cells of each law:
//
//	go test ./tui -v -run TestCrawl/lost/past -crawl
func TestCrawl(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	scenes, ways := crawlScenes[:1], []crawlWay{crawlReplay}
	if *crawlsAll {
		scenes = crawlScenes
		ways = []crawlWay{crawlLive, crawlPast, crawlReplay, crawlSmall, crawlLong, crawlBranch}
	}

	for _, scene := range scenes {
		t.Run(scene.name, func(t *testing.T) {
			t.Parallel()
			looks := map[string]look{}
			for _, way := range ways {
				t.Run(string(way), func(t *testing.T) {
					k := &crawler{crawlScene: scene, way: way, top: t, t: t, looks: looks}
					k.crawlAll()
					k.report()
				})
			}
		})
	}
}

// TestCrawlFollowers checks one law in larger clusters, at each step of a write. The scenes of TestCrawl have three nodes.
func TestCrawlFollowers(t *testing.T) {
	const stepsMax = 60
	stories := []struct{ name, keys string }{
		{"plain", "w enter"},
		{"crash", "w enter s s s s :crash_leader"},
		{"late-crash", "w enter :advance_5ms :crash_leader"}, // all followers have a message, and the election needs rows too
		{"lost", "w enter s s X enter"},
	}

	for nodes := 3; nodes <= 9; nodes++ {
		for _, story := range stories {
			t.Run(fmt.Sprint(nodes, "/", story.name), func(t *testing.T) {
				tier.QuickIf(t, nodes == 9)
				t.Parallel()
				c := liveCockpit(t, fmt.Sprintf("cluster seed=1 nodes=%d", nodes), 80, 24, "run until leader", "advance 200ms")
				for key := range strings.FieldsSeq(story.keys) {
					c.walks(strings.ReplaceAll(key, "_", " "))
				}

				write := c.subject().Machine
				for step := 0; step < stepsMax && !facts.IsSettled(c.at(), write); step++ {
					c.keys("s")
					for _, size := range []tea.WindowSizeMsg{{Width: 120, Height: 36}, {Width: 100, Height: 28}, {Width: 80, Height: 24}} {
						c.tell(size)
						if fault := c.followerFault(); fault != "" {
							t.Fatalf("%s: %s\n%s", followersShow, fault, c.screen())
						}
					}
				}
				if story.name == "plain" { // nothing else needs the rows
					c.hides(" followers", "+1 follower")
				}
			})
		}
	}
}

// path is the keys that lead to a place. A word that begins with : or / is typed as a line.
type path []string

func (p path) then(keys ...string) path { return slices.Concat(p, keys) }

// crawler visits one scene in one way.
type crawler struct {
	crawlScene
	way    crawlWay
	top, t *testing.T // of the source, and of the current place

	src     Source
	length  int // the events of the untouched source
	end     sm.Time
	moment  sm.Time // at which the scene ends
	ops     operations
	cockpit *cockpit // of the last probe

	seen    map[string]bool
	numbers map[string]string // by operation and state
	looks   map[string]look   // by path, in the past of the live run
	tallies map[law]tally
}

// start runs the scene. Unless the user looks at its present, the run continues with another write.
func (k *crawler) start() {
	lines := append([]string{"run until leader", "advance 200ms"}, k.lines...)
	k.src = liveSource(k.top, "cluster seed=1 "+k.options, lines...)
	k.moment = k.src.Process.Now()
	k.ops = operationsOf(k.src.Timeline, k.src.Timeline.Events())
	if k.way != crawlLive {
		k.src = liveSource(k.top, "cluster seed=1 "+k.options, append(lines, "advance 10ms", "write leader set late 9 wait")...)
	}
	k.length = k.src.Timeline.Events()
	k.end = k.src.Process.Now()

	switch k.way {
	case crawlReplay, crawlSmall:
		file := filepath.Join(k.top.TempDir(), "run.rsc")
		must(k.top, k.src.Saver.Save(k.top.Context(), save.InvestigationOf(k.src.Timeline.View().Later(k.end)), file, true))
		k.src = readSource(k.top, file)
		k.src.Target = nil
	case crawlLong:
		const windows = 8
		k.src = runSource(windowtest.Roll(k.top, k.src.Timeline, k.length/windows, nil).Newest())
	}
}

// at plays some keys in a new cockpit, at the moment of the scene.
func (k *crawler) at(keys path) *cockpit {
	if k.cockpit != nil {
		k.cockpit.abandon()
	}
	if p := k.src.Process; p != nil && (k.src.Timeline.Events() != k.length || p.Now() != k.end) {
		k.src.Pool.Close()
		k.start()
	}

	w, h := 120, 36
	if k.way == crawlSmall {
		w, h = 80, 24
	}
	k.cockpit = newCockpit(k.t, k.src, w, h)
	k.cockpit.openedAfter(2)

	if k.way != crawlLive {
		k.cockpit.command(fmt.Sprintf("goto %dns", k.moment))
	}
	if k.way == crawlBranch {
		k.cockpit.command("advance 1us")
	}
	return k.cockpit.walks(keys...)
}

// walks plays a path, with a frame after each key.
func (c *cockpit) walks(keys ...string) *cockpit {
	c.frame()
	for _, key := range keys {
		switch text := key[1:]; {
		case key[0] == ':' && text != "":
			c.command(text)
		case key[0] == '/' && text != "":
			c.keys("/", text, "enter")
		default:
			c.key(key)
		}
		c.frame()
	}
	return c
}

// lists leads to the first of the lists.
var lists = path{"d", "left", "left", "left"}

func (k *crawler) crawlAll() {
	k.seen = map[string]bool{}
	k.numbers = map[string]string{}
	k.tallies = map[law]tally{}
	k.start()

	rows, depth := 16, 2
	if k.way == crawlBranch || k.way == crawlLive { // a probe there can need another process
		rows, depth = 8, 1
	}

	roots := k.ops.ofKinds(k.root)
	root := path{":root " + roots[len(roots)-1].name}
	k.crawl(root, rows, depth)
	for list := range 10 {
		k.crawl(lists.then(slices.Repeat([]string{"right"}, list)...), 1, 1)
	}
	k.crawl(path{"O"}, 3, 1)
	k.crawl(path{"1"}, 2, 1)
	for view := range strings.FieldsSeq("2 3 4 5 6") {
		k.crawl(root.then(view), 2, 1)
	}

	for _, text := range k.searches {
		for _, search := range []path{{"/" + text}, root.then("/"+text, "n"), root.then("/"+text, "N")} {
			k.crawl(search, 1, 0)
		}
	}
	k.checkOperations()
}

// crawlRow is a row that the cursor can reach.
type crawlRow struct {
	path
	whereabouts
	text string
}

// rows moves the cursor down, and then up, at most some times each.
func (k *crawler) rows(from path, most int) (all []crawlRow) {
	for _, key := range []string{"down", "up"} {
		c, p := k.at(from), from
		for i := range most {
			if _, text := c.cursorAt(); i > 0 || key == "down" {
				all = append(all, crawlRow{p, c.whereabouts(), text})
			}

			before := c.frame().Content
			if c.walks(key).frame().Content == before {
				break
			}
			p = p.then(key)
		}
	}
	return all
}

// crawl checks the rows of a page, and some levels of what they open.
func (k *crawler) crawl(from path, most, depth int) {
	rows := k.rows(from, most)
	k.checkOrder(rows)
	for i, row := range rows {
		isSearch := strings.Contains(strings.Join(from, " "), "/")
		if row.page == pageTree && !isSearch && !k.isNew("row", k.classOf(row.subject), k.classOf(row.selected.Machine), row.events) {
			continue
		}

		k.inOwnTest(func() { k.checkPlace(row, i == 0) })
		if c := k.at(row.then("enter")); depth > 0 && c.whereabouts() != row.whereabouts && c.dialog() == nil {
			rowsThere := most
			if depth == 1 {
				rowsThere = 1
			}
			k.crawl(row.then("enter"), rowsThere, depth-1)
		}
	}
}

// inOwnTest frees the cockpits of some probes.
func (k *crawler) inOwnTest(probes func()) {
	k.top.Run("place", func(t *testing.T) {
		k.t = t
		defer func() {
			k.cockpit.abandon()
			k.cockpit = nil
			k.t = k.top
		}()
		probes()
	})
}

// classOf names an operation. Under load, those of one kind and node stand for each other.
func (k *crawler) classOf(id sm.ID) string {
	if op := k.ops[id]; op != nil && k.name == "batch" {
		return op.kind + " " + op.node
	}
	return fmt.Sprint(id)
}

func (k *crawler) isNew(parts ...any) bool {
	key := fmt.Sprintln(parts...)
	isSeen := k.seen[key]
	k.seen[key] = true
	return !isSeen
}

type tally struct{ cells, failed int }

// check counts a cell of a law. fault is empty if that holds.
func (k *crawler) check(l law, at path, fault string) {
	const shownMax = 3
	n := k.tallies[l]
	n.cells++
	if fault != "" {
		n.failed++
	}
	k.tallies[l] = n

	if fault != "" && n.failed <= shownMax {
		k.t.Errorf("%s: after %q: %s\n%s", l, at, fault, k.cockpit.screen())
	}
}

// report logs the counts. A law without a cell proves nothing.
func (k *crawler) report() {
	for _, l := range slices.Sorted(maps.Keys(k.tallies)) {
		k.top.Logf("%-28s %5d cells, %4d fail", l, k.tallies[l].cells, k.tallies[l].failed)
	}

	required := lawsOfEveryCrawl
	if k.name == "write" { // other scenes may show no moment twice
		required = append(slices.Clip(required), oneNumber)
	}
	for _, l := range required {
		if k.tallies[l].cells == 0 {
			k.top.Errorf("%s: never checked", l)
		}
	}
}
