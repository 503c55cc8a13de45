package gocmd

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/engine/record/payload"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/tier"
)

func TestOutcomesOfFailedTests(t *testing.T) {
	s := newBugs(t)
	program := filepath.Join(t.TempDir(), "bugs.exe")
	s.run(0, "test", "-c", "-o", program, "./bugs")

	for _, c := range []struct{ test, want, output string }{
		{"Healthy", `^Until then, raft did nothing notable. 3 writes: all ok.\nAt the failure, a led.$`, ""},
		{"Jitter", `^Until then, raft did nothing notable`, ""},
		{"Slow", `^write 3 "nap on a" took 200`, ""},
		{"Restarted", `^write 1 "good" .* 1 on a, b and c, but 3 on b, which had restarted.\nOn b, FSM.Apply returned an error .*, after the restart of b\.`, ""},
		{"EarlyRead", `^Until then, raft did nothing notable.*\n.*b and c had not applied write 3 "take time" \(entry 5\)`, ""},
		{"Restored", `a, b and c had restored a snapshot up to entry 5`, ""},
		{"Panic", `^On b, FSM.Apply panicked at write 3 "panic on b" \(entry 5\): "unknown command".\n3 writes: 3 ok.$`, "bugs.(*node).Apply("},
		{"RaftPanics", `^On b, raft panicked: ".*no more terms"`, "hashicorp/raft@v1.7.3/raft.go:2144"},
		{"LeaderRejects", `3 on b and c, but error.* on a.\nOn a, FSM.Apply returned an error for write 3 "reject on a" \(entry 5\): "no such account".\n3 writes: 2 ok, 1 with an error`, ""},
		{"FollowerRejects", `3 on a and b, but error.* on c.\nOn c, FSM.Apply returned an error for write 3 "reject on c" \(entry 5\).*\n3 writes: 3 ok`, ""},
		{"Hangs", `^On c, FSM.Apply had not finished write 3 "wait on c" \(entry 5\) after (3\d\d|40[01]) ms`, ""}, // c hears of the commit within 100 ms
		{"Timeout", `^On a, FSM.Apply had not finished write 3 "wait on a" \(entry 5\)`, "test timed out"},
		{"LossyStore", `^On b, raft panicked at write 3 "drop on b" \(entry 5\): "log not found"`, "processLogs"},
		{"LateLoss", `^On b, raft panicked at write 3 "drop on b" \(entry 5\): "log not found"`, "processLogs"},
		{"StaleStore", `^An invariant is broken: b applied entry 5 \(term 1\), "old", but the committed one is .*"stale on b"`, ""},
		{"FullStore", `^On b, LogStore.StoreLogs failed for .*entry 5.*"disk full". That happened \d+ times on b.\n`, ""},
		{"NotLeader", `^write 3 "" failed with "node is not the leader" and was never stored.* went to b`, ""},
		{"Stopped", `^write 3 failed with "raft is already shutdown".* went to b`, ""},
	} {
		dir := filepath.Join(s.keep(), "bugs", "Test"+c.test)
		cmd := exec.Command(program, "-test.run=^Test"+c.test+"$")
		if c.test == "Timeout" {
			cmd.Args = append(cmd.Args, "-test.timeout=3s")
		}
		output, _ := cmd.CombinedOutput()
		s.wantText(string(output), c.output)

		o, err := outcomeOf(t.Context(), join.Recordings{Paths: recordingsIn(dir)})
		lines := o.TestLines()
		if !o.Has(outcome.Panic) { // that ends the process before the test can fail
			if !regexp.MustCompile(`^Test\w+ failed at bugs_test.go:\d+: "on purpose".$|^TestTimeout timed out.$`).MatchString(lines[0]) {
				t.Errorf("%s: it begins with %q", c.test, lines[0])
			}
			lines = lines[1:]
		}
		if got := strings.Join(lines, "\n"); len(lines) > 3 || !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got %v and\n%s\nwant %s", c.test, err, got, c.want)
		}
	}
}

func TestPayloadSetting(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	for setting, want := range map[string]bool{"": true, "off": false} {
		t.Setenv(payload.Env, setting)
		dir := s.keep()
		s.run(0, "test", "-run", "TestPasses", "./node")
		if got := strings.Contains(fmt.Sprint(s.files(dir)), "top secret"); got != want {
			t.Errorf("with %q, the files have the command: %t", setting, got)
		}
	}

	t.Setenv(payload.Env, "no")
	if _, err := (Command{Args: []string{"test", "./node"}}).Run(t.Context()); err == nil {
		t.Error("an unknown setting is no error")
	}
}

func TestMakeCluster(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	s.write("made/made_test.go", `package made
import ("testing"; "github.com/hashicorp/raft")
func TestMade(t *testing.T) {
	c := raft.MakeClusterCustom(t, &raft.MakeClusterOpts{Peers: 1, Bootstrap: true})
	defer c.Close()
	c.Leader().Apply(nil, 0).Error()
	t.Error("on purpose")
}`)

	stdout, stderr := s.run(1, "test", "-json", "./made")
	s.wantOneCluster(stderr, `TestMade failed at made_test.go:7: "on purpose"`)
	s.wantText(stderr, "1 write: ok.")
	for line := range strings.Lines(stdout) {
		if !json.Valid([]byte(line)) {
			t.Errorf("this is no JSON: %s", line)
		}
	}
}

func TestCheckoutOfRaft(t *testing.T) {
	tier.FullOnly(t)
	s := newShop(t)
	for name, text := range s.files(s.plainGo("list", "-f", "{{.Dir}}", raftPath)) {
		if !strings.HasSuffix(name, "_test.go") {
			s.write("raft/"+name, text)
		}
	}
	s.plainGo("mod", "edit", "-replace", raftPath+"=./raft")
	s.write("raft/own_test.go", `package raft
import "testing"
func TestOwn(t *testing.T) {
	c := MakeCluster(1, t, nil)
	defer c.Close()
	old := c.Leader()
	old.Apply(nil, 0).Error()
	old.Shutdown().Error()
	old.fsm.(*MockFSM).logs = nil // or the replay returns another answer
	conf := old.config()
	r, _ := NewRaft(&conf, old.fsm, old.logs, old.stable, old.snapshots, old.trans)
	_, _, _ = r.fsm.(*MockFSM), r.logs.(*InmemStore), r.trans.(*InmemTransport)
	c.rafts[0] = r
	<-r.LeaderCh()
	r.Apply(nil, 0).Error()
	t.Error("on purpose")
}`)

	for _, flag := range []string{"-cover=false", "-cover"} {
		_, stderr := s.run(1, "test", flag, raftPath)
		s.wantOneCluster(stderr, `TestOwn failed at own_test.go:16: "on purpose"`)
		s.wantText(stderr, "2 writes: all ok.")
	}
}

func TestServerRecordsNoTextsOfItsFSM(t *testing.T) {
	tier.Slow(t)
	s := newShop(t)
	s.write("node/node.go", strings.Replace(s.read("node/node.go"), "&hraft.MockFSM{}", "&quoting{id: n.id}", 1))
	s.write("node/quoting.go", `package node
import ("errors"; "github.com/hashicorp/raft")
type quoting struct { raft.MockFSM; id string }
func (q *quoting) Apply(log *raft.Log) any {
	if q.id == "n2" { panic(string(log.Data)) }
	return errors.New(string(log.Data))
}`)

	dir := s.keep()
	_, stderr := s.run(1, "run", ".")
	s.wantText(stderr, "panic: top secret\n")
	s.wantRecordings(dir, "n1.rsc", "n2.rsc") // this searches them for the command
	s.wantWrites(filepath.Join(dir, "n1.rsc"), 1)

	for file, want := range map[string]string{
		"n1.rsc": "1 write: 1 ok. Refused writes are not recorded.",
		"n2.rsc": "On n2, FSM.Apply panicked at write 1 (entry 3).",
	} {
		o, err := outcomeOf(t.Context(), join.Recordings{Paths: []string{filepath.Join(dir, file)}})
		s.check(err)
		s.wantText(strings.Join(o.TestLines(), "\n"), want)
	}
}

func outcomeOf(ctx context.Context, source join.Recordings) (outcome.Outcome, error) {
	s := readCluster(ctx, testCluster{source: source})
	return s.outcome, s.err
}
