package pages_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/pages"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// ready is the beginning of most scenarios. The options of the cluster go into it.
const ready = "cluster leader=n1 %s\nrun until leader ; run until logs equal and idle\n"

func run(t testing.TB, options, commands string) replay.View {
	t.Helper()
	return scenariotest.Breaking(t, fmt.Sprintf(ready, options)+commands).View()
}

func repeater(t testing.TB) *pages.Repeater {
	r := new(pages.Repeater)
	t.Cleanup(r.Close)
	return r
}

func resultOf(t testing.TB, r *pages.Repeater, v replay.View, op replay.MachineView) pages.Result {
	t.Helper()
	result, err := r.Result(t.Context(), v, op)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// storeCalls returns those of a node in the order of their births.
func storeCalls(v replay.View, node string) (all []replay.MachineView) {
	for i := v.Timeline().FirstEvent(); i < v.Events(); i++ {
		e := v.Timeline().Event(i)
		if e.Type == sm.Born && e.Node == node && pages.IsStoreCall(v.Machine(e.Machine)) {
			all = append(all, v.Machine(e.Machine))
		}
	}
	return all
}

func newest(t testing.TB, v replay.View, kind *sm.Kind, node string) (op replay.MachineView) {
	t.Helper()
	for _, m := range storeCalls(v, node) {
		if m.Kind().Model() == kind {
			op = m
		}
	}
	if !op.Known() {
		t.Fatalf("%s has no %s", node, kind.Name())
	}
	return op
}

// diskTrouble returns a scenario under load, in which each way to fail can hit each kind of store call. Odd seeds have power cuts.
func diskTrouble(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }

	var b strings.Builder
	fmt.Fprintf(&b, "cluster seed=%d file-size=on TrailingLogs=%s SnapshotThreshold=40 SnapshotInterval=1s %s\n",
		seed, pick("0", "5", "60"), pick("", "", "disk-mode=pipelined", "fsm=disk", "BatchApplyCh=true", "disk=5ms..40ms"))
	b.WriteString("run until leader ; client rate=20\n")
	if seed%2 == 1 {
		b.WriteString("disk n2 nosync flush=2s\n")
	}
	for range 4 {
		fault := pick("fail %s %s", "fail %s %s after", "crash %s %s before", "crash %s %s after", "delay %s %s by=80ms")
		kind := pick("append", "truncate", "compact", "current-term", "last-vote-term", "last-vote-cand")
		if r.IntN(6) == 0 {
			fault = "fail %s %s wrote=1"
			kind = "append"
		}
		for _, node := range []string{"n1", "n2"} {
			fmt.Fprintf(&b, fault+" count=1 for=4s\n", kind, node)
		}
		fmt.Fprintf(&b, "write leader set big %s x3\n", strings.Repeat("v", 1+r.IntN(3000)))
		b.WriteString("cut leader for=3s ; advance 5s\n")
		b.WriteString("crash all\n")
		if seed%2 == 1 {
			b.WriteString(pick("", "crash n2 power\n"))
		}
		b.WriteString(pick("start all\n", "start all ; crash n2 ; start all\n"))
		b.WriteString("run until leader timeout=1m\n")
	}
	return b.String()
}
