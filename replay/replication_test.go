package replay_test

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// A leader that backs off, or is stuck, is told of wherever somebody looks for the reason
// why a node's log stays as it is.
func TestWaits(t *testing.T) {
	for _, c := range []struct {
		name  string
		state string
		wait  time.Duration
		role  string // of n2 in the table of nodes
		heal  string
	}{
		{"pipelining", "pipelining", 0, "follower ", ""},
		{"a short backoff", "backoff", 640 * time.Millisecond, "follower ", ""},
		{"a long backoff", "backoff", 7700 * time.Millisecond, "follower, no entries from n1 for another 7.7 s ",
			"n2 gets no entries from n1 for another 7.7 s, since 11 requests in a row failed (backoff)"},
		{"stuck", "stuck", 0, "follower, no entries from n1 (stuck) ", "n2 gets no entries from n1 (stuck)"},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := newHistory(t)
			leader := h.start("n1", 1, 2)
			h.Move(leader, "candidate", "leader")
			h.start("n2", 1, 2)
			r := h.Born("replication", "n1", 1, "", "n1>n2", "term 2")
			h.Attr(r, "failures", 11)
			h.MoveDue(r, c.state, c.wait)
			h.Add(sm.Event{Type: sm.Command, Text: "heal"})
			tl := h.timeline()
			var nodes strings.Builder
			if err := tl.View().NodesText(&nodes); err != nil || !strings.Contains(nodes.String(), c.role) {
				t.Errorf("want %q in\n%s", c.role, nodes.String())
			}
			if got := narrate.Line(tl, tl.Events()-1); got != c.heal {
				t.Errorf("the heal says %q, want %q", got, c.heal)
			}
			if w, ok := tl.View().Waits("n2"); ok != (c.heal != "") || ok && (w.Leader != "n1" || w.Stuck != (c.state == "stuck")) {
				t.Errorf("%+v, %v", w, ok)
			}
			if _, ok := tl.View().Waits("n1"); ok {
				t.Error("the leader waits for itself")
			}
		})
	}
}

// A node that restores its snapshot does not run raft yet. One that installs a snapshot
// does.
func TestRestoring(t *testing.T) {
	for why, want := range map[string]string{"start": "restoring its snapshot ", "install": "follower "} {
		h := newHistory(t)
		h.start("n1", 1, 2)
		r := h.Born("restore", "n1", 1, "", "2/3", "")
		h.AttrText(r, "why", why)
		for _, over := range []bool{false, true} {
			if over {
				h.Move(r, "writing", "DONE")
				want = "follower "
			}
			var nodes strings.Builder
			if err := h.timeline().View().NodesText(&nodes); err != nil || !strings.Contains(nodes.String(), want) {
				t.Errorf("%s, over %v: want %q in\n%s", why, over, want, nodes.String())
			}
		}
	}
}

// The same reason is told once in a row.
func TestSnapshotRefused(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	var want []string
	for _, reason := range []string{"nothing new to snapshot", "nothing new to snapshot", "EIO", "nothing new to snapshot"} {
		h.Fail(h.Born("snapshot", "n1", 1, "", "", "due"), "FAILED", 1, reason)
	}
	tl := h.timeline()
	for i := range tl.Events() {
		if text := narrate.Line(tl, i); text != "" {
			want = append(want, text)
		}
	}
	const refused = "n1 takes no snapshot: no entry has reached its FSM since the node started. No-ops never do"
	if got := strings.Join(want, "\n"); got != "n1 starts\n"+refused+"\n"+refused {
		t.Errorf("got %s", got)
	}
}

func TestRefusal(t *testing.T) {
	for err, want := range map[string]string{
		"cannot take snapshot now, wait until the configuration entry at 9 has been applied (have applied 7)": "entry 9 changes the members, and its FSM is only at entry 7",
		"leadership transfer in progress":                              "it takes no requests while it hands over its leadership",
		"failed to make TimeoutNow RPC to n1: rpc timeout after 500ms": "the other node did not answer when it was told to start an election",
		"node is not the leader":                                       "",
	} {
		if got := replay.Refusal(err); got != want {
			t.Errorf("%q: %q, want %q", err, got, want)
		}
	}
}

// An open membership change keeps "answered" from holding, and is named as the reason.
func TestSawOpenChange(t *testing.T) {
	h := newHistory(t)
	h.start("n1", 1, 2)
	h.Born("config-change", "n1", 1, "", "", "add voter n4")
	v := h.timeline().View()
	for _, c := range []cond.Cond{cond.Answered{}, cond.Idle{}} {
		if saw := v.DescribeActual(c); v.Holds(c) || !strings.Contains(saw, "config-change#2") {
			t.Errorf("%s: %q", c, saw)
		}
	}
}
