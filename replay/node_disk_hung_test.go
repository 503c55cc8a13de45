package replay_test

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/sm"
)

// TestHungLeader checks the text about a write that a user holds or delays for long.
func TestHungLeader(t *testing.T) {
	for fault, want := range map[string]bool{
		"held by rule 1": true, "delayed by rule 1, 20m0s": true, "delayed by 2s": true, "delayed by rule 1, 5ms": false, "failed: EIO": false,
	} {
		h := newHistory(t)
		h.Move(h.start("n1", 1, 2), "candidate", "leader")
		h.start("n2", 1, 2)
		h.start("n3", 1, 2)
		h.AttrText(h.Born("append", "n1", 1, "", "3..3", "1 entry"), "fault", fault)
		tl := h.timeline()
		text := narrate.Line(tl, tl.Events()-1)
		if strings.Contains(text, "; n1 keeps leading: it still sends heartbeats") != want {
			t.Errorf("%s: %q", fault, text)
		}
	}
}

// TestHungDisk checks that a leader is mentioned if its write takes longer than the election
// timeout, because nobody else will be elected.
func TestHungDisk(t *testing.T) {
	for _, c := range []struct {
		role string
		wait time.Duration
		want bool
	}{{"leader", 2 * time.Second, true}, {"leader", 100 * time.Millisecond, false}, {"follower", 2 * time.Second, false}} {
		h := newHistory(t)
		n1 := h.start("n1", 1, 2)
		if c.role == "leader" {
			h.Move(n1, "candidate", "leader")
		}
		disk := h.Born("append", "n1", 1, "", "3..3", "1 entry")
		h.Move(disk, "pending", "writing")
		h.AttrText(disk, "fault", "held by rule 1")
		h.Wait(c.wait)
		h.Attr(n1, "term", 2)
		v := h.timeline().View()
		var b strings.Builder
		if err := v.NodesText(&b); err != nil {
			t.Fatal(err)
		}
		if says := strings.Contains(b.String(), "n1 leads, but its disk has been busy with append#2 "); says != c.want || v.Hung("n1").Known() != c.want {
			t.Errorf("%s for %v: %t, want %t\n%s", c.role, c.wait, says, c.want, &b)
		}
		h.Move(disk, "DONE")
		if h.timeline().View().Hung("n1").Known() {
			t.Error("it hangs though it is done")
		}
	}
}

// TestHungLeaderCutOff checks that the others elect a new leader if the heartbeats do not reach
// them, or do not leave.
func TestHungLeaderCutOff(t *testing.T) {
	for cut, want := range map[string]string{
		"cut n1 | n2 n3": "the others elect a new leader",
		"cut n1 > n2 n3": "the others elect a new leader",
		"cut n2 n3 > n1": "nobody else is elected",
		"cut n1 | n2":    "nobody else is elected",
		"freeze n1":      "the others elect a new leader",
	} {
		h := newHistory(t)
		n1 := h.start("n1", 1, 2)
		h.Move(n1, "candidate", "leader")
		h.start("n2", 1, 2)
		h.start("n3", 1, 2)
		disk := h.Born("append", "n1", 1, "", "3..3", "1 entry")
		h.Add(sm.Event{Type: sm.Command, Text: cut})
		if cut == "freeze n1" {
			h.Attr(n1, "frozen", 1)
		}
		h.AttrText(disk, "fault", "held by rule 1")
		tl := h.timeline()
		if text := narrate.Line(tl, tl.Events()-1); !strings.Contains(text, want) {
			t.Errorf("%s: %q", cut, text)
		}
	}
}
