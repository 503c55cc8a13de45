package peek

import (
	"math"
	"sync"
	"sync/atomic"
	"time"

	metrics "github.com/hashicorp/go-metrics/compat"
)

// Raft has no hooks, but it emits a metric at many places, on the goroutine that is there.

// Method is a method of raft.Raft that begins with a metric. Its value is the name of that.
type Method string

// The methods that OnMethod reports.
const (
	Apply        Method = "apply"
	Barrier      Method = "barrier"
	VerifyLeader Method = "verify_leader"
	Restore      Method = "restore"
)

// sink is the global sink of the process, once somebody listens.
var sink metricSink

type metricSink struct {
	metrics.BlackholeSink
	tracer   atomic.Pointer[Tracer]
	onMethod atomic.Pointer[func(Method)]

	mu     sync.Mutex
	global *metrics.Metrics // leads to this sink
}

// OnMethod makes each call of a Method call f first, on the same goroutine.
func OnMethod(f func(Method)) {
	sink.onMethod.Store(&f)
	TakeMetrics()
}

// TakeMetrics makes raftscope's sink the global one. An app may install its own at any time, so call it after the app's code.
func TakeMetrics() {
	sink.mu.Lock()
	defer sink.mu.Unlock()
	if other := metrics.Default(); other != sink.global {
		endRuntimeMetrics(other)
		// This cannot fail, and starts no goroutine.
		sink.global, _ = metrics.NewGlobal(&metrics.Config{FilterDefault: true, TimerGranularity: time.Millisecond}, &sink)
	}
}

// endRuntimeMetrics parks the goroutine that a default configuration starts. It stops the world once per second, and
// nothing else ends it. That goroutine only reads the field.
//
//go:norace
func endRuntimeMetrics(m *metrics.Metrics) { m.ProfileInterval = math.MaxInt64 / 2 }

func (s *metricSink) AddSampleWithLabels(key []string, _ float32, _ []metrics.Label) {
	s.tracer.Load().witness(key)
}

func (s *metricSink) IncrCounterWithLabels(key []string, _ float32, _ []metrics.Label) {
	if f := s.onMethod.Load(); f != nil && len(key) == 2 && key[0] == "raft" {
		if m := Method(key[1]); m == Apply || m == Barrier || m == VerifyLeader || m == Restore {
			(*f)(m)
		}
	}
	s.tracer.Load().witness(key)
}
