package tui

import (
	"testing"
	"time"

	"raftscope/internal/testing/servertest"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// followed is a cockpit on real servers whose events the test hands out. It is its own Servers.
type followed struct {
	*cockpit
	whole, grown *replay.Timeline

	silent   map[string]sm.Time
	late     time.Duration
	outdated string
	reopened []breaks.Break
}

func (f *followed) Silent() map[string]sm.Time { return f.silent }
func (f *followed) Late() time.Duration        { return f.late }
func (f *followed) Outdated() string           { return f.outdated }
func (f *followed) Reopen(all []breaks.Break)  { f.reopened = all }

// followServers opens a run with a write every second, before the first of three.
func followServers(t *testing.T) *followed {
	f := &followed{grown: replay.NewTimeline()}
	f.whole = servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		for range 3 {
			c.Sleep(time.Second)
			c.Write(1, 1)
		}
		c.Sleep(time.Second)
	})...)
	if err := f.grown.AddKinds(catalog.JoinedSpecs()); err != nil {
		t.Fatal(err)
	}

	src := loadingSource(f.grown, nil)
	src.Follow = true
	src.Servers = f
	src.Loading = func() load.Progress { return load.Progress{Following: true} }
	f.cockpit = startingCockpit(t, src, 120, 36)
	<-f.msgs // the commands of Init, which would end the reading
	f.waiting--
	f.growTo(f.written(1) - 1)
	return f
}

func (f *followed) written(n int) sm.Time { return f.whole.View().Exec(n).Born() }

func (f *followed) growTo(at sm.Time) {
	var events []sm.Event
	for i := f.grown.Events(); i < f.whole.AtTime(at).Events(); i++ {
		events = append(events, f.whole.Event(i))
	}
	if err := f.grown.Append(events); err != nil {
		f.t.Fatal(err)
	}
	f.nextFrame()
}

func (f *followed) wantAtWrite(n int) {
	f.t.Helper()
	if f.at().Now() != f.written(n) {
		f.t.Fatalf("the screen is not at write %d:\n%s", n, f.screen())
	}
}

const onWrite = "kind:exec state:proposed"

func TestContinueWaitsAtThePresent(t *testing.T) {
	f := followServers(t)
	f.submit("break " + onWrite + " ignore=1")
	f.submit("c ; note hit")
	f.growTo(f.written(2) - 1)
	f.shows("following until a hit")
	if len(f.scene().Notes) > 0 {
		t.Error("the rest of the line has not waited")
	}

	f.growTo(f.written(3) - 1)
	f.wantAtWrite(2)
	f.shows("PAST", "end present")
	if len(f.scene().Notes) != 1 {
		t.Error("the rest of the line has not run")
	}

	f.submit("c") // from the past
	f.until(func() bool { return f.at().Events() == f.grown.Events() })
	f.growTo(f.whole.Now())
	f.wantAtWrite(3)
}

func TestWaitAtThePresentEnds(t *testing.T) {
	f := followServers(t)
	f.submit("run until " + onWrite)
	f.growTo(f.written(2) - 1)
	f.wantAtWrite(1)

	f.press("end")
	f.submit("run until " + onWrite)
	f.press("esc")
	f.shows("the recording continues")
	f.press("end")
	f.growTo(f.whole.Now())
	f.hides("PAST", "until a hit")
}

func TestHitStaysOpenWhileFollowing(t *testing.T) {
	f := followServers(t)
	f.submit("break " + onWrite + " once")
	f.growTo(f.written(2) - 1)
	f.wantAtWrite(1)

	f.submit("c")
	f.growTo(f.whole.Now())
	f.shows("following", "write 1 is committed")
}

func TestSilentServerIsNamed(t *testing.T) {
	f := followServers(t)
	f.silent = map[string]sm.Time{"n2": f.written(1)}
	f.growTo(f.written(3))
	f.shows("n2 is silent", "silent for 2")
	f.silent = nil
	f.nextFrame()
	f.hides("silent")
}

func TestNewClusterWaitsForTheUser(t *testing.T) {
	f := followServers(t)
	f.submit("break " + onWrite)
	f.growTo(f.whole.Now())
	f.wantAtWrite(1)

	f.outdated = "a new cluster"
	f.endReading()
	f.shows("a new cluster. Press end")
	if f.reopened != nil {
		t.Error("it has left the hit")
	}
	if f.press("end"); len(f.reopened) != 1 {
		t.Errorf("the next cockpit gets the breakpoints %v", f.reopened)
	}
}

// The leader's requests time out, and it sends the entry again.
func TestWriteWaitsForRealDisks(t *testing.T) {
	run := servertest.Join(t, servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Sleep(time.Second)
		for _, s := range c.Followers() {
			s.SlowDisk(15 * time.Second)
		}
		c.Write(1, 1)
	})...)

	c := newCockpit(t, runSource(run), 120, 36)
	c.types("goto " + (time.Duration(run.View().Exec(1).Born()) + 12500*time.Millisecond).Round(time.Millisecond).String()) // a disk varies by a tenth
	c.shows("is waiting for n2's or n3's disk, writing for 12.", "i/o timeout")
}
