//go:build unix

package cluster

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/internal/testing/enginetest"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// table is a user's key-value store.
type table struct{ values map[string]string }

func (t *table) Apply(log *raft.Log) any {
	key, value, _ := strings.Cut(string(log.Data), "=")
	t.values[key] = value
	return nil
}

func (t *table) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(t.values)
	return textSnapshot(data), err
}

func (t *table) Restore(r io.ReadCloser) error {
	clear(t.values)
	return json.NewDecoder(r).Decode(&t.values)
}

func tableOf(keys int) app.App {
	return app.App{
		Command: func(r *rand.Rand) []byte { return fmt.Appendf(nil, "k%d=%d", r.IntN(keys), r.Int32()) },
		New: func(_, _ string) (raft.FSM, error) {
			t := &table{map[string]string{}}
			for i := range keys {
				t.values[fmt.Sprint("k", i)] = "0"
			}
			return t, nil
		},
	}
}

func cpuTime() time.Duration {
	var use syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &use)
	return time.Duration(use.Utime.Nano() + use.Stime.Nano())
}

// costOfWrites returns the CPU time for so many writes, at a rate per virtual second.
func costOfWrites(b *testing.B, name string, writes, rate int) (cost time.Duration) {
	c := grammar.DefaultCluster()
	c.App = name
	speed(b, c, false, func(w *World, leader *node) {
		began, random := cpuTime(), w.stream("benchmark")
		for i := range writes {
			write, err := w.app.adapt(grammar.Write{Op: grammar.Set, Key: fmt.Sprint("k", i%10), Args: []string{fmt.Sprint(i)}}, random)
			if err != nil {
				b.Error(err)
			}
			w.request(leader, write, false)
			w.advance(time.Second / time.Duration(rate))
		}
		cost = cpuTime() - began
		if broken := (&testWorld{World: w}).noted(catalog.AttrBroken); broken != "" { // comparing may have stopped
			b.Error(broken)
		}
	})
	return cost
}

// BenchmarkApp compares the virtual time per CPU second of a user's store with the built-in one. Both have 10 keys.
func BenchmarkApp(b *testing.B) {
	const writes = 1000
	name := app.Register(tableOf(10), nil)
	for _, rate := range []int{10, 200} {
		b.Run(fmt.Sprint("writes", rate), func(b *testing.B) {
			var own, builtIn time.Duration
			for b.Loop() {
				own += costOfWrites(b, name, writes, rate)
				builtIn += costOfWrites(b, "", writes, rate)
			}
			virtual := float64(b.N * writes / rate)
			b.ReportMetric(0, "ns/op") // it includes both clusters
			b.ReportMetric(virtual/own.Seconds(), "s/cpu-s")
			b.ReportMetric(virtual/builtIn.Seconds(), "s/cpu-s-built-in")
			b.ReportMetric(builtIn.Seconds()/own.Seconds(), "of-built-in")
		})
	}
}

// BenchmarkAppState measures the CPU time of a command on three nodes, and that of flattening the state once.
func BenchmarkAppState(b *testing.B) {
	const writes = 300
	for _, keys := range []int{10, 100, 1000, 10_000} {
		b.Run(fmt.Sprint("keys", keys), func(b *testing.B) {
			a := tableOf(keys)
			name := app.Register(a, nil)
			fsm, _ := a.New("", "")
			var commands, flattening time.Duration
			for b.Loop() {
				commands += costOfWrites(b, name, writes, 200)
				began := cpuTime()
				for range writes {
					app.Flatten(fsm)
				}
				flattening += cpuTime() - began
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(commands.Microseconds())/float64(b.N*writes), "us/command")
			b.ReportMetric(float64(flattening.Microseconds())/float64(b.N*writes), "us/flatten")
		})
	}
}

// costOfAMinute returns the CPU time for a virtual minute at 200 writes a second, after some commands.
func costOfAMinute(b *testing.B, setup string) (cost time.Duration) {
	commands := enginetest.Commands(b, setup+" ; client rate=200 set=1 ; advance 1m")
	speed(b, grammar.DefaultCluster(), false, func(w *World, _ *node) {
		began := cpuTime()
		for _, c := range commands {
			if err := w.Do(c); err != nil {
				b.Error(err)
			}
		}
		cost = cpuTime() - began
	})
	return cost
}

// BenchmarkNoSync compares three disks that do not sync with three that do.
func BenchmarkNoSync(b *testing.B) {
	for _, flush := range []string{"flush=30s", "flush=1s"} {
		b.Run(flush, func(b *testing.B) {
			var with, without time.Duration
			for b.Loop() {
				with += costOfAMinute(b, "")
				without += costOfAMinute(b, "disk n1 n2 n3 nosync "+flush)
			}
			b.ReportMetric(0, "ns/op") // it includes both clusters
			b.ReportMetric(with.Seconds()/float64(b.N), "cpu-s-with-syncs")
			b.ReportMetric(without.Seconds()/with.Seconds(), "of-with-syncs")
		})
	}
}
