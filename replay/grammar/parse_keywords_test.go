package grammar

import (
	"go/scanner"
	gotoken "go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/nodename"
	"raftscope/internal/testing/tier"
)

// keywords returns each word in a string of the language's packages. That is more than its keywords, but no new one can stay out.
func keywords(t *testing.T) []string {
	word := regexp.MustCompile(`[a-zA-Z]+(-[a-zA-Z]+)*`)
	all := map[string]bool{}
	for _, dir := range []string{".", "synonym", "../cond", "../../sm/raftvar"} {
		paths, _ := filepath.Glob(dir + "/*.go")
		for _, path := range slices.DeleteFunc(paths, func(path string) bool { return strings.HasSuffix(path, "_test.go") }) {
			source, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}

			var s scanner.Scanner
			s.Init(gotoken.NewFileSet().AddFile(path, -1, len(source)), source, nil, 0)
			for _, kind, text := s.Scan(); kind != gotoken.EOF; _, kind, text = s.Scan() {
				if kind != gotoken.STRING || strings.HasSuffix(text, `."`) { // sentences are only help
					continue
				}
				for _, w := range word.FindAllString(text, -1) {
					all[w] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(all))
}

// meaningWith returns the standard form of a line in which NODE stands for a name, or its error.
func meaningWith(name, line string) string {
	parser := Parser{Nodes: []string{"n1", "n2", name}, Kinds: kinds()}
	all, err := parser.Line(1, strings.ReplaceAll(line, "NODE", name))
	if err != nil {
		return "error: " + err.Error()
	}

	c := all[len(all)-1]
	if deferred, ok := c.(Deferred); ok {
		c = deferred.example
	}
	return c.String()
}

// clashes has the names that a line has never taken for a node, because they form a phrase like "kill load". It must refuse them.
var clashes = map[string]string{
	"cut NODE":                     "off",
	"kill NODE until leader n1":    "client clients load traffic workload writes",
	"isolate NODE for 2s":          "then",
	"pause n1 NODE":                "at if on when client clients load traffic workload writes",
	"break leader NODE once":       "once",
	"reload NODE TrailingLogs=100": "ElectionTimeout HeartbeatTimeout SnapshotInterval SnapshotThreshold TrailingLogs",
}

func TestEveryKeywordCanNameANode(t *testing.T) {
	all := keywords(t)
	if !slices.Contains(all, untilWord) || !slices.Contains(all, "can-win") || !slices.Contains(all, "isolate") {
		t.Fatalf("keywords are missing: %q", all)
	}
	names := slices.DeleteFunc(all, func(name string) bool { return !nodename.Valid(name) })

	lines := []string{
		"cut NODE", "kill NODE until leader n1", "cut n1 | NODE for=1s until=leader NODE", "isolate NODE for 2s", "pause n1 NODE",
		"hold disk NODE", "drop message NODE>n1", "expect can-win NODE and commit NODE > 1",
	}
	for _, v := range verbs {
		for _, node := range []string{"n1", "n2", "n3"} {
			if strings.Contains(v.Example, node) && v.Class != SetupClass {
				lines = append(lines, strings.NewReplacer(node, "NODE", "n3", node).Replace(v.Example))
			}
		}
	}

	for i, line := range lines {
		t.Run(line, func(t *testing.T) {
			tier.SlowIf(t, i > 2)
			tier.SlowAfterFirst(t)
			usual := meaningWith("NODE-X", line)
			if strings.HasPrefix(usual, "error") {
				t.Fatal(usual)
			}
			for _, name := range names {
				got := meaningWith(name, line)
				isClash := strings.HasPrefix(got, "error") && nodename.Taken(name, strings.Fields(clashes[line]))
				if want := strings.ReplaceAll(usual, "NODE-X", name); got != want && !isClash {
					t.Errorf("%s: got %s, want %s", name, got, want)
				}
			}
		})
	}
}

func TestNodesKeepTheirShortForms(t *testing.T) {
	for _, c := range []struct{ name, line, want string }{
		{"until", "cut NODE until leader NODE", "cut until | n1 n2 until=leader until"},
		{"until", "kill n1 until leader", "crash n1 until=leader"}, // it could also name three nodes
		{"winners", "p NODE.commitIndex", "print raft winners --field commitIndex"},
	} {
		if got := meaningWith(c.name, c.line); got != c.want {
			t.Errorf("%s: got %s, want %s", c.line, got, c.want)
		}
	}
}
