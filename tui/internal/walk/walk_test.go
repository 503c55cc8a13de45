package walk

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

const story = `# Who leads?
cluster nodes=3
step 2 ; step 3

#? What is the last entry?
step 4
expect last n1 = 7
# Seven.

#! Crash a node.
crash n1
expect state n1 CRASHED
# Two are left.
`

// desk plays the cockpit for a walk. Its commands have no effect, so no expectation holds.
type desk struct {
	*Walk
	last replay.View
	done []string // the commands, the errors and the errands
}

func newDesk(t *testing.T, c *Course) *desk {
	f, err := grammar.ParseFile("story", strings.NewReader(story))
	if err != nil {
		t.Fatal(err)
	}
	return &desk{Walk: New(lesson.Of(f), "story", c, 0), last: replay.NewTimeline().View()}
}

func (d *desk) stage() ScreenState {
	return ScreenState{Walk: d.Walk, View: d.last, Last: d.last, End: true}
}

func (d *desk) do(all ...Action) {
	for _, a := range all {
		switch a := a.(type) {
		case BeginPage:
			d.do(d.Begin(0)...)
		case ContinuePage:
			d.do(d.Continue(d.last, false)...)
		case RunCommand:
			d.done = append(d.done, a.Cmd.String())
			d.do(d.Ran(a)...)
		case GiveUp:
			d.done = append(d.done, "give up")
			d.do(d.GaveUp(0)...)
		case SubmitAnswer:
			d.do(d.Answered(a)...)
		case FinishPage:
			d.do(d.Finish(d.last, 0)...)
		case Rest:
			d.do(d.Rest(false)...)
		case error:
			text, _, _ := strings.Cut(a.Error(), ":")
			d.done = append(d.done, "failed "+text)
		}
	}
}

func (d *desk) want(t *testing.T, done string) {
	t.Helper()
	if got := strings.Join(d.done, "; "); got != done {
		t.Errorf("it did %q, expected %q", got, done)
	}
	d.done = nil
}

func (d *desk) text() string {
	var b strings.Builder
	for _, row := range d.stage().Sheet(PageSpace{Width: 80, Rows: 20}).Rows {
		for _, s := range row {
			b.WriteString(s.Text)
		}
	}
	return b.String()
}

func TestQuestionThenTask(t *testing.T) {
	var result lesson.Result
	d := newDesk(t, &Course{Learned: func(r lesson.Result) error { result = r; return nil }})
	d.do(d.Start()...)
	d.want(t, "step 2; step 3")
	for _, key := range []string{"4", "2", "backspace", "1"} {
		all, _ := d.stage().Key(key)
		d.do(all...)
	}
	if text := d.text(); !strings.Contains(text, "What is the last entry?") || !strings.Contains(text, "41_") {
		t.Fatalf("the page is: %s", text)
	}
	all, _ := d.stage().Key("enter")
	d.do(all...)
	d.want(t, "step 4; failed expect last n1 = 7")
	if d.do(d.stage().Skip()); d.stage().Task() == nil || result.Pages != 3 {
		t.Fatalf("after %d pages, the page is: %s", result.Pages, d.text())
	}
	d.do(d.Solve(Solve)...)
	d.want(t, "give up; crash n1; failed expect state n1 CRASHED")
	if !d.stage().Ended() {
		t.Errorf("the lesson has not ended: %s", d.text())
	}
}

// A page that was stopped continues with the command that did not run.
func TestStoppedPageContinues(t *testing.T) {
	d := newDesk(t, &Course{})
	d.Begin(0)
	d.Ran(d.Continue(d.last, false)[0].(RunCommand))
	d.do(d.Continue(d.last, true)...)
	d.want(t, "")
	d.do(BeginPage{})
	d.want(t, "step 3")
}

// A lesson continues where the learner left it. A course that cannot keep the progress says so once.
func TestResume(t *testing.T) {
	d := newDesk(t, &Course{From: lesson.Result{Pages: 3}, Learned: func(lesson.Result) error { return errors.New("to save") }})
	d.do(d.Start()...)
	d.want(t, "step 2; step 3; step 4; failed expect last n1 = 7")
	d.do(d.Solve(Solve)...)
	d.want(t, "give up; crash n1; failed expect state n1 CRASHED; failed to save")
	number, _ := d.Again(0)
	d.do(d.Restarted(d.Restart(number), 0, Again)...)
	d.want(t, "step 2; step 3; step 4; failed expect last n1 = 7")
	d.do(d.Solve(Solve)...)
	d.want(t, "give up; crash n1; failed expect state n1 CRASHED")
}

// A page that fails after the learner's commands blames these.
func TestChangedCluster(t *testing.T) {
	d, failure := newDesk(t, &Course{}), errors.New("no")
	if d.Begin(0); d.Explain(failure) != failure {
		t.Error("it blames a learner who did nothing")
	}
	if d.Begin(5); d.Explain(failure) != errChanged {
		t.Error("it does not blame the learner")
	}
}
