package narrate_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A node whose start is missing from the recording is not "not started".
func TestDoingOfLostStart(t *testing.T) {
	s := recordertest.New()
	s.Born("node", "n1", 1, "", "n1", "")
	s.Born("node", "n1", 2, "", "n1", "")
	s.Born("exec", "n1", 2, "", "1", "set x 1")
	for lost, want := range map[int]string{-1: "", 1: "not known: its start is missing"} {
		events := slices.Clone(s.Events)
		if lost >= 0 {
			events = slices.Delete(events, lost, lost+1)
		}
		if got := narrate.ActivityOf(timeline(t, events).View(), "n1").Text; got != want {
			t.Errorf("without event %d: %q, expected %q", lost, got, want)
		}
	}
	if got := narrate.ActivityOf(timeline(t, s.Events[:0]).View(), "n1").Text; got != "not started" {
		t.Errorf("without any event: %q", got)
	}
}

// A follower that gets no entries is not idle.
func TestDoingWithoutEntries(t *testing.T) {
	for state, want := range map[string]string{
		"pipelining": "",
		"stuck":      "gets no entries from n1",
		"backoff":    "waiting for n1 to retry",
	} {
		s := recordertest.New()
		leader := s.Born("node", "n1", 1, "", "n1", "")
		s.Move(leader, "candidate", "leader")
		s.Born("node", "n2", 1, "", "n2", "")
		s.MoveDue(s.Born("replication", "n1", 1, "", "n1>n2", "term 2"), state, 5120*time.Millisecond)
		v := timeline(t, s.Events).View()
		if got := narrate.ActivityOf(v, "n2").Text; got != want {
			t.Errorf("%s: n2 is %q, want %q", state, got, want)
		}
	}
}

// A leader names the followers whose answers it needs, and only those that can answer if they are
// enough.
func TestDoingWaits(t *testing.T) {
	for _, test := range []struct {
		nodes     int
		cut, want string
	}{
		{2, "", "waiting for n2"},
		{3, "", "waiting for n2 or n3"},
		{3, "cut n3 | n1 n2", "waiting for n2"},
		{3, "cut n1 > n2", "waiting for n3"},
		{4, "", "waiting for 2 of 3 followers"},
		{5, "cut n1 | n4 n5", "waiting for n2 and n3"},
		{7, "", "waiting for 3 of 6 followers"},
	} {
		s := recordertest.New()
		for i := range test.nodes {
			name := "n" + strconv.Itoa(i+1)
			node := s.Born("node", name, 1, "", name, "")
			if i == 0 {
				s.Move(node, "candidate", "leader")
			}
		}
		s.Move(s.Born("entry", "n1", 1, "", "2/1", "set x 1"), "stored")
		s.Add(sm.Event{Type: sm.Command, Text: test.cut})
		if got := narrate.ActivityOf(timeline(t, s.Events).View(), "n1").Text; got != test.want {
			t.Errorf("%d nodes, %q: n1 is %q, want %q", test.nodes, test.cut, got, test.want)
		}
	}
}

// A leader can commit entries of older terms only together with one of its own (Raft paper, section
// 5.4.2). So it waits for that one.
func TestDoingWaitsForOwnTerm(t *testing.T) {
	tl, found := scenariotest.Run(t, "figure8-overwritten"), 0
	for at, ok := tl.NextVisible(0, 1); ok; at, ok = tl.NextVisible(at, 1) {
		v := tl.At(at)
		for _, node := range v.Nodes() {
			does := narrate.ActivityOf(v, node)
			if v.Node(node).Role != catalog.Leader || !strings.HasPrefix(does.Text, "waiting for ") {
				continue
			}
			found++
			if term, index, _ := does.Machine.Position(); term != v.Node(node).Term {
				t.Errorf("%s: %s leads in term %d and is %s to store entry %d of term %d", human.Seconds(v.Now()), node, v.Node(node).Term, does.Text, index, term)
			}
		}
	}
	if found == 0 {
		t.Error("no leader waits")
	}
}

// A disk that a user slows down is not just busy.
func TestSlowDisk(t *testing.T) {
	s := recordertest.New()
	s.Born("node", "n1", 1, "", "n1", "")
	disk := s.Born("append", "n1", 1, "", "4..4", "1 entry")
	s.Move(disk, "pending", "writing")
	s.AttrText(disk, catalog.AttrFault, "delayed by hand")
	v := timeline(t, s.Events).View()
	if got, want := narrate.HeadlineOf(v, v.Newest(catalog.Append, "n1").Machine).Text, "n1 is writing entry 4 to disk, but you slow down its disk."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestFaultOnANodeWithOneWayCuts(t *testing.T) {
	for cut, want := range map[string]string{
		"cut n2 > n1":          "",
		"cut n2 n3 n4 > n1":    "hears too few",
		"cut n2 n3 n4 n5 > n1": "hears nobody",
		"cut n1 > n2 n3 n4":    "too few hear it",
		"cut n1 > n2 n3 n4 n5": "nobody hears it",

		"crash n5 ; cut n2 n3 n4 > n1": "hears nobody",
	} {
		v := scenariotest.Lines(t, "cluster nodes=5\n"+cut).View()
		if got := narrate.FaultOn(v, v.Node("n1")); got != want {
			t.Errorf("%s: got %q, want %q", cut, got, want)
		}
	}
}
