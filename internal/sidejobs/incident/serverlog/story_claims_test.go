package serverlog

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// shorthand has the lines of a sketch. SELF is the server, and $1 and $2 are the words after the verb.
var shorthand = map[string]string{
	"starts":    `INFO initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]"`,
	"follows":   `INFO entering follower state: follower="Node at SELF:1 [Follower]" leader-id=$1`,
	"misses":    `WARN heartbeat timeout reached, starting election: last-leader-id=$1`,
	"campaigns": `INFO entering candidate state: node="Node at SELF:1 [Candidate]" term=$1`,
	"retries":   `WARN Election timeout reached, restarting election`,
	"wins":      `INFO election won: term=$1 tally=$2`,
	"leads":     `INFO entering leader state: leader="Node at SELF:1 [Leader]"`,
	"adds":      `INFO added peer, starting replication: peer=$1`,
	"pipes":     `INFO pipelining replication: peer="{Voter $1 $1:1}"`,
	"waits":     `WARN failed to contact: server-id=$1 time=$2`,
	"quits":     `WARN failed to contact quorum of nodes, stepping down`,
	"appends":   `ERROR failed to appendEntries to: peer="{Voter $1 $1:1}" error="$2"`,
	"asks":      `ERROR failed to make requestVote RPC: target="{Voter $1 $1:1}" error="$2"`,
	"refuses":   `WARN rejecting vote request since we have a leader: from=$1:1 leader=$2:1 leader-id=$2`,
	"outdated":  `ERROR peer has newer term, stopping replication: peer="{Voter $1 $1:1}"`,
	"lacks":     `WARN failed to get previous log: previous-index=9 last-index=7 error="log not found"`,
	"snapshots": `INFO snapshot complete up to: index=9`,
	"restores":  `INFO restored from snapshot: id=2-9-1`,
	"launches":  `SAYS ==> Vault server started! Log data will stream in below:`,
	"unseals":   `SAYS [INFO]  core: vault is unsealed`,
	"stops":     `SAYS ==> Vault shutdown triggered`,
	"seals":     `SAYS [INFO]  core: vault is sealed`,
	"idles":     `WARN no known peers, aborting election`,
}

// sketch reads lines like "1.5 a campaigns 3; 2 a INFO any message", with a file for each server. A line has no time if it begins with "-".
func sketch(t *testing.T, lines string) *Story {
	t.Helper()
	s := readInChapters(t, generous, saved(t, filesOfSketch(lines)...))
	checkStory(t, s)
	covered(t, s)
	checkFailuresAgree(t, s)
	return s
}

// filesOfSketch returns names and contents in turn.
func filesOfSketch(lines string) (files []string) {
	logs := map[string]string{}
	for line := range strings.SplitSeq(lines, "; ") {
		words := strings.Fields(line)
		server, text := words[1], strings.Join(words[2:], " ")
		if long, ok := shorthand[words[2]]; ok {
			words = append(words, "", "")
			text = strings.NewReplacer("SELF", server, "$1", words[3], "$2", strings.TrimSpace(strings.Join(words[4:], " "))).Replace(long)
		}
		if at, err := time.ParseDuration(words[0] + "s"); err == nil {
			logs[server] += time.Date(2025, 3, 9, 10, 0, 0, 0, time.UTC).Add(at).Format("2006-01-02T15:04:05.000Z ")
		}
		level, message, _ := strings.Cut(text, " ")
		if level == "SAYS" { // the application, and not raft
			logs[server] += message + "\n"
		} else {
			logs[server] += fmt.Sprintf("[%s] raft: %s\n", level, message)
		}
	}
	for _, server := range sortedKeys(logs) {
		files = append(files, server+".log", logs[server])
	}
	return files
}

// TestClaims has inputs on both sides of the rules that decide what a story claims.
func TestClaims(t *testing.T) {
	tier.Slow(t)
	const (
		works     = "0 a campaigns 2; 0.1 a wins 2 2; 0.1 a leads; 0.2 a pipes b"
		healthy   = "the last leader in its lines"
		undecided = "do not show whether the cluster works"
		rounds    = "1 b campaigns 3; 3 b retries; 3 b campaigns 4; 5 b retries; 5 b campaigns 5"
		loopback  = `0 a INFO initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:127.0.0.1:1}]"`
	)
	for name, c := range map[string]struct{ lines, says, never string }{
		"a follower answers":       {works + "; 9 a snapshots", healthy, ""},
		"it needs no follower":     {"0 a wins 2 1; 0 a leads", "needs no other server", ""},
		"nobody has answered yet":  {"0 a wins 2 2; 0 a leads; 0 a adds b", undecided, ""},
		"a new peer is silent":     {works + "; 5 a adds c", undecided, ""},
		"a start after the answer": {works + "; 5 b starts", undecided, ""},
		"another leader is named":  {works + "; 5 b follows c", undecided, ""},
		"a later election":         {works + "; 20 b follows", undecided, ""},
		"only a snapshot":          {"0 a snapshots", undecided, ""},
		"a snapshot and a restart": {"0 a snapshots; 700 a restores", "began to restart", healthy},
		"the leader restarts":      {works + "; 700 a restores", undecided, ""},
		"its own peer":             {"0 a leads; 0 a adds a:1", "may be calling itself", healthy},
		"only wins":                {"0 a wins 3 2; 50 a wins 9 2; 99 a wins 12 2; 150 a wins 30 2", "4 elections were won in that time. Campaigns go from term 3 to term 30", healthy},

		"several refuse":         {"0 a refuses d e; 0 b refuses d e; 0 c refuses d e", "a, b and c refused 3 times", ""},
		"a refusal before a win": {"0 a refuses b c; 1 b leads", "a has 1 like", "refused"},
		"it logs meanwhile":      {"0 b campaigns 4; 0 a waits b 0.5s; 0.5 a waits b 1s; 1 a waits b 1.5s", "b still logs at", "down"},
		"it starts meanwhile":    {"0 a appends b EOF; 1 a appends b EOF; 2 a appends b EOF; 3 b starts; 4 a pipes b", "b starts at 10:00:03", "problem"},
		"a partition":            {"0 a retries; 0 a asks b timeout; 1 a asks c timeout; 1 b appends a timeout", "a may have been cut off from b and c", ""},
		"only errors":            {"0 a asks b timeout; 1 a asks c timeout; 1 b appends a timeout", "a failed twice", "cut off"},
		"errors are answers":     {"0 a retries; 0 a asks b tls: bad; 1 a asks c tls: bad; 1 b appends a tls: bad", "TLS settings", "cut off"},
		"a loopback that works":  {loopback + `; 1 a leads; 1 a INFO pipelining replication: peer="{Voter b 127.0.0.1:1}"`, healthy, ""},

		"no times":             {"- a campaigns 3; - a campaigns 4; - a campaigns 5; - a leads", "At line 4, a logs", " ms"},
		"two files, no times":  {"- a leads; - b leads; - a adds b", "in raft's lines of b", "led before"},
		"alike without times":  {"- a lacks; - a lacks; - a lacks; - b lacks; - b lacks; - b lacks", "in raft's lines of b", ""},
		"a shifted clock":      {"600 a campaigns 2; 600 a leads; 601 a quits; 1 b misses a; 1 b campaigns 3; 9 b leads; 9 b pipes a", "is at least 10 min", "s later"},
		"an elided election":   {"10 a campaigns 2; 10 a leads; 900 a pipes b; 0 b campaigns 9", "whether the clocks agree", ""},
		"a win long after":     {"0 a campaigns 3; 500 a leads", "is a.", "term 3"},
		"a win after a retry":  {"0 a campaigns 3; 2 a retries; 9 a leads", "is a.", "term 3"},
		"lines without values": {"0 a campaigns 2; 1 a INFO initial configuration; 2 a WARN clearing log suffix", "its last entries", "lost its data"},

		"campaigns under a leader":  {rounds + "; 5 a refuses b c", "although a still named c", ""},
		"a leader that is gone":     {rounds + "; 1.1 a refuses b c", "no later line of raft shows a winner", "although"},
		"repeats of a leader":       {"0 a appends c EOF; 1 b campaigns 3; 2 a appends c EOF", "only leader", "campaigned"},
		"campaigns are missing":     {"0 a campaigns 3; 2 a campaigns 4; 90 a campaigns 50", "at least 3 times in 90 s, from term 3 to term 50", ""},
		"a split vote":              {"0 a campaigns 2; 0 b campaigns 2; 0 c campaigns 2; 2 a campaigns 3; 2 a leads; 2 a pipes b", healthy, ""},
		"scattered campaigns":       {"0 a campaigns 2; 30 b campaigns 3; 60 c campaigns 4; 60 c leads", "a, b and c campaigned 3 times in 60 s", ""},
		"a loser with a late clock": {works + "; 0.3 b campaigns 2", undecided, "campaigned"},
		"a timeout at a change":     {works + "; 5 a quits; 6 b misses a", "b has 1 like", "stopped hearing"},

		"alike but for numbers": {"0 a WARN no peer 1; 0 a WARN no peer 2", "like this twice", ""},
		"another peer fails":    {"0 a asks b EOF; 1 a asks b EOF; 2 a asks b EOF; 2 a asks c EOF", "once to send", ""},
		"the store fails":       {"0 a INFO starting snapshot up to; 0 a ERROR failed to write metadata", "as failed", "its end"},
		"all peers had votes":   {"0 a INFO Election won. Tally: 1; 0 a leads; 0 a adds b", undecided, ""},
		"within a campaign":     {"0 b DEBUG voting for self; " + rounds, "at least 3 times", ""},

		"a late failure":         {works + "; 1 c appends b EOF", "leaders in raft's lines", "led before"},
		"a late newer term":      {"0 a outdated b", "had been the leader", "stepped down"},
		"no INFO":                {"0 a waits b 1s; 9 a lacks", "has only warnings and errors", ""},
		"a transfer":             {works + "; 5 b campaigns 3; 5 a follows; 5.1 b leads", "may have transferred", ""},
		"no warnings":            {works + "; 5 a follows; 7 b campaigns 3; 7 b leads", "do not say why", "transferred"},
		"a pause":                {works + "; 5 b misses a; 5 b campaigns 3; 5 b leads; 30 a follows b", "had won 25 s earlier", "lost its quorum"},
		"a short overlap":        {works + "; 5 b misses a; 5 b campaigns 3; 5 b leads; 6 a follows b", "had won 1 s earlier.", "stalled"},
		"a clock that is ahead":  {works + "; 5 b misses a; 5 b campaigns 3; 5 b leads; 30 a waits b 500ms; 30 a quits", "lost its quorum", "stalled"},
		"a failed check":         {works + "; 5 a WARN new leader elected, stepping down", "a check of its leadership", ""},
		"a leader between":       {works + "; 5 a quits; 7 a follows c; 20 b leads", "a names c as its last known", "next leader"},
		"two that log":           {works + "; 5 b leads; 20 a adds c", "both before and after b", ""},
		"a bad certificate":      {"0 a asks b x509: expired", "a cannot verify the certificate of b", ""},
		"a late step-down":       {works + "; 4 b misses a; 5 b leads; 5.002 a follows", "next leader", "earlier"},
		"it names itself":        {"0 x waits b 1s; 1 x refuses b a", "x is a ", ""},
		"it names its successor": {"0 x waits b 1s; 60 x refuses b a", "", "x is a "},
		"it was added later":     {"0 x starts; 1 x INFO entering candidate state: term=2; 1 x asks b EOF", "", "x is a "},
		"it joins":               {"0 a idles; 5 a lacks", "", "no configuration"},
		"it may have joined":     {works + "; 0 x idles", "", "no configuration"},
		"a quarter of a zone":    {"20700 a campaigns 2; 20700 a leads; 9 b misses a; 9 b campaigns 3", "another time zone", ""},
		"a full disk":            {works + "; 5 a ERROR failed to commit logs: error=full; 5 a follows", "could not store entries", ""},
		"unequal silences":       {"5 a waits b 0.5s; 5 a waits c 1.4s; 5 a quits", "500 ms or more", ""},
		"a growing silence":      {"5 a waits c 1s; 6 a waits c 2s; 7 a waits c 2.9s", "had not answered for up to 2.9 s", "or more"},
		"a short burst":          {"0 a appends b EOF; 0 a appends b EOF; 0 a appends b EOF", "a failed 3 times", ""},
		"a candidate comes back": {"0 a refuses b c; 1 c pipes b", "a has 1 like", "refused"},
		"snapshots fail":         {strings.Repeat(`0 a ERROR failed to send snapshot to: peer=b error=EOF; `, 3) + "1 a snapshots", "Sending a snapshot to b failed 3 times", ""},
		"a restore stalls":       {"0 a INFO snapshot restore progress: percent-complete=9%; 50 a INFO snapshot restore progress: percent-complete=9%", "stayed there for 50 s", ""},
		"it catches up":          {"0 b lacks; 1 a pipes b", healthy, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := sketch(t, c.lines)
			text := strings.Join(claims(s), "\n")
			for _, v := range s.Servers {
				text += fmt.Sprintf("\n%s is %s ", strings.TrimSuffix(strings.Join(v.Files, ""), ".log"), v.ID)
			}
			if !strings.Contains(text+strings.Join(s.Notes, " "), c.says) || c.never != "" && strings.Contains(text, c.never) {
				t.Errorf("expected %q without %q, got\n%s", c.says, c.never, textOf(t, s))
			}
		})
	}
}

// Each kind has a sentence, with all values and with none. The text of a line is never taken for a template.
func TestSentences(t *testing.T) {
	for _, w := range wordings {
		bare := Event{Server: "a", Kind: w.kind, Reason: w.reason, PreVote: w.preVote, Line: Line{Text: "x"}}
		full := bare
		full.Peer, full.Leader, full.Err, full.Term, full.Index, full.Last, full.Tally = "b", "c", "EOF", 2, 3, 4, 5
		for _, e := range []Event{bare, full} {
			if got := e.Sentence(); got == "" || strings.ContainsAny(got, "$[]|0") || strings.HasSuffix(got, " ") {
				t.Errorf("%q gives %q", w.texts[0], got)
			}
		}
	}
	if got := (&Event{Kind: Panicked, Err: "[$peer|x]"}).Sentence(); got != "panics: [$peer|x]" {
		t.Errorf("got %q", got)
	}
}
