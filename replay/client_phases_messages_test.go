package replay_test

import (
	"testing"

	"raftscope/sm"
)

// TestPhasesOfFollower: a follower's disk is only busy while the follower stores the entry.
func TestPhasesOfFollower(t *testing.T) {
	const arrives = begins + "network 10 append-rpc, "
	now := func(h *history) { h.Add(sm.Event{Type: sm.Note, Text: "now"}) }
	for _, test := range []struct {
		name string
		play func(h *history)
		want string
	}{
		{"no answer leaves, because the link is cut", func(h *history) {
			_, _, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			f := deliver(h, rpc, "n2")
			h.Wait(20 * us)
			h.Move(f, "DONE")
			h.Wait(500 * us)
			now(h)
		}, arrives + "follower disk 20 append-follower, no answer 500 append-rpc"},
		{"the answer is lost", func(h *history) {
			_, _, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			f := deliver(h, rpc, "n2")
			h.Wait(20 * us)
			respond(h, rpc, f)
			h.AttrText(rpc, "fault", "dropped by rule 1")
			h.Wait(500 * us)
			now(h)
		}, arrives + "follower disk 20 append-follower, no answer 500 append-rpc"},
		{"the answer is lost, and raft sends the entry again", func(h *history) {
			exec, apply, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			f := deliver(h, rpc, "n2")
			h.Wait(20 * us)
			h.Move(f, "DONE")
			h.Wait(500 * us)
			h.Fail(rpc, "FAILED", 0, "rpc timeout")
			h.Wait(40 * us)
			again := send(h, entry, "n2")
			h.Wait(10 * us)
			respond(h, again, deliver(h, again, "n2"))
			h.Wait(10 * us)
			h.Move(again, "DONE")
			finish(h, exec, apply, entry)
		}, arrives + "follower disk 20 append-follower, no answer 500 append-rpc, waiting for the quorum 40 append-rpc, " +
			"network 10 append-rpc, network 10 append-rpc, FSM 30 entry, reply 5 exec"},
		{"the follower crashes while storing", func(h *history) {
			_, _, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			f := deliver(h, rpc, "n2")
			h.Wait(20 * us)
			h.End(f, sm.Abandoned)
			h.Wait(500 * us)
			now(h)
		}, arrives + "follower disk 20 append-follower, no answer 500 append-rpc"},
		{"one follower is silent, the other one still stores the entry", func(h *history) {
			_, _, entry := cluster(h, 3)
			silent, slow := send(h, entry, "n2"), send(h, entry, "n3")
			h.Wait(5 * us)
			f := deliver(h, silent, "n2")
			h.Wait(5 * us)
			deliver(h, slow, "n3")
			h.Move(f, "DONE")
			h.Wait(500 * us)
			now(h)
		}, arrives + "follower disk 500 append-follower"},
		{"the follower's raft is busy", func(h *history) {
			exec, apply, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			h.Move(rpc, "delivered")
			f := h.Born("append-follower", "n2", 1, "", "n1>n2", "1 entry")
			h.Link(rpc, f, "arrives as")
			h.Wait(70 * us)
			h.Move(f, "processing")
			store(h, f, "n2")
			h.Wait(20 * us)
			respond(h, rpc, f)
			h.Wait(10 * us)
			h.Move(rpc, "DONE")
			finish(h, exec, apply, entry)
		}, arrives + "follower queue 70 append-follower, follower disk 20 append-follower, network 10 append-rpc, FSM 30 entry, reply 5 exec"},
		{"on a real clock, the follower's raft needs time before and after its disk", func(h *history) {
			_, _, entry := cluster(h, 3)
			rpc := send(h, entry, "n2")
			h.Wait(10 * us)
			h.Move(rpc, "delivered")
			f := h.Born("append-follower", "n2", 1, "", "n1>n2", "1 entry")
			h.Link(rpc, f, "arrives as")
			h.Move(f, "processing")
			h.Wait(3 * us)
			disk := store(h, f, "n2")
			h.Wait(20 * us)
			h.Move(disk, "DONE")
			h.Wait(60 * us)
			h.Move(f, "DONE")
			h.Wait(7 * us)
			h.Move(rpc, "answered")
			h.Wait(10 * us)
			now(h)
		}, arrives + "follower raft 3 append-follower, follower disk 20 append-follower, follower raft 67 append-follower, network 10 append-rpc"},
		{"an earlier message on the pipeline is not done", func(h *history) {
			_, _, entry := cluster(h, 3)
			first, second := h.Born("append-rpc", "n1", 1, "", "n1>n2", ""), send(h, entry, "n2")
			for _, rpc := range []sm.ID{first, second} {
				h.Attr(rpc, "pipelined", 1)
				h.Attr(rpc, "due", int64(h.Now()+10_000))
			}
			h.Wait(10 * us)
			deliver(h, first, "n2")
			h.Wait(500 * us)
			now(h)
		}, arrives + "follower queue 500 append-rpc"},
	} {
		samePhases(t, test.name, test.play, test.want)
	}
}
