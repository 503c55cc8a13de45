package derive_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/testing/golden"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// storyOf reads logs, given as pairs of a name and a text. It leaves out the findings and notes, whose words package serverlog tests.
func storyOf(t *testing.T, logs ...string) *serverlog.Story {
	t.Helper()
	dir := t.TempDir()
	var inputs []serverlog.Input
	for i := 0; i < len(logs); i += 2 {
		path := filepath.Join(dir, logs[i]+".log")
		if err := os.WriteFile(path, []byte(logs[i+1]), 0o600); err != nil {
			t.Fatal(err)
		}
		inputs = append(inputs, serverlog.Input{Path: path, Name: logs[i]})
	}
	story, err := serverlog.Read(context.Background(), inputs, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	story.Findings, story.Notes = nil, nil
	return story
}

// transcript returns a row for each instant: the roles after it, with ! for each server that is not reached, and its sentence.
func transcript(run *replay.Timeline) string {
	var b strings.Builder
	for from := run.EndOfInstant(0); from < run.Events(); {
		v := run.At(run.EndOfInstant(from))
		b.WriteString(run.Stamp(v.Now()) + " ")
		for _, name := range v.Roster() {
			s := v.LoggedServer(name)
			fmt.Fprintf(&b, " %-4s", strings.TrimSuffix(fmt.Sprintf("%c%d", "?fcLs"[s.Role], s.Term), "0")+strings.Repeat("!", len(s.Unreached)))
		}
		b.WriteString(narrate.TellInstant(run, from, v.Events()) + "\n")
		from = v.Events()
	}
	return b.String()
}

// The step-down of a is missing: its log only continues with a snapshot an hour later. b has an old raft, without pre-votes.
const (
	logOfA = `2026-03-01T16:00:00.000+0200 [INFO]  raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1} {Suffrage:Nonvoter ID:c Address:c:1}]"
2026-03-01T16:00:00.000+0200 [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]" leader-address= leader-id=
2026-03-01T16:00:01.000+0200 [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
2026-03-01T16:00:01.001+0200 [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=2
2026-03-01T16:00:01.004+0200 [INFO]  raft: pre-vote successful, starting election: term=2 tally=2 refused=0 votesNeeded=2
2026-03-01T16:00:01.010+0200 [INFO]  raft: election won: term=2 tally=2
2026-03-01T16:00:01.010+0200 [INFO]  raft: entering leader state: leader="Node at a:1 [Leader]"
2026-03-01T16:00:02.000+0200 [ERROR] raft: failed to heartbeat to: peer=c:1 backoff time=10ms error="connection refused"
2026-03-01T16:00:03.000+0200 [ERROR] raft: failed to heartbeat to: peer=c:1 backoff time=20ms error="connection refused"
2026-03-01T16:00:09.000+0200 [INFO]  raft: installing snapshot on: peer=c id=2-90-1772373609000 size=200
2026-03-01T16:00:10.000+0200 [INFO]  raft: updating configuration: command=RemoveServer server-id=c server-addr= servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]"
2026-03-01T17:00:00.000+0200 [INFO]  raft: snapshot complete up to: index=100
2026-03-01T17:10:00.000+0200 [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]" leader-address=b:1 leader-id=b
2026-03-01T17:10:01.000+0200 [WARN]  raft: clearing log suffix: from=101 to=104
2026-03-22T09:00:00.000+0200 [INFO]  raft: initial configuration: index=91 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]"
`
	logOfB = `2026-03-01T16:20:00.000+0200 [WARN]  raft: heartbeat timeout reached, starting election: last-leader=a:1
2026-03-01T16:20:00.000+0200 [INFO]  raft: entering candidate state: node="Node at b:1 [Candidate]" term=3
2026-03-01T16:20:02.000+0200 [WARN]  raft: Election timeout reached, restarting election
2026-03-01T16:20:02.000+0200 [INFO]  raft: entering candidate state: node="Node at b:1 [Candidate]" term=4
2026-03-01T16:20:02.010+0200 [INFO]  raft: election won: tally=2
2026-03-01T16:20:02.010+0200 [INFO]  raft: entering leader state: leader="Node at b:1 [Leader]"
2026-03-22T08:59:00.000+0200 [WARN]  raft: failed to contact: server-id=a time=2.5s
2026-03-22T08:59:00.000+0200 [WARN]  raft: failed to contact quorum of nodes, stepping down
`
)

func TestExcerpts(t *testing.T) {
	story := storyOf(t, "a", logOfA, "b", logOfB)
	thinned := story.Events[2]
	story.Events = slices.Delete(story.Events, 2, 3)
	story.Findings = []serverlog.Finding{
		{Severity: serverlog.Problem, Headline: "The last line matters most.", Events: []serverlog.Event{*story.Events[len(story.Events)-1]}},
		{Severity: serverlog.Notice, Headline: "Only a finding has line 3.", Events: []serverlog.Event{*thinned, *story.Events[3]}},
		{Severity: serverlog.Notice, Headline: "No line shows this."},
	}
	run := timeline(t, story)
	b, v := &strings.Builder{}, run.View()
	b.WriteString("zone " + run.Calendar().Zone() + "\n" + transcript(run))
	for _, m := range slices.Concat(v.Findings(), v.ByKind(catalog.LoggedElection), v.ByKind(catalog.LoggedSilence)) {
		b.WriteString("\n" + narrate.HeadlineOf(v, m).Text)
		for _, l := range v.Of(m).Effects() {
			b.WriteString(" " + l.Machine.Subject())
		}
	}
	golden.Same(t, "testdata/excerpts.golden", b.String()+"\n")
}

// Two leaders that both keep logging are real, or their clocks differ. The run must not hide them.
func TestTwoLeadersThatLog(t *testing.T) {
	leads := func(name, began string) string {
		return "2026-03-01T16:00:" + began + `Z [INFO]  raft: entering leader state: leader="Node at ` + name + `:1 [Leader]"` + "\n" +
			"2026-03-01T16:00:03.000Z [INFO]  raft: added peer, starting replication: peer=d\n" +
			"2026-03-01T16:00:09.000Z [INFO]  raft: added peer, starting replication: peer=c\n"
	}
	run := timeline(t, storyOf(t, "a", leads("a", "00.000"), "b", leads("b", "01.000")))
	if got := run.AtTime(2e9).LoggedLeaders(); len(got) != 1 {
		t.Errorf("got the leaders %v before a logs again", got)
	}

	const want = "a and b may lead at the same time, or their clocks differ."
	if got := narrate.HeadlineOf(run.AtTime(5e9), nil).Text; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Failures that are only counted are one silence, unless the peer has answered between them.
func TestThinnedFailures(t *testing.T) {
	at := func(seconds int) time.Time { return time.Unix(1e9+int64(seconds), 0) }
	for answer, silences := range map[int]int{50: 0, 150: 1} {
		story := &serverlog.Story{Servers: []serverlog.Server{{Name: "a", Files: []string{"a.log"}, Last: at(200)}, {Name: "b"}}, Events: []*serverlog.Event{
			{Server: "a", Kind: serverlog.RequestFailed, Peer: "b", At: at(0), Until: at(100), Count: 100, Thinned: true},
			{Server: "a", Kind: serverlog.SnapshotTaken, At: at(10), Until: at(10), Count: 1},
			{Server: "a", Kind: serverlog.Pipelining, Peer: "b", At: at(answer), Until: at(answer), Count: 1},
		}}
		if got := timeline(t, story).AtTime(20e9).LoggedServer("a").Unreached; len(got) != silences {
			t.Errorf("with an answer after %d s, a fails to reach %v", answer, got)
		}
	}
}

func TestFindDayTime(t *testing.T) {
	c := timeline(t, storyOf(t, "a", logOfA)).Calendar()
	for text, want := range map[string]string{
		"16:00":               "2026-03-01 16:00:00.000",
		"17:10:00.5":          "2026-03-01 17:10:00.500",
		"03:00":               "2026-03-02 03:00:00.000", // the first day has no such time
		"2026-03-22T08:59:30": "2026-03-22 08:59:30.000",
		"2026-03-22T09:01":    "",
		"2025-03-01T16:00":    "",
		"25:00":               "",
	} {
		got := ""
		if d, ok := replay.ParseDayTime(text); ok {
			if at, ok := c.Find(d, 0); ok {
				got = c.Full(at)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestExtremes(t *testing.T) {
	timeline(t, &serverlog.Story{})
	story := &serverlog.Story{}
	for i := range 2 * replay.NodesMax { // thousands of years apart, in files of the same name
		name, at := fmt.Sprint("s", i), time.Date(1+39*i, 1, 1, 0, 0, 0, 0, time.UTC)
		story.Servers = append(story.Servers, serverlog.Server{Name: name, Files: []string{name + "/raft.log"}, Last: at})
		story.Events = append(story.Events, &serverlog.Event{At: at, Server: name, Kind: serverlog.BecameLeader, Role: serverlog.Leader,
			Line: serverlog.Line{File: "/var/" + name + "/raft.log", Number: 1}})
	}
	v := timeline(t, story).View()
	if got := v.Nth(catalog.LoggedLine, 1).Subject(); len(v.Roster()) != replay.NodesMax-1 || got != "s0/raft.log:1" {
		t.Errorf("got %d servers, and a line from %s", len(v.Roster()), got)
	}
}
