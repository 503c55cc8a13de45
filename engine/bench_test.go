package engine

import (
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/enginetest"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

var benchEvents = flag.Int("events", 1000, "the longest run of the benchmarks")

// typing is how long a very fast user takes to enter a command.
const typing = 600 * time.Millisecond

// benchRuns bring a cluster with a leader to about this many events.
var benchRuns = []struct {
	name string
	play func(b *testing.B, s *Session, events int)
}{
	{"steps", func(b *testing.B, s *Session, events int) {
		faults := map[int]string{
			7:  "hold append n2 count=1 ; write leader incr c ; step ; step ; step ; release all",
			15: "cut n1 | n2 n3 ; advance 300ms ; write leader set x y ; advance 2s ; heal ; run until logs equal",
			23: "crash n2 ; advance 100ms ; restart n2 ; advance 1s",
			31: "drop append-rpc all>n3 count=2 ; write leader append s x x3 wait",
		}
		for i := 0; s.Timeline().Events() < events; i++ {
			benchDo(b, s, fmt.Sprintf("write leader set k%d v%d ; step ; step ; step ; step 3 ; finish exec@last", i%9, i))
			if line, ok := faults[i%40]; ok {
				benchDo(b, s, line)
			}
		}
	}},
	{"client", func(b *testing.B, s *Session, events int) {
		const perEvent = 175 * time.Microsecond // at this rate
		benchDo(b, s, "client rate=100 ; advance "+grammar.FormatDuration(time.Duration(events)*perEvent))
	}},
}

func benchDo(b *testing.B, s *Session, line string) {
	for _, cmd := range enginetest.Commands(b, line) {
		if err := fatalError(s.Do(cmd)); err != nil {
			b.Fatal(err)
		}
	}
}

// eachRun calls f for each kind and length of run. play plays it in a new session.
func eachRun(b *testing.B, f func(b *testing.B, play func(*testing.B, SessionOptions) *Session)) {
	for _, run := range benchRuns {
		for events := 1000; events <= *benchEvents; events *= 10 {
			b.Run(fmt.Sprint(run.name, "/", events), func(b *testing.B) {
				f(b, func(b *testing.B, opt SessionOptions) *Session {
					s, err := Start(enginetest.Cluster(b, "cluster seed=7"), opt)
					if err != nil {
						b.Fatal(err)
					}
					benchDo(b, s, "run until leader")
					run.play(b, s, events)
					return s
				})
			})
		}
	}
}

// BenchmarkStepBack measures the real time from asking for a moment until a session is there. The
// moments are random, except for undo, which goes back before a last command.
func BenchmarkStepBack(b *testing.B) {
	eachRun(b, func(b *testing.B, play func(*testing.B, SessionOptions) *Session) {
		for _, how := range []string{"repeat", "checkpoints", "undo", "ahead"} {
			b.Run(how, func(b *testing.B) {
				ahead := new(EarlyResumer)
				if how != "repeat" {
					ahead.Options.Checkpoints = NewCheckpoints()
					defer ahead.Options.Checkpoints.Close()
				}
				defer ahead.Close()
				s := play(b, ahead.Options)
				defer s.Close()
				t, end := s.Timeline(), s.Timeline().View().Later(s.Now())
				if how == "undo" {
					time.Sleep(typing)
					benchDo(b, s, "crash n1")
				}
				rnd := rand.New(rand.NewPCG(1, 2))
				var took []time.Duration
				for b.Loop() {
					at := t.At(1 + rnd.IntN(t.Events()))
					switch how {
					case "undo":
						at = end
					case "ahead":
						ahead.Prepare(at)
						time.Sleep(typing)
					}
					took = append(took, stepBack(b, ahead, at))
				}
				slices.Sort(took)
				b.ReportMetric(0, "ns/op")
				b.ReportMetric(ms(took[len(took)/2]), "ms-median")
				b.ReportMetric(ms(took[len(took)*9/10]), "ms-p90")
				b.ReportMetric(ms(took[len(took)-1]), "ms-max")
				reportMemory(b, ahead.Options.Checkpoints.list())
			})
		}
	})
}

func stepBack(b *testing.B, ahead *EarlyResumer, at replay.View) time.Duration {
	began := time.Now()
	s, err := ahead.Resume(b.Context(), at)
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	return time.Since(began)
}

func ms(d time.Duration) float64 { return d.Seconds() * 1000 }

// reportMemory reports the proportional set size of checkpoints, and the size of their folders.
func reportMemory(b *testing.B, all []*checkpoint) {
	var memory, folders int64
	for _, c := range all {
		p, _ := c.copy.Process(b.Context())
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", p.Pid))
		_, pss, _ := strings.Cut(string(text), "\nPss:")
		var kB int64
		fmt.Sscan(pss, &kB)
		memory += kB << 10
		filepath.WalkDir(c.copy.Dir(), func(_ string, d fs.DirEntry, err error) error {
			if err == nil && d.Type().IsRegular() {
				info, _ := d.Info()
				folders += info.Size() // holes included
			}
			return err
		})
	}
	b.ReportMetric(float64(len(all)), "copies")
	b.ReportMetric(float64(memory)/1e6, "MB-memory")
	b.ReportMetric(float64(folders)/1e6, "MB-folders")
}

// BenchmarkLeaveCheckpoints measures what checkpoints cost a run. Runs with and without them take
// turns, and the figures are medians of the ratios.
func BenchmarkLeaveCheckpoints(b *testing.B) {
	eachRun(b, func(b *testing.B, play func(*testing.B, SessionOptions) *Session) {
		measure := func(cs *Checkpoints) (wall, processor float64) {
			began := time.Now()
			s := play(b, SessionOptions{Checkpoints: cs})
			s.Close()
			return ms(time.Since(began)), ms(s.ProcessorTime())
		}
		var walls, processors []float64
		for b.Loop() {
			wall, processor := measure(nil)
			cs := NewCheckpoints()
			wallWith, processorWith := measure(cs)
			cs.Close()
			walls, processors = append(walls, wallWith/wall), append(processors, processorWith/processor)
		}
		slices.Sort(walls)
		slices.Sort(processors)
		b.ReportMetric(walls[len(walls)/2], "x-real")
		b.ReportMetric(processors[len(processors)/2], "x-processor")
	})
}
