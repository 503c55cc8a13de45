package serverlog

import (
	"reflect"
	"testing"
	"time"
)

// TestWordings gives each message in the words of raft 1.0, 1.2 and 1.7. All must mean the same.
func TestWordings(t *testing.T) {
	b := serverRef{"b", "h2:1"}
	members := []Member{{ID: "a", Address: "h1:1"}, {ID: "b", Address: "h2:1", Nonvoter: true}}
	const servers = "[{Suffrage:Voter ID:a Address:h1:1} {Suffrage:Nonvoter ID:b Address:h2:1}]"
	for _, c := range []struct {
		want  lineRecord
		texts []string
	}{
		{lineRecord{Kind: Started, Index: 7, Members: members}, []string{
			"Initial configuration (index=7): " + servers, "initial configuration: index=7 servers=" + servers, `initial configuration: index=7 servers="` + servers + `"`}},
		{lineRecord{Kind: BecameFollower, self: serverRef{address: "h1:1"}, leader: serverRef{address: "h2:1"}}, []string{
			`Node at h1:1 [Follower] entering Follower state (Leader: "h2:1")`, `entering follower state: follower="Node at h1:1 [Follower]" leader=h2:1`,
			`entering follower state: follower="Node at h1:1 [Follower]" leader-address=h2:1 leader-id=`}},
		{lineRecord{Kind: BecameCandidate, Term: 4, self: serverRef{address: "[::1]:1"}}, []string{
			"Node at [::1]:1 [Candidate] entering Candidate state in term 4", `entering candidate state: node="Node at [::1]:1 [Candidate]" term=4`}},
		{lineRecord{Kind: BecameLeader, self: serverRef{address: "h1:1"}}, []string{
			"Node at h1:1 [Leader] entering Leader state", `entering leader state: leader="Node at h1:1 [Leader]"`}},
		{lineRecord{Kind: BecameLeader}, []string{"entering leader state: leader={}"}},
		{lineRecord{Kind: HeartbeatTimeout, leader: serverRef{address: "h2:1"}}, []string{
			`Heartbeat timeout from "h2:1" reached, starting election`, "heartbeat timeout reached, starting election: last-leader=h2:1"}},
		{lineRecord{Kind: VotesNeeded, Tally: 2}, []string{"Votes needed: 2", "votes: needed=2", "calculated votes needed: needed=2"}},
		{lineRecord{Kind: GotVote, Term: 4, Tally: 2, peer: serverRef{id: "b"}}, []string{
			"Vote granted from b in term 4. Tally: 2", "vote granted: from=b term=4 tally=2"}},
		{lineRecord{Kind: SawNewerTerm, PreVote: true, Term: 9}, []string{"pre-vote denied: found newer term, falling back to follower: term=9"}},
		{lineRecord{Kind: RefusedVote, Reason: ShorterLog, Index: 5, Last: 8, peer: serverRef{address: "h2:1"}}, []string{
			"Rejecting vote request from h2:1 since our last index is greater (8, 5)",
			"rejecting vote request since our last index is greater: candidate=h2:1 last-index=8 last-candidate-index=5"}},
		{lineRecord{Kind: Reconfigured, Reason: AddVoter, Members: members, peer: b}, []string{
			"Updating configuration with AddStaging (b, h2:1) to " + servers,
			`updating configuration: command=0 server-addr=h2:1 server-id=b servers="` + servers + `"`}},
		{lineRecord{Kind: NoContact, Silence: 1500 * time.Millisecond, peer: serverRef{id: "b"}}, []string{
			"Failed to contact b in 1.5s", "failed to contact: server-id=b time=1.5s", "failed to contact: server-id=b time=1500000000"}},
		{lineRecord{Kind: SteppedDown, Reason: NoQuorum}, []string{
			"Failed to contact quorum of nodes, stepping down", "failed to contact quorum of nodes, stepping down"}},
		{lineRecord{Kind: RequestFailed, Reason: Heartbeat, Err: `dial "h2": refused`, peer: serverRef{address: "h2:1"}}, []string{
			`Failed to heartbeat to h2:1: dial "h2": refused`, `failed to heartbeat to: peer=h2:1 error="dial "h2": refused"`,
			`failed to heartbeat to: peer=h2:1 backoff time=10ms error="dial \"h2\": refused"`}},
		{lineRecord{Kind: RequestFailed, Reason: Append, Err: "EOF", peer: b}, []string{
			"Failed to AppendEntries to {Voter b h2:1}: EOF", `failed to appendEntries to: peer="{Voter b h2:1}" error=EOF`}},
		{lineRecord{Kind: PeerNewerTerm, peer: b}, []string{
			"peer {Voter b h2:1} has newer term, stopping replication", `peer has newer term, stopping replication: peer="{Voter b h2:1}"`}},
		{lineRecord{Kind: LogMismatch, Index: 9, Last: 3, Err: "log not found"}, []string{
			"Failed to get previous log: 9 log not found (last: 3)", `failed to get previous log: previous-index=9 last-index=3 error="log not found"`}},
		{lineRecord{Kind: Truncated, Index: 4, Last: 6}, []string{"Clearing log suffix from 4 to 6", "clearing log suffix: from=4 to=6"}},
		{lineRecord{Kind: Restored, Term: 2, Index: 90}, []string{
			"Restored from snapshot 2-90-1500000000000", "restored from snapshot: id=2-90-1500000000000 last-index=90 last-term=2 size-in-bytes=1"}},
		{lineRecord{Kind: DiskFailed, Err: "disk full"}, []string{"Failed to persist vote : disk full", `failed to persist vote: error="disk full"`}},
		{lineRecord{Kind: Other, Err: "log not found"}, []string{`failed to get log: index=3 error="log not found"`}},
		{lineRecord{Kind: Other, Err: "nothing new to snapshot"}, []string{`failed to take snapshot: error="nothing new to snapshot"`}},
		{lineRecord{Kind: Other, self: serverRef{id: "a"}}, []string{`creating Raft: config="&raft.Config{LocalID:\"a\", LogLevel:\"\"}"`}},
		{lineRecord{Kind: DiskFailed, Err: "]0;title"}, []string{`failed to commit logs: error="\x1b]0;title\a"`}},
	} {
		for _, text := range c.texts {
			var got lineRecord
			newWordingIndex().parse(text, &got)
			if !reflect.DeepEqual(got, c.want) {
				t.Errorf("%s\n got %+v\nwant %+v", text, got, c.want)
			}
		}
	}
}
