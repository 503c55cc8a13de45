package tui

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/tui/internal/command"

	tea "charm.land/bubbletea/v2"
)

// answerBudget is the largest time from a key to its screen while a cluster runs at full
// speed: two frames.
const answerBudget = 2 * frameEvery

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

const keysTitle = "keys so far: "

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
func running(tb testing.TB, client string, speed command.Pace) (m *Model, press func(key string) time.Duration, end func()) {
	tb.Helper()
	src := liveSource(tb, "cluster seed=7", "run until leader", client)
	a := &answered{Model: New(tb.Context(), src, Options{Theme: "dark"}), shown: make(chan time.Time, 1)}
	a.pace.set(speed)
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
	return a.Model, press, func() {
		press("space")
		p.Quit()
		if err := <-over; err != nil {
			tb.Fatal(err)
		}
	}
}

const mixedClient = "client rate=1000 set=80 get=20 keys=50"

// BenchmarkRealTime presses keys while a cluster runs at 1x with the highest load of the menu. It needs an idle machine,
// and -benchtime 30s.
func BenchmarkRealTime(b *testing.B) {
	const keyBudget = 16 * time.Millisecond
	m, press, end := running(b, "client rate=2000 set=1", realTime)
	keys := []string{"j", "j", "k", "G", "tab", "j", "shift+tab", "z", "z", "2", "3", "4", "5", "1", "x", "esc", "?", "esc"}
	var took []time.Duration
	cluster, rnd := m.src.Controller, rand.New(rand.NewPCG(1, 2))
	from := cluster.Now()
	for i := 0; b.Loop(); i++ {
		took = append(took, press(keys[i%len(keys)]))
		time.Sleep(time.Duration(rnd.Int64N(int64(sliceEvery)))) // so that keys are not in step with slices or frames
	}
	factor := float64(cluster.Now()-from) / float64(b.Elapsed())
	end()
	p50, p99 := quantiles(took)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(factor, "x-real")
	b.ReportMetric(float64(p50)/1e6, "ms/key-p50")
	b.ReportMetric(float64(p99)/1e6, "ms/key-p99")
	if factor < 0.98 || p99 > keyBudget {
		b.Errorf("it runs at %.2fx, and a key takes %v to the terminal (p99: %v). Expected 1x and a p99 of %v", factor, p50, p99, keyBudget)
	}
}

// BenchmarkKeyAtFullSpeed presses keys while a cluster runs at full speed.
func BenchmarkKeyAtFullSpeed(b *testing.B) {
	m, press, end := running(b, mixedClient, fullSpeed)
	keys := []string{"tab", "j", "j", "k", "2", "G", "g", "5", "j", "pgup", "1", "tab", "z", "z", "shift+tab", "j", "?", "esc", "home", "end"}
	var took []time.Duration
	began := m.run.Events()
	for i := 0; b.Loop(); i++ {
		took = append(took, press(keys[i%len(keys)]))
		time.Sleep(7 * time.Millisecond) // faster than a key that is held down
	}
	grew := m.run.Events() - began
	end()
	p50, p99 := quantiles(took)
	b.ReportMetric(float64(p50)/1e6, "ms/key-p50")
	b.ReportMetric(float64(p99)/1e6, "ms/key-p99")
	b.ReportMetric(float64(grew)/float64(b.N), "events/key")
	if grew < b.N {
		b.Errorf("the cluster went on by %d events only", grew)
	}
	if p99 > answerBudget {
		b.Errorf("a key takes %v to its screen (p99), expected %v", p99, answerBudget)
	}
}

// BenchmarkKeysMillion presses every key in a run with a million machines.
func BenchmarkKeysMillion(b *testing.B) {
	t, _ := millionMachines(b)
	m := New(b.Context(), Source{Timeline: t}, Options{Theme: "dark"})
	m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
	worst, which := time.Duration(0), ""
	all := allKeys()
	for i := 0; b.Loop(); i++ {
		for _, view := range []string{"1", "2", "3", "4", "5"} {
			for range 4 {
				press := []string{view, "end", "tab"}
				for _, k := range all {
					press = append(press, k, k)
				}
				for _, k := range press {
					if took := timed(func() { m.Update(pressOf(k)); m.View() }); took > worst {
						worst, which = took, fmt.Sprintf("%s in view %s, focus on view %d", k, view, m.display.view)
					}
					m.display.dialogs, m.quits, m.pace.on = nil, false, false
				}
			}
		}
	}
	b.ReportMetric(float64(worst)/1e6, "ms/slowest-key")
	b.Logf("the slowest is %s", which)
}

// allKeys returns all keys of the cockpit and its panes.
func allKeys() (out []string) {
	for _, m := range KeyMaps() {
		for _, b := range m.Bindings {
			out = append(out, b.Keys...)
		}
	}
	return out
}

// The values of --stats agree with measurements from outside.
func TestStats(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 200, 60, "run until leader", mixedClient).slowDown()
	m, began, before := c.m, c.clock.Now(), runtime.NumGoroutine()
	m.stats.on = true
	for range 25 {
		c.keys("s").screen()
		c.keys("tab").screen()
	}
	whole := c.clock.Now().Sub(began)
	var out strings.Builder
	m.stats.write(&out, m)
	t.Log("\n" + out.String())
	var views, p50, p99, most, allocs, keys, peak, waiting, events, machines, here, there int
	var longest, heap, cluster float64
	format := "views       %d, %dus p50, %dus p99, %dus at most, %d allocations\n" +
		"keys        %d, %fms at most from key to view\n" +
		"queue       at most %d events in a frame, at most %d waiting commands\n" +
		"run         %d events, %d machines\n" +
		"goroutines  %d here, %d in the cluster\n" +
		"memory      %f MiB of heap here, %f MiB in the cluster\n"
	if _, err := fmt.Sscanf(out.String(), format, &views, &p50, &p99, &most, &allocs, &keys, &longest, &peak, &waiting, &events,
		&machines, &here, &there, &heap, &cluster); err != nil {
		t.Fatalf("%v:\n%s", err, &out)
	}
	switch {
	case views < 50 || keys < 50 || views < keys:
		t.Errorf("%d views and %d keys", views, keys)
	case p50 <= 0 || p50 > p99 || p99 > most || int64(most) > whole.Microseconds():
		t.Errorf("views took %d, %d, %dus", p50, p99, most)
	case allocs <= 0: // includes other goroutines, so only the benchmark can check the limit
		t.Errorf("%d allocations a view", allocs)
	case longest <= 0 || longest > float64(whole)/1e6:
		t.Errorf("a key took %vms at most, but the whole run took %v", longest, whole)
	case peak <= 0 || peak > events || waiting > queueMax:
		t.Errorf("queue: %d events, %d commands", peak, waiting)
	case events > m.run.Events() || events <= 0 || machines <= 0 || machines > events:
		t.Errorf("%d events, %d machines", events, machines)
	case here <= 0 || here > before+5:
		t.Errorf("%d goroutines, %d from outside", here, before)
	case heap <= 0:
		t.Errorf("%v MiB", heap)
	}
}
