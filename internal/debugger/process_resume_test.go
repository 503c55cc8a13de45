package debugger

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

func TestCommandsWhileTheClusterResumes(t *testing.T) {
	tier.Slow(t)
	const line = "clear 1 ; set c 1 wait ; advance 1s"
	u := savedTree(t)
	u.enter(line)
	want := u.investigation()

	u.must(u.resume(ownFile))
	run := u.d.current.Whole()
	if len(u.d.pool.all) > 0 || !u.d.current.AtPresent() || !u.mayQuit() {
		t.Fatalf("%d clusters have started, and it is at %+v", len(u.d.pool.all), u.d.current.moment)
	}
	resuming := u.d.ResumeCluster()

	var result CommandResult
	task, err := u.d.Command(CommandRequest{Command: grammar.Step{N: 1}}, &result)
	u.must(err)
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	task(interrupted)(true)
	if !result.Interrupted {
		t.Errorf("the interrupted step gives %+v", result)
	}

	u.enter(line)
	u.try(resuming, nil)
	if len(u.d.pool.all) != 1 || u.d.current.Whole() != run {
		t.Errorf("there are %d clusters, or the branch has another run", len(u.d.pool.all))
	}
	u.mustHave(want)
}

func TestDropEndsTheResuming(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	u.must(u.resume(ownFile))
	u.readAll()

	resuming := u.d.ResumeCluster()
	u.d.Drop(u.d.current)
	u.try(resuming, nil)
	if err := u.d.pool.ResumeError(); err != nil || len(u.d.pool.all) > 0 {
		t.Errorf("got %v and %d clusters", err, len(u.d.pool.all))
	}
}

// withOtherCommand returns a copy of a run in which the commands no longer give the events.
func (u *user) withOtherCommand(run replay.View, was, is string) replay.View {
	changed, err := engine.ReadStored(engine.KindSpecs(), func(take func([]sm.Event) error) error {
		return window.Events(u.t.Context(), run, 0, func(events []sm.Event) error {
			events = slices.Clone(events)
			for i, e := range events {
				if e.Type == sm.Command {
					events[i].Text = strings.Replace(e.Text, was, is, 1)
				}
			}
			return take(events)
		})
	})
	u.must(err)
	return changed.Timeline().View().Later(run.Now())
}

func TestRunThatDoesNotResumeLosesNothing(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	work := u.d.saver.Options(u.d.Snapshot()).Investigation
	older := recorder.Header{Versions: map[string]string{"raftscope": "v0.0.1"}}
	run := u.withOtherCommand(work.Main().Run, "set a 3", "set a 4")
	u.must(save.Write(t.Context(), "older.rsc", run, save.Options{Header: older, Investigation: work}))

	u.must(u.resume("older.rsc"))
	resuming := u.d.ResumeCluster()
	u.note()
	u.enter("set c 1")
	_, err := resuming(t.Context())(false)
	if !errors.Is(err, engine.ErrDiverged) || !errors.Is(u.d.pool.ResumeError(), engine.ErrDiverged) || !u.d.current.IsRecording() {
		t.Fatalf("got %v", err)
	}

	u.saveAs("again.rsc")
	u.readAll()
	want := u.investigation()
	u.must(u.replay("again.rsc"))
	u.mustHave(want)
	if got := u.d.saver.Opened.File.Header.Versions["raftscope"]; got != "v0.0.1" || len(u.d.Notes()) != 2 {
		t.Errorf("the copy is of release %q, and has the notes %v", got, u.d.Notes())
	}
}

// A file of raftscope run says nothing about its cluster, and that has not reported yet when the user saves.
func TestSaveWhileTheClusterResumes(t *testing.T) {
	tier.Slow(t)
	u := savedTree(t)
	u.d.Switch(u.d.branches[0])
	u.must(save.Write(t.Context(), "plain.rsc", u.d.current.End(), save.Options{}))
	u.must(u.resume("plain.rsc"))
	u.enter("advance 100ms")
	want := u.digest(u.d.current.End())

	u.must(u.resume("plain.rsc"))
	if !u.d.current.awaitsResuming() {
		t.Fatal("the cluster has started")
	}
	u.take(u.d.Cursor().Jump(500))
	u.enter("crash n1")
	u.saveAs("forked.rsc")

	u.must(u.resume("forked.rsc"))
	u.resumeCluster()
	u.goTo(u.d.branches[0])
	if !u.d.current.AtPresent() {
		u.take(SeekTo(Moment{End: true}))
	}
	u.enter("advance 100ms")
	if b := u.d.current; !b.HasReport() || u.digest(b.End()) != want {
		t.Errorf("branch %d has not continued: %+v", b.number, b.report)
	}
}
