package tui

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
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
		c := seven(t, 80, 24)
		c.keys("s", "s")
		work := c.submitWithoutWork("save " + strconv.Quote(filepath.Join(t.TempDir(), "a.rsc")))
		if c.press(strings.Fields(keys)...); c.quitting() {
			t.Errorf("%s: it quits before the file is complete", keys)
		}
		if c.resume(work); c.quit != quits {
			t.Errorf("%s: quit is %v:\n%s", keys, c.quit, c.screen())
		}
	}
}

// If saving fails, the cockpit stays open, and the run counts as unsaved.
func TestSaveFails(t *testing.T) {
	t.Chdir(t.TempDir())
	c := seven(t, 80, 24).keys("s", "q")
	if err := os.WriteFile("run-7.rsc", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	c.keys("s").shows("run-7.rsc already exists")
	if c.quit {
		t.Error("the run is lost")
	}
	c.keys("q").shows("This run is not saved")
}

// A run that is being recorded does not need saving, unless the recording has stopped.
func TestRecordingStopped(t *testing.T) {
	src := sevenSource(t)
	for _, test := range []struct{ why, shows string }{{"", "run.rsc"}, {"no space left on device", "not recorded: no space left"}} {
		c := newCockpit(t, recordedInto("run.rsc", test.why, src), 120, 36).keys("s")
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
	src := loadingSource(tl, nil)
	src.Follow, src.Notice = true, notice
	c := startingCockpit(t, src, 120, 36)
	c.nextFrame()
	c.elapse(2 * messageShown).nextFrame()
	c.shows(notice) // nothing has come
	script.Write()
	appendAll(t, tl, script)
	c.nextFrame()
	c.hides(notice)
}

// Keys that come before a small recording is read do what they would have done after it.
func TestKeysWaitForASmallRecording(t *testing.T) {
	path := recordedTruncation(t)
	typed := []string{"e", "e", "t", "esc", "e"}
	want := replayCockpit(t, path, 120, 36).keys(typed...).screen()

	c := startingCockpit(t, recordingSource(t, path), 120, 36)
	c.press(typed...)
	c.shows("recording, reading")
	if c.settle(); c.screen() != want {
		t.Errorf("the screen is\n%s\nwant\n%s", c.screen(), want)
	}
}

func TestSavingTwice(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	c := seven(t, 120, 36)
	for range 2 {
		c.keys("w", "enter", "f").types("note here").types("save a.rsc ; save a.txt").isFine()
	}
	if got, want := replayCockpit(t, "a.rsc", 120, 36).digest(), c.digest(); got != want {
		t.Errorf("the file's digest is %s, expected %s", got, want)
	}
	if files, _ := filepath.Glob("*"); len(files) != 2 {
		t.Errorf("the files are %q", files)
	}
	seven(t, 120, 36).types("save a.rsc").shows("already exists")
	c.keys("u").types("save a.txt").shows("a.txt already exists") // it has another branch
	c.types("save a.rsc all").shows("a.rsc already exists")
}

func TestRunningCommandIsUnsavedWork(t *testing.T) {
	c := seven(t, 80, 24)
	c.pressWithoutWork("s")
	c.press("q")
	c.shows("This run is not saved")
}
