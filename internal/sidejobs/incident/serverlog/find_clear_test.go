package serverlog

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// warning is a call of Warn or Error in raft's source.
type warning struct{ file, level, message, values string }

func warningsOfRaft(t *testing.T) (all []warning) {
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/hashicorp/raft").Output()
	if err != nil {
		t.Fatal(err)
	}
	paths, _ := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "*.go"))
	values := map[string]string{"error": `"it broke"`, "peer": `"{Voter b h2:1}"`, "target": `"{Voter b h2:1}"`, "from": "h2:1", "candidate": "h2:1", "time": "1s"}
	text := func(x ast.Expr) (s string) {
		if literal, ok := x.(*ast.BasicLit); ok {
			s, _ = strconv.Unquote(literal.Value)
		}
		return s
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") || strings.HasPrefix(filepath.Base(path), "testing") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			call, ok := node.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 {
				continue
			}
			if method, ok := call.Fun.(*ast.SelectorExpr); ok && (method.Sel.Name == "Warn" || method.Sel.Name == "Error") {
				w := warning{file: filepath.Base(path), level: strings.ToUpper(method.Sel.Name), message: text(call.Args[0])}
				for pair := range slices.Chunk(call.Args[1:], 2) {
					w.values += " " + text(pair[0]) + "=" + cmp.Or(values[text(pair[0])], "7")
				}
				all = append(all, w)
			}
		}
	}
	return all
}

// TestEveryWarningOfRaft puts each warning and error into a healthy log, and into a long one that has a problem.
func TestEveryWarningOfRaft(t *testing.T) {
	tier.Slow(t)
	all := warningsOfRaft(t)
	if len(all) < 80 {
		t.Fatalf("found only %d messages", len(all))
	}
	troubled := leads + strings.Repeat(at5+"[INFO]  raft: compacting logs: from=1 to=2\n", 20) + "panic: nil map\n"
	for _, w := range all {
		text := strings.TrimSuffix(w.message+":"+w.values, ":")
		var rec lineRecord
		newWordingIndex().parse(text, &rec)
		rec.Line.Text = text
		if meaning, _ := meaningOf(&rec.Event); rec.Kind == Other && meaning == "" {
			t.Errorf("%s: %q has neither a kind nor a meaning", w.file, w.message)
		}
		own := cmp.Or(map[string]string{"file_snapshot.go": "snapshot", "net_transport.go": "raft-net"}[w.file], "raft")
		for logger, before := range map[string]string{own: leads, "db." + own: troubled, "mydb": leads} {
			s := storyIn(t, before+strings.Repeat(fmt.Sprintf("%s[%s] %s: %s\n", at5, w.level, logger, text), 2))
			checkStory(t, s)
			shown := slices.ContainsFunc(s.Findings, func(f Finding) bool {
				return f.Topic != TopicLeaders && slices.ContainsFunc(f.Events, func(e Event) bool { return e.Line.Text == text })
			})
			if !shown || s.Files[0].Unread != nil || w.level == "ERROR" && s.Findings[0].Topic == TopicHealthy {
				t.Errorf("%s: %s: %s\n%s", w.file, logger, text, textOf(t, s))
			}
		}
	}
}

func TestAllClearNeedsEvidence(t *testing.T) {
	const (
		follower = "INFO entering follower state: leader="
		arrives  = "INFO snapshot network transfer progress: read-bytes=9 percent-complete="
	)
	slow := string(logOf(81, func(i int) string {
		if i%10 != 0 {
			return "[INFO]  agent: all is well"
		}
		return fmt.Sprintf(`[INFO]  raft: snapshot network transfer progress: read-bytes=9 percent-complete="%d.00%%"`, 2+i/5)
	}))
	for _, c := range []struct{ log, headline, detail string }{
		{follows, "These lines do not show whether the cluster works.", ""},
		{paste(follower+"h2:1", "INFO initial configuration: index=0 servers=[]"), "These lines do not show whether the cluster works.", ""},
		{leads + at5 + "[ERROR] http: request failed\n", "Raft logs no error, but other lines are errors.", "line 4 of a.log: “request failed”"},
		{leads + `{"level":"error","msg":"no route"}`, "Raft logs no error, but other lines are errors.", "“no route”"},
		{leads + at5 + "[WARN]  db: large raft entry\n", "The application on a logged a warning once: large raft entry.", ""},
		{leads + "panic: nil map\nError starting agent: locked\n", "a panicked: nil map.", "Its last known role is leader."},
		{slow, "A snapshot began to arrive at a, and reached 18 %.", "from 2 % to 18 % in 80 s"},
		{paste(arrives+"NaN%", "INFO copied to local snapshot: bytes=0"), "a began to restore a snapshot.", ""},
		{paste("INFO starting restore from snapshot: id=2-9-1", `INFO snapshot restore progress: percent-complete="40.00%"`),
			"a began to restore a snapshot, and reached 40 %.", ""},
		{paste("INFO installing snapshot on: peer=b id=2-9-1"), "a began to send a snapshot to b, and no line shows that it is installed.", ""},
		{paste(follower+"h2:1", "INFO starting snapshot up to: index=9"), "a began to take a snapshot, and no line shows its end.", ""},
		{leads + at5 + "[DEBUG] raft: starting leadership transfer\n", "a began to transfer its leadership, and no line shows that it steps down.", ""},
		{leads + "2025-03-09T10:00:01.122Z [INFO]  raft: added peer, starting replication: peer=b\n",
			"a won with its own vote alone, although it has 1 peer.", "only voter"},
		{paste("ERROR peer has newer term, stopping replication: peer=\"{Voter b h2:1}\"", "WARN heartbeat timeout reached, starting election: last-leader="),
			"a had been the leader, but b answered with a newer term.", "ends a leadership"},
		{paste("WARN failed to contact: server-id=c time=1s", "ERROR peer has newer term, stopping replication: peer=\"{Voter b h2:1}\"", "WARN Election timeout reached, restarting election"),
			"a had been the leader, but b answered with a newer term.", ""},
	} {
		checkFirst(t, storyIn(t, c.log), c.headline, c.detail)
	}
	for _, log := range []string{
		paste(follower + "h2:1"),
		paste(arrives+`"100.00%"`, "INFO copied to local snapshot: bytes=9", "INFO Installed remote snapshot"),
		paste("INFO starting snapshot up to: index=9", "INFO snapshot complete up to: index=9"),
	} {
		checkFirst(t, storyIn(t, log), "These lines do not show whether the cluster works.", "")
	}
}

func TestOpenElectionNextToAProblem(t *testing.T) {
	s := storyIn(t, paste(`ERROR failed to persist vote: error="disk full"`, "WARN heartbeat timeout reached, starting election: last-leader="))
	if got := s.Findings[1].Headline; got != "a campaigned, and no later line of raft shows a winner." {
		t.Errorf("got %q", got)
	}
}

func TestPastesBetweenProse(t *testing.T) {
	first := leads + at5 + "[WARN]  raft: failed to contact quorum of nodes, stepping down\n"
	second := strings.NewReplacer("10:00:01", "10:00:07", "2.1:7", "2.2:7", "term=4", "term=5").Replace(leads)
	for _, c := range []struct{ before, between, names string }{
		{"Log of s1:\n", "\nLog of s2:\n", "s1 s2"},
		{"Here are the logs from the old leader, db-1 (192.0.2.1):\n```\n", "```\n**db-2's log**\n```\n", "db-1 db-2"},
		{"Server 1:\n", "Server 2:\n", "server-1 server-2"},
		{"$ kubectl logs east\n", "$ kubectl logs west\n", "east west"},
		{"This happened last night.\n", "Soon after, raft on the other machine said this\n", "192.0.2.1 192.0.2.2"},
		{"", "\n", "192.0.2.1 192.0.2.2"},
	} {
		s := storyIn(t, c.before+first+c.between+second)
		names := strings.Fields(c.names)
		checkFirst(t, s, names[0]+" lost its quorum and stepped down: too few servers answered it.", "is "+names[1]+" (term 5)")
	}
}

func TestNumbersWithAPoint(t *testing.T) {
	const line = `{"@level":"info","@module":"raft","@timestamp":"2025-03-09T10:00:01Z","@message":%q,"term":%s}` + "\n"
	for number, want := range map[string]uint64{"4.0": 4, "1.2e+06": 1200000, "4.5": 0} {
		s := storyIn(t, fmt.Sprintf(line, "entering candidate state", number))
		if s.Events[0].Term != want || (s.Files[0].Unread == nil) != (want > 0) {
			t.Errorf("%s: got term %d and %v", number, s.Events[0].Term, s.Files[0].Unread)
		}
	}
}

// exclusions are pairs of sentences that one summary cannot have. $1 in the second stands for the group of the first.
var exclusions = [][2]string{
	{`and the last leader in`, `(?m)^! |logged an error|failed .* to send|had not answered|shows (a winner|its end|that it)|not read`},
	{`and the last leader in`, `do not show whether|other lines are errors`},
	{`No server wins an election in raft's lines\.`, `stepped down|had been the leader|was the leader|led, and logged|won term|won with`},
	{`The only leader in raft's lines is ([\w.-]*\w)`, `(?:names|the leader|next leader in raft's lines is|At [\d:.]+,) (?:OTHER)(?: as its| logs as|[,.]| \()`},
	{`No log is known to be from ([\w.-]*\w)`, `(?m)^[!-] $1 (campaigned|died|panicked|logged|restarted)`},
	{`(?m)^! ([\w.-]*\w) (?:died|panicked)`, `$1 restarted.* (Raft does not log why|Raft logs nothing when it stops)`},
}

var firstExclusions = func() (all []*regexp.Regexp) {
	for _, pair := range exclusions {
		all = append(all, regexp.MustCompile(pair[0]))
	}
	return all
}()

var compiled = map[string]*regexp.Regexp{}

// checkConsistent checks that no two sentences of a story of one cluster contradict each other.
func checkConsistent(t testing.TB, s *Story) {
	t.Helper()
	if slices.ContainsFunc(s.Servers, func(v Server) bool { return v.Cluster > 0 }) {
		return
	}
	var text string
	for _, f := range s.Findings {
		text += map[Severity]string{Problem: "! ", Notice: "- "}[f.Severity] + f.Headline + " " + f.Detail + "\n"
	}
	text = quotation.ReplaceAllString(text, "")
	for i, pair := range exclusions {
		m := firstExclusions[i].FindStringSubmatch(text)
		if m == nil {
			continue
		}
		name, others := m[len(m)-1], []string{"nobody"}
		for _, v := range s.Servers {
			if v.Name != name {
				others = append(others, regexp.QuoteMeta(v.Name))
			}
		}
		pattern := strings.NewReplacer("$1", regexp.QuoteMeta(name), "OTHER", strings.Join(others, "|")).Replace(pair[1])
		if compiled[pattern] == nil {
			compiled[pattern] = regexp.MustCompile(pattern)
		}
		if other := compiled[pattern].FindString(text); other != "" {
			t.Errorf("%q contradicts %q:\n%s", m[0], other, textOf(t, s))
		}
	}
}

// quotation matches the words of a log in a finding.
var quotation = regexp.MustCompile(`“[^”]*”`)

// TestNoContradictions reads all logs of the testdata: whole, without INFO, and each half. The tests of whole runs check theirs.
func TestNoContradictions(t *testing.T) {
	tier.Slow(t)
	logs := []string{leads + strings.ReplaceAll(leads, "2.1:7", "2.2:7")}
	err := filepath.WalkDir("testdata", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(path, ".golden") || strings.HasSuffix(path, ".txtar") {
			return err
		}
		text, err := os.ReadFile(path)
		logs = append(logs, string(text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, log := range logs {
		for _, part := range excerpts(log) {
			path := filepath.Join(dir, "a.log")
			if err := os.WriteFile(path, []byte(part), 0o666); err != nil {
				t.Fatal(err)
			}
			if s, err := Read(t.Context(), []Input{{Path: path}}, Options{}); err == nil {
				checkStory(t, s)
			}
		}
	}
}

// excerpts returns what people make of a log.
func excerpts(log string) []string {
	lines := slices.Collect(strings.Lines(log))
	warnings := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return strings.Contains(line, "INFO") })
	return []string{log, strings.Join(warnings, ""), strings.Join(lines[:len(lines)/2], ""), strings.Join(lines[len(lines)/2:], "")}
}
