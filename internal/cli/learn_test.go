package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/cli/input"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/sm"
)

// classroom runs command lines in an empty folder. At the end, it compares their output with a golden file.
type classroom struct {
	t *testing.T
	b strings.Builder
}

func newClassroom(t *testing.T, name string) *classroom {
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	path, err := filepath.Abs("testdata/" + name + ".golden")
	if err != nil {
		t.Fatal(err)
	}
	c, dir := &classroom{t: t}, t.TempDir()
	t.Chdir(dir)
	t.Setenv("XDG_STATE_HOME", dir)
	t.Cleanup(func() {
		stable := strings.NewReplacer(dir, "STATE", fmt.Sprintf("this is %q", engine.Versions()["raftscope"]), "this is VERSION",
			"built with "+strings.Fields(runtime.Version())[0], "built with GO")
		golden.Same(t, path, stable.Replace(c.b.String()))
	})
	return c
}

func (c *classroom) file(name, text string) {
	os.MkdirAll(filepath.Dir(name), 0o700)
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		c.t.Fatal(err)
	}
}

func (c *classroom) learn(want int, args string) {
	c.t.Helper()
	status, out, errs := command(c.t, strings.Fields("learn "+args)...)
	fmt.Fprintf(&c.b, "$ raftscope learn %s\n%s%s\n", args, out, errs)
	if status != want {
		c.t.Errorf("learn %s: status %d, expected %d: %s%s", args, status, want, out, errs)
	}
}

// solve records a lesson up to a mark, and then some commands.
func (c *classroom) solve(file, name, mark, commands string, flags ...string) {
	c.t.Helper()
	text, _ := fs.ReadFile(scenario.ShippedLessons, name+input.ScenarioEnd)
	before, _, _ := strings.Cut(string(text), mark)
	if status, _, errs := call(c.t.Context(), before+commands, append([]string{"run", "--record", file, "-"}, flags...)...); status == statusInput {
		c.t.Fatalf("%s: %s", file, errs)
	}
}

// anotherBuild is a version for edit that only changes the hash of the program.
const anotherBuild = "another build"

// edit copies a recording, with other texts in its events, and another version of raftscope if there is one.
func (c *classroom) edit(from, to, version string, texts ...string) {
	c.t.Helper()
	r, err := readRecording(c.t.Context(), []string{from}, readFlags{}, io.Discard)
	if err != nil {
		c.t.Fatal(err)
	}
	switch version {
	case "":
	case anotherBuild:
		r.header.Versions[engine.BuildKey] = "0123456789abcdef"
	default:
		r.header.Versions["raftscope"] = version
	}
	events, replacer := make([]sm.Event, r.timeline.Events()), strings.NewReplacer(texts...)
	for i := range events {
		events[i] = r.timeline.Event(i)
		events[i].Text = replacer.Replace(events[i].Text)
	}
	file, err := recorder.Create(to, recorder.FileOptions{Header: r.header})
	if err == nil {
		err = errors.Join(file.WriteKinds(engine.KindSpecs()), file.Take(events), file.Close())
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

// TestHomework checks two recordings for each lesson: a solution that is not the author's, and a near miss.
func TestHomework(t *testing.T) {
	tier.FullOnly(t)
	c := newClassroom(t, "homework")
	for _, h := range []struct{ lesson, right, nearly string }{
		{"one-write", "crash n3; write n2 set y 1 wait", "write n2 set y 1 wait; crash n3"},
		{"election", "drop vote-rpc n1>n2 count=1; elect n1; run until leader", "elect n1; advance 9s"},
		{"majority", "delay disk n2 by=20ms; delay disk n3 by=20ms; write n1 set x 5 wait", "delay disk n2 by=20ms; write n1 set x 5 wait"},
		{"three-crashes", "restart n1; crash n2; advance 9s", "restart n1; advance 9s"},
		{"two-facts", "cut n1 n3 > n2; write n2 set x 1; advance 9s", "cut n2 | n1 n3; write n2 set x 1; advance 9s"},
		{"figure7", "write n1 set x 1 x2; drop message n1>all; advance 9s", "write n1 set x 1; drop message n1>all; advance 9s"},
		{"figure8", "cut n1 | n2 n3 n4 n5; restart n5; advance 9s", "crash n1; advance 15s; restart n5; advance 9s"},
		{"pre-vote", "cut n3 | n2; advance 9s", "cut n1 | n2 n3; advance 9s"},
		{"reads", "cut n1 | n2 n3; write n2 set x 3 wait; read n1 get x stale wait", "write n2 set x 3; read n2 get x stale wait; run until answered"},
		{"restart", "snapshot n3 wait; stop n3; restart n3; advance 1s", "snapshot n1 wait; crash n3; restart n3; advance 5s"},
		{"members", "remove n3; advance 9s", "remove n1; advance 9s"},
		{"torn-vote", "restart n3; elect n3; advance 1s; restart n2; advance 5s", "restart n2; advance 5s; restart n3; advance 9s"},
	} {
		c.solve(h.lesson+"-right.rsc", h.lesson, "#!", h.right)
		c.solve(h.lesson+"-nearly.rsc", h.lesson, "#!", h.nearly)
		c.learn(statusOK, fmt.Sprintf("--check %s %[1]s-right.rsc", h.lesson))
		c.learn(statusFailed, fmt.Sprintf("--check %s %[1]s-nearly.rsc", h.lesson))
	}
}

func TestBadHomework(t *testing.T) {
	tier.FullOnly(t)
	c := newClassroom(t, "homework-bad")
	const solution = "write n2 set z 1 ; run until last n1 = 5 ; crash n2 ; advance 5s"
	c.solve("good.rsc", "two-facts", "#!", solution)
	c.learn(statusInput, "--check figure8 good.rsc")
	c.learn(statusInput, "--check lost-write good.rsc")
	c.edit("good.rsc", "edited.rsc", "", "crash n2", "crash n1")
	c.learn(statusFailed, "--check two-facts edited.rsc")
	c.edit("good.rsc", "older.rsc", "v0.0.1")
	c.learn(statusOK, "--check two-facts older.rsc")
	c.edit("good.rsc", "other-events.rsc", "v0.0.1\x1b[2J", "entering leader state", "leading")
	c.learn(statusFailed, "--check two-facts other-events.rsc")
	c.edit("good.rsc", "other-build.rsc", anotherBuild, "entering leader state", "leading")
	c.learn(statusFailed, "--check two-facts other-build.rsc")
	c.edit("good.rsc", "nosy.rsc", "", "advance 5s", "forge n2 from=/etc/passwd")
	c.learn(statusInput, "--check two-facts nosy.rsc")
	c.solve("early.rsc", "two-facts", "#?", "")
	c.learn(statusFailed, "--check two-facts early.rsc")
	c.solve("lazy.rsc", "two-facts", "#!", "")
	c.learn(statusFailed, "--check two-facts lazy.rsc")
	c.solve("shown.rsc", "two-facts", "#!", (&lesson.Task{N: 1}).GiveUp().String()+"\n"+solution)
	c.learn(statusFailed, "--check two-facts shown.rsc")
	c.solve("bare.rsc", "two-facts", "#!", solution, "--payload", "off")
	c.learn(statusInput, "--check two-facts bare.rsc good.rsc lazy.rsc")
	c.solve("forged.rsc", "torn-vote", "#!", "crash n1; forge n3 terms=1,2,3,6; start all; advance 1ms; elect n3; advance 9s")
	c.learn(statusFailed, "--check torn-vote forged.rsc")
	c.solve("other-key.rsc", "reads", "#!", "write n2 set y 3 wait; read n2 get x wait")
	c.learn(statusFailed, "--check reads other-key.rsc")
	c.solve("second-try.rsc", "one-write", "#!", "write n2 set x 1 wait; advance 1s; cut n1 | n2 n3; write n2 set x 2 wait")
	c.solve("second-try-crash.rsc", "one-write", "#!", "write n2 set x 1 wait; advance 1s; crash n3; write n2 set x 2 wait")
	c.learn(statusOK, "--check one-write second-try.rsc second-try-crash.rsc")
	c.solve("fault.rsc", "members", "#!", "crash n2; remove n1; advance 9s")
	c.learn(statusFailed, "--check members fault.rsc")
}

// A task that goes back is solved in a branch that has the first page of the lesson, and perhaps nothing else of it.
func TestHomeworkFromThePast(t *testing.T) {
	tier.Slow(t)
	c := newClassroom(t, "homework-past")
	for _, h := range []struct {
		name, mark, commands string
		status               int
	}{
		{"right", "#?", "step 4; crash n3; advance 5s", statusOK},
		{"untouched", "#!", "", statusFailed},
		{"too-early", "#?", "crash n3; advance 5s", statusFailed},
		{"no-crash", "#?", "advance 5s", statusFailed},
		{"too-late", "#?", "advance 1s; crash n3; advance 5s", statusFailed},
		{"restarted", "#?", "crash n3; restart n3; elect n3; advance 1s; crash n3; advance 5s", statusFailed},
		{"shown", "#?", (&lesson.Task{N: 1}).GiveUp().String() + "\nstep; crash n3; advance 5s", statusFailed},
		{"own-write", "run until", "advance 2s; write n3 set x 1; run until last n1 = 3; crash n3; advance 5s", statusInput},
	} {
		c.solve(h.name+".rsc", "second-chance", h.mark, h.commands)
		c.learn(h.status, "--check second-chance "+h.name+".rsc")
	}
}

// A lesson that breaks a rule is solved by the same faults without that change.
func TestHomeworkWithTheRuleIntact(t *testing.T) {
	tier.FullOnly(t)
	c := newClassroom(t, "homework-intact")
	for _, h := range []struct{ lesson, right, nearly string }{
		{"last-term", "advance 9s", "crash n2; advance 9s"},
		{"own-term", "advance 1s; restart n3; crash n1; advance 20s", "crash n1; restart n3; advance 20s"},
		{"match-index", "advance 5s; heal; advance 15s", "heal; advance 9s"},
	} {
		c.solve(h.lesson+"-right.rsc", h.lesson, "#?", h.right)
		c.solve(h.lesson+"-nearly.rsc", h.lesson, "#?", h.nearly)
		c.solve(h.lesson+"-broken.rsc", h.lesson, "#!", "advance 1s")
		c.learn(statusOK, fmt.Sprintf("--check %s %[1]s-right.rsc", h.lesson))
		c.learn(statusFailed, fmt.Sprintf("--check %s %[1]s-nearly.rsc %[1]s-broken.rsc", h.lesson))
	}
}

func TestHandout(t *testing.T) {
	tier.Slow(t)
	c := newClassroom(t, "handout")
	c.learn(statusOK, "--handout one-write")
	c.learn(statusOK, "--handout second-chance")
	c.learn(statusOK, "--handout figure8 --pictures img")
	if made, _ := filepath.Glob("img/*.svg"); len(made) != strings.Count(c.b.String(), "](img/") {
		t.Errorf("the pictures are %v", made)
	}
	c.file("img/figure8-1.svg", "mine")
	c.learn(statusInput, "--handout figure8 --pictures img")
	c.file("students.txt", "step\n#! Crash n1.\nexpect state n1 CRASHED\n# It took one command.\n")
	c.learn(statusOK, "--handout students.txt")
	c.file("wrong.txt", "#? Is there a leader?\nexpect leader\n")
	c.learn(statusInput, "--handout wrong.txt")
}

func TestCourses(t *testing.T) {
	c := newClassroom(t, "courses")
	c.file("week/my own.txt", "# Mine?\nstep\n")
	c.file("week/course", "\ufeff# Week \x1b[2J6\r\n\r\nelection\r\n\"my own\" # a comment\r\ntransfer\tAnother title\r\n")
	all, _, err := readCourse([]string{"week/course"}, func(*outsideFiles) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	if err := saveProgress(all.Lessons[0], lesson.Result{Pages: 2}); err != nil {
		t.Fatal(err)
	}
	c.learn(statusOK, "week/course")
	c.file("raftscope/learn", "{\"from\": \"elsewhere\"}\n")
	if saveProgress(all.Lessons[0], lesson.Result{Pages: 3}) == nil {
		t.Error("a file from elsewhere was replaced")
	}
	c.learn(statusOK, "week/course")
	c.file("missing", "election\ngone.txt\n")
	c.file("empty", "")
	c.file("open.txt", "step\n#? Why?\nstep\n")
	c.file("broken", "open.txt\n")
	for _, args := range []string{"missing", "empty", "open.txt", "broken", "week", "figur8", "20", "1", "--handout week/course", "--check 1", "--check --handout 1"} {
		c.learn(statusInput, args)
	}
}
