package tui

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
)

// synonymsFile has typed lines. Below each one, indented, is what it means or why it is refused.
const synonymsFile = "internal/prompt/testdata/synonyms.txt"

func synonyms(t testing.TB) (lines []string) {
	text, err := os.ReadFile(synonymsFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if line[0] != ' ' {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines
}

func threeNodes() grammar.Parser {
	p := promptParser()
	p.Nodes, p.App = []string{"n1", "n2", "n3"}, new("")
	return p
}

// standardForm reads a line while n2 leads.
func standardForm(line string) (all []grammar.Command, err error) {
	var state grammar.ClusterState
	for _, name := range threeNodes().Nodes {
		state.All = append(state.All, grammar.NodeStatus{Name: name, Up: true, Leads: name == "n2", Suffrage: grammar.VoterWord})
	}
	typed, err := threeNodes().Line(1, line)
	for _, c := range typed {
		standard, err := state.Resolve(c)
		if err != nil {
			return nil, err
		}
		all = append(all, standard...)
	}
	return all, err
}

func TestSynonyms(t *testing.T) {
	var got strings.Builder
	for _, line := range synonyms(t) {
		fmt.Fprintln(&got, line)
		if all, err := standardForm(line); err != nil {
			fmt.Fprintln(&got, "    refused:", err)
		} else if all != nil {
			fmt.Fprintln(&got, "   ", resolve.Line(all))
		}
	}
	golden.Same(t, synonymsFile, got.String())
}

func FuzzSynonyms(f *testing.F) {
	tier.Slow(f)
	for _, line := range synonyms(f) {
		f.Add(line)
	}
	f.Fuzz(checkSynonym)
}

func checkSynonym(t *testing.T, line string) {
	threeNodes().Complete(line)
	all, err := standardForm(line)
	if err != nil && (len(err.Error()) > 2000 || words.CheckLine(1, err.Error()) != nil) {
		t.Errorf("not one clear line: %q", err)
	}
	for _, c := range all {
		if text := c.String(); grammar.ClassOf(text) != grammar.UnknownClass && !strings.HasPrefix(text, grammar.RunBackVerb) && fmt.Sprint(grammar.Recorded(text)) != text {
			t.Errorf("%q is no standard form", text)
		}
	}
}

// The fuzzer changes bytes, and rarely finds a new order of known words.
func TestShuffledSynonyms(t *testing.T) {
	tier.Slow(t)
	lines, random := synonyms(t), rand.New(rand.NewPCG(1, 1))
	known := strings.Fields(strings.Join(lines, " "))
	for range 2000 {
		all := strings.Fields(lines[random.IntN(len(lines))])
		for range 1 + random.IntN(2) {
			at := random.IntN(len(all))
			all = slices.Replace(all, at, at+random.IntN(2), known[random.IntN(len(known))])
		}
		checkSynonym(t, strings.Join(all[:len(all)-random.IntN(2)], " "))
	}
}
