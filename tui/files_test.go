package tui

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftscope/internal/save"
	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
)

// If you have done nothing, quit does not ask whether to save the run.
func TestQuitAtOnce(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader")
	if c.keys("q"); !c.quit {
		t.Errorf("it did not quit:\n%s", c.screen())
	}
}

// Commands and quitting wait for a file that is being saved.
func TestQuitWhileSaving(t *testing.T) {
	for keys, quits := range map[string]bool{"q": true, "s q": false} {
		s, goOn := startSession(t, "cluster seed=7", "run until leader"), make(chan bool)
		c := newCockpit(t, Source{Timeline: s.Timeline(), Controller: session{s}, Save: func(context.Context, save.Investigation, string, bool) error {
			<-goOn
			return nil
		}}, Options{}, 80, 24)
		c.keys("s", "s")
		c.begin(c.m.line("save a.rsc"))
		if c.press(strings.Fields(keys)...); c.m.quits {
			t.Errorf("%s: it quits before the file is complete", keys)
		}
		close(goOn)
		if c.settle(); c.quit != quits {
			t.Errorf("%s: quit is %v:\n%s", keys, c.quit, c.screen())
		}
	}
}

// If saving fails, the cockpit stays open, and the run counts as unsaved.
func TestSaveFails(t *testing.T) {
	s := startSession(t, "cluster seed=7", "run until leader")
	c := newCockpit(t, Source{Timeline: s.Timeline(), Controller: session{s}, Save: func(context.Context, save.Investigation, string, bool) error {
		return errors.New("save run-7.rsc: no space left on device")
	}}, Options{}, 80, 24)
	c.keys("s", "q", "s").shows("no space left")
	if c.quit || len(c.m.branches.unsaved(c.m.branch, false)) == 0 {
		t.Error("the run is lost")
	}
}

// A run that is being recorded does not need saving, unless the recording has stopped.
func TestRecordingStopped(t *testing.T) {
	s := startSession(t, "cluster seed=7", "run until leader")
	for _, test := range []struct{ why, shows string }{{"", "run.rsc"}, {"no space left on device", "not recorded: no space left"}} {
		r := stateOnly{Report{Recording: "run.rsc", Unrecorded: test.why}}
		c := newCockpit(t, Source{
			Timeline: s.Timeline(), Controller: r,
			Save: func(context.Context, save.Investigation, string, bool) error { return nil },
		}, Options{}, 120, 36)
		c.m.savedAt = 0
		c.shows(test.shows)
		if c.keys("q"); c.quit != (test.why == "") {
			t.Errorf("%q: quit is %v", test.why, c.quit)
		}
	}
}

// When you follow a recording, explanations of events replace the first message after a
// while.
func TestFollowedRunIsTold(t *testing.T) {
	script, tl := recordertest.NewCluster(), replay.NewTimeline()
	if err := tl.AddKinds(recordertest.Kinds()); err != nil {
		t.Fatal(err)
	}
	script.Write()
	appendAll(t, tl, script)
	const notice = "the first message"
	c := startingCockpit(t, Source{Timeline: tl, Follow: true, Notice: notice, Load: func(context.Context) error { return nil }}, Options{}, 120, 36)
	c.update(frameMsg{})
	c.elapse(2 * messageShown).update(frameMsg{})
	c.shows(notice) // nothing has come
	script.Write()
	appendAll(t, tl, script)
	c.update(frameMsg{})
	c.hides(notice)
}

// Keys that come before a small recording is read do what they would have done after it.
func TestKeysWaitForASmallRecording(t *testing.T) {
	path := recordedTruncation(t)
	typed := []string{"e", "e", "t", "esc", "e"}
	want := replayCockpit(t, path, Options{}, 120, 36).keys(typed...).screen()

	c := startingCockpit(t, recordingSource(t, path), Options{}, 120, 36)
	c.press(typed...)
	c.shows("recording, reading")
	if c.settle(); c.screen() != want {
		t.Errorf("the screen is\n%s\nwant\n%s", c.screen(), want)
	}
}
