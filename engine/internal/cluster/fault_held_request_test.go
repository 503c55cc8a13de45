package cluster

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// settled waits until the leader has pipelines, and nothing to send.
const settled = "advance 300ms ; run until idle"

// heldTo returns the one held request to a node.
func (w *testWorld) heldTo(node string) *replay.Machine {
	w.t.Helper()
	var found []*replay.Machine
	for _, h := range w.Timeline().View().Held() {
		if _, to, _ := h.Machine.Ends(); to == node {
			found = append(found, h.Machine)
		}
	}
	if len(found) != 1 {
		w.t.Fatalf("%d messages to %s are held, expected 1", len(found), node)
	}
	return found[0]
}

// handled returns what the receiver made of a request, or the zero view.
func (w *testWorld) handled(request *replay.Machine) replay.MachineView {
	for _, l := range w.Timeline().View().Of(request).Effects() {
		return l.Machine.Now()
	}
	return replay.MachineView{}
}

func TestHeldRequestOutlivesSender(t *testing.T) {
	tier.Slow(t)
	const byRule = "hold append-rpc n3>n1 count=1 ; write n3 set x 1 ; advance 10ms"
	for name, c := range map[string]struct{ cluster, hold, end string }{
		"by hand":            {"", "write n3 set x 1 ; run until append-rpc@n3 sent ; hold append-rpc@n3", "crash n3"},
		"by a rule":          {"", byRule, "crash n3"},
		"without a pipeline": {"inflight=1", byRule, "crash n3"},
		"after a timeout":    {"rpc-timeout=100ms", byRule, "advance 150ms ; crash n3"},
		"stop":               {"", byRule, "stop n3 ; run until state n3 STOPPED timeout=1m"},
		"abrupt stop":        {"", byRule, "stop n3 abruptly ; run until state n3 STOPPED"},
		"crash by a rule":    {"", byRule, "crash append n3 after count=1 ; write n3 set y 1 ; run until state n3 CRASHED"},
		"two lives":          {"", byRule, "crash n3 ; restart n3 ; advance 10ms ; freeze n3 ; crash n3"},
	} {
		t.Run(name, func(t *testing.T) {
			inTrio(t, "cluster "+c.cluster, func(w trio) {
				w.do(settled, c.hold)
				request := w.Timeline().View().Held()[0].Machine
				_, to, _ := request.Ends()
				w.do(c.end, "run until leader and not leader n3 timeout=1m", "advance 1s")
				if w.heldTo(to) != request || w.handled(request).Known() {
					t.Fatalf("%s is not held anymore", request.Name())
				}
				w.do("release "+request.Name(), "advance 100ms")
				if !w.handled(request).Known() {
					t.Fatalf("it has not reached %s", to)
				}
				if why := catalog.ParseRejection(w.handled(request).Text(catalog.AttrReason)); why.Cause != catalog.RejectOlderTerm {
					t.Errorf("%s rejects it with %q", to, why)
				}
				if v := w.Timeline().View(); request.Now().Open() || len(v.Held()) > 0 {
					t.Errorf("it is still %s, and %d are held", request.Now().StateName(), len(v.Held()))
				}
				w.expect("violations 0")
			})
		})
	}
}

// Before a new election, the receiver takes the entries of the dead leader, in order.
func TestPipelineOutlivesSender(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do(settled, "hold append-rpc n3>n1 count=1", "write n3 set x 1", "advance 10ms", "write n3 set x 2", "advance 10ms", "crash n3", "advance 10ms")
		w.expect("last n1 = 2")
		if open := w.Timeline().View().Unfinished(catalog.AppendRPC); len(open) != 2 {
			t.Errorf("%d requests outlive n3, want the held one and the one behind it", len(open))
		}
		w.do("release all", "advance 30ms")
		w.expect("last n1 = 4", "violations 0")
		if open := w.Timeline().View().Unfinished(catalog.AppendRPC); len(open) > 0 {
			t.Errorf("%s is still open", open[0].Name())
		}
	})
}

func TestCompatReleasesHeld(t *testing.T) {
	inTrio(t, "cluster compat=on", func(w trio) {
		w.do(settled, "hold append-rpc n3>n1 count=1", "write n3 set x 1", "advance 10ms", "crash n3", "advance 30ms")
		w.expect("last n1 = 3")
	})
}

func TestKeptRequestIsLost(t *testing.T) {
	for _, how := range []string{"drop", "cut n3 | n1 ; release", "crash n1 ; release"} {
		inTrio(t, "cluster", func(w trio) {
			w.do(settled, "hold append-rpc n3>n1 count=1", "write n3 set x 1", "advance 10ms", "crash n3")
			request := w.heldTo(w.name("n1"))
			w.do(how+" "+request.Name(), "advance 30ms")
			if m := w.Timeline().View().Of(request); m.Open() || m.IsHeld() || w.handled(request).Known() {
				t.Errorf("after %s, it is %s", how, m.StateName())
			}
		})
	}
}

func TestHeldAnswerOutlivesSender(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do(settled, "crash n2", "hold append-rpc n3>n1 answers count=1", "write n3 set x 1", "advance 20ms", "crash n1", "advance 20ms")
		w.expect("told exec@1 nothing")
		w.do("release "+w.heldTo(w.name("n1")).Name(), "advance 10ms")
		w.expect("told exec@1 ok")
	})
}
