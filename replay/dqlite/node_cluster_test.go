package dqlite_test

import (
	"slices"
	"testing"

	"raftscope/sm/catalog"
)

// The only voter adds a node, which rejects the first request. After its restart, no line has its ID.
func TestNewMember(t *testing.T) {
	m := &model{layout: inThreads, process: 1000}
	a := &modelNode{id: 1, term: 1, machines: new(int), log: []modelMachine{{term: 1}}}
	b := &modelNode{id: 2, machines: a.machines}
	m.restart(a)
	for _, text := range []string{"=== CONFIG START ===", "id:1 address:a role:1", "=== CONFIG END ==="} {
		m.say(a, "configurationTrace", "%s", text)
	}
	m.say(a, "convertToLeader", "become leader for term 1")
	m.restart(b)
	m.say(a, "raft_add", "add server: id 2, address b")
	m.create(a, 1)
	send := m.say(a, "sendAppendEntries", "send 0 entries starting at 2 to server 2 (last index 2)").birth
	m.say(b, "recvAppendEntries", "self:2 from:1@a leader_commit:2 n_entries:0 prev_log_index:2 prev_log_term:1, term:1")
	request := m.born(b, "append-follower", "START", send)
	m.say(b, "checkLogMatchingProperty", "no entry at index 2 -> reject")
	m.move(b, request, "DONE")
	answer := m.say(a, "recvAppendEntriesResult", "self:1 from:2@b last_log_index:0 rejected:2 term:1").text
	m.lines[send].answer = answer
	m.restart(a)

	v, _ := verify(t, m, m.traces(nil)...)
	wantLives(t, v, "n1/1 STOPPED t1, n1/2 follower t1, n2/1 follower t1")
	got := []string{
		v.Machines()[0].Now().Text(catalog.AttrConfigCommitted),
		v.Newest(catalog.DqliteAppendFollower, "n2").Text(catalog.AttrReason),
		v.Newest(catalog.AppendRPC, "n1").StateName(),
	}
	if want := []string{"2: n1, n2 nonvoter", "previous entry 2 missing: the log ends at 0", catalog.Rejected}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTwoTestsInOneFile(t *testing.T) {
	for _, l := range []layout{inThreads, inFixture} {
		m := newModel(l).story()
		m.boot()
		m.elect(m.nodes[2])
		m.settle()
		v, c := verify(t, m, m.traces(nil)...)
		wantLives(t, v, "n1.2/1 follower t2, n1/1 follower t3, n2.2/1 follower t2, n2/1 leader t3, n3.2/1 leader t2, n3/1 follower t3")
		if c.Clusters != 2 || c.Linked != c.Received {
			t.Errorf("%s: %+v", l, c)
		}
	}
}
