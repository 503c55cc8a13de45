package narrate_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// TestFindings compares what a screen says in whole runs with a golden file. After a change, read the
// new lines aloud: each must be true at its moment, and clear at the first reading.
func TestFindings(t *testing.T) {
	tier.FullOnly(t)
	s := storyteller{said: map[string]bool{}}
	for _, name := range []string{"election", "truncation", "lost-write", "told-error-applied", "hold-quorum", "freeze", "disk-errors", "transfer",
		"config-rollback", "snapshot-install", "follower-batch", "split-vote", "clients", "remove-leader", "message-faults", "torn-vote"} {
		fmt.Fprintf(&s.text, "== %s\n", name)
		s.tell(scenariotest.Run(t, name))
	}
	golden.Same(t, "testdata/findings.txt", s.text.String())
}

// subjects are the kinds that a screen follows.
var subjects = []*sm.Kind{catalog.Exec, catalog.Read, catalog.ConfigChange, catalog.Transfer, catalog.Election, catalog.Truncate, catalog.Install}

// storyteller remembers what it has said, in any run. Sentences that differ only in numbers and in
// what a client writes count as the same.
type storyteller struct {
	said map[string]bool
	text strings.Builder
}

var varies = regexp.MustCompile(`\d+(\.\d+)?( µs| ms| s)?|\w+=[\w-]+`)

func (s *storyteller) isNew(m *replay.Machine, text string) bool {
	if m != nil && m.Label() != "" {
		text = strings.ReplaceAll(text, m.Label(), "it")
	}
	text = varies.ReplaceAllString(text, "0")
	was := s.said[text]
	s.said[text] = true
	return !was
}

// tell lists the new headlines of a run, with explanations and trees, and what the nodes are doing.
func (s *storyteller) tell(tl *replay.Timeline) {
	for c, ok := tl.NextVisible(0, 1); ok; c, ok = tl.NextVisible(c, 1) {
		v := tl.At(c)
		all := []*replay.Machine{nil}
		for _, kind := range subjects {
			for m := range v.Recent(kind, "", 2) {
				all = append(all, m.Machine)
			}
		}
		for _, m := range all {
			h := narrate.HeadlineOf(v, m)
			if text := strings.TrimSpace(h.Text + "  " + h.More); s.isNew(m, text) {
				fmt.Fprintf(&s.text, "%s  %s", human.Seconds(v.Now()), text)
				if h.Side != "" {
					fmt.Fprintf(&s.text, "  [%s: %s]", h.Side, h.Value)
				}
				s.text.WriteString("\n")
				if why := narrate.Explain(v, m); why != "" {
					fmt.Fprintf(&s.text, "              %s\n", why)
				}
				if tree := tree(v, m); m != nil && s.isNew(m, tree) {
					s.text.WriteString(tree)
				}
			}
		}
		for _, name := range v.Nodes() {
			if is := narrate.ActivityOf(v, name).Text; is != "" && s.isNew(nil, "doing "+is) {
				fmt.Fprintf(&s.text, "%s  %s: %s\n", human.Seconds(v.Now()), name, is)
			}
		}
	}
}

// tree prints the labels of a machine and its effects.
func tree(v replay.View, root *replay.Machine) string {
	var b strings.Builder
	shown := map[*replay.Machine]bool{}
	var grow func(m *replay.Machine, depth int)
	grow = func(m *replay.Machine, depth int) {
		if w := v.Of(m); w.Known() && !shown[m] {
			shown[m] = true
			l := narrate.LabelOf(v, m)
			fmt.Fprintf(&b, "%*s%s  %s\n", 16+2*depth, "", m.Node(), strings.TrimSpace(l.What+"  "+l.Detail))
			for _, link := range w.Effects() {
				grow(link.Machine, depth+1)
			}
		}
	}
	grow(root, 0)
	return b.String()
}

// BenchmarkHeadline asks what a frame needs, in a run of a million machines.
func BenchmarkHeadline(b *testing.B) {
	t := replay.NewTimeline()
	if err := t.AddKinds(recordertest.Kinds()); err != nil {
		b.Fatal(err)
	}
	for c := recordertest.NewCluster(); c.Machines() < 1_000_000; {
		for len(c.Events) < 1<<16 {
			c.Write()
		}
		if err := t.Append(c.Take()); err != nil {
			b.Fatal(err)
		}
	}
	write := t.View().Nth(catalog.Exec, 10_000).Machine
	for _, bench := range []struct {
		name string
		m    *replay.Machine
		v    replay.View
	}{{"cluster", nil, t.View()}, {"waiting", write, t.At(write.BornEvent() + 45)}, {"answered", write, t.View()}} {
		b.Run(bench.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				narrate.HeadlineOf(bench.v, bench.m)
			}
		})
	}
}
