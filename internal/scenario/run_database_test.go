package scenario

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine"
	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// sameDatabases reads each node's database with raft-boltdb alone, and compares all entries with
// the machines.
func sameDatabases(t *testing.T, s *engine.Session, nodes []string) {
	t.Helper()
	for _, node := range nodes {
		told := entriesOn(s.Timeline(), node)
		stored := enginetest.StoredLogs(t, filepath.Join(s.Status().Dir, node, nodedir.Database))
		covered := s.Timeline().View().Node(node).Snapshot
		if covered == 0 && len(stored) < 2 { // at least the configuration and a no-op
			t.Errorf("%s: the database has %d entries, want at least 2", node, len(stored))
		}
		for _, d := range differences(stored, told) {
			t.Errorf("%s: %s", node, d)
		}
	}
}

// The disk of a crashed node has what was stored when it crashed.
func TestDatabaseOfCrashedNode(t *testing.T) {
	file := parseText(t, `cluster nodes=3 disk=5ms
run until leader
write leader set x 1 wait
write leader set y 2
run until count append writing >= 1
crash n1
crash n2
stop n3
run until state n3 STOPPED`)
	s := play(t, file)
	for _, node := range file.Cluster.NodeNames() {
		stored := enginetest.StoredLogs(t, filepath.Join(s.Status().Dir, node, nodedir.Database))
		for _, d := range differences(stored, entriesOn(s.Timeline(), node)) {
			t.Errorf("%s: %s", node, d)
		}
	}
}

// Checks that sameDatabases can fail.
func TestDifferences(t *testing.T) {
	s := play(t, parseText(t, "cluster nodes=1\nrun until leader\nwrite n1 set x 1 wait\nwrite n1 set y 2 wait"))
	told := entriesOn(s.Timeline(), "n1")
	logs := func() []raft.Log {
		return enginetest.StoredLogs(t, filepath.Join(s.Status().Dir, "n1", nodedir.Database))
	}
	if d := differences(logs(), told); len(d) > 0 || len(told) != 4 {
		t.Fatalf("%d entries, which differ: %q", len(told), d)
	}
	for what, change := range map[string]func([]raft.Log) []raft.Log{
		"one missing": func(l []raft.Log) []raft.Log { return l[:len(l)-1] },
		"none":        func([]raft.Log) []raft.Log { return nil },
		"one more":    func(l []raft.Log) []raft.Log { return append(l, raft.Log{Index: 5, Term: 2}) },
		"term":        func(l []raft.Log) []raft.Log { l[2].Term++; return l },
		"index":       func(l []raft.Log) []raft.Log { l[2].Index++; return l },
		"type":        func(l []raft.Log) []raft.Log { l[1].Type = raft.LogBarrier; return l },
		"data":        func(l []raft.Log) []raft.Log { l[2].Data = []byte(`set "x" "7"`); return l },
		"size":        func(l []raft.Log) []raft.Log { l[1].Data = []byte("z"); return l },
		"extensions":  func(l []raft.Log) []raft.Log { l[3].Extensions = []byte("exec@9"); return l },
		"exchanged":   func(l []raft.Log) []raft.Log { l[2], l[3] = l[3], l[2]; return l },
	} {
		if len(differences(change(logs()), told)) == 0 {
			t.Errorf("%s: no difference was found", what)
		}
	}
}

// play runs a scenario without expect and print, and keeps the session open until the test ends.
func play(t *testing.T, file *grammar.File) *engine.Session {
	t.Helper()
	s, err := engine.Start(file.Cluster, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, cmd := range file.Commands() {
		switch cmd.(type) {
		case grammar.Cluster, grammar.Expect, grammar.Print:
			continue
		}
		err := s.Do(cmd)
		if race.Enabled && errors.As(err, new(*engine.CommandError)) {
			return s // the run differs from the scenario, but its databases must be correct anyway
		}
		if err != nil {
			t.Fatalf("%s:%d: %s: %v", file.Name, cmd.Position().Line, cmd, err)
		}
	}
	return s
}

func parseText(t *testing.T, text string) *grammar.File {
	t.Helper()
	f, err := grammar.ParseFile("test.txt", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// entriesOn returns the machines of the entries on a node's disk.
func entriesOn(tl *replay.Timeline, node string) []*replay.Machine {
	return slices.DeleteFunc(tl.View().Log(node), func(m *replay.Machine) bool { return m.Now().StateName() == catalog.Created })
}

// differences compares the entries of a database with the machines.
func differences(stored []raft.Log, told []*replay.Machine) []string {
	var all []string
	if len(stored) != len(told) {
		all = append(all, fmt.Sprintf("the database has %d entries, the machines tell of %d", len(stored), len(told)))
	}
	for i := range min(len(stored), len(told)) {
		want, got := entryOf(&stored[i]), machineOf(told[i])
		if got != want {
			all = append(all, fmt.Sprintf("the database has %+v, %s tells %+v", want, told[i].Name(), got))
		}
	}
	return all
}

// entry is what differences compares.
type entry struct {
	subject, kind, label string
	bytes, exec          int64
}

func entryOf(log *raft.Log) entry {
	e := entry{subject: fmt.Sprintf("%d/%d", log.Term, log.Index), bytes: int64(len(log.Data))}
	switch log.Type {
	case raft.LogCommand:
		e.kind = "command"
		if ws, err := kv.Decode(log.Data); err != nil {
			e.label = err.Error()
		} else {
			e.label = ws.String()
		}
	case raft.LogNoop:
		e.kind, e.label = "no-op", "no-op"
	case raft.LogBarrier:
		e.kind, e.label = "barrier", "barrier"
	case raft.LogConfiguration:
		e.kind, e.label = "configuration", "configuration "+probe.ConfigText(raft.DecodeConfiguration(log.Data))
	default:
		e.kind = log.Type.String()
	}
	if n, err := fmt.Sscanf(string(log.Extensions), "exec@%d", &e.exec); n == 0 && len(log.Extensions) > 0 {
		e.label += ": extensions: " + err.Error()
	}
	return e
}

func machineOf(m *replay.Machine) entry {
	kind, _ := m.Now().Attr("type")
	bytes, _ := m.Now().Attr("bytes")
	modeled, _ := m.Now().Attr("modeled")
	exec, _ := m.Now().Attr("exec")
	return entry{subject: m.Subject(), kind: kind.Text, label: m.Label(), bytes: bytes.Num - modeled.Num, exec: exec.Num}
}
