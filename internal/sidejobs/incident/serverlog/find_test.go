package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// checkFirst checks the headline of the first finding, a part of its detail, and that there is no all-clear.
func checkFirst(t *testing.T, s *Story, headline, detail string) {
	t.Helper()
	checkStory(t, s)
	if f := s.Findings[0]; f.Headline != headline || !strings.Contains(f.Detail, detail) {
		t.Errorf("got      %s | %s\nexpected %s | %s", f.Headline, f.Detail, headline, detail)
	}
	if slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.Topic == TopicHealthy }) {
		t.Errorf("there is an all-clear next to %q", headline)
	}
}

// TestReports reads invented logs in the forms that bug reports have.
func TestReports(t *testing.T) {
	for _, c := range []struct{ path, servers, headline, detail string }{
		{"logrus-json/s1.log", "s1 s2 s3", "s1 lost its quorum and stepped down: s2 and s3 had not answered for 500 ms.", ""},
		{"short-levels/s1.log", "s1", "s1 campaigned at least 3 times in 6 s, from term 51 to term 57, and no line of raft shows a leader in that time.", ""},
		{"term-zero.log", "s1 s2 s3", "s1, s2 and s3 campaigned 6 times in 3 min, and no line of raft shows a leader in that time.", "term has wrapped"},
		{"bad-certificate.log", "192.0.2.2 192.0.2.3 s1", "s1 failed 4 times to send vote requests to 192.0.2.2 and 192.0.2.3: remote error: bad certificate.",
			"192.0.2.2 and 192.0.2.3 refuse the certificate of s1."},
		{"newer-term.log", "s1 s2 s3", "s1 stepped down because s3 answered with a newer term.", ""},
		{"wildcard-address.log", "s2 wildcard-address", "Two servers may call themselves [::]:8201.", ""},
		{"id-is-address.log", "id-is-address master-0", "id-is-address failed twice to send vote requests to master-0: no such host.",
			"The name of master-0 does not resolve."},
		{"error-gist.log", "error-gist", "error-gist failed twice to restore a snapshot: Unrecognized msg type: [12].", "4-900-1772359210000"},
	} {
		t.Run(c.path, func(t *testing.T) {
			s, err := Read(t.Context(), []Input{{Path: "testdata/reports/" + c.path}}, Options{})
			if err != nil {
				t.Fatal(err)
			}
			checkFirst(t, s, c.headline, c.detail)
			if !slices.EqualFunc(s.Servers, strings.Fields(c.servers), func(v Server, name string) bool { return v.Name == name }) {
				t.Errorf("got the servers %+v, expected %s", s.Servers, c.servers)
			}
		})
	}
}

// paste returns a log with a line for each "LEVEL message", a second apart.
func paste(lines ...string) (log string) {
	for i, line := range lines {
		level, message, _ := strings.Cut(line, " ")
		log += fmt.Sprintf("2025-03-09T10:00:%02d.000Z [%s] raft: %s\n", i, level, message)
	}
	return log
}

func TestPastes(t *testing.T) {
	const (
		timeout = "WARN Election timeout reached, restarting election"
		lacks   = `WARN failed to get previous log: previous-index=9 last-index=7 error="log not found"`
		eof     = `ERROR failed to appendEntries to: peer="{Voter b h2:1}" error=EOF`
	)
	for _, c := range []struct{ log, headline, detail string }{
		{paste(`ERROR failed to heartbeat to: peer=h2:1 error="dial tcp h2:1: i/o timeout"`),
			"a failed once to send heartbeats to h2: i/o timeout.", "“dial tcp h2:1: i/o timeout”"},
		{paste(eof, `INFO pipelining replication: peer="{Voter b h2:1}"`), "a failed once to send AppendEntries to b: EOF.", "a gets an answer from b"},
		{paste(eof, eof, eof), "Requests from a to b failed 3 times in 2 s: EOF.", "They were AppendEntries."},
		{paste(timeout), "a campaigned, and no later line of raft shows a winner.", ""},
		{paste(timeout, timeout, timeout, "ERROR Failed to make RequestVote RPC to h2:1: x509: unknown authority"),
			"a campaigned 3 times in 2 s, and no line of raft shows a leader in that time.", ""},
		{paste(timeout, "INFO entering follower state: leader=h2:1"), "These lines do not show whether the cluster works.", ""},
		{paste("INFO duplicate requestVote for same term: term=4"), "These lines do not show whether the cluster works.", ""},
		{paste("WARN failed to contact: server-id=b time=2.5s"), "a led, and logged once that b had not answered for 2.5 s.", ""},
		{paste("ERROR peer {Voter b h2:1} has newer term, stopping replication"), "a had been the leader, but b answered with a newer term.", ""},
		{paste("WARN Rejecting vote from h2:1 since our last index is greater (8, 5)"),
			"a refused once to vote for h2, because the voter's log was newer.", "ends at 8 and the candidate's at 5"},
		{paste("WARN rejecting vote request since we have a leader: from=h2:1 leader=h3:1"), "a refused once to vote for h2, because of the leader h3.", ""},
		{paste(lacks, lacks, lacks),
			"a rejected entries from a leader 3 times.", "may be stuck"},
		{paste(`ERROR failed to accept connection: error="too many open files"`), "a logged an error once: failed to accept connection: too many open files.", ""},
		{paste(`INFO entering candidate state: node="Node at h1:1 [Candidate]" term=2`, "WARN duplicate requestVote from: candidate=h1:1"),
			"a names its own address as a peer's, so it may be calling itself.", "second vote"},
		{paste("WARN words of a later release"), "a logged a warning once: words of a later release.", ""},
	} {
		s, err := readFiles(t, Options{}, "a.log", c.log)
		if err != nil {
			t.Fatal(err)
		}
		checkFirst(t, s, c.headline, c.detail)
	}
}

func TestGist(t *testing.T) {
	for err, want := range map[string]string{
		"dial tcp h:1: connect: connection refused":                      "connection refused",
		"msgpack decode error [pos 4]: read tcp h:1->h:2: i/o timeout":   "i/o timeout",
		"remote error: tls: internal error":                              "remote error: tls: internal error",
		"tls: failed to verify certificate: x509: expired: 2 is after 1": "x509: expired: 2 is after 1",
		"failed to read type: [12]":                                      "failed to read type: [12]",
	} {
		if got := rootError(err); got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
	}
}

// findIn runs the finders on the events of a short story.
func findIn(s *Story) []Finding {
	h := &finderInput{pasts: map[int]*thinnedFacts{}, clashes: map[uint64]bool{}}
	h.lines = s.Events
	var servers []*serverBuilder
	for _, v := range s.Servers {
		servers = append(servers, &serverBuilder{Server: v})
	}
	h.chronicles = chroniclesOf(servers)
	return find(s, h)
}

func TestUnreadComesFirst(t *testing.T) {
	for _, log := range []string{follows, paste(`ERROR failed to commit logs: error="disk full"`)} {
		s, err := readFiles(t, Options{}, "a.log", log)
		if err != nil {
			t.Fatal(err)
		}
		s.Files[0].skip(UnreadForm, 1, Line{Number: 2, Text: "<election won>"})
		s.Files[0].skip(UnreadForm, 2, Line{Number: 3, Text: "another"})
		s.Findings = findIn(s)
		const want = "a.log has 3 lines of raft in an unknown form, like line 2: “<election won>”"
		checkFirst(t, s, "3 lines that look like raft's were not read, so the findings may be incomplete or wrong.", want)
		if got := s.Files[0].What(); got != strings.Replace(want, "a.log has", "a file with", 1) {
			t.Errorf("the file is %s", got)
		}
	}
}

func TestUnopenedFile(t *testing.T) {
	s, err := readFiles(t, Options{}, "a.log", follows)
	if err != nil {
		t.Fatal(err)
	}
	s.Lacks(SkippedFile{Path: "b.log.xz", What: "compressed with xz"})
	checkFirst(t, s, "b.log.xz was not read, so the findings may be incomplete.", "It is compressed with xz.")
}

// Raft's snapshot store has a logger of its own.
func TestErrorOfTheSnapshotStore(t *testing.T) {
	log := "2026-03-01T10:00:00.000Z [INFO]  raft: entering leader state: leader=\"Node at s1:8300 [Leader]\"\n" +
		"2026-03-01T10:00:01.000Z [ERROR] snapshot: failed to reap snapshot: path=/data error=\"permission denied\"\n"
	if s := readWithin(t, 1<<20, strings.NewReader(log)); !strings.Contains(s.Findings[0].Headline+s.Findings[0].Detail, "permission denied") {
		t.Errorf("got\n%s", textOf(t, s))
	}
}
