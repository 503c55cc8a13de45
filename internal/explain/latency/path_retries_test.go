package latency_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// flapping returns a scenario in which leaders come and go while clients retry. Even seeds have single writes, odd ones a load.
func flapping(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 1))
	text := fmt.Sprintf("cluster seed=%d leader=n2 HeartbeatTimeout=200ms ElectionTimeout=200ms LeaderLeaseTimeout=100ms\nrun until leader\n", seed+1)
	step := "client rate=1000 set=1 calls=1 retry=on\n"
	if seed%2 == 1 {
		text += "client rate=8 set=1 retry=on\n"
		step = ""
	}

	text += []string{"", "crash n2\n", "delay append n2 by=300ms; write n2 set a 1; advance 10ms; stop n2\n"}[seed%3]
	text += fmt.Sprintf("drop heartbeat all>all for=%[1]dms; drop append-rpc all>all for=%[1]dms\n", 2000+r.IntN(2000))
	for range 4 {
		text += step + fmt.Sprintf("advance %dms\n", 600+r.IntN(800))
	}
	return text
}

// withoutLeader looks at every event of a time.
func withoutLeader(v replay.View, span latency.TimeSpan) (sum sm.Time) {
	run := v.Timeline()
	for n := run.AtTime(span.From).Events(); n <= v.Events() && run.At(n).Now() < span.To; n++ {
		until := span.To
		if n < v.Events() {
			until = min(until, run.At(n+1).Now())
		}
		if run.At(n).NewestLeader() == "" {
			sum += until - max(span.From, run.At(n).Now())
		}
	}
	return sum
}

func TestNobodyWaitsForALeaderWhileOneLeads(t *testing.T) {
	for seed := range max(6, tier.Size(24)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 0)
			v := scenariotest.Lines(t, flapping(seed)).View()

			var calls []latency.TimeSpan
			var waited sm.Time
			for _, first := range v.ByKind(catalog.Exec) {
				if v.RetryOf(first).Known() {
					continue
				}
				call := latency.TimeSpan{From: first.Born(), To: first.Born()}
				for _, s := range latency.CallPath(v, first) {
					without := withoutLeader(v, latency.TimeSpan{From: call.To, To: call.To + s.Took})
					isElection := s.Cause.Resource == latency.OnElection
					if isElection && without < s.Took || s.Cause.Resource == latency.OnRetry && without > 0 {
						t.Errorf("%s %s, and no node led for %d ns of that", first.Name(), s.Sentence(), without)
					}
					if isElection {
						waited += s.Took
					}
					call.To += s.Took
				}
				calls = append(calls, call)
			}
			if waited == 0 {
				t.Error("no write waited for a leader")
			}

			for _, row := range surveyOf(v, 0).Table(40).Periods {
				var most sm.Time
				for _, call := range calls {
					if both := (latency.TimeSpan{From: max(call.From, row.From), To: min(call.To, row.To)}); both.From < both.To {
						most += withoutLeader(v, both)
					}
				}
				for _, w := range row.Waits {
					if w.Resource == latency.OnElection && w.Took > most {
						t.Errorf("row %v: writes waited %d ns for a leader, but met only %d ns without one", row.TimeSpan, w.Took, most)
					}
				}
			}
		})
	}
}
