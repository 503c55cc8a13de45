package tui

import (
	"bytes"
	"cmp"
	"runtime"
	"strconv"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// benchCockpit shows a source on a large screen. It has the computer's clock, which limits the slices of searches.
func benchCockpit(b *testing.B, src Source) *cockpit {
	return startingCockpit(b, src, 200, 60, withTheme(theme.Dark), func(o *Options) { o.clock = systemClock{} })
}

// place, pick and drawFrame bypass Update, so that a benchmark only measures the frame.
func (c *cockpit) place(events int) { c.m.dbg.Travel(debugger.SeekTo(debugger.Moment{Events: events})) }

func (c *cockpit) pick(subject sm.ID) { c.m.display.pick(subject) }

func (c *cockpit) drawFrame() {
	c.m.updateScene()
	c.m.display.frame.stale = true
	c.frame()
}

// dismiss takes back a dialog, a run or the wish to quit.
func (c *cockpit) dismiss() { c.m.display.dialogs, c.m.quits, c.m.playback.on = nil, false, false }

// benchmarkFrame measures a frame in which all panes are drawn again.
func (c *cockpit) benchmarkFrame(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		c.outdatePanes()
		c.deliver(frameMsg{})
		c.frame()
	}
}

// frameCost is what a frame takes.
type frameCost struct {
	took    time.Duration
	allocs  uint64
	figures time.Duration // in the background, after the frame
}

// playLoad draws the frames of a part of a run at 1x, and returns what each one costs. It plays several times and keeps each
// frame's least cost, because other goroutines and processes only add to it.
func playLoad(tb testing.TB, t *replay.Timeline, from, length time.Duration, again func() bool) []frameCost {
	costs := make([]frameCost, length/sliceEvery)
	for again() {
		m := New(tb.Context(), runSource(t), Options{Theme: "dark"})
		m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
		m.opening, m.playback.on = false, true
		m.subjects().isCovered = false
		var at, changed time.Duration
		var taken resumeMsg
		frame := func() {
			m.dbg.Travel(debugger.SeekTo(debugger.Moment{Events: t.AtTime(sm.Time(from + at)).Events()}))
			m.liveView.read = time.Now().Add(changed - at)
			if taken != nil {
				taken()
				taken, changed = nil, at
			}
			m.updateScene()
			m.display.frame.stale = true
			m.View()
			at += sliceEvery
		}
		frame() // it opens the view, and reads a whole window
		for i := range costs {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			took := timed(frame)
			runtime.ReadMemStats(&after)
			c, allocs := &costs[i], after.Mallocs-before.Mallocs
			c.took, c.allocs = least(c.took, took), least(c.allocs, allocs)
			if take := m.liveView.takeFigures(&m.scene); take != nil {
				c.figures = least(c.figures, timed(func() { taken = take().(resumeMsg) }))
			}
		}
		if m.display.page() != pageLive || at-changed > 2*figuresEvery {
			tb.Fatalf("this is not the live view, or its figures are old:\n%s", m.display.frame.screen.Plain())
		}
	}
	return costs
}

// least returns the smaller value. An old value of 0 is none.
func least[T cmp.Ordered](old, now T) T { return min(cmp.Or(old, now), now) }

const keysTitle = "keys so far: "

// answered is a cockpit that measures the time from keys to the terminal. Its title is the number of keys so far.
type answered struct {
	*Model
	keys  int
	shown chan time.Time // when the terminal got a new title
}

// Update implements tea.Model.
func (a *answered) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if _, ok := msg.(tea.KeyPressMsg); ok {
		a.keys++
	}
	_, cmd := a.Model.Update(msg)
	return a, cmd
}

// View implements tea.Model.
func (a *answered) View() tea.View {
	v := a.Model.View()
	if a.keys > 0 {
		v.WindowTitle = keysTitle + strconv.Itoa(a.keys)
	}
	return v
}

// Write is the terminal.
func (a *answered) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(keysTitle)) {
		a.shown <- time.Now()
	}
	return len(b), nil
}

// running shows a cluster with a busy client in a real program. press sends a key and returns the time until its
// screen. end quits.
func running(tb testing.TB, client string, speed prompt.Pace) (src Source, press func(key string) time.Duration, end func()) {
	tb.Helper()
	src = lookingIntoRaft(tb, liveSource(tb, "cluster seed=7", "run until leader", client))
	a := &answered{Model: New(tb.Context(), src, Options{Theme: "dark"}), shown: make(chan time.Time, 1)}
	a.playback.set(speed)
	p := tea.NewProgram(a, tea.WithInput(nil), tea.WithOutput(a), tea.WithWindowSize(200, 60), tea.WithFPS(flushesPerSecond),
		tea.WithoutSignals(), tea.WithEnvironment([]string{"TERM=xterm-256color"}))
	over := make(chan error, 1)
	go func() {
		_, err := p.Run()
		over <- err
	}()
	late := deadline(tb)
	press = func(key string) time.Duration {
		sent := time.Now()
		p.Send(pressOf(key))
		select {
		case shown := <-a.shown:
			return shown.Sub(sent)
		case <-late:
			tb.Fatalf("%s: no screen came", key)
			return 0
		}
	}
	press("space")
	return src, press, func() {
		press("space")
		p.Quit()
		if err := <-over; err != nil {
			tb.Fatal(err)
		}
	}
}

// clusterTime returns a function that reads the virtual time of a liveSource, from any goroutine.
func clusterTime(src Source) func() sm.Time { return src.Process.Now }

// eventsSoFar counts the events of a liveSource, from any goroutine.
func eventsSoFar(src Source) int { return sessionOf(src).Timeline().Events() }
