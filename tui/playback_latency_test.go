package tui

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"testing"
	"time"
)

// answerBudget is the largest time from a key to its screen while a cluster runs at full
// speed: two frames.
const answerBudget = 2 * frameEvery

const mixedClient = "client rate=1000 set=80 get=20 keys=50"

// BenchmarkRealTime presses keys while a cluster runs at 1x with the highest load of the menu. It needs an idle machine,
// and -benchtime 30s.
func BenchmarkRealTime(b *testing.B) {
	const keyBudget = 16 * time.Millisecond
	src, press, end := running(b, "client rate=2000 set=1", realTime)
	keys := []string{"j", "j", "k", "G", "tab", "j", "shift+tab", "z", "z", "2", "3", "4", "5", "1", "x", "esc", "?", "esc"}
	var took []time.Duration
	cluster, rnd := clusterTime(src), rand.New(rand.NewPCG(1, 2))
	from := cluster()
	for i := 0; b.Loop(); i++ {
		took = append(took, press(keys[i%len(keys)]))
		time.Sleep(time.Duration(rnd.Int64N(int64(sliceEvery)))) // so that keys are not in step with slices or frames
	}
	factor := float64(cluster()-from) / float64(b.Elapsed())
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
	src, press, end := running(b, mixedClient, fullSpeed)
	keys := []string{"tab", "j", "j", "k", "2", "G", "g", "5", "j", "pgup", "1", "tab", "z", "z", "shift+tab", "j", "?", "esc", "home", "end"}
	var took []time.Duration
	began := eventsSoFar(src)
	for i := 0; b.Loop(); i++ {
		took = append(took, press(keys[i%len(keys)]))
		time.Sleep(7 * time.Millisecond) // faster than a key that is held down
	}
	grew := eventsSoFar(src) - began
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
	c := benchCockpit(b, runSource(t))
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
					if took := timed(func() { c.pressWithoutWork(k); c.frame() }); took > worst {
						worst, which = took, fmt.Sprintf("%s in view %s, focus on view %d", k, view, c.view())
					}
					c.dismiss()
				}
			}
		}
	}
	b.ReportMetric(float64(worst)/1e6, "ms/slowest-key")
	b.Logf("the slowest is %s", which)
}

// allKeys returns all keys of the cockpit and its panes.
func allKeys() (out []string) {
	for _, m := range keyMaps() {
		for _, b := range m.Bindings {
			out = append(out, b.Keys...)
		}
	}
	return out
}

// The values of --stats agree with measurements from outside.
func TestStats(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 200, 60, "run until leader", mixedClient).slowDown()
	began, before := c.clock.Now(), runtime.NumGoroutine()
	c.startStats()
	for range 25 {
		c.keys("s").screen()
		c.keys("tab").screen()
	}
	whole := c.clock.Now().Sub(began)
	out := c.stats()
	t.Log("\n" + out)
	var views, p50, p99, most, allocs, keys, peak, waiting, events, machines, here, there int
	var longest, heap, cluster float64
	format := "views       %d, %dus p50, %dus p99, %dus at most, %d allocations\n" +
		"keys        %d, %fms at most from key to view\n" +
		"queue       at most %d events in a frame, at most %d waiting commands\n" +
		"run         %d events, %d operations\n" +
		"goroutines  %d here, %d in the cluster\n" +
		"memory      %f MiB of heap here, %f MiB in the cluster\n"
	if _, err := fmt.Sscanf(out, format, &views, &p50, &p99, &most, &allocs, &keys, &longest, &peak, &waiting, &events,
		&machines, &here, &there, &heap, &cluster); err != nil {
		t.Fatalf("%v:\n%s", err, out)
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
	case events > c.run().Events() || events <= 0 || machines <= 0 || machines > events:
		t.Errorf("%d events, %d machines", events, machines)
	case here <= 0 || here > before+5:
		t.Errorf("%d goroutines, %d from outside", here, before)
	case heap <= 0:
		t.Errorf("%v MiB", heap)
	}
}
