package tui

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/source"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
)

// pointsAt checks that the marked line of the source has a name in it.
func (c *cockpit) pointsAt(name string) {
	c.t.Helper()
	for line := range strings.Lines(c.screen()) {
		if _, code, _ := strings.Cut(line, "▶ "); strings.Contains(code, name) {
			return
		}
	}
	c.t.Fatalf("no marked line has %s:\n%s", name, c.screen())
}

func TestSourceFollowsAWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).lookIntoRaft().keys("6", "w", "enter")
	var headlines []string
	for c.at().LastExec().Open() {
		headlines = append(headlines, c.keys("s").line(3))
	}
	rest := strings.Join(headlines, "\n")
	for _, want := range []string{"n1 is in dispatchLogs", "n1 is in pipelineSend", "is in appendEntries", "n1 is in runFSM"} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is not in its place:\n%s", want, strings.Join(headlines, "\n"))
		}
	}
	for i := len(headlines) - 2; i >= 0; i-- {
		if got := c.keys("[").line(3); got != headlines[i] {
			t.Errorf("back at step %d: %s\nwant: %s", i, got, headlines[i])
		}
	}
}

func TestSourceOfATruncation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 80, 24).lookIntoRaft().keys("X", "1", "f", "enter", "p", "6")
	for _, size := range [][2]int{{60, 16}, {200, 60}, {80, 24}, {120, 36}} {
		c.tell(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		c.pointsAt("DeleteRange")
		if n := strings.Count(c.screen(), "›"); n != 1 {
			t.Errorf("%d cursors:\n%s", n, c.screen())
		}
	}
	c.shows(" currentTerm 3", "ΔlastLog", "raft on n1 now")
	c.keys("enter", "j").pointsAt("appendEntries")
	c.keys("enter", "j").pointsAt("StoreLogs")
	c.keys("1", "i").shows("source appendEntries raft.go:")
}

func TestSourceOfAWatchedField(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader n1", "advance 300ms", "write n1 set x 1").lookIntoRaft().keys("6")
	for _, line := range []string{"watch n2 commitIndex ; run", "goto 1.5s ; run"} {
		c.command(line)
		c.shows("n2 is in appendEntries. Its commit index is now 3.", "raft on n2 after this step", "ΔcommitIndex 3")
	}
}

func TestSourceOpensOnTheCommit(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 80, 24).lookIntoRaft().keys("w", "enter")
	for _, node := range []string{"n1", "n2"} {
		c.command("run until commit " + node + " >= 3")
		c.keys("6").pointsAt("setCommitIndex")
		c.shows("raft on "+node+" after this step", ":debug")
		c.keys("1")
	}
}

func TestSourceOfNodes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).lookIntoRaft().keys(":", "advance 30ms", "enter", "6", "l")
	c.shows("n1's main goroutine is in leaderLoop", "heartbeat n3")
	c.keys("g", "j", "s").shows("n1's fsm goroutine is in runFSM, and is idle.")
	c.keys("i").shows("goroutines")
	c.keys("i", ":", "crash n2", "enter", "l").shows("[n2]", "n2 is down")
	for line, want := range map[string]string{"goroutines": "n2 is down, so it has no goroutines", "goroutines leader": "n1 has", "goroutines n3": "runFollower", "print raft n3": "raft on n3", "bt append@n1": "dispatchLogs"} {
		c.keys(":", line, "enter").shows(want)
		c.keys("esc")
	}
	c.keys("1", ":", "list", "enter").shows("[n2]")
	c.keys("1", ":", "goroutines", "enter").shows("n1 has")
}

// elsewhere is a Target whose frames are in a file that does not exist.
type elsewhere struct {
	source.Target
	asked atomic.Int32
}

func (e *elsewhere) Node(_ context.Context, _ replay.View, name string) (source.Node, error) {
	e.asked.Add(1)
	stack := source.Stack{{Function: source.RaftModule + ".(*Raft).run", File: "/nowhere/gone.go", Line: 7}}
	return source.Node{Name: name, Goroutines: []source.Goroutine{{Stack: stack}}}, nil
}

func TestSourceIsOnlyAskedWhileShown(t *testing.T) {
	t.Parallel()
	c, target := seven(t, 120, 36), &elsewhere{}
	c.setTarget(target)
	if c.keys("tab", "s", "2", "s"); target.asked.Load() > 0 {
		t.Error("the target was asked before anybody looked")
	}
	c.keys("1", "tab", "6").shows("gone.go:7", "gone.go#L7")
	asked := target.asked.Load()
	if c.keys("j", "enter", "1", "s"); target.asked.Load() != asked {
		t.Error("the target was asked again")
	}
	c.setTarget(nil)
	c.keys("6").says(pane.ErrNoTarget.Error()[1:])
	c.keys("1", ":", "goroutines", "enter").says(pane.ErrNoTarget.Error())
}

func TestLateAnswerIsDropped(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24)
	c.setTarget(&elsewhere{})
	c.keys("tab")
	late := c.pressWithoutWork("6")
	c.keys("l").begin(late)
	c.settle()
	c.shows("n2's main goroutine")
}

func BenchmarkSource200x60(b *testing.B) {
	c := liveCockpit(b, "cluster seed=7", 200, 60, "run until leader n1", "write leader set x 1 wait").lookIntoRaft().keys("6")
	for _, name := range []string{"write", "leader"} {
		c.shows("currentTerm")
		b.Run(name, c.benchmarkFrame)
		c.keys("l")
	}
}

func TestPagesShowTheSource(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := lookingIntoRaft(t, liveSource(t, "cluster seed=7"))
	src.Lesson = lesson.Of(mustParse(t, `# One.
cluster seed=7
run until leader n1 ; run until idle
print goroutines leader

# Two.
write n1 set x 1 ; run until append@n2 writing
print stack append@n2

#? Three?
run until answered
expect told exec@last ok
`))
	c := newCockpit(t, src, 80, 24)
	c.shows("[n1]", "replicate n2")
	c.page().shows("n2 is in appendEntries")
	c.pointsAt("StoreLogs")
	c.keys("{").shows("[n1]", "replicate n2")
}

func TestSourceOpensOnTheUsersChange(t *testing.T) {
	t.Parallel()
	c := seven(t, 80, 24).lookIntoRaft().keys("w", "enter", "s", "6")
	edit := source.Edit{Frame: c.scene().Source.Places[0].Stack[0], Lines: 1, Was: []source.Line{{{Text: "  old()"}}}}
	c.setDiff(&source.Diff{Release: "v1.7.3", Edits: []source.Edit{edit}})
	c.keys("1", "s", "6")
	for range 2 {
		c.shows("[your change]", "Raft v1.7.3 has here: old()", "▶Δ", edit.Position(), "raft on n1")
		c.keys("s")
	}
	c.keys("l").shows(" your change [")
	c.keys("h").shows("[your change]")
}

func TestNodesThatHaveNotStarted(t *testing.T) {
	t.Parallel()
	liveCockpit(t, "cluster start=off", 80, 24, "forge n1 terms=1,2", "start n2").shows("not started")
}

func TestPrintReadsTheNodeOfTheSourceView(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).lookIntoRaft().types("watch n1 term").types("kill leader").types("c").keys("6")
	for line, want := range map[string]string{
		"p r.currentTerm":           `raft on n1\s+currentTerm +3\s+other fields`,
		"p r.state":                 `raft on n1\s+state +\w+\s+other fields`,
		"p r.raftState.commitIndex": `raft on n1\s+commitIndex +2\s+other fields`,
		"p r.configurations":        `raft on n1(\s+configurations\..*){4}\s+other fields`,
		"p n3.lastLogIndex":         `raft on n3\s+lastLogIndex +2\s+other fields`,
		"p r.noSuchField":           `raft on n1\s+noSuchField is not among`,
		"goroutines":                `print goroutines n1`,
	} {
		c.types(line).matches(want)
		c.keys("esc")
	}
	c.types("print raft leader").says("no leader")
	c.keys("1").types("p r.currentTerm").says("no leader")
}

func TestFooterOfTheSourceNamesALineThatParses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).lookIntoRaft().keys("w", "enter", "f", "6")
	line := c.matches(`:debug \w+`)
	if all, err := promptParser().Line(1, strings.TrimPrefix(line, ":")); err != nil || all[0].String() != "debug" {
		t.Errorf("%q parses to %v, %v", line, all, err)
	}
}
