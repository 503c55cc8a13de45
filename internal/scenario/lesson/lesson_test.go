package lesson_test

import (
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"strings"
	"testing"

	"raftscope"
	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

const example = `# What does a client know?
#
# Three nodes elect a leader.
cluster nodes=3 seed=7
run until leader n3

# The network cuts n3 off.
cut n3 | n1 n2

#? A client writes to n3.
#? What will it be told?
write n3 set x new
run until state n3 follower
expect told exec@last error
print tree exec@last

# Nobody knows what will happen to the write.
#
# That is why it is an error.

# Now the others get a leader.
run until leader

#? What is n3's last entry?
expect last n3 = 4

#! Write something that counts.
# The leader is n1.
write n1 set y 1 wait
expect told exec@last ok

# The cluster is yours.
`

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func parse(t testing.TB, text string) *lesson.Lesson {
	t.Helper()
	f, err := grammar.ParseFile("lessons/example.txt", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return lesson.Of(f)
}

func TestPages(t *testing.T) {
	l := parse(t, example)
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n", l.Name, l.Title)
	for i, p := range l.Pages {
		fmt.Fprintf(&b, "\npage %d, explains: %v\n", i+1, p.Explains())
		for _, text := range p.Text {
			fmt.Fprintln(&b, text)
		}
		for _, c := range p.Commands {
			fmt.Fprintln(&b, ">", c)
		}
		if q := p.Question; q != nil {
			fmt.Fprintf(&b, "question %d: %s %q\n", q.N, q.Text, q.Choices)
		}
		if task := p.Task; task != nil {
			fmt.Fprintf(&b, "task %d: %s Goal: %s, par %d\n", task.N, task.Text, task.Goal, task.SolutionActions())
		}
	}
	golden.Same(t, "testdata/pages.golden", b.String())
}

// The run decides which answer is right, even if the author expects another one.
func TestQuestions(t *testing.T) {
	run := scenariotest.Lines(t, "cluster seed=2\nrun until leader n3\nwrite n3 set x 7 wait\nrun until states equal\nread n3 get x stale wait")
	for _, c := range []struct{ expect, choices, right string }{
		{"told exec@1 error", "ok|an error|nothing", "ok"},
		{"fate exec@1 truncated", "committed|lost|still undecided|never stored", "committed"},
		{"leader n1 and idle", "n1|n2|n3|nobody", "n3"},
		{"not state n1 leader", "follower|candidate|leader", "follower"},
		{"state n1 CRASHED", "yes|no", "no"},
		{"not leader", "yes|no", "yes"},
		{"not (leader n3 and leader n1)", "yes|no", "no"},
		{"commit n3 >= 3", "yes|no", "yes"},
		{"commit n3 = 99", "", "3"},
		{"count truncate = 1", "", "0"},
		{"attr read@last result = 7", "", "7"},
		{"told exec@9 ok", "ok|an error|nothing", ""},
		{"order exec@1 DONE < entry n3:2/3 stored", "n3 stores entry 3|the client is told ok", "n3 stores entry 3, then the client is told ok"},
		{"order exec@1 DONE < exec@3 DONE", "the client is told ok (write 1)|the client is told ok (write 3)", ""},
		{"order exec@1 FAILED < append@n1 DONE", "n1 stores the entry|the client is told an error", ""},
	} {
		q := parse(t, "#? Well?\nexpect "+c.expect).Questions[0]
		if choices, right := strings.Join(q.Choices, "|"), q.Say(q.Right(run.View(), nil)); choices != c.choices || right != c.right {
			t.Errorf("%s: the choices are %q, and %q is right", c.expect, choices, right)
		}
	}
}

// The course has each lesson that ships with raftscope, and each is short enough for ten minutes.
func TestCourse(t *testing.T) {
	course, err := lesson.ParseCourse("course", raftscope.Course, func(name string) (*grammar.File, error) {
		text, err := fs.ReadFile(scenario.ShippedLessons, name+".txt")
		return parse(t, string(text)).File, err
	})
	if err != nil {
		t.Fatal(err)
	}
	if files, _ := fs.Glob(scenario.ShippedLessons, "*.txt"); len(files) != len(course.Lessons) {
		t.Errorf("%d files, and %d lessons in testdata/course.txt", len(files), len(course.Lessons))
	}
	for i, l := range course.Lessons {
		if l.Title == "" || len(l.Pages) > 10 || len(l.Questions) < 1 || len(l.Questions) > 3 || len(l.Tasks) != 1 {
			t.Errorf("lesson %d, %q, has %d pages, %d questions and %d tasks", i+1, l.Title, len(l.Pages), len(l.Questions), len(l.Tasks))
		}
	}
}

// A task begins after the lesson's own commands, and only what the learner does from then on counts.
func TestWhereTasksBegin(t *testing.T) {
	tier.Slow(t)
	const start = "cluster seed=2\nrun until leader\n"
	const crashes = "#! One.\ncrash n1\nexpect state n1 CRASHED\n#! Two.\ncrash n2\nexpect state n2 CRASHED"
	for _, c := range []struct{ lesson, run, last string }{
		{"truncate n1\n#! Cause an election.\nexpect not leader", "truncate n1", "not solved. The run ends where"},
		{"truncate n1\n" + crashes, "truncate n1 ; crash n1 ; crash n2", "solved with 1 action."},
		{crashes, "note the solution of task 1 follows\ncrash n2", "solved with 1 action."},
		{crashes, "note the solution of task 1 follows\ncrash n1 ; crash n2", "solved with 1 action."},
		{"step\n" + crashes, "crash n2 ; step ; crash n1 ; step", "not solved. Before the task"},
		{"step\n" + crashes, "crash n1 ; forge n1 term=2 ; restart n1 ; step ; crash n2", "not solved. Before the task"},
		{"step\n#! Both.\nexpect state n1 CRASHED and state n2 CRASHED", "crash n1 ; step ; crash n2", "solved with 1 action. [crash n2] Before the task: [crash n1]"},
		{"crash n1\n#! Use `:forge`.\nexpect term n1 = 5\n#! Two.\nexpect state n2 CRASHED", "crash n1 ; forge n1 term=5 ; restart n1 ; advance 1s ; crash n2", "solved"},
	} {
		grades, err := parse(t, start+c.lesson).Check(scenariotest.Lines(t, start+c.run))
		if err != nil || !strings.HasPrefix(grades[len(grades)-1].Text, c.last) {
			t.Errorf("%q: %v, %v", c.run, grades, err)
		}
	}
}

func TestProgress(t *testing.T) {
	l, p := parse(t, example), lesson.Progress{}
	keep := func(r lesson.Result, want string) {
		t.Helper()
		p.Keep(l, r)
		var err error
		if p, err = lesson.ParseProgress(p.Lines()); err != nil || p.Of(l).Summary(l) != want {
			t.Fatalf("%q, %v, expected %q", p.Of(l).Summary(l), err, want)
		}
	}
	r := lesson.Result{Pages: 3}
	r.Answered(1, false)
	keep(r, "slide 3 of 7")
	r.Answered(1, true) // the first answer counts
	r.Answered(2, true)
	r.Pages = 7
	keep(r, "1 of 2 right, task open")
	again := lesson.Result{Pages: 6}
	again.Solved(1, 4)
	keep(again, "1 of 2 right, task solved")
	if edited := parse(t, example+"# More.\n"); p.Of(edited).Pages != 0 {
		t.Error("an edited lesson is not new")
	}
}

// The keys are those under which releases 0.6.0 to 1.0.0 store their results.
func TestReleasedProgressCounts(t *testing.T) {
	for _, key := range []string{
		"one-write 443a4110", "election a775182e", "majority e3fe7991", "three-crashes c7b435ef", "two-facts d61de06a",
		"figure7 0d02c303", "figure8 ff69921d", "pre-vote 6f9595bc", "reads 9ae8369c", "restart ce8b8abc",
		"members e9caa440", "torn-vote 6856566d", "second-chance 3b413dba", "source 3b28390d", "no-return ce0757f3",
		"last-term 62b25934", "match-index 9b54aa1a", "own-term f965c089", "fsync 44abcf83",
	} {
		name, _, _ := strings.Cut(key, " ")
		text, err := fs.ReadFile(scenario.ShippedLessons, name+".txt")
		if err != nil {
			t.Fatal(err)
		}
		expectProgressUnder(t, key, string(text))
	}
}

// A learner may have a copy of a lesson that a release has shipped.
func TestProgressInAReleasedTextCounts(t *testing.T) {
	for key, file := range map[string]string{
		"no-return ce0757f3":   "044ce31e/homework/no-return.txt",
		"match-index 9b54aa1a": "78b971c1/homework/match-index.txt",
		"fsync 44abcf83":       "3ec249a5/homework/fsync.txt",
		"figure8 ff69921d":     "cbb8d1f6/homework/figure8.txt",
	} {
		text, err := os.ReadFile("../../../testdata/released/" + file)
		if err != nil {
			t.Fatal(err)
		}
		expectProgressUnder(t, key, string(text))
	}
}

// expectProgressUnder checks that the results of a lesson's text are read from a key, and written to it.
func expectProgressUnder(t *testing.T, key, text string) {
	t.Helper()
	l := parse(t, text)
	l.Name, _, _ = strings.Cut(key, " ")

	p := lesson.Progress{key: {Pages: 2}}
	found := p.Of(l)
	p.Keep(l, lesson.Result{Pages: 3})
	if found.Pages != 2 || len(p) != 1 {
		t.Errorf("an edit has reset the progress in %s. Its keys belong into reworded: %q", l.Name, p.Lines())
	}
}

func TestWhatIsMissingToLoseAWrite(t *testing.T) {
	tier.Slow(t)
	const start = "cluster leader=n1\nrun until commit all = 2\nwrite n1 set x 1\n"
	task := parse(t, start+"#! Lose it.\nexpect fate exec@last truncated").Tasks[0]
	for _, c := range []struct {
		before, during, want string
		another              bool
	}{
		{"", "step", "set x 1 has no response", false},
		{"", "run until entry n2:2/3 stored or entry n3:2/3 stored", "set x 1 is safe, so it can no longer be lost", true},
		{"", "run until idle", "set x 1 is committed, so it can no longer be lost", true},
		{"cut n1 | n2 n3\n", "run until fate exec@1 lost", "set x 1 is lost, but not truncated yet", false},
		{"run until idle\n", "advance 1s", "there is no new write", true},
	} {
		v := scenariotest.Lines(t, start+c.before+c.during).View()
		commands := v.Commands()
		got := task.Missing(v, int(commands[len(commands)-1]))
		if another := task.NeedsAnotherWrite(v); got != c.want || another != c.another {
			t.Errorf("after %s: %q, needs another write: %v", c.during, got, another)
		}
	}
}

// FuzzFiles reads a text as a lesson, as a course and as progress.
func FuzzFiles(f *testing.F) {
	for _, text := range []string{example, "#! a\n#!\n#! b\nexpect idle\nstep", "#? a\ncluster\nexpect leader n1", "# Title\n\"a b\" c\n\"", "a 0123abcd pages=1 question1=right task2=0"} {
		f.Add(text)
	}
	some := parse(f, example).File
	f.Fuzz(func(t *testing.T, text string) {
		lesson.ParseCourse("course", text, func(string) (*grammar.File, error) { return some, nil })
		if p, err := lesson.ParseProgress(strings.Split(text, "\n")); err == nil {
			if again, err := lesson.ParseProgress(p.Lines()); err != nil || !reflect.DeepEqual(p, again) {
				t.Errorf("%v became %v, %v", p, again, err)
			}
		}
		file, err := grammar.ParseFile("lesson", strings.NewReader(text))
		if err != nil {
			return
		}
		pages := lesson.Of(file).Pages
		for i, p := range pages {
			if q := p.Question; q != nil && (q.Expect.Line == 0 || pages[i+1].Answers != q) {
				t.Errorf("question %d has no response", q.N)
			}
			if task := p.Task; task != nil && (task.Goal == nil || pages[i+1].Solves != task) {
				t.Errorf("task %d has no goal", task.N)
			}
		}
	})
}
